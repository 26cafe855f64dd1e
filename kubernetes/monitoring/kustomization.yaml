# The whole lab: the nodes, the console, Prometheus and Grafana. See docs/deploy/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../base]
components: [../components/monitoring]
