# The cluster on several hosts, as a stack for Docker Swarm: see docs/deploy/several-hosts.md. This one is for two hosts, labelled lockstep=1 and =2;
# `npx lockstep compose --for swarm --nodes 9 --hosts 3` prints another.
#
#   docker stack deploy -c docker-stack.yml lockstep
#   docker service scale lockstep_master=0        stops the leader; =1 brings it back
#   docker stack rm lockstep
#
# Swarm listens on every address of a host, so only the console is published, and every command requires its token.
version: "3.9"

x-program: &program
  # Names resolve directly to containers. A virtual address would still exist after its container has died.
  endpoint_mode: dnsrr
  resources: {limits: {memory: 192M, cpus: "0.50", pids: 128}}
  restart_policy: {condition: any, delay: 1s}

x-hardened: &hardened
  read_only: true
  cap_drop: [ALL]
  stop_grace_period: 5s
  logging: {driver: json-file, options: {max-size: 5m, max-file: "3"}}

x-tmp: &tmp {type: tmpfs, target: /tmp, tmpfs: {size: 16777216}}

x-node: &node
  <<: *hardened
  image: "${LOCKSTEP_IMAGE:-lockstep/node:dev}"
  init: true
  user: node
  networks: [cluster]
  secrets: [&key {source: cluster-key, target: cluster.key, uid: "1000", gid: "1000", mode: 0400}]
  # Swarm kills a container that fails its health check, but a node that was paused on purpose must survive.
  healthcheck: {disable: true}

x-env: &env
  CLUSTER: "1=kmc@kmc:4100,2=mit@mit:4100,3=tapmi@tapmi:4100,4=sols@sols:4100,5=master@master:4100,101=mobile:device@mobile:4100,102=laptop:device@laptop:4100,103=ledger:ledger@ledger:4100"
  KEY_FILE: /run/secrets/cluster.key
  # Hosts share no monotonic counter, so true time comes from their wall clocks.
  TRUE_TIME: hosts
  LOG_LEVEL: "${LOG_LEVEL:-info}"
  DRIFTS: "${DRIFTS:-large}"
  CLOCK: "${CLOCK:-berkeley}"
  ELECTION: "${ELECTION:-bully}"
  MODE: "${MODE:-classic}"
  ELECTION_OK_MIN_MS: "${ELECTION_OK_MIN_MS:-400}"
  MUTEX: "${MUTEX:-central-lease}"
  LINK_DELAY: "${LINK_DELAY:-uniform:2ms:8ms}"
  SETTLE_MS: "${SETTLE_MS:-3000}"

