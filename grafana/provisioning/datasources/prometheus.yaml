apiVersion: 1
prune: true
datasources:
  - name: Prometheus
    uid: prometheus
    type: prometheus
    access: proxy
    url: http://prometheus:9090
    isDefault: true
    editable: false
    # timeInterval is the scrape interval: Grafana derives $__rate_interval from it.
    # Without cacheLevel, the lists of nodes and algorithms are cached for a minute.
    jsonData: {timeInterval: 1s, httpMethod: POST, cacheLevel: None}
