# Nodes may connect only to each other and to the cluster's DNS. Prometheus may connect to the same port; other traffic is blocked.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: cluster}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
  ingress:
    - from: [{podSelector: {}}]
      ports: [{port: 4100}]
    # Prometheus, from a namespace of this name.
    - from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]
      ports: [{port: 4100}]
  egress:
    - to: [{podSelector: {}}]
      ports: [{port: 4100}]
    - to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}]
      ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