services:
  kmc:
    <<: *node
    environment: {<<: *env, NODE_ID: "1", NODE_NAME: kmc, OFFSET_MS: "480", DRIFT_PPM: "large:1000,real:80"}
    volumes: [*tmp, {type: volume, source: kmc-state, target: /var/lib/lockstep}]
    deploy: {<<: *program, placement: {constraints: ["node.labels.lockstep == 1"]}}
  mit:
    <<: *node
    environment: {<<: *env, NODE_ID: "2", NODE_NAME: mit, OFFSET_MS: "-500", DRIFT_PPM: "large:-6000,real:-60"}
    volumes: [*tmp, {type: volume, source: mit-state, target: /var/lib/lockstep}]
    deploy: {<<: *program, placement: {constraints: ["node.labels.lockstep == 2"]}}
  tapmi:
    <<: *node
    environment: {<<: *env, NODE_ID: "3", NODE_NAME: tapmi, OFFSET_MS: "210", DRIFT_PPM: "large:9000,real:100"}
    volumes: [*tmp, {type: volume, source: tapmi-state, target: /var/lib/lockstep}]
    deploy: {<<: *program, placement: {constraints: ["node.labels.lockstep == 1"]}}
  sols:
    <<: *node
    environment: {<<: *env, NODE_ID: "4", NODE_NAME: sols, OFFSET_MS: "-240", DRIFT_PPM: "large:-9000,real:-95"}
    volumes: [*tmp, {type: volume, source: sols-state, target: /var/lib/lockstep}]
    deploy: {<<: *program, placement: {constraints: ["node.labels.lockstep == 2"]}}
  master:
    <<: *node
    environment: {<<: *env, NODE_ID: "5", NODE_NAME: master, OFFSET_MS: "30", DRIFT_PPM: "large:5000,real:15"}
    volumes: [*tmp, {type: volume, source: master-state, target: /var/lib/lockstep}]
    deploy: {<<: *program, placement: {constraints: ["node.labels.lockstep == 1"]}}

  # Devices follow the leader and have no vote.
  mobile:
    <<: *node
    environment: {<<: *env, NODE_ID: "101", NODE_NAME: mobile, OFFSET_MS: "-350", DRIFT_PPM: "large:3000,real:45"}
    volumes: [*tmp, {type: volume, source: mobile-state, target: /var/lib/lockstep}]
    deploy: {<<: *program, placement: {constraints: ["node.labels.lockstep == 1"]}}
  laptop:
    <<: *node
    environment: {<<: *env, NODE_ID: "102", NODE_NAME: laptop, OFFSET_MS: "290", DRIFT_PPM: "large:-4000,real:-75"}
    volumes: [*tmp, {type: volume, source: laptop-state, target: /var/lib/lockstep}]
    deploy: {<<: *program, placement: {constraints: ["node.labels.lockstep == 2"]}}

  # The resource that critical sections write to.
  ledger:
    <<: *node
    environment: {<<: *env, NODE_ID: "103", NODE_NAME: ledger, OFFSET_MS: "170", DRIFT_PPM: "large:-2000,real:-20"}
    volumes: [*tmp, {type: volume, source: ledger-state, target: /var/lib/lockstep}]
    deploy: {<<: *program, placement: {constraints: ["node.labels.lockstep == 1"]}}

  # The console, on the first host. PUBLIC_URL is the URL at which browsers reach that host.
  console:
    <<: *node
    command: ["node", "services/console/main.ts"]
    environment:
      <<: *env
      RUNTIME: docker
      # Swarm fills in the stack's name. The console needs it for the commands that it suggests.
      SWARM_STACK: '{{index .Service.Labels "com.docker.stack.namespace"}}'
      PUBLIC_URL: "${PUBLIC_URL:-http://127.0.0.1:8080}"
      OPERATOR_TOKEN: "${OPERATOR_TOKEN:-}"
      VIEWER_TOKEN: "${VIEWER_TOKEN:-}"
      RUNS_DIR: /var/lib/lockstep/runs
    volumes: [*tmp, {type: volume, source: console-runs, target: /var/lib/lockstep}]
    networks: [cluster, edge]
    ports: [{target: 8080, published: 8080, mode: host}]
    deploy:
      <<: *program
      resources: {limits: {memory: 256M, cpus: "0.50", pids: 128}}
      placement: {constraints: ["node.labels.lockstep == 1"]}

  # Gets its scrape targets from the console. It has no authentication, so it is not published.
  prometheus:
    <<: *hardened
    image: prom/prometheus:v3.13.7
    user: "65534:65534"
    command: ["--config.file=/etc/prometheus/lockstep.yml", "--storage.tsdb.path=/prometheus", "--storage.tsdb.retention.time=6h"]
    configs:
      - {source: scrape, target: /etc/prometheus/lockstep.yml}
      - {source: recording, target: /etc/prometheus/recording.yml}
      - {source: alerts, target: /etc/prometheus/alerts.yml}
    volumes: [*tmp, {type: volume, source: prometheus-data, target: /prometheus}]
    networks: [cluster]
    deploy:
      <<: *program
      resources: {limits: {memory: 512M, cpus: "1.0", pids: 256}}
      placement: {constraints: ["node.labels.lockstep == 1"]}

networks:
  cluster: {driver: overlay, internal: true}
  edge: {driver: overlay}

secrets:
  cluster-key: {external: true, name: lockstep-key}

configs:
  scrape: {file: ./grafana/prometheus/prometheus.yml}
  recording: {file: ./grafana/prometheus/recording.yml}
  alerts: {file: ./grafana/prometheus/alerts.yml}

volumes:
  kmc-state: {}
  mit-state: {}
  tapmi-state: {}
  sols-state: {}
  master-state: {}
  mobile-state: {}
  laptop-state: {}
  ledger-state: {}
  console-runs: {}
  prometheus-data: {}
