# The cluster: five members, two devices, the ledger that critical sections write to, the console that monitors them, and
# Prometheus and Grafana.
#
#   docker compose up                 then http://127.0.0.1:8080 and http://127.0.0.1:3000
#   docker compose kill master        crashes the leader; `docker compose start master` brings it back
#   docker compose run --rm lockstep status           any `lockstep` command, without Node on the host
#   docker compose down -v            deletes all state, including the cluster key and the stored runs
#
# Published ports are on loopback, nodes publish none, and nothing here is privileged. Every setting below that reads
# ${...} can be set for all nodes at once, with a line such as CLOCK=cristian in a file .env beside this one.
name: lockstep

# Settings for every container, including Prometheus and Grafana.
x-hardened: &hardened
  # With any other policy, even `on-failure`, a forgotten cluster can start again after a reboot.
  restart: "${RESTART_POLICY:-no}"
  stop_grace_period: 5s
  read_only: true
  cap_drop: [ALL]
  # Off by default, because Docker from Ubuntu's snap is reported to start no container with it. Lockstep's image has no setuid files.
  security_opt: ["no-new-privileges:${NO_NEW_PRIVILEGES:-false}"]
  logging: {driver: json-file, options: {max-size: 5m, max-file: "3"}}

# Settings for the containers that use Lockstep's own image.
x-program: &program
  image: lockstep/node:${LOCKSTEP_VERSION:-dev}
  pull_policy: never
  init: true
  user: node
  tmpfs: ["/tmp:size=16m,mode=1777,noexec,nosuid,nodev"]
  deploy: {resources: {limits: {memory: 192M, cpus: "0.50", pids: 128}}}

# A node of the cluster. It waits only for the key, because nodes must tolerate missing peers anyway.
# Each one has a `hostname`, because `docker network connect` restores that name, and not the name of the service.
x-peer: &peer
  # The script starts the program again after a crash.
  command: ["bash", "services/node/supervise.sh", "node", "services/node/main.ts"]
  volumes: ["cluster-key:/run/lockstep:ro"]
  networks: [cluster]
  depends_on: {key: {condition: service_completed_successfully}}
  # After a success, the script sleeps 25 seconds before it checks again.
  healthcheck: {test: ["CMD", "bash", "services/node/health.sh"], interval: 5s, timeout: 35s, retries: 3, start_period: 30s}

x-env: &env
  # The list of nodes, the same for every program.
  CLUSTER: &cluster "${CLUSTER:-1=kmc@kmc:4100,2=mit@mit:4100,3=tapmi@tapmi:4100,4=sols@sols:4100,5=master@master:4100,101=mobile:device@mobile:4100,102=laptop:device@laptop:4100,103=ledger:ledger@ledger:4100}"
  LOG_LEVEL: "${LOG_LEVEL:-info}"
  # `text` to read in a terminal, `json` for a log collector.
  LOG_FORMAT: "${LOG_FORMAT:-text}"
  # Election settings. The console's checkers use them too.
  ELECTION: "${ELECTION:-bully}"
  MODE: "${MODE:-classic}"
  ELECTION_BEGINS:
  ELECTION_RING:
  HEARTBEAT_MS:
  ELECTION_OK_MS:
  # The default of ELECTION_OK_MS, unless slow links need more. It leaves time for a busy laptop.
  ELECTION_OK_MIN_MS: "${ELECTION_OK_MIN_MS:-400}"
  LINK_DELAY: "${LINK_DELAY:-uniform:2ms:8ms}"
  # `large` drifts are about 100 times a real quartz's, so that you can see every round. `real` is tuned for precision.
  DRIFTS: "${DRIFTS:-large}"
  # The interval between clock readings or rounds. The console's checkers use it too.
  CLOCK_PERIOD_MS:
  # The mutual exclusion algorithm, and how often members request the lock. MUTEX=off disables it.
  MUTEX: "${MUTEX:-central-lease}"
  MUTEX_THINK_MS:
  MUTEX_HOLD_MS:
  MUTEX_LEASE_MS:
  MUTEX_ON_CRASH:
  MUTEX_QUORUMS:
  MUTEX_YIELDS:
  MUTEX_TREE:
  # The interval between pings on each connection.
  PING_MS:
  # The source of true time. Use `hosts` for a cluster on several hosts.
  TRUE_TIME:
  # Whether the ledger rejects a write with a stale fencing token.
  FENCING: "${FENCING:-on}"

