# Prometheus. It has no authentication and is not published: use `kubectl port-forward`. Its samples last as long as its pod.
apiVersion: v1
kind: Service
metadata: {name: prometheus, labels: {app.kubernetes.io/name: lockstep, app.kubernetes.io/part-of: lockstep-monitoring}}
spec:
  selector: {app.kubernetes.io/name: lockstep, app.kubernetes.io/component: prometheus}
  ports: [{name: http, port: 9090}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: prometheus, labels: {app.kubernetes.io/name: lockstep, app.kubernetes.io/part-of: lockstep-monitoring}}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app.kubernetes.io/name: lockstep, app.kubernetes.io/component: prometheus}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: lockstep, app.kubernetes.io/component: prometheus}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 5
      securityContext: {runAsNonRoot: true, runAsUser: 65534, runAsGroup: 65534, seccompProfile: {type: RuntimeDefault}}
      initContainers:
        - name: configuration
          image: lockstep/node
          command: [bash, -c, "cp -r grafana/. /etc/lockstep && node services/node/targets.ts /etc/lockstep/prometheus/targets.json"]
          envFrom: [{configMapRef: {name: cluster}}]
          resources: {requests: {cpu: 10m, memory: 64Mi}, limits: {cpu: 500m, memory: 192Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts: [{name: configuration, mountPath: /etc/lockstep}]
      containers:
        - name: prometheus
          image: prom/prometheus:v3.13.7
          args:
            - --config.file=/etc/lockstep/prometheus/from-file.yml
            - --storage.tsdb.path=/prometheus
            - --storage.tsdb.retention.time=6h
            - --log.level=error
            - --scrape.discovery-reload-interval=100ms
          ports: [{name: http, containerPort: 9090}]
          startupProbe: {httpGet: {path: /-/ready, port: http}, periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 150}
          readinessProbe: {httpGet: {path: /-/ready, port: http}, periodSeconds: 10, timeoutSeconds: 5}
          livenessProbe: {httpGet: {path: /-/healthy, port: http}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
          resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {cpu: "1", memory: 512Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: configuration, mountPath: /etc/lockstep, readOnly: true}
            - {name: data, mountPath: /prometheus}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: configuration, emptyDir: {sizeLimit: 16Mi}}
        - {name: data, emptyDir: {sizeLimit: 2Gi}}
        - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 16Mi}}
