# Run with: promtool test rules slotkeeper-alerts-test.yaml
rule_files:
  - slotkeeper-alerts.yaml
evaluation_interval: 15s
tests:
  - name: without a cluster label, only the leader's view raises alerts
    interval: 15s
    input_series:
      - series: slotkeeper_leader{instance="c1:8080", job="slotkeeper"}
        values: 1x20
      - series: slotkeeper_leader{instance="c2:8080", job="slotkeeper"}
        values: 0x20
      - series: slotkeeper_ready{instance="c1:8080", job="slotkeeper"}
        values: 0x20
      - series: slotkeeper_ready{instance="c2:8080", job="slotkeeper"}
        values: 0x20
      - series: slotkeeper_finding{instance="c1:8080", job="slotkeeper", shard="s1", code="REPLICA_DOWN"}
        values: 1x20
      - series: slotkeeper_finding{instance="c2:8080", job="slotkeeper", shard="s1", code="REPLICA_DOWN"}
        values: 1x20
    alert_rule_test:
      - eval_time: 2m
        alertname: SlotkeeperWritesRefused
        exp_alerts:
          - exp_labels: {severity: critical, instance: "c1:8080", job: "slotkeeper"}
            exp_annotations:
              summary: Some slots do not accept writes.
              description: "Run `slotkeeper status` to see the affected shards, the cause and the next step."
              runbook_url: docs/troubleshooting.md#slotkeeperwritesrefused
      - eval_time: 2m
        alertname: SlotkeeperFinding
        exp_alerts:
          - exp_labels: {severity: warning, instance: "c1:8080", job: "slotkeeper", shard: "s1", code: "REPLICA_DOWN"}
            exp_annotations:
              summary: Slotkeeper reports REPLICA_DOWN for shard s1.
              description: "Run `slotkeeper status` to see the details and the next step."
              runbook_url: docs/troubleshooting.md#replica_down
      - eval_time: 2m
        alertname: SlotkeeperNoLeader
        exp_alerts: []
  - name: all coordinators have stopped
    interval: 15s
    input_series:
      - series: slotkeeper_leader{instance="c1:8080", job="slotkeeper"}
        values: 1x4 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: SlotkeeperNoLeader
        exp_alerts:
          - exp_labels: {severity: critical, job: "slotkeeper"}
            exp_annotations:
              summary: The coordinators have no leader.
              description: "Failed primaries are not replaced. Check that a quorum of coordinators is running and connected."
              runbook_url: docs/troubleshooting.md#slotkeepernoleader
  - name: the coordinators run without a leader
    interval: 15s
    input_series:
      - series: slotkeeper_leader{instance="c1:8080", job="slotkeeper"}
        values: 0x20
      - series: slotkeeper_leader{instance="c2:8080", job="slotkeeper"}
        values: 0x20
    alert_rule_test:
      - eval_time: 2m
        alertname: SlotkeeperNoLeader
        exp_alerts:
          - exp_labels: {severity: critical, job: "slotkeeper"}
            exp_annotations:
              summary: The coordinators have no leader.
              description: "Failed primaries are not replaced. Check that a quorum of coordinators is running and connected."
              runbook_url: docs/troubleshooting.md#slotkeepernoleader
  - name: one cluster's leader does not count for another cluster, even with the same instance name
    interval: 15s
    input_series:
      - series: slotkeeper_leader{cluster="cache", instance="c1:8080", job="slotkeeper"}
        values: 1x30
      - series: slotkeeper_leader{cluster="sessions", instance="c1:8080", job="slotkeeper"}
        values: 0x30
      - series: slotkeeper_ready{cluster="cache", instance="c1:8080", job="slotkeeper"}
        values: 0x30
      - series: slotkeeper_finding{cluster="cache", instance="c1:8080", job="slotkeeper", shard="s1", code="REPLICA_DOWN"}
        values: 1x30
      - series: slotkeeper_heartbeat_age_seconds{cluster="cache", instance="c1:8080", job="slotkeeper", agent="a1"}
        values: 9x30
      - series: slotkeeper_replication_lag_bytes{cluster="cache", instance="c1:8080", job="slotkeeper", shard="s1"}
        values: 134217728x30
      - series: slotkeeper_event_loop_lag_seconds{cluster="cache", instance="c1:8080", job="slotkeeper"}
        values: 1x30
      - series: slotkeeper_ready{cluster="sessions", instance="c1:8080", job="slotkeeper"}
        values: 0x30
      - series: slotkeeper_finding{cluster="sessions", instance="c1:8080", job="slotkeeper", shard="s1", code="REPLICA_DOWN"}
        values: 1x30
      - series: slotkeeper_heartbeat_age_seconds{cluster="sessions", instance="c1:8080", job="slotkeeper", agent="a1"}
        values: 9x30
      - series: slotkeeper_replication_lag_bytes{cluster="sessions", instance="c1:8080", job="slotkeeper", shard="s1"}
        values: 134217728x30
      - series: slotkeeper_event_loop_lag_seconds{cluster="sessions", instance="c1:8080", job="slotkeeper"}
        values: 1x30
    alert_rule_test:
      - eval_time: 2m
        alertname: SlotkeeperNoLeader
        exp_alerts:
          - exp_labels: {severity: critical, cluster: "sessions", job: "slotkeeper"}
            exp_annotations:
              summary: The coordinators have no leader in cluster sessions.
              description: "Failed primaries are not replaced. Check that a quorum of coordinators is running and connected."
              runbook_url: docs/troubleshooting.md#slotkeepernoleader
      - eval_time: 2m
        alertname: SlotkeeperWritesRefused
        exp_alerts:
          - exp_labels: {severity: critical, cluster: "cache", instance: "c1:8080", job: "slotkeeper"}
            exp_annotations:
              summary: Some slots do not accept writes in cluster cache.
              description: "Run `slotkeeper status` to see the affected shards, the cause and the next step."
              runbook_url: docs/troubleshooting.md#slotkeeperwritesrefused
      - eval_time: 2m
        alertname: SlotkeeperFinding
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "cache", instance: "c1:8080", job: "slotkeeper", shard: "s1", code: "REPLICA_DOWN"}
            exp_annotations:
              summary: Slotkeeper reports REPLICA_DOWN for shard s1 in cluster cache.
              description: "Run `slotkeeper status` to see the details and the next step."
              runbook_url: docs/troubleshooting.md#replica_down
      - eval_time: 2m
        alertname: SlotkeeperAgentSilent
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "cache", instance: "c1:8080", job: "slotkeeper", agent: "a1"}
            exp_annotations:
              summary: Agent a1 in cluster cache has stopped sending heartbeats.
              description: "Its node cannot be fenced or repaired. Restart the agent, or check its host and network."
              runbook_url: docs/troubleshooting.md#slotkeeperagentsilent
      - eval_time: 6m
        alertname: SlotkeeperReplicationLag
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "cache", instance: "c1:8080", job: "slotkeeper", shard: "s1"}
            exp_annotations:
              summary: A replica of shard s1 in cluster cache is 128MiB behind its primary.
              description: "A failover to that replica would lose those writes. Check its CPU, its network and the write rate."
              runbook_url: docs/troubleshooting.md#slotkeeperreplicationlag
      - eval_time: 2m
        alertname: SlotkeeperLoopLate
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "cache", instance: "c1:8080", job: "slotkeeper"}
            exp_annotations:
              summary: The leader c1:8080 in cluster cache is overloaded.
              description: "Its control loop is more than 0.5 s late, which delays failovers and lease renewals. Give it more CPU."
              runbook_url: docs/troubleshooting.md#slotkeeperlooplate
  - name: two namespaces have a cluster with the same name
    interval: 15s
    input_series:
      - series: slotkeeper_leader{namespace="prod", cluster="cache", instance="c1:8080", job="slotkeeper"}
        values: 1x20
      - series: slotkeeper_leader{namespace="staging", cluster="cache", instance="c1:8080", job="slotkeeper"}
        values: 0x20
    alert_rule_test:
      - eval_time: 2m
        alertname: SlotkeeperNoLeader
        exp_alerts:
          - exp_labels: {severity: critical, namespace: "staging", cluster: "cache", job: "slotkeeper"}
            exp_annotations:
              summary: The coordinators have no leader in cluster cache.
              description: "Failed primaries are not replaced. Check that a quorum of coordinators is running and connected."
              runbook_url: docs/troubleshooting.md#slotkeepernoleader
  - name: adding the cluster label to a running setup raises no alert
    interval: 15s
    input_series:
      - series: slotkeeper_leader{instance="c1:8080", job="slotkeeper"}
        values: 1x4 stale
      - series: up{instance="c1:8080", job="slotkeeper"}
        values: 1x4 stale
      - series: slotkeeper_leader{cluster="cache", instance="c1:8080", job="slotkeeper"}
        values: _x5 1x20
      - series: up{cluster="cache", instance="c1:8080", job="slotkeeper"}
        values: _x5 1x20
    alert_rule_test:
      - eval_time: 4m
        alertname: SlotkeeperNoLeader
        exp_alerts: []
  - name: a cluster without the label stops beside a cluster with the label
    interval: 15s
    input_series:
      - series: slotkeeper_leader{instance="c2:8080", job="slotkeeper"}
        values: 1x4 stale
      - series: up{instance="c2:8080", job="slotkeeper"}
        values: 1x4 0x20
      - series: slotkeeper_leader{cluster="cache", instance="c1:8080", job="slotkeeper"}
        values: 1x25
      - series: up{cluster="cache", instance="c1:8080", job="slotkeeper"}
        values: 1x25
    alert_rule_test:
      - eval_time: 4m
        alertname: SlotkeeperNoLeader
        exp_alerts:
          - exp_labels: {severity: critical, job: "slotkeeper"}
            exp_annotations:
              summary: The coordinators have no leader.
              description: "Failed primaries are not replaced. Check that a quorum of coordinators is running and connected."
              runbook_url: docs/troubleshooting.md#slotkeepernoleader
      - eval_time: 4m
        alertname: SlotkeeperProcessGone
        exp_alerts:
          - exp_labels: {severity: warning, instance: "c2:8080", job: "slotkeeper"}
            exp_annotations:
              summary: Prometheus cannot scrape c2:8080.
              description: "The coordinator or agent is down, or the scrape configuration has the wrong scheme, CA or token."
              runbook_url: docs/troubleshooting.md#slotkeeperprocessgone
  - name: certificate and notification alerts name the cluster
    interval: 15s
    input_series:
      - series: slotkeeper_certificate_left_seconds{cluster="cache", instance="c1:8080", job="slotkeeper"}
        values: 86400x20
      - series: slotkeeper_notifications_total{cluster="cache", instance="c1:8080", job="slotkeeper", outcome="lost"}
        values: 0x4 1x15
    alert_rule_test:
      - eval_time: 2m
        alertname: SlotkeeperCertificateEnds
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "cache", instance: "c1:8080", job: "slotkeeper"}
            exp_annotations:
              summary: The certificate of c1:8080 in cluster cache expires in 1d 0h 0m 0s.
              description: "Replace the certificate and key files. The process reloads them without a restart."
              runbook_url: docs/troubleshooting.md#slotkeepercertificateends
      - eval_time: 2m
        alertname: SlotkeeperNotificationLost
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "cache", instance: "c1:8080", job: "slotkeeper", outcome: "lost"}
            exp_annotations:
              summary: Coordinator c1:8080 in cluster cache could not deliver a notification.
              description: "The coordinator's log has the error. Run `slotkeeper history` to see the events that you missed."
              runbook_url: docs/troubleshooting.md#slotkeepernotificationlost
  - name: each group has its own alerts, and none mentions slots
    interval: 15s
    input_series:
      - series: slotkeeper_leader{instance="c1:8080", job="slotkeeper"}
        values: 1x30
      - series: slotkeeper_ready{instance="c1:8080", job="slotkeeper"}
        values: 0x30
      - series: slotkeeper_group_ready{instance="c1:8080", job="slotkeeper", shard="Jobs.eu"}
        values: 0x30
      - series: slotkeeper_group_managed{instance="c1:8080", job="slotkeeper", shard="Jobs.eu"}
        values: 1x30
      - series: slotkeeper_group_sentinels{instance="c1:8080", job="slotkeeper", shard="Jobs.eu"}
        values: 0x30
      - series: slotkeeper_group_ready{instance="c1:8080", job="slotkeeper", shard="cache"}
        values: 1x30
      - series: slotkeeper_group_managed{instance="c1:8080", job="slotkeeper", shard="cache"}
        values: 0x30
      - series: slotkeeper_group_sentinels{instance="c1:8080", job="slotkeeper", shard="cache"}
        values: 0x30
      - series: slotkeeper_group_ready{instance="c1:8080", job="slotkeeper", shard="mymaster"}
        values: 1x30
      - series: slotkeeper_group_managed{instance="c1:8080", job="slotkeeper", shard="mymaster"}
        values: 0x30
      - series: slotkeeper_group_sentinels{instance="c1:8080", job="slotkeeper", shard="mymaster"}
        values: 3x30
      - series: slotkeeper_finding{instance="c1:8080", job="slotkeeper", shard="Jobs.eu", code="REPLICA_DOWN"}
        values: 1x30
    alert_rule_test:
      - eval_time: 2m
        alertname: SlotkeeperWritesRefused
        exp_alerts:
          - exp_labels: {severity: critical, instance: "c1:8080", job: "slotkeeper", shard: "Jobs.eu"}
            exp_annotations:
              summary: Group Jobs.eu does not accept writes.
              description: "Run `slotkeeper status` to see the cause and the next step."
              runbook_url: docs/troubleshooting.md#slotkeeperwritesrefused
      - eval_time: 2m
        alertname: SlotkeeperFinding
        exp_alerts:
          - exp_labels: {severity: warning, instance: "c1:8080", job: "slotkeeper", shard: "Jobs.eu", code: "REPLICA_DOWN"}
            exp_annotations:
              summary: Slotkeeper reports REPLICA_DOWN for group Jobs.eu.
              description: "Run `slotkeeper status` to see the details and the next step."
              runbook_url: docs/troubleshooting.md#replica_down
      - eval_time: 6m
        alertname: SlotkeeperGroupUnprotected
        exp_alerts:
          - exp_labels: {severity: warning, instance: "c1:8080", job: "slotkeeper", shard: "cache"}
            exp_annotations:
              summary: Neither Slotkeeper nor a Sentinel would fail over group cache.
              description: "Slotkeeper only observes the group. Run `slotkeeper adopt --group cache`."
              runbook_url: docs/troubleshooting.md#slotkeepergroupunprotected
  - name: a shard without an in-sync replica, and one whose failover waits, cannot confirm writes
    interval: 15s
    input_series:
      - series: slotkeeper_leader{instance="c1:8080", job="slotkeeper"}
        values: 1x30
      - series: slotkeeper_shard_in_sync_replicas{instance="c1:8080", job="slotkeeper", shard="s1"}
        values: 2x30
      - series: slotkeeper_shard_acks{instance="c1:8080", job="slotkeeper", shard="s1"}
        values: 2x30
      - series: slotkeeper_shard_in_sync_replicas{instance="c1:8080", job="slotkeeper", shard="s2"}
        values: 0x30
      - series: slotkeeper_shard_acks{instance="c1:8080", job="slotkeeper", shard="s2"}
        values: 1x30
      - series: slotkeeper_shard_in_sync_replicas{instance="c1:8080", job="slotkeeper", shard="s3"}
        values: 1x30
      - series: slotkeeper_shard_acks{instance="c1:8080", job="slotkeeper", shard="s3"}
        values: 1x30
      - series: slotkeeper_finding{instance="c1:8080", job="slotkeeper", shard="s3", code="CONFIRMED_WRITES_AT_RISK"}
        values: 1x30
    alert_rule_test:
      - eval_time: 2m
        alertname: SlotkeeperWritesUnconfirmed
        exp_alerts:
          - exp_labels: {severity: critical, instance: "c1:8080", job: "slotkeeper", shard: "s2"}
            exp_annotations:
              summary: Writes to shard s2 cannot be confirmed.
              description: "No replica is in sync, or a failover waits to protect confirmed writes. Run `slotkeeper status`."
              runbook_url: docs/troubleshooting.md#slotkeeperwritesunconfirmed
          - exp_labels: {severity: critical, instance: "c1:8080", job: "slotkeeper", shard: "s3"}
            exp_annotations:
              summary: Writes to shard s3 cannot be confirmed.
              description: "No replica is in sync, or a failover waits to protect confirmed writes. Run `slotkeeper status`."
              runbook_url: docs/troubleshooting.md#slotkeeperwritesunconfirmed
  - name: a backup is too old after 26 hours, unless the coordinators have their own limit
    interval: 2m
    input_series:
      - series: slotkeeper_leader{instance="c1:8080", cluster="daily"}
        values: 1x900
      - series: slotkeeper_backup_timestamp_seconds{instance="c1:8080", cluster="daily"}
        values: 60x900
      - series: slotkeeper_leader{instance="c1:8080", cluster="weekly"}
        values: 1x900
      - series: slotkeeper_backup_timestamp_seconds{instance="c1:8080", cluster="weekly"}
        values: 60x900
      - series: slotkeeper_backup_max_age_seconds{instance="c1:8080", cluster="weekly"}
        values: 691200x900
    alert_rule_test:
      - eval_time: 25h
        alertname: SlotkeeperBackupTooOld
      - eval_time: 27h
        alertname: SlotkeeperBackupTooOld
        exp_alerts:
          - exp_labels: {severity: warning, instance: "c1:8080", cluster: daily}
            exp_annotations:
              summary: The newest good backup in cluster daily is too old.
              description: "Run `slotkeeper history` to see failed and suspect backups, and check the schedule."
              runbook_url: docs/troubleshooting.md#slotkeeperbackuptooold
  - name: only the active leader's view of the standby site counts
    interval: 15s
    input_series:
      - series: slotkeeper_leader{instance="c1:8080"}
        values: 1x40
      - series: slotkeeper_standby_ready{instance="c1:8080"}
        values: 1x20 0x20
      - series: slotkeeper_leader{instance="d1:8080"}
        values: 0x40
      - series: slotkeeper_standby_ready{instance="d1:8080"}
        values: 0x40
    alert_rule_test:
      - eval_time: 5m
        alertname: SlotkeeperStandbyNotReady
      - eval_time: 8m
        alertname: SlotkeeperStandbyNotReady
        exp_alerts:
          - exp_labels: {severity: warning, instance: "c1:8080"}
            exp_annotations:
              summary: The standby site could not take over now, or is far behind.
              description: "Run `slotkeeper site status` to see the reasons and each shard's lag."
              runbook_url: docs/troubleshooting.md#slotkeeperstandbynotready
