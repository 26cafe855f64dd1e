# Runs each part of npm run test:long in a job of its own, every night. Started by hand, it can run some of the parts alone.
name: nightly
on:
  schedule:
    - cron: '23 2 * * *'
  workflow_dispatch:
    inputs:
      parts:
        description: Parts to run, separated by spaces (empty for all)
        type: string
        default: ''
      date:
        description: The day whose seeds to repeat, such as 2027-01-31 (empty for today)
        type: string
        default: ''
permissions:
  contents: read
jobs:
  # The parts, and what each needs, come from tools/suites/long/parts.ts.
  list:
    runs-on: ubuntu-26.04
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.list.outputs.parts }}
      date: ${{ steps.list.outputs.date }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
      - id: list
        env:
          PARTS: ${{ inputs.parts }}
          DATE: ${{ inputs.date }}
        run: |
          read -ra names <<<"$PARTS"
          export SEED_DATE=${DATE:-$(date -u +%F)}
          parts=$(node tools/suites/long/run.ts --json "${names[@]}")
          printf 'parts=%s\ndate=%s\n' "$parts" "$SEED_DATE" >>"$GITHUB_OUTPUT"
  part:
    needs: list
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include: ${{ fromJSON(needs.list.outputs.parts) }}
    runs-on: ${{ contains(matrix.needs, 'windows') && 'windows-2025' || 'ubuntu-26.04' }}
    # At least three times the longest part in docs/contributing/testing.md.
    timeout-minutes: 70
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: ${{ contains(matrix.needs, 'git-history') && '0' || '1' }}
          persist-credentials: false
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
          cache: npm
      - name: Install chrony
        if: contains(matrix.needs, 'chrony')
        run: sudo apt-get update -qq && sudo apt-get install -y -qq --no-install-recommends chrony
      - name: Install WebKit
        if: contains(matrix.needs, 'webkit')
        run: sudo apt-get update -qq && sudo apt-get install -y -qq --no-install-recommends webkitgtk-webdriver xvfb
      - name: Allow unshare -rn, for the tests of lockstep sockets
        if: contains(matrix.needs, 'unshare')
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Install micromamba
        if: contains(matrix.needs, 'micromamba')
        uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
      - run: npm ci --min-release-age=0
      - name: Start a Kubernetes cluster
        if: contains(matrix.needs, 'kubernetes')
        run: kind create cluster && docker compose build key && kind load docker-image lockstep/node:dev
      - name: npm run test:long
        shell: bash
        env:
          KUBERNETES_TEST_CONTEXT: kind-kind
          PART: ${{ matrix.name }}
          SEED_DATE: ${{ needs.list.outputs.date }}
        run: npm run test:long -- "$PART"
