#!/bin/sh
# The entry point of Prometheus in the Compose files, stack files and manifests of 0.3.0, which must keep working with this image.
exec prometheus "$@"
