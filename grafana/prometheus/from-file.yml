# Scrapes every node and the console once a second. For finer detail use the web UI, which updates ten times a second.
#
# services/node/targets.ts writes targets.json from CLUSTER, so this file suits any number of nodes. A node's name is a target label, not
# a metric label, so a node cannot report under another name. The file works with Prometheus 2.42 and later.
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
