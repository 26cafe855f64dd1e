# Deprecated alias of prometheus.yml, for environment files that set PROMETHEUS_CONFIG=ten. Prometheus asks the console for its targets,
# so both files work for any number of members. A test keeps them equal.
global:
  scrape_interval: 1s
  scrape_timeout: 900ms
  evaluation_interval: 1s

rule_files: [recording.yml, alerts.yml]

scrape_configs:
  - job_name: lockstep
    http_sd_configs:
      - {url: "http://console:4100/targets", refresh_interval: 2s}
    static_configs:
      - {targets: ["console:4100"], labels: {node: console, role: console}}
