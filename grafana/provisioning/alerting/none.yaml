# Prometheus evaluates the alerts (prometheus/alerts.yml), so Grafana has none. Grafana logs an error if this folder is missing, and a warning
# for each file in it that is neither YAML nor JSON.
apiVersion: 1
