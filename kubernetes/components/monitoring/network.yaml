# Lets Grafana and the nodes query Prometheus. The policy of the base already lets Prometheus scrape.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: monitoring, labels: {app.kubernetes.io/name: lockstep, app.kubernetes.io/part-of: lockstep-monitoring}}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
  ingress:
    - from: [{podSelector: {}}]
      ports: [{port: 9090}]
  egress:
    - to: [{podSelector: {matchLabels: {app.kubernetes.io/component: prometheus}}}]
      ports: [{port: 9090}]
