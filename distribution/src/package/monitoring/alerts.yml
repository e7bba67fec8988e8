# Alerts for Prometheus. Each says what to do first. They assume that Prometheus watches one cluster; the Helm chart
# restricts them to its release.
groups:
  - name: ringkv
    rules:
      - alert: RingkvProcessGone
        expr: up{job="ringkv"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer. Start it again; kv status shows what the cluster lacks."
      - alert: RingkvSlotsUnavailable
        expr: ringkv_slots_unavailable > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} slots are served by no node. kv doctor names the nodes to start."
      - alert: RingkvNoLeader
        expr: absent(ringkv_coordinator_has_leader == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No coordinator leads. No node takes over from one that fails, so start the coordinators."
      - alert: RingkvLeaderChanges
        expr: sum(increase(ringkv_coordinator_leader_changes_total[15m])) >= 4
        labels: {severity: warning}
        annotations:
          summary: "The coordinators have changed their leader {{ $value }} times in 15 minutes. Look at their disks and their network."
      - alert: RingkvNodeDown
        expr: ringkv_nodes{state="down"} > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} nodes are down. kv nodes names them; start them, or kv remove them."
      - alert: RingkvSlotsUnderReplicated
        expr: ringkv_slots_under_replicated > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} slots have had too few copies for 15 minutes. kv doctor says why."
      - alert: RingkvMovesStandStill
        expr: ringkv_slots_moving > 0 and on() sum(increase(ringkv_copied_bytes_total[15m])) == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} slots have to move and nothing is copied. kv rebalance status says whether moves are paused."
      - alert: RingkvPrimariesUneven
        expr: ringkv_slots{role="primary"} > 1.3 * scalar(avg(ringkv_slots{role="primary"}))
        for: 1h
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.instance }} leads {{ $value }} slots, over 30 % more than the mean. That is right if its weight is higher."
      - alert: RingkvRequestsFail
        expr: >-
          sum by (instance) (rate(ringkv_requests_total{outcome=~"retry|busy|unknown"}[5m]))
          > 0.01 * sum by (instance) (rate(ringkv_requests_total[5m]))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Over 1 % of the requests to {{ $labels.instance }} fail. kv status and kv slowlog show more."
      - alert: RingkvReplicasOutOfSync
        expr: ringkv_replicas_out_of_sync > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} replicas of slots that {{ $labels.instance }} leads have not had everything for 15 minutes."
      - alert: RingkvSlowDisk
        expr: ringkv_fsync_duration_seconds{quantile="0.99"} > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "One sync in a hundred takes {{ $value | humanizeDuration }} on the disk of {{ $labels.instance }}."
      - alert: RingkvSlotsHeld
        expr: ringkv_slot_hold_duration_seconds{quantile="0.99"} > 1 and on(instance) increase(ringkv_slot_hold_duration_seconds_count[5m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Requests to {{ $labels.instance }} waited {{ $value | humanizeDuration }} for slots without a primary."
      - alert: RingkvSlotsLocked
        expr: ringkv_oldest_slot_lock_seconds > 30
        labels: {severity: critical}
        annotations:
          summary: "A cross-slot transaction blocks slots of {{ $labels.instance }}. Check database 15 and the coordinators with kv status."
      - alert: RingkvDiskFills
        expr: >-
          ringkv_disk_free_bytes < 0.15 * ringkv_disk_size_bytes
          or predict_linear(ringkv_disk_free_bytes[1h], 4 * 3600) < 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} has {{ $value | humanize1024 }}B left, or fills within 4 hours. A full one refuses puts. Add nodes, or delete keys."
      - alert: RingkvBusy
        expr: rate(ringkv_loop_busy_seconds_total[5m]) > 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is at its limit. Add nodes, or send fewer requests."
      - alert: RingkvConnections
        expr: sum without (kind) (ringkv_connections) > 0.8 * ringkv_connections_limit
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} connections, over 80 % of its limit. Clients should share them."
      - alert: RingkvLoginsFail
        expr: sum without (reason) (rate(ringkv_auth_failures_total[5m])) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} logins a second fail on {{ $labels.instance }}. A client has an old password, or somebody guesses."
      - alert: RingkvCertificateExpires
        expr: ringkv_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.instance }} has {{ $value | humanizeDuration }} left. Renew its file; the server reads that by itself."
      # A schedule has missed two backups. Without one, a nightly backup is expected for two weeks after the last.
      - alert: RingkvBackupOld
        expr: >-
          time() - max(ringkv_backup_last_success_timestamp_seconds) > 2 * max(ringkv_backup_interval_seconds > 0) + 900
          or (time() - max(max_over_time(ringkv_backup_last_success_timestamp_seconds[14d])) > 26 * 3600 < 14 * 86400
          unless max(ringkv_backup_interval_seconds > 0))
        labels: {severity: warning}
        annotations:
          summary: "The last backup is {{ $value | humanizeDuration }} old. See kv backup schedule, or run kv backup create."
      - alert: RingkvBackupFails
        expr: max(ringkv_backup_failed) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The servers cannot make a backup, or cannot delete old ones. kv backup schedule shows the error."
      - alert: RingkvStoreStalls
        expr: rate(ringkv_store_stall_seconds_total[5m]) > 0.05
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} waits for its store {{ $value | humanizePercentage }} of the time. Its disk is too slow for these writes."
      - alert: RingkvReplicasLag
        expr: ringkv_unacknowledged_bytes > 32 * 1024 * 1024
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The replicas of {{ $labels.instance }} are {{ $value | humanize1024 }}B behind. Look at their disks and their network."
      - alert: RingkvMaintenanceBacklog
        expr: ringkv_maintenance_backlog_growing_seconds > 300
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} frees deleted and expired keys too slowly, for {{ $value | humanizeDuration }} now. Run kv doctor."
      - alert: RingkvMemoryShort
        expr: rate(ringkv_memory_refusals_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses requests for lack of memory. kv stats --output=table shows what uses it; raise the heap."
      # Put your own target in the place of 0.25 s.
      - alert: RingkvSlowRequests
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(ringkv_request_duration_seconds_bucket[5m]))) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "One request in a hundred takes {{ $value | humanizeDuration }} on {{ $labels.instance }}. kv slowlog shows which."
      - alert: RingkvDiskLied
        expr: increase(ringkv_repaired_slots_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} found damaged copies of slots and replaced them. Check the disks; kv repair status names the nodes."
      - alert: RingkvMixedVersions
        expr: count(count by (version) (ringkv_build_info)) > 1
        for: 30m
        labels: {severity: info}
        annotations:
          summary: "The cluster has run {{ $value }} versions for 30 minutes. Finish the upgrade: new abilities wait for it."
