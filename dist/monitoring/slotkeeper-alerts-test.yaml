# promtool test rules slotkeeper-alerts-test.yaml
rule_files:
  - slotkeeper-alerts.yaml
evaluation_interval: 15s
tests:
  - name: what the leader sees counts, and what a follower sees does not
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
          - exp_labels: {severity: critical, instance: "c1:8080", job: slotkeeper}
            exp_annotations:
              summary: Some slots take no writes.
              description: "`slotkeeper status` says which, why, and what helps."
      - eval_time: 2m
        alertname: SlotkeeperFinding
        exp_alerts:
          - exp_labels: {severity: warning, instance: "c1:8080", job: slotkeeper, shard: s1, code: REPLICA_DOWN}
            exp_annotations:
              summary: REPLICA_DOWN s1
              description: "`slotkeeper status` has the sentence for it, and what helps."
      - eval_time: 2m
        alertname: SlotkeeperNoLeader
        exp_alerts: []
  - name: no coordinator is left to say so
    interval: 15s
    input_series:
      - series: slotkeeper_leader{instance="c1:8080", job="slotkeeper"}
        values: 1x4 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: SlotkeeperNoLeader
        exp_alerts:
          - exp_labels: {severity: critical, job: slotkeeper}
            exp_annotations:
              summary: The coordinators have no leader, so no primary that dies is replaced.
              description: A majority of them must run and reach each other. Redis serves on meanwhile.
  - name: nobody leads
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
          - exp_labels: {severity: critical, job: slotkeeper}
            exp_annotations:
              summary: The coordinators have no leader, so no primary that dies is replaced.
              description: A majority of them must run and reach each other. Redis serves on meanwhile.
