# An example for Prometheus. docs/guides/monitoring.md explains it.
rule_files:
  - alerts.yml
scrape_configs:
  - job_name: ziti
    scheme: https
    metrics_path: /metrics
    tls_config:
      ca_file: /etc/prometheus/ziti-ca.pem
    static_configs:
      - targets: ["ctrl.example.com:1280"]
