#!/usr/bin/env bash
# The liveness probe of a node's pod. It fails only if the node does not answer and no injected fault explains that, because a pause or a kill may
# last ten minutes or more. supervise.sh explains the files in $run.
run=${TMPDIR:-/tmp}

has_fault() {
  [ -e "$run/down" ] || grep -qs '^State:.T' "/proc/$(cat "$run/pid" 2>/dev/null)/status" || [ -n "$(find "$run/restarted" -mmin -1 2>/dev/null)" ]
}

# A fault may begin while the health check waits for its answer.
has_fault || METRICS_PORT=$1 HEALTH_EVERY=0 bash services/node/health.sh || has_fault
