#!/usr/bin/env bash
# Runs the command in its arguments, and starts it again when it crashes or fails. The containers of docker-compose.yml use this
# instead of a restart policy, because Docker applies every policy after a reboot too, even `on-failure`.
set -u

config_error=78
killed=137
max_backoff_s=60

pid='' is_stopping='' backoff_s=0
# A paused process handles SIGTERM only after SIGCONT.
stop_child() { kill -TERM "$pid" && kill -CONT "$pid"; } 2>/dev/null
trap 'is_stopping=yes; stop_child' TERM INT

# Runs a command until it ends, and sets `status`.
run() {
  # Job control gives the command a process group, which includes the user's program. Left on, it would end `wait` at every pause.
  set -m
  "$@" &
  pid=$!
  set +m
  # The signal may have come before the process id was known.
  if [ -n "$is_stopping" ]; then stop_child; fi
  # A signal to this script ends `wait` early.
  {
    while kill -0 "$pid"; do wait "$pid"; done
    wait "$pid"
    status=$?
    kill -KILL -- "-$pid"
  } 2>/dev/null
}

while [ -z "$is_stopping" ]; do
  SECONDS=0
  run "$@"
  if [ -n "$is_stopping" ] || ((status == 0 || status == config_error)); then exit "$status"; fi
  # A program that fails again and again waits longer each time. SIGKILL is usually a fault that the user has asked for.
  if ((status == killed || SECONDS >= 10)); then backoff_s=0; fi
  echo "the process exited with code $status, and starts again" >&2
  # The peers must find the port closed for a moment, as after any crash.
  run sleep "$backoff_s.5"
  backoff_s=$((backoff_s * 2 + 1 < max_backoff_s ? backoff_s * 2 + 1 : max_backoff_s))
done
