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
    runs-on: ubuntu-latest
    timeout-minutes: 120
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
      - name: Install chrony for the NTP tests
        run: sudo apt-get update -qq && sudo apt-get install -y -qq --no-install-recommends chrony
      - run: npm ci
      - name: Start a cluster for the part "kubernetes"
        if: inputs.parts == '' || contains(inputs.parts, 'kubernetes')
        run: kind create cluster && docker compose build key && kind load docker-image lockstep/node:dev
      - name: npm run test:long
        env:
          KUBERNETES_TEST_CONTEXT: kind-kind
          PARTS: ${{ inputs.parts }}
        run: |
          read -ra parts <<<"$PARTS"
          npm run test:long -- "${parts[@]}"
