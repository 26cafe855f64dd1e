# Runs npm run test:long every night. Started by hand, it can run some of the parts alone.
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
permissions:
  contents: read
jobs:
  long:
    if: inputs.parts != 'windows'
    runs-on: ubuntu-latest
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v7
        with:
          # The part "releases" extracts the released commits from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - name: Install chrony for the NTP tests, and WebKit for the part "browsers"
        run: sudo apt-get update -qq && sudo apt-get install -y -qq --no-install-recommends chrony webkit2gtk-driver xvfb
      - run: npm ci
      - name: Start a cluster for the part "kubernetes"
        if: inputs.parts == '' || contains(inputs.parts, 'kubernetes')
        run: kind create cluster && docker compose build key && kind load docker-image lockstep/node:dev
      - name: npm run test:long
        env:
          KUBERNETES_TEST_CONTEXT: kind-kind
          PARTS: ${{ inputs.parts }}
        run: |
          all=$(node test/long/run.ts --help | awk 'NR > 1 { printf "%s ", $1 }')
          read -ra parts <<<"$(tr -s ' ' '\n' <<<"${PARTS:-$all}" | grep -vx windows | xargs)"
          npm run test:long -- "${parts[@]}"
  windows:
    if: inputs.parts == '' || contains(inputs.parts, 'windows')
    runs-on: windows-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 20
      - run: npm ci
      - run: npm run test:windows
