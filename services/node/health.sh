#!/usr/bin/env bash
# The health check of a container: exit code 0 if its program answers GET /healthz with 200, else 1.
#
# The check runs for the container's whole life, on half a core shared with a timing-sensitive program. So it is a shell script, not a
# second Node process. After a success it sleeps before it checks again, because engines before version 25 have only one interval, which
# must be short at the start. HEALTH_EVERY is the sleep and HEALTH_WITHIN the response timeout, both in seconds.

# A node's port is in its own entry of CLUSTER, `id=name[:role]@host:port`. The console uses METRICS_PORT.
own=",${CLUSTER//[[:space:]]/}"
own="${own#*",$NODE_ID="}"
own="${own%%,*}"
port="${METRICS_PORT:-${own##*:}}"

# Marks an earlier success. The folder is empty whenever the container starts.
answered="${TMPDIR:-/tmp}/answered"
if [ -e "$answered" ]; then sleep "${HEALTH_EVERY:-25}"; fi

fail() {
  rm -f "$answered"
  echo "not healthy: $1" >&2
  exit 1
}

exec 3<>"/dev/tcp/127.0.0.1/$port" || fail "nothing listens on port $port"
printf 'GET /healthz HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' >&3
read -r -t "${HEALTH_WITHIN:-5}" _ status _ <&3 || fail 'no answer'
[ "$status" = 200 ] || fail "status $status"
: >"$answered"
