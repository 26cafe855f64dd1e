# Grafana, read-only and without a login. It is not published: use `kubectl port-forward`. docker-compose.yml explains its variables.
apiVersion: v1
kind: Service
metadata: {name: grafana, labels: {app.kubernetes.io/name: lockstep, app.kubernetes.io/part-of: lockstep-monitoring}}
spec:
  selector: {app.kubernetes.io/name: lockstep, app.kubernetes.io/component: grafana}
  ports: [{name: http, port: 3000}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: grafana, labels: {app.kubernetes.io/name: lockstep, app.kubernetes.io/part-of: lockstep-monitoring}}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app.kubernetes.io/name: lockstep, app.kubernetes.io/component: grafana}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: lockstep, app.kubernetes.io/component: grafana}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 5
      securityContext: {runAsNonRoot: true, runAsUser: 472, runAsGroup: 0, seccompProfile: {type: RuntimeDefault}}
      initContainers:
        - name: configuration
          image: lockstep/node
          command: [cp, -r, grafana/., /etc/lockstep]
          resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {cpu: 500m, memory: 64Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts: [{name: configuration, mountPath: /etc/lockstep}]
      containers:
        - name: grafana
          image: grafana/grafana:13.4.1-ubuntu
          env:
            - {name: GF_LOG_LEVEL, value: warn}
            - {name: GF_PATHS_PROVISIONING, value: /etc/lockstep/provisioning}
            - {name: GF_DASHBOARDS_MIN_REFRESH_INTERVAL, value: 1s}
            - {name: GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH, value: /etc/lockstep/dashboards/clocks.json}
            - {name: GF_AUTH_ANONYMOUS_ENABLED, value: "true"}
            - {name: GF_AUTH_ANONYMOUS_ORG_ROLE, value: Viewer}
            - {name: GF_AUTH_DISABLE_LOGIN_FORM, value: "true"}
            - {name: GF_AUTH_BASIC_ENABLED, value: "false"}
            - {name: GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION, value: "true"}
            - name: GF_PLUGINS_DISABLE_PLUGINS
              value: elasticsearch,grafana-postgresql-datasource,grafana-pyroscope-datasource,influxdb,jaeger,loki,mssql,mysql,opentsdb,stackdriver,tempo,zipkin
            - {name: GF_PLUGINS_PREINSTALL_DISABLED, value: "true"}
            - {name: GF_PLUGINS_PREINSTALL_AUTO_UPDATE, value: "false"}
            - {name: GF_PLUGINS_PUBLIC_KEY_RETRIEVAL_DISABLED, value: "true"}
            - {name: GF_ANALYTICS_REPORTING_ENABLED, value: "false"}
            - {name: GF_ANALYTICS_CHECK_FOR_UPDATES, value: "false"}
            - {name: GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES, value: "false"}
            - {name: GF_NEWS_NEWS_FEED_ENABLED, value: "false"}
            - {name: NO_PROXY, value: "prometheus,127.0.0.1"}
            - {name: no_proxy, value: "prometheus,127.0.0.1"}
          ports: [{name: http, containerPort: 3000}]
          startupProbe: {httpGet: {path: /api/health, port: http}, periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 300}
          readinessProbe: {httpGet: {path: /api/health, port: http}, periodSeconds: 10, timeoutSeconds: 5}
          livenessProbe: {httpGet: {path: /api/health, port: http}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
          resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {cpu: "1", memory: 1Gi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: configuration, mountPath: /etc/lockstep, readOnly: true}
            - {name: data, mountPath: /var/lib/grafana}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: configuration, emptyDir: {sizeLimit: 16Mi}}
        - {name: data, emptyDir: {medium: Memory, sizeLimit: 64Mi}}
        - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 16Mi}}
