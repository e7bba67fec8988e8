# promtool test rules: the rules of the release "production" in the namespace "shop" see only its own series.
rule_files: [rules.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - series: 'ringkv_coordinator_has_leader{namespace="shop",release="production"}'
        values: '0x130'
      - series: 'ringkv_backup_last_success_timestamp_seconds{namespace="shop",release="production"}'
        values: '1x130'
      - series: 'ringkv_backup_interval_seconds{namespace="shop",release="production"}'
        values: '300x130'
      - series: 'ringkv_coordinator_has_leader{namespace="shop",release="staging"}'
        values: '1x130'
      - series: 'ringkv_backup_last_success_timestamp_seconds{namespace="test",release="production"}'
        values: '0+60x130'
      - series: 'up{job="ringkv",namespace="shop",release="staging"}'
        values: '0x130'
    promql_expr_test:
      - expr: count by (alertname, namespace, release) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="RingkvNoLeader",namespace="shop",release="production"}'
            value: 1
          - labels: '{alertname="RingkvBackupOld",namespace="shop",release="production"}'
            value: 1
