# Scrapes a cluster of this machine, as quickstart.sh starts it: the HTTP port of a process is 2000 above its usual port.
# Other machines need --http-host, and firewalls that let only Prometheus in.
global:
  scrape_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: ringkv
    static_configs:
      - targets: [127.0.0.1:7000, 127.0.0.1:7001, 127.0.0.1:7002, 127.0.0.1:7003]
