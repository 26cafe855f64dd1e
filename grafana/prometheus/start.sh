#!/bin/sh
# Starts Prometheus with the given arguments, as soon as the console lists the targets. Prometheus would log an error for each earlier request.
#
# A dependency on the console's health check would start Prometheus seconds later, and neither Swarm nor Kubernetes has such dependencies.
# After CONSOLE_WITHIN seconds Prometheus starts anyway, and reports what is wrong. The image has only BusyBox's programs.

targets=http://console:4100/targets
deadline=$(($(date +%s) + ${CONSOLE_WITHIN:-60}))

# The first process of a container ignores a signal that it has no handler for.
trap 'exit 0' INT TERM

# Docker may set a proxy in every container, and BusyBox's wget ignores no_proxy. Some builds of it crash on the option -T.
until http_proxy='' timeout 2 wget -q -O /dev/null "$targets" 2>/dev/null; do
  if [ "$(date +%s)" -ge "$deadline" ]; then
    echo "$targets does not answer: Prometheus starts without the list of nodes" >&2
    break
  fi
  sleep 0.2
done
exec prometheus "$@"
