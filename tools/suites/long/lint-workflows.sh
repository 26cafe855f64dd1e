#!/usr/bin/env bash
# Checks the GitHub workflows for mistakes (actionlint) and for security risks (zizmor), such as an action that is not pinned to a commit.
set -euo pipefail
cd "$(dirname "$0")/../../.."

if ! command -v micromamba >/dev/null; then
  echo 'This check needs micromamba on the PATH, to get actionlint and zizmor from conda-forge.' >&2
  exit 1
fi
tools=$(mktemp -d)
trap 'rm -rf "$tools"' EXIT
micromamba create --quiet --yes --prefix "$tools/env" --override-channels --channel conda-forge actionlint=1.7.12 zizmor=1.23.1
PATH=$tools/env/bin:$PATH

status=0
# This runner is newer than actionlint.
actionlint -ignore 'label "ubuntu-26.04" is unknown' .github/workflows/*.yml || status=1
zizmor --offline --strict-collection .github/workflows || status=1
exit "$status"
