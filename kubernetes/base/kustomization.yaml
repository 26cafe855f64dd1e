# The nodes and the console: see docs/deploy/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: lockstep
labels:
  - pairs: {app.kubernetes.io/name: lockstep}
    includeSelectors: true
    includeTemplates: true
resources: [namespace.yaml, nodes.yaml, console.yaml, network.yaml]
configMapGenerator:
  - name: cluster
    envs: [cluster.env]
  # The file `nodes` has one line per pod, in the order of their ordinals.
  - name: nodes
    files: [nodes, supervise.sh, control.sh, alive.sh]
# The key with which nodes authenticate each other. A new key changes the Secret's name, which restarts all pods.
secretGenerator:
  - name: cluster-key
    files: [cluster.key]
images:
  - {name: lockstep/node, newTag: dev}
