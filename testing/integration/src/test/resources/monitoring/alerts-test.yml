# promtool test rules: each alert fires for the state that it is about, and none fires for a healthy cluster.
rule_files:
  - ../../../../../../distribution/src/package/monitoring/alerts.yml

evaluation_interval: 1m

tests:
  - name: RingkvProcessGone
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'up{job="ringkv",instance="a"}'
        values: '0x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvProcessGone"}'
            value: 1
  - name: RingkvSlotsUnavailable
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_slots_unavailable{instance="a"}'
        values: '1x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvSlotsUnavailable"}'
            value: 1
  - name: RingkvNoLeader
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="a"}'
        values: '0x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvNoLeader"}'
            value: 1
  - name: RingkvLeaderChanges
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_coordinator_leader_changes_total{instance="a"}'
        values: '0+1x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvLeaderChanges"}'
            value: 1
  - name: RingkvNodeDown
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_nodes{instance="a",state="down"}'
        values: '1x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvNodeDown"}'
            value: 1
  - name: RingkvSlotsUnderReplicated
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_slots_under_replicated{instance="a"}'
        values: '3x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvSlotsUnderReplicated"}'
            value: 1
  - name: RingkvMovesStandStill
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_slots_moving{instance="a"}'
        values: '3x130'
      - series: 'ringkv_copied_bytes_total{instance="b"}'
        values: '7x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvMovesStandStill"}'
            value: 1
  - name: RingkvPrimariesUneven
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_slots{instance="a",role="primary"}'
        values: '90x130'
      - series: 'ringkv_slots{instance="b",role="primary"}'
        values: '10x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvPrimariesUneven"}'
            value: 1
  - name: RingkvRequestsFail
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_requests_total{instance="a",command="get",outcome="ok"}'
        values: '0+900x130'
      - series: 'ringkv_requests_total{instance="a",command="get",outcome="busy"}'
        values: '0+100x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvRequestsFail"}'
            value: 1
  - name: RingkvReplicasOutOfSync
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_replicas_out_of_sync{instance="a"}'
        values: '2x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvReplicasOutOfSync"}'
            value: 1
  - name: RingkvSlotsLocked
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_oldest_slot_lock_seconds{instance="a"}'
        values: '0+60x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvSlotsLocked"}'
            value: 1
  - name: RingkvSlowDisk
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_fsync_duration_seconds{instance="a",quantile="0.99"}'
        values: '0.8x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvSlowDisk"}'
            value: 1
  - name: RingkvSlotsHeld
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_slot_hold_duration_seconds{instance="a",quantile="0.99"}'
        values: '3x130'
      - series: 'ringkv_slot_hold_duration_seconds_count{instance="a"}'
        values: '0+5x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvSlotsHeld"}'
            value: 1
  - name: RingkvDiskFills
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_disk_free_bytes{instance="a"}'
        values: '10x130'
      - series: 'ringkv_disk_size_bytes{instance="a"}'
        values: '100x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvDiskFills"}'
            value: 1
  - name: RingkvBusy
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_loop_busy_seconds_total{instance="a"}'
        values: '0+58x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvBusy"}'
            value: 1
  - name: RingkvConnections
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_connections{instance="a",kind="client"}'
        values: '90x130'
      - series: 'ringkv_connections{instance="a",kind="server"}'
        values: '5x130'
      - series: 'ringkv_connections_limit{instance="a"}'
        values: '100x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvConnections"}'
            value: 1
  - name: RingkvCertificateExpires
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_certificate_expiry_timestamp_seconds{instance="a"}'
        values: '1200000x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvCertificateExpires"}'
            value: 1
  - name: RingkvBackupOld
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_backup_last_success_timestamp_seconds{instance="a"}'
        values: '-90000x10'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvBackupOld"}'
            value: 1
  - name: RingkvBackupOld with a schedule
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_backup_last_success_timestamp_seconds{instance="a"}'
        values: '60x130'
      - series: 'ringkv_backup_interval_seconds{instance="a"}'
        values: '300x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvBackupOld"}'
            value: 1
  - name: a weekly backup of two days ago
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_backup_last_success_timestamp_seconds{instance="a"}'
        values: '-172800x130'
      - series: 'ringkv_backup_interval_seconds{instance="a"}'
        values: '604800x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples: []
  - name: RingkvBackupFails
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_backup_failed{instance="a"}'
        values: '1x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvBackupFails"}'
            value: 1
  - name: RingkvStoreStalls
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_store_stall_seconds_total{instance="a"}'
        values: '0+6x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvStoreStalls"}'
            value: 1
  - name: RingkvReplicasLag
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_unacknowledged_bytes{instance="a"}'
        values: '40000000x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvReplicasLag"}'
            value: 1
  - name: RingkvMaintenanceBacklog
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_maintenance_backlog_growing_seconds{instance="a"}'
        values: '0+60x130'
      - series: 'ringkv_maintenance_backlog_growing_seconds{instance="b"}'
        values: '60x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvMaintenanceBacklog"}'
            value: 1
  - name: RingkvMemoryShort
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_memory_refusals_total{instance="a"}'
        values: '0+5x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvMemoryShort"}'
            value: 1
  - name: RingkvSlowRequests
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_request_duration_seconds_bucket{instance="a",le="0.25"}'
        values: '0+90x130'
      - series: 'ringkv_request_duration_seconds_bucket{instance="a",le="1"}'
        values: '0+100x130'
      - series: 'ringkv_request_duration_seconds_bucket{instance="a",le="+Inf"}'
        values: '0+100x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvSlowRequests"}'
            value: 1
  - name: RingkvDiskLied
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_repaired_slots_total{instance="a"}'
        values: '0+1x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvDiskLied"}'
            value: 1
  - name: RingkvMixedVersions
    interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_build_info{instance="a",version="1",role="node"}'
        values: '1x130'
      - series: 'ringkv_build_info{instance="b",version="2",role="node"}'
        values: '1x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvMixedVersions"}'
            value: 1
  - name: healthy
    interval: 1m
    input_series:
      - series: 'up{job="ringkv",instance="a"}'
        values: '1x130'
      - series: 'ringkv_slots{instance="a",role="primary"}'
        values: '50x130'
      - series: 'ringkv_requests_total{instance="a",command="get",outcome="ok"}'
        values: '0+900x130'
      - series: 'ringkv_requests_total{instance="a",command="get",outcome="busy"}'
        values: '0x130'
      - series: 'ringkv_replicas_out_of_sync{instance="a"}'
        values: '0x130'
      - series: 'ringkv_fsync_duration_seconds{instance="a",quantile="0.99"}'
        values: '0.01x130'
      - series: 'ringkv_slot_hold_duration_seconds{instance="a",quantile="0.99"}'
        values: '3x130'
      - series: 'ringkv_slot_hold_duration_seconds_count{instance="a"}'
        values: '5x130'
      - series: 'ringkv_disk_free_bytes{instance="a"}'
        values: '70x130'
      - series: 'ringkv_disk_size_bytes{instance="a"}'
        values: '100x130'
      - series: 'ringkv_loop_busy_seconds_total{instance="a"}'
        values: '0+20x130'
      - series: 'ringkv_connections{instance="a",kind="client"}'
        values: '50x130'
      - series: 'ringkv_connections_limit{instance="a"}'
        values: '100x130'
      - series: 'ringkv_repaired_slots_total{instance="a"}'
        values: '4x130'
      - series: 'ringkv_build_info{instance="a",version="1",role="node"}'
        values: '1x130'
      - series: 'ringkv_copied_bytes_total{instance="a"}'
        values: '7x130'
      - series: 'ringkv_certificate_expiry_timestamp_seconds{instance="a"}'
        values: '1300000x130'
      - series: 'up{job="ringkv",instance="b"}'
        values: '1x130'
      - series: 'ringkv_slots{instance="b",role="primary"}'
        values: '50x130'
      - series: 'ringkv_requests_total{instance="b",command="get",outcome="ok"}'
        values: '0+900x130'
      - series: 'ringkv_requests_total{instance="b",command="get",outcome="busy"}'
        values: '0x130'
      - series: 'ringkv_replicas_out_of_sync{instance="b"}'
        values: '0x130'
      - series: 'ringkv_fsync_duration_seconds{instance="b",quantile="0.99"}'
        values: '0.01x130'
      - series: 'ringkv_slot_hold_duration_seconds{instance="b",quantile="0.99"}'
        values: '3x130'
      - series: 'ringkv_slot_hold_duration_seconds_count{instance="b"}'
        values: '5x130'
      - series: 'ringkv_disk_free_bytes{instance="b"}'
        values: '70x130'
      - series: 'ringkv_disk_size_bytes{instance="b"}'
        values: '100x130'
      - series: 'ringkv_loop_busy_seconds_total{instance="b"}'
        values: '0+20x130'
      - series: 'ringkv_connections{instance="b",kind="client"}'
        values: '50x130'
      - series: 'ringkv_connections_limit{instance="b"}'
        values: '100x130'
      - series: 'ringkv_repaired_slots_total{instance="b"}'
        values: '4x130'
      - series: 'ringkv_build_info{instance="b",version="1",role="node"}'
        values: '1x130'
      - series: 'ringkv_copied_bytes_total{instance="b"}'
        values: '7x130'
      - series: 'ringkv_coordinator_has_leader{instance="c"}'
        values: '1x130'
      - series: 'ringkv_coordinator_leader_changes_total{instance="c"}'
        values: '1x130'
      - series: 'ringkv_nodes{instance="c",state="down"}'
        values: '0x130'
      - series: 'ringkv_slots_unavailable{instance="c"}'
        values: '0x130'
      - series: 'ringkv_slots_under_replicated{instance="c"}'
        values: '0x130'
      - series: 'ringkv_slots_moving{instance="c"}'
        values: '0x130'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS)
        eval_time: 2h
        exp_samples: []
