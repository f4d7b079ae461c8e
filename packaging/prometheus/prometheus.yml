# An example for three servers. docs/guides/monitoring.md explains it.
global:
  scrape_interval: 30s
  evaluation_interval: 30s
rule_files:
  - alerts.yml
scrape_configs:
  # The rule ZitiNodeDown expects this name.
  - job_name: ziti
    scheme: https
    tls_config:
      # Paths are relative to this file. This is pki/root-ca/certs/root-ca.chain.pem of any server.
      ca_file: ziti-ca.pem
      # The servers' scrapeCert, and its key.
      cert_file: prometheus.pem
      key_file: prometheus.key
    static_configs:
      # Each server, by its own --address: only it knows its disk, certificates and webhooks.
      # A shared public name or a load balancer would mix their counters.
      - targets:
          - net1.example.com:1280
          - net2.example.com:1280
          - net3.example.com:1280
