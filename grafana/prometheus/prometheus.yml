# Like from-file.yml, but the console lists the targets. Docker Swarm needs this, because it cannot run a program before Prometheus.
# Prometheus logs an error for each request that it makes before the console has started. A test keeps the rest of the two files equal.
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
