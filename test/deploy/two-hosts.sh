#!/usr/bin/env bash
# Two Docker engines on one machine, each in a network namespace of its own, joined as a Swarm: the stack comes up, its clocks synchronise,
# and while the leader's host is cut off, the other nodes elect a new leader.
#
#   npm run test:suite -- two-hosts
#
# It needs Linux, root or sudo without a password, dockerd, ip, and a running engine to build the image. LOCKSTEP_IMAGE names an
# image to use instead of building one.
#
# The machine is not changed: the engines have their own folders, sockets and addresses, and stop with this script.
set -euo pipefail
cd "$(dirname "$0")/../.."

for program in docker dockerd ip nsenter unshare; do
  if ! PATH="$PATH:/usr/sbin:/sbin" command -v "$program" >/dev/null; then
    echo "two-hosts.sh needs Linux with $program, which is not on the PATH." >&2
    exit 1
  fi
done
if [ "$(id -u)" != 0 ]; then
  if ! sudo -n true 2>/dev/null; then
    echo 'two-hosts.sh creates network namespaces: run it as root, or allow sudo without a password.' >&2
    exit 1
  fi
  exec sudo -n env PATH="$PATH:/usr/sbin:/sbin" LOCKSTEP_IMAGE="${LOCKSTEP_IMAGE:-}" bash test/deploy/two-hosts.sh
fi