x-clock: &clock
  CLOCK: "${CLOCK:-berkeley}"
  LINK_LOSS: "${LINK_LOSS:-0}"
  LINKS:
  TUNING:
  # Long enough to see the initial clock offsets before the first correction.
  SETTLE_MS: "${SETTLE_MS:-3000}"
  # When the whole cluster starts, members wait up to 15 s for each other; `off` for no wait.
  WAIT_FOR_MEMBERS:
  # For NTP clients inside the network `cluster`. Port 123 would need a privilege. The port is not published.
  NTP_PORT: "1123"
  # Passed on only if they are set. Otherwise the program's defaults apply.
  SEED:
  RHO_PPM:
  WANDER_PPM:
  BERKELEY_PROBES:
  BERKELEY_GATHER_MS:
  BERKELEY_GAMMA_MS:
  AVERAGE:
  DISCIPLINE:
  CRISTIAN_SAMPLES:
  ESTIMATOR:
  SERVERS:

services:
  # Writes the cluster key once, puts the configuration of Prometheus and Grafana and the list of nodes into a volume, and exits.
  # No host directory is mounted anywhere, so the host's file modes, labels and users do not matter.
  key:
    <<: [*hardened, *program]
    # This service builds the image for all the others.
    build: {context: ., target: runtime, args: {VERSION: "${LOCKSTEP_VERSION:-dev}"}}
    # Every `up` builds, so that it never runs an image of older sources. With unchanged sources the build is cached.
    # With the containerd image store, Compose before 5.4 takes even a cached build for a new image, and a second `up` replaces
    # every container. `start NODE` and `up NODE` leave the others running. `provenance: false` would not help: old versions
    # reject that key, and newer ones ignore it.
    pull_policy: build
    restart: "no"
    # `up` and `start` run this service, and `restart` does not. The console tells them apart by the file compose-started.
    command: ["bash", "-c", "node services/node/key.ts && touch /run/lockstep/compose-started && cp -r grafana/. /etc/lockstep && node services/node/targets.ts /etc/lockstep/prometheus/targets.json"]
    environment:
      CLUSTER: *cluster
      LOG_FORMAT: "${LOG_FORMAT:-text}"
    volumes: ["cluster-key:/run/lockstep", "monitoring:/etc/lockstep"]
    network_mode: none

  # Each clock has its own initial offset and drift. At the start, kmc and mit are one second apart.
  kmc:
    <<: [*hardened, *program, *peer]
    hostname: kmc
    volumes: ["cluster-key:/run/lockstep:ro", "kmc-state:/var/lib/lockstep"]
    environment: {<<: [*env, *clock], NODE_ID: "1", NODE_NAME: kmc, OFFSET_MS: "480", DRIFT_PPM: "large:1000,real:80"}
  mit:
    <<: [*hardened, *program, *peer]
    hostname: mit
    volumes: ["cluster-key:/run/lockstep:ro", "mit-state:/var/lib/lockstep"]
    environment: {<<: [*env, *clock], NODE_ID: "2", NODE_NAME: mit, OFFSET_MS: "-500", DRIFT_PPM: "large:-6000,real:-60"}
  tapmi:
    <<: [*hardened, *program, *peer]
    hostname: tapmi
    volumes: ["cluster-key:/run/lockstep:ro", "tapmi-state:/var/lib/lockstep"]
    environment: {<<: [*env, *clock], NODE_ID: "3", NODE_NAME: tapmi, OFFSET_MS: "210", DRIFT_PPM: "large:9000,real:100"}
  sols:
    <<: [*hardened, *program, *peer]
    hostname: sols
    volumes: ["cluster-key:/run/lockstep:ro", "sols-state:/var/lib/lockstep"]
    environment: {<<: [*env, *clock], NODE_ID: "4", NODE_NAME: sols, OFFSET_MS: "-240", DRIFT_PPM: "large:-9000,real:-95"}
  master:
    <<: [*hardened, *program, *peer]
    hostname: master
    volumes: ["cluster-key:/run/lockstep:ro", "master-state:/var/lib/lockstep"]
    environment: {<<: [*env, *clock], NODE_ID: "5", NODE_NAME: master, OFFSET_MS: "30", DRIFT_PPM: "large:5000,real:15"}

  # Five more members, for the lab sheet's elections. Each starts if .env lists it in COMPOSE_PROFILES and in CLUSTER.
  p6:
    <<: [*hardened, *program, *peer]
    profiles: [ten, p6]
    hostname: p6
    volumes: ["cluster-key:/run/lockstep:ro", "p6-state:/var/lib/lockstep"]
    environment: {<<: [*env, *clock], NODE_ID: "6", NODE_NAME: p6, OFFSET_MS: "232", DRIFT_PPM: "large:5220,real:58"}
  p7:
    <<: [*hardened, *program, *peer]
    profiles: [ten, p7]
    hostname: p7
    volumes: ["cluster-key:/run/lockstep:ro", "p7-state:/var/lib/lockstep"]
    environment: {<<: [*env, *clock], NODE_ID: "7", NODE_NAME: p7, OFFSET_MS: "-33", DRIFT_PPM: "large:8100,real:90"}
  p8:
    <<: [*hardened, *program, *peer]
    profiles: [ten, p8]
    hostname: p8
    volumes: ["cluster-key:/run/lockstep:ro", "p8-state:/var/lib/lockstep"]
    environment: {<<: [*env, *clock], NODE_ID: "8", NODE_NAME: p8, OFFSET_MS: "-461", DRIFT_PPM: "large:-2250,real:-25"}
  p9:
    <<: [*hardened, *program, *peer]
    profiles: [ten, p9]
    hostname: p9
    volumes: ["cluster-key:/run/lockstep:ro", "p9-state:/var/lib/lockstep"]
    environment: {<<: [*env, *clock], NODE_ID: "9", NODE_NAME: p9, OFFSET_MS: "126", DRIFT_PPM: "large:6480,real:72"}
  p10:
    <<: [*hardened, *program, *peer]
    profiles: [ten, p10]
    hostname: p10
    volumes: ["cluster-key:/run/lockstep:ro", "p10-state:/var/lib/lockstep"]
    environment: {<<: [*env, *clock], NODE_ID: "10", NODE_NAME: p10, OFFSET_MS: "98", DRIFT_PPM: "large:3510,real:39"}

  # Devices follow the leader and have no vote.
  mobile:
    <<: [*hardened, *program, *peer]
    hostname: mobile
    volumes: ["cluster-key:/run/lockstep:ro", "mobile-state:/var/lib/lockstep"]
    environment: {<<: [*env, *clock], NODE_ID: "101", NODE_NAME: mobile, OFFSET_MS: "-350", DRIFT_PPM: "large:3000,real:45"}
  laptop:
    <<: [*hardened, *program, *peer]
    hostname: laptop
    volumes: ["cluster-key:/run/lockstep:ro", "laptop-state:/var/lib/lockstep"]
    environment: {<<: [*env, *clock], NODE_ID: "102", NODE_NAME: laptop, OFFSET_MS: "290", DRIFT_PPM: "large:-4000,real:-75"}

  # The resource that critical sections write to. Its volume stores the register and the highest fencing token seen.
  ledger:
    <<: [*hardened, *program, *peer]
    hostname: ledger
    volumes: ["cluster-key:/run/lockstep:ro", "ledger-state:/var/lib/lockstep"]
    environment: {<<: [*env, *clock], NODE_ID: "103", NODE_NAME: ledger, OFFSET_MS: "170", DRIFT_PPM: "large:-2000,real:-20"}

  # The console. LOCKSTEP_BIND=0.0.0.0 makes it, and no other service, reachable from a classroom network.
  console:
    <<: [*hardened, *program, *peer]
    hostname: console
    command: ["bash", "services/node/supervise.sh", "node", "services/console/main.ts"]
    # More memory than a node has, for the history of all nodes.
    deploy: {resources: {limits: {memory: 256M, cpus: "0.50", pids: 128}}}
    volumes: ["cluster-key:/run/lockstep:ro", "console-token:/var/lib/lockstep"]
    environment:
      <<: [*env, *clock]
      RUNTIME: docker
      CONSOLE_PORT: "8080"
      METRICS_PORT: "4100"
      TOKEN_FILE: /var/lib/lockstep/token
      # The last runs, for their reports.
      RUNS_DIR: /var/lib/lockstep/runs
      # The URLs at which a browser reaches the published ports: on this host, or through a proxy.
      PUBLIC_URL: "${PUBLIC_URL:-http://127.0.0.1:${CONSOLE_PORT:-8080}}"
      GRAFANA_URL: "${GRAFANA_URL:-http://127.0.0.1:${GRAFANA_PORT:-3000}}"
      PROMETHEUS_URL: "${PROMETHEUS_URL:-http://127.0.0.1:${PROMETHEUS_PORT:-9090}}"
      # For a classroom: the access control for viewers, and the host names under which the web UI is served.
      OPERATOR_TOKEN:
      VIEWER_TOKEN:
      ALLOWED_HOSTS:
    networks: [cluster, edge]
    ports: ["${LOCKSTEP_BIND:-127.0.0.1}:${CONSOLE_PORT:-8080}:8080"]

  # The command line: `docker compose run --rm lockstep status`. The profile keeps `up` from starting it.
  lockstep:
    <<: [*hardened, *program]
    profiles: [cli]
    restart: "no"
    entrypoint: ["node", "/app/services/lab/lockstep.cjs"]
    command: ["help"]
    volumes: ["console-token:/var/lib/lockstep:ro"]
    environment:
      LOCKSTEP_CONSOLE: http://console:8080
      TOKEN_FILE: /var/lib/lockstep/token
      # The image limits the heap to what a node needs, and `simulate` and `search` need more.
      NODE_OPTIONS: ""
    deploy: {resources: {limits: {memory: 2048M, cpus: "1.0", pids: 1024}}}
    networks: [cluster]

  prometheus:
    <<: *hardened
    hostname: prometheus
    image: prom/prometheus:v3.13.7
    user: "65534:65534"
    command:
      # from-file.yml is derived from grafana/prometheus/prometheus.yml. PROMETHEUS_CONFIG=NAME selects NAME.yml in that folder instead.
      - --config.file=/etc/lockstep/prometheus/${PROMETHEUS_CONFIG:-from-file}.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=6h
      # If the host steps its clock back, as WSL 2 is reported to do, Prometheus warns about every sample until the clock has caught up.
      - --log.level=error
      # Scrapes a new target at once. The default is to look for new targets every five seconds, the first time five seconds after the start.
      - --scrape.discovery-reload-interval=100ms
    tmpfs: ["/tmp:size=16m,mode=1777,noexec,nosuid,nodev"]
    volumes: ["monitoring:/etc/lockstep:ro", "prometheus-data:/prometheus"]
    depends_on: {key: {condition: service_completed_successfully}}
    deploy: {resources: {limits: {memory: 512M, cpus: "1.0", pids: 256}}}
    networks: [cluster, edge]
    ports: ["127.0.0.1:${PROMETHEUS_PORT:-9090}:9090"]
    # Docker passes its client's proxy settings to every container. BusyBox's wget ignores no_proxy, so `-Y off` turns the proxy off.
    healthcheck: {test: ["CMD", "wget", "-Y", "off", "-qO-", "http://127.0.0.1:9090/-/ready"], interval: 5s, timeout: 3s, retries: 6, start_period: 30s}

  grafana:
    <<: *hardened
    image: grafana/grafana:13.4.1-ubuntu
    user: "472:0"
    # Podman rejects the tmpfs options uid and gid, so the mode makes the folder writable.
    tmpfs: ["/var/lib/grafana:size=64m,mode=1777", "/var/log/grafana:size=16m,mode=1777", "/tmp:size=16m,mode=1777,noexec,nosuid,nodev"]
    volumes: ["monitoring:/etc/lockstep:ro"]
    environment:
      # Grafana logs each cancelled query as an error, and no level or filter leaves errors out. They would bury the nodes' lines,
      # so the log goes to /var/log/grafana/grafana.log.
      GF_LOG_MODE: file
      # The log stops when its tmpfs is full. Grafana deletes a rotated file only by its age, so rotation would leave this file empty.
      GF_LOG_FILE_LOG_ROTATE: "false"
      # At `info`, Grafana logs every database migration on every start.
      GF_LOG_LEVEL: warn
      GF_PATHS_PROVISIONING: /etc/lockstep/provisioning
      GF_DASHBOARDS_MIN_REFRESH_INTERVAL: 1s
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/lockstep/dashboards/clocks.json
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_AUTH_BASIC_ENABLED: "false"
      GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION: "true"
      # Each data source plugin is a process of its own. Only the Prometheus one is used.
      GF_PLUGINS_DISABLE_PLUGINS: elasticsearch,grafana-postgresql-datasource,grafana-pyroscope-datasource,influxdb,jaeger,loki,mssql,mysql,opentsdb,stackdriver,tempo,zipkin
      # Without this, the plugin updater breaks the Prometheus plugin on a read-only root.
      GF_PLUGINS_PREINSTALL_DISABLED: "true"
      GF_PLUGINS_PREINSTALL_AUTO_UPDATE: "false"
      # Without this, Grafana asks grafana.com for the key of its plugins' signatures. It has a built-in one.
      GF_PLUGINS_PUBLIC_KEY_RETRIEVAL_DISABLED: "true"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES: "false"
      GF_NEWS_NEWS_FEED_ENABLED: "false"
      # Docker passes its client's proxy settings to every container. The data source and the health check must not use that proxy.
      NO_PROXY: &direct "prometheus,127.0.0.1"
      no_proxy: *direct
    deploy: {resources: {limits: {memory: 1G, cpus: "1.0", pids: 256}}}
    networks: [edge]
    ports: ["127.0.0.1:${GRAFANA_PORT:-3000}:3000"]
    depends_on: {prometheus: {condition: service_started}}
    healthcheck: {test: ["CMD", "curl", "-fsS", "http://127.0.0.1:3000/api/health"], interval: 5s, timeout: 3s, retries: 12, start_period: 60s}

networks:
  # Nodes can reach only each other on this network. A service with a published port also joins `edge`.
  cluster: {internal: true}
  edge: {}

volumes:
  cluster-key: {}
  monitoring: {}
  console-token: {}
  prometheus-data: {}
  kmc-state: {}
  mit-state: {}
  tapmi-state: {}
  sols-state: {}
  master-state: {}
  p6-state: {}
  p7-state: {}
  p8-state: {}
  p9-state: {}
  p10-state: {}
  mobile-state: {}
  laptop-state: {}
  ledger-state: {}
