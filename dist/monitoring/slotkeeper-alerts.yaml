# Alerts for Prometheus: name this file under `rule_files`. They go by the leader's eyes, and by `up` of the job `slotkeeper`.
groups:
  - name: slotkeeper
    rules:
      - alert: SlotkeeperWritesRefused
        expr: slotkeeper_ready == 0 and slotkeeper_leader == 1
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: Some slots take no writes.
          description: "`slotkeeper status` says which, why, and what helps."
      - alert: SlotkeeperNoLeader
        # Also for a day after the last of them was heard.
        expr: count by (job) (max_over_time(slotkeeper_leader[1d])) unless on (job) slotkeeper_leader == 1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: The coordinators have no leader, so no primary that dies is replaced.
          description: A majority of them must run and reach each other. Redis serves on meanwhile.
      - alert: SlotkeeperProcessGone
        expr: up{job="slotkeeper"} == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not answer."
          description: A coordinator or an agent does not run, or Prometheus may not read its metrics.
      - alert: SlotkeeperFinding
        expr: slotkeeper_finding == 1 and on (instance) slotkeeper_leader == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.code }} {{ $labels.shard }}"
          description: "`slotkeeper status` has the sentence for it, and what helps."
      - alert: SlotkeeperAgentSilent
        expr: slotkeeper_heartbeat_age_seconds > 5 and on (instance) slotkeeper_leader == 1
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: "No reports from agent {{ $labels.agent }}: nobody guards its node."
          description: Start the agent again, or look after its host.
      - alert: SlotkeeperReplicationLag
        expr: slotkeeper_replication_lag_bytes > 64 * 1024 * 1024 and on (instance) slotkeeper_leader == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Replicas of {{ $labels.shard }} are {{ $value | humanize1024 }}B behind."
          description: A failover now would lose as much.
      - alert: SlotkeeperLoopLate
        expr: slotkeeper_event_loop_lag_seconds > 0.5 and slotkeeper_leader == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: The leader gets too little processor time.
          description: Failovers take longer, and leases are renewed late.
      - alert: SlotkeeperCertificateEnds
        expr: slotkeeper_certificate_left_seconds < 14 * 86400
        labels:
          severity: warning
        annotations:
          summary: "The certificate of {{ $labels.instance }} ends in {{ $value | humanizeDuration }}."
          description: Replace the files; they are read again by themselves.
      - alert: SlotkeeperNotificationLost
        expr: increase(slotkeeper_notifications_total{outcome="lost"}[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} could not deliver a notification."
          description: Its log says why.