work=$(mktemp -d /var/tmp/lockstep-hosts-XXXX)
tag=${work##*-}
a="lsa$tag" b="lsb$tag"
own_image=lockstep/node:two-hosts-$tag
image=${LOCKSTEP_IMAGE:-$own_image}
prometheus=prom/prometheus:v3.13.7
export LOCKSTEP_IMAGE=$image OPERATOR_TOKEN=two-hosts-on-one-machine
engines=()

log() { printf '%4d s  %s\n' "$SECONDS" "$*"; }
on() { local host=$1; shift; docker --host "unix://$work/$host/docker.sock" "$@"; }

finish() {
  local code=$?
  if [ "$code" != 0 ]; then
    # shellcheck disable=SC2016  # the backquotes and dollars are JavaScript's
    ip netns exec "$a" node -e '
      fetch("http://127.0.0.1:8080/api/state").then((answer) => answer.json()).then(({ leader, nodes, verdicts }) => {
        console.log(`the console reports the leader ${leader}`);
        for (const { name, up, leader, clock } of nodes) console.log(name, up ? "up" : "down", leader, clock.status);
        for (const { rule, verdict, detail } of verdicts) if (verdict === "bug") console.log(rule, detail);
      }, console.log)' || true
    on "$a" service ls 2>/dev/null || true
    mapfile -t services < <(on "$a" service ls -q 2>/dev/null)
    on "$a" service ps --no-trunc --format '{{.Name}} {{.Node}} {{.CurrentState}} {{.Error}}' "${services[@]}" 2>/dev/null || true
    tail -n 5 "$work"/*/log || true
  fi
  for host in "$a" "$b"; do on "$host" swarm leave --force >/dev/null 2>&1 || true; done
  for pid in ${engines[@]+"${engines[@]}"}; do kill "$pid" 2>/dev/null || true; done
  wait
  for host in "$a" "$b"; do ip netns delete "$host" 2>/dev/null || true; done
  if [ "$image" = "$own_image" ]; then docker image rm "$own_image" >/dev/null 2>&1 || true; fi
  # An engine that stops while it removes a network leaves that network's namespace mounted.
  awk -v folder="$work/" 'index($2, folder) == 1 { print $2 }' /proc/mounts | sort -r | xargs -r umount --lazy
  rm -rf "$work"
  exit "$code"
}
trap finish EXIT

# wait_until SECONDS DESCRIPTION COMMAND... : repeats the command until it succeeds or the time is over.
wait_until() {
  local end=$((SECONDS + $1)) what=$2
  shift 2
  until "$@" >/dev/null 2>&1; do
    if [ "$SECONDS" -ge "$end" ]; then log "timed out: $what"; return 1; fi
    sleep 0.5
  done
  log "$what"
}

if [ "$image" = "$own_image" ]; then docker build --quiet --target runtime --tag "$image" .; fi
docker image inspect "$prometheus" >/dev/null 2>&1 || docker pull --quiet "$prometheus"

# One virtual cable, with an engine at each end.
ip netns add "$a"
ip netns add "$b"
ip link add "v$tag" netns "$a" type veth peer name "v$tag" netns "$b"
start_engine() {
  local host=$1 address=$2 inside=$3
  ip -n "$host" link set lo up
  ip -n "$host" address add "$address/24" dev "v$tag"
  ip -n "$host" link set "v$tag" up
  # Swarm needs a default route, although there is no other network.
  ip -n "$host" route add default dev "v$tag"
  mkdir -p "$work/$host"
  # Each host gets its name from its own UTS namespace. It cannot pull images, so they are loaded below.
  # `ip netns exec` would not work, because it mounts a /sys without control groups.
  # shellcheck disable=SC2016  # the inner shell expands its own arguments
  nsenter --net="/run/netns/$host" unshare --uts bash -c 'hostname "$1"; exec dockerd --host "unix://$2/docker.sock" --data-root "$2/data" --exec-root "$2/run" --pidfile "$2/pid" --bip "$3"' \
    dockerd "$host" "$work/$host" "$inside" >"$work/$host/log" 2>&1 &
  engines+=($!)
}
start_engine "$a" 10.213.0.1 172.30.0.1/16
start_engine "$b" 10.213.0.2 172.31.0.1/16
for host in "$a" "$b"; do wait_until 60 "the engine of $host answers" on "$host" version; done

docker save "$image" "$prometheus" -o "$work/images.tar"
for host in "$a" "$b"; do on "$host" load --quiet --input "$work/images.tar"; done
rm "$work/images.tar"

on "$a" swarm init --advertise-addr 10.213.0.1 >/dev/null
on "$b" swarm join --token "$(on "$a" swarm join-token --quiet worker)" 10.213.0.1:2377 >/dev/null
on "$a" node update --label-add lockstep=1 "$a" >/dev/null
on "$a" node update --label-add lockstep=2 "$b" >/dev/null
head -c 32 /dev/urandom | on "$a" secret create lockstep-key - >/dev/null

# Of four members the highest, sols, is on the second host.
npx lockstep compose --for swarm --nodes 4 --hosts 2 >"$work/stack.yml"
ln -s "$PWD/grafana" "$work/grafana"
on "$a" stack deploy --resolve-image never --compose-file "$work/stack.yml" lockstep

# is CONDITION : tests a condition on the console's state, which only the first host can read.
is() {
  ip netns exec "$a" node -e '
    // Node also exits if the request is never answered, and that must count as a failure.
    process.exitCode = 1;
    fetch("http://127.0.0.1:8080/api/state").then((answer) => answer.json()).then((state) => {
      const by = (name) => state.nodes.find((node) => node.name === name);
      const inStep = state.nodes.every(({ up, role, clock }) => up && (role === "ledger" || clock.status === "synchronized"));
      const bugs = state.verdicts.filter(({ verdict }) => verdict === "bug");
      if (eval(process.argv[1])) process.exitCode = 0;
    }).catch(() => undefined)' "$1"
}
wait_until 180 'the stack is up, sols leads, and its clocks are synchronised' is 'inStep && state.leader === "sols"'

ip -n "$b" link set "v$tag" down
wait_until 30 'the host of sols is cut off, and tapmi leads' is '!by("sols").up && state.leader === "tapmi"'
ip -n "$b" link set "v$tag" up
ip -n "$b" route replace default dev "v$tag"
wait_until 90 'it is back, and sols leads again' is 'inStep && state.leader === "sols"'

# follow_hint COMMAND : sends a command for sols that the console cannot execute, and runs the shell command that the console suggests instead.
follow_hint() {
  local hint
  hint=$(ip netns exec "$a" node -e '
    const headers = { authorization: "Bearer " + process.env.OPERATOR_TOKEN, "content-type": "application/json" };
    const body = JSON.stringify({ id: process.argv[1], verb: process.argv[1], args: ["sols"] });
    fetch("http://127.0.0.1:8080/api/commands", { method: "POST", headers, body }).then((answer) => answer.json()).then(({ error }) => console.log(error))' "$1")
  log "$hint"
  DOCKER_HOST="unix://$work/$a/docker.sock" timeout 120 bash -c "${hint#run: }" >/dev/null
}
follow_hint stop
wait_until 60 'sols is scaled away, and tapmi leads' is 'state.leader === "tapmi"'
follow_hint restart
wait_until 90 'sols is back' is 'inStep && state.leader === "sols"'
wait_until 1 'no verdict is a bug' is 'bugs.length === 0'
