# For a laptop: uses the image from `kind load docker-image lockstep/node:dev`. All kind machines share a kernel, and so a monotonic counter.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../base]
# For Prometheus and Grafana, add: components: [../components/monitoring]
patches:
  - target: {kind: StatefulSet, name: node}
    patch: '[{"op": "add", "path": "/spec/template/spec/containers/0/imagePullPolicy", "value": "Never"}]'
  - target: {kind: Deployment, name: console}
    patch: '[{"op": "add", "path": "/spec/template/spec/containers/0/imagePullPolicy", "value": "Never"}]'
  - target: {kind: ConfigMap, name: cluster}
    patch: '[{"op": "replace", "path": "/data/TRUE_TIME", "value": "counter"}]'
