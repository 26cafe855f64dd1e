# Every node is a pod of one StatefulSet, so it restarts with the same name and disk. The file `nodes` assigns a node to each pod.
apiVersion: v1
kind: Service
metadata: {name: nodes}
spec:
  clusterIP: None
  # Nodes must find each other before they are ready, and a paused node must keep its name.
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/component: node}
  ports: [{name: peers, port: 4100}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: node}
spec:
  serviceName: nodes
  replicas: 8
  podManagementPolicy: Parallel
  selector: {matchLabels: {app.kubernetes.io/component: node}}
  template:
    metadata:
      labels: {app.kubernetes.io/component: node}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "4100"}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 5
      securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
      # Spreads the pods over the machines, so that the loss of one machine does not remove the majority.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app.kubernetes.io/component: node}}
      containers:
        - name: node
          image: lockstep/node
          command: [/etc/lockstep/supervise.sh]
          envFrom: [{configMapRef: {name: cluster}}]
          env: [{name: KUBERNETES_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}]
          ports: [{name: peers, containerPort: 4100}]
          # Eleven minutes: a node can be paused for ten as soon as it listens.
          startupProbe: {httpGet: {path: /healthz, port: peers}, periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 330}
          # Not /readyz, which needs a majority. The first pod with a new key reaches no peer, and a rollout waits until that pod is ready.
          readinessProbe: {httpGet: {path: /healthz, port: peers}, periodSeconds: 5, timeoutSeconds: 3}
          livenessProbe: {exec: {command: [/etc/lockstep/alive.sh, "4100"]}, periodSeconds: 20, timeoutSeconds: 15, failureThreshold: 3}
          resources: {requests: {cpu: 50m, memory: 128Mi}, limits: {cpu: 500m, memory: 192Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: state, mountPath: /var/lib/lockstep}
            - {name: key, mountPath: /run/lockstep, readOnly: true}
            - {name: nodes, mountPath: /etc/lockstep, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: key, secret: {secretName: cluster-key, defaultMode: 0440}}
        - {name: nodes, configMap: {name: nodes, defaultMode: 0555}}
        - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 16Mi}}
  volumeClaimTemplates:
    - metadata: {name: state}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 16Mi}}}
---
# Draining a machine evicts one node at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: node}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app.kubernetes.io/component: node}}
