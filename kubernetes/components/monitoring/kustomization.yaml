# Adds Prometheus and Grafana. As under Compose, their configuration, rules and dashboards are copied from the folder grafana/ of Lockstep's image.
# test/deploy/kubernetes.slow.test.ts keeps their images, arguments and variables equal to those in docker-compose.yml.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [prometheus.yaml, grafana.yaml, network.yaml]
configMapGenerator:
  - name: cluster
    behavior: merge
    literals:
      # The URLs at which a browser reaches the forwarded ports.
      - GRAFANA_URL=http://127.0.0.1:3000
      - PROMETHEUS_URL=http://127.0.0.1:9090
# The base sets its namespace and its image before this component is added, so both are taken from the nodes.
replacements:
  - source: {kind: StatefulSet, name: node, fieldPath: metadata.namespace}
    targets:
      - select: {labelSelector: app.kubernetes.io/part-of=lockstep-monitoring}
        fieldPaths: [metadata.namespace]
        options: {create: true}
  - source: {kind: StatefulSet, name: node, fieldPath: spec.template.spec.containers.0.image}
    targets:
      - select: {kind: Deployment, labelSelector: app.kubernetes.io/part-of=lockstep-monitoring}
        fieldPaths: [spec.template.spec.initContainers.0.image]
