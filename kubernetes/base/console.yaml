# The console. It is not published: use `kubectl port-forward`. It lists all nodes for your own Prometheus at http://console:4100/targets.
apiVersion: v1
kind: Service
metadata: {name: console}
spec:
  selector: {app.kubernetes.io/component: console}
  ports: [{name: http, port: 8080}, {name: metrics, port: 4100}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: console}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app.kubernetes.io/component: console}}
  template:
    metadata:
      labels: {app.kubernetes.io/component: console}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "4100"}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 5
      securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: console
          image: lockstep/node
          command: [node, services/console/main.ts]
          envFrom: [{configMapRef: {name: cluster}}]
          env:
            - {name: RUNTIME, value: docker}
            - {name: KUBERNETES_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            # `lockstep --kubernetes` reads the operator token from this file.
            - {name: TOKEN_FILE, value: /tmp/token}
            - {name: RUNS_DIR, value: /var/lib/lockstep/runs}
          ports: [{name: http, containerPort: 8080}, {name: metrics, containerPort: 4100}]
          startupProbe: {httpGet: {path: /healthz, port: metrics}, periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 150}
          # Not /readyz, which needs a node: Prometheus must reach the console also while all nodes are down.
          readinessProbe: {httpGet: {path: /healthz, port: metrics}, periodSeconds: 5, timeoutSeconds: 3}
          livenessProbe: {httpGet: {path: /healthz, port: metrics}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
          resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {cpu: "1", memory: 256Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: key, mountPath: /run/lockstep, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            - {name: runs, mountPath: /var/lib/lockstep}
      volumes:
        - {name: key, secret: {secretName: cluster-key, defaultMode: 0440}}
        - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 16Mi}}
        # The stored runs outlive the console's container, but not its pod.
        - {name: runs, emptyDir: {sizeLimit: 128Mi}}
