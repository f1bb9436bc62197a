---
apiVersion: "monitoring.coreos.com/v1"
kind: "PrometheusRule"
metadata:
  name: "slotkeeper"
spec:
  groups:
  - name: "slotkeeper"
    rules:
    - alert: "SlotkeeperWritesRefused"
      expr: "(slotkeeper_ready == 0 and slotkeeper_leader == 1 unless on (cluster,\
        \ namespace, instance) slotkeeper_group_ready)\nor (slotkeeper_group_ready\
        \ == 0 and on (cluster, namespace, instance) slotkeeper_leader == 1)"
      for: "15s"
      labels:
        severity: "critical"
      annotations:
        summary: "{{ with $labels.shard }}Group {{ . }} does{{ else }}Some slots do{{\
          \ end }} not accept writes{{ with $labels.cluster }} in cluster {{ . }}{{\
          \ end }}."
        description: "Run `slotkeeper status` to see {{ if not $labels.shard }}the\
          \ affected shards, {{ end }}the cause and the next step."
        runbook_url: "docs/troubleshooting.md#slotkeeperwritesrefused"
    - alert: "SlotkeeperNoLeader"
      expr: "count by (cluster, namespace, job) (max_over_time(slotkeeper_leader[1d]))\n\
        unless on (cluster, namespace, job) slotkeeper_leader == 1\nunless on (cluster,\
        \ namespace, job) (\n  count by (namespace, job) (slotkeeper_leader{cluster!=\"\
        \"}) unless on (namespace, job) up{cluster=\"\"}\n)"
      for: "30s"
      labels:
        severity: "critical"
      annotations:
        summary: "The coordinators have no leader{{ with $labels.cluster }} in cluster\
          \ {{ . }}{{ end }}."
        description: "Failed primaries are not replaced. Check that a quorum of coordinators\
          \ is running and connected."
        runbook_url: "docs/troubleshooting.md#slotkeepernoleader"
    - alert: "SlotkeeperFinding"
      expr: "slotkeeper_finding{code!=\"BACKUP_OVERDUE\"} == 1 and on (cluster, namespace,\
        \ instance) slotkeeper_leader == 1"
      for: "1m"
      labels:
        severity: "warning"
      annotations:
        summary: "Slotkeeper reports {{ $labels.code }}{{ with $labels.shard }} for\
          \ {{ if match `^s[0-9]+$` . }}shard{{ else }}group{{ end }} {{ . }}{{ end\
          \ }}{{ with $labels.cluster }} in cluster {{ . }}{{ end }}."
        description: "Run `slotkeeper status` to see the details and the next step."
        runbook_url: "docs/troubleshooting.md#{{ $labels.code | toLower }}"
    - alert: "SlotkeeperWritesUnconfirmed"
      expr: "max without (code) (\n  slotkeeper_shard_in_sync_replicas < bool slotkeeper_shard_acks\n\
        \  or slotkeeper_finding{code=\"CONFIRMED_WRITES_AT_RISK\"}\n) == 1\nand on\
        \ (cluster, namespace, instance) slotkeeper_leader == 1"
      for: "15s"
      labels:
        severity: "critical"
      annotations:
        summary: "Writes to {{ if match `^s[0-9]+$` $labels.shard }}shard{{ else }}group{{\
          \ end }} {{ $labels.shard }}{{ with $labels.cluster }} in cluster {{ . }}{{\
          \ end }} cannot be confirmed."
        description: "No replica is in sync, or a failover waits to protect confirmed\
          \ writes. Run `slotkeeper status`."
        runbook_url: "docs/troubleshooting.md#slotkeeperwritesunconfirmed"
    - alert: "SlotkeeperGroupUnprotected"
      expr: "slotkeeper_group_managed == 0 and slotkeeper_group_sentinels == 0\nand\
        \ on (cluster, namespace, instance) slotkeeper_leader == 1"
      for: "5m"
      labels:
        severity: "warning"
      annotations:
        summary: "Neither Slotkeeper nor a Sentinel would fail over group {{ $labels.shard\
          \ }}{{ with $labels.cluster }} in cluster {{ . }}{{ end }}."
        description: "Slotkeeper only observes the group. Run `slotkeeper adopt --group\
          \ {{ $labels.shard }}`."
        runbook_url: "docs/troubleshooting.md#slotkeepergroupunprotected"
    - alert: "SlotkeeperAgentSilent"
      expr: "slotkeeper_heartbeat_age_seconds > 5 and on (cluster, namespace, instance)\
        \ slotkeeper_leader == 1"
      for: "30s"
      labels:
        severity: "warning"
      annotations:
        summary: "Agent {{ $labels.agent }}{{ with $labels.cluster }} in cluster {{\
          \ . }}{{ end }} has stopped sending heartbeats."
        description: "Its node cannot be fenced or repaired. Restart the agent, or\
          \ check its host and network."
        runbook_url: "docs/troubleshooting.md#slotkeeperagentsilent"
    - alert: "SlotkeeperReplicationLag"
      expr: "slotkeeper_replication_lag_bytes > 64 * 1024 * 1024 and on (cluster,\
        \ namespace, instance) slotkeeper_leader == 1"
      for: "5m"
      labels:
        severity: "warning"
      annotations:
        summary: "A replica of {{ if match `^s[0-9]+$` $labels.shard }}shard{{ else\
          \ }}group{{ end }} {{ $labels.shard }}{{ with $labels.cluster }} in cluster\
          \ {{ . }}{{ end }} is {{ $value | humanize1024 }}B behind its primary."
        description: "A failover to that replica would lose those writes. Check its\
          \ CPU, its network and the write rate."
        runbook_url: "docs/troubleshooting.md#slotkeeperreplicationlag"
    - alert: "SlotkeeperLoopLate"
      expr: "slotkeeper_event_loop_lag_seconds > 0.5 and slotkeeper_leader == 1"
      for: "1m"
      labels:
        severity: "warning"
      annotations:
        summary: "The leader {{ $labels.instance }}{{ with $labels.cluster }} in cluster\
          \ {{ . }}{{ end }} is overloaded."
        description: "Its control loop is more than 0.5 s late, which delays failovers\
          \ and lease renewals. Give it more CPU."
        runbook_url: "docs/troubleshooting.md#slotkeeperlooplate"
    - alert: "SlotkeeperCertificateEnds"
      expr: "slotkeeper_certificate_left_seconds < 14 * 86400"
      labels:
        severity: "warning"
      annotations:
        summary: "The certificate of {{ $labels.instance }}{{ with $labels.cluster\
          \ }} in cluster {{ . }}{{ end }} expires in {{ $value | humanizeDuration\
          \ }}."
        description: "Replace the certificate and key files. The process reloads them\
          \ without a restart."
        runbook_url: "docs/troubleshooting.md#slotkeepercertificateends"
    - alert: "SlotkeeperNotificationLost"
      expr: "increase(slotkeeper_notifications_total{outcome=\"lost\"}[15m]) > 0"
      labels:
        severity: "warning"
      annotations:
        summary: "Coordinator {{ $labels.instance }}{{ with $labels.cluster }} in\
          \ cluster {{ . }}{{ end }} could not deliver a notification."
        description: "The coordinator's log has the error. Run `slotkeeper history`\
          \ to see the events that you missed."
        runbook_url: "docs/troubleshooting.md#slotkeepernotificationlost"
    - alert: "SlotkeeperStandbyNotReady"
      expr: "(slotkeeper_standby_ready == 0 or slotkeeper_standby_lag_bytes > 64 *\
        \ 1024 * 1024) and on (cluster, namespace, instance) slotkeeper_leader ==\
        \ 1"
      for: "2m"
      labels:
        severity: "warning"
      annotations:
        summary: "The standby site{{ with $labels.cluster }} of cluster {{ . }}{{\
          \ end }} could not take over now, or is far behind."
        description: "Run `slotkeeper site status` to see the reasons and each shard's\
          \ lag."
        runbook_url: "docs/troubleshooting.md#slotkeeperstandbynotready"
    - alert: "SlotkeeperBackupTooOld"
      expr: "(\n  slotkeeper_finding{code=\"BACKUP_OVERDUE\"} == 1\n  or (time() -\
        \ slotkeeper_backup_timestamp_seconds > 26 * 3600 unless on (cluster, namespace,\
        \ instance) slotkeeper_backup_max_age_seconds)\n) and on (cluster, namespace,\
        \ instance) slotkeeper_leader == 1"
      for: "1m"
      labels:
        severity: "warning"
      annotations:
        summary: "The newest good backup{{ with $labels.shard }} of group {{ . }}{{\
          \ end }}{{ with $labels.cluster }} in cluster {{ . }}{{ end }} is too old."
        description: "Run `slotkeeper history` to see failed and suspect backups,\
          \ and check the schedule."
        runbook_url: "docs/troubleshooting.md#slotkeeperbackuptooold"
