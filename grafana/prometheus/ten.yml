# Deprecated alias of prometheus.yml, for environment files that set PROMETHEUS_CONFIG=ten. The targets come from CLUSTER,
# so both files work for any number of members. A test keeps them equal.
global:
  scrape_interval: 1s
  scrape_timeout: 900ms
  evaluation_interval: 1s

rule_files: [recording.yml, alerts.yml]

scrape_configs:
  - job_name: lockstep
    file_sd_configs:
      - {files: [targets.json]}
    static_configs:
      - {targets: ["console:4100"], labels: {node: console, role: console}}
