# Every node is a pod of one StatefulSet, so it restarts with the same name and disk. The file `nodes` assigns a node to each pod.
apiVersion: v1
kind: Service
metadata: {name: nodes}
spec:
  clusterIP: None
  # Nodes must find each other before they are ready, because readiness requires a majority.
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
          command: [bash, -c]
          args:
            - |
              { for _ in $(seq 0 "${HOSTNAME##*-}"); do read -r NODE_ID NODE_NAME OFFSET_MS DRIFT_PPM; done; } < /etc/lockstep/nodes
              export NODE_ID NODE_NAME OFFSET_MS DRIFT_PPM
              exec node services/node/main.ts
          envFrom: [{configMapRef: {name: cluster}}]
          ports: [{name: peers, containerPort: 4100}]
          readinessProbe: {httpGet: {path: /readyz, port: peers}, periodSeconds: 2}
          # Longer than the pauses that the lessons inject.
          livenessProbe: {httpGet: {path: /healthz, port: peers}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
          resources: {requests: {cpu: 50m, memory: 128Mi}, limits: {cpu: 500m, memory: 192Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: state, mountPath: /var/lib/lockstep}
            - {name: key, mountPath: /run/lockstep, readOnly: true}
            - {name: nodes, mountPath: /etc/lockstep, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: key, secret: {secretName: cluster-key, defaultMode: 0440}}
        - {name: nodes, configMap: {name: nodes}}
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
