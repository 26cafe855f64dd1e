# Runs .ci/run on every push and pull request, follows a student's first steps on Windows and macOS, and opens the dashboards in real
# Grafana. After a green .ci/run on main, it publishes the site from the same commit.
name: ci
on:
  push:
    branches: ['**']
  pull_request:
  workflow_dispatch:
  # For a tag, release.yml calls this workflow.
  workflow_call:
permissions:
  contents: read
# Runs on main are not cancelled halfway, so that no deployment is interrupted.
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.ref != 'refs/heads/main' }}
jobs:
  test:
    # The test of Compose's terminal needs Compose 5, which ubuntu-24.04 lacks.
    runs-on: ubuntu-26.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
          package-manager-cache: false
      - name: Allow unshare -rn, for the tests of lockstep sockets
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: bash .ci/run
  laptop:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-26, macos-15-intel]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
          package-manager-cache: false
      - run: npm test
      - run: npx --no lockstep demo
      - run: npx --no lockstep new bully
      - name: Solve the assignment
        run: cp test/programs/should-pass/bully_wikipedia.py bully/bully.py
      - run: npx --no lockstep check bully python3 bully/bully.py
      - name: Two socket programs exchange their times
        shell: bash
        run: npm run test:suite -- integration test/services/sockets/exchange.integration.test.ts
      # This clone has only the packages of a first start. The cluster ends with the job.
      - name: npm start serves the web UI
        shell: bash
        run: |
          git clone --quiet . "$RUNNER_TEMP/first-start"
          cd "$RUNNER_TEMP/first-start"
          npm start >start.log 2>&1 </dev/null &
          trap 'cat start.log' EXIT
          curl --silent --fail --retry 120 --retry-delay 5 --retry-all-errors --output page.html http://127.0.0.1:8080/
          grep '<script type="module"' page.html
  grafana:
    runs-on: ubuntu-24.04
    timeout-minutes: 25
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
          package-manager-cache: false
      - run: npm ci --min-release-age=0
      - name: Open every dashboard in a browser
        env:
          CHROMIUM: /usr/bin/google-chrome
        run: node tools/docs/grafana.ts
      - name: Upload the screenshots
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: grafana-screenshots
          path: dist/grafana/
  pages:
    needs: test
    if: github.ref == 'refs/heads/main'
    permissions:
      contents: read
      pages: write
      id-token: write
    uses: ./.github/workflows/pages.yml
