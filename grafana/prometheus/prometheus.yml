# Scrapes every node and the console once a second. For finer detail use the web UI, which updates ten times a second.
#
# The console lists the nodes, so this file suits any number of them. A node's name is a target label, not a metric label, so a node cannot
# report under another name. The file works with Prometheus 2.42 and later.
#
# Compose and Kubernetes read from-file.yml, which the image derives from this file. It takes the same list from a file, because Prometheus
# logs an error for each request that it makes before the console has started.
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
