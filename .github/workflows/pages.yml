# Publishes the static site. ci.yml calls this after a green run on main, and release.yml for a tag; the checkout is the commit of that run.
# It publishes nothing until the repository's settings have Pages built from GitHub Actions.
name: pages
on:
  workflow_call:
permissions:
  contents: read
  pages: write
  id-token: write
jobs:
  # A workflow cannot switch Pages on, and a new repository or a fork has it off.
  settings:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      source: ${{ steps.pages.outputs.source }}
    steps:
      - id: pages
        name: Ask whether Pages is on
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if ! source=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .build_type 2>&1); then
            if [[ $source != *'HTTP 404'* ]]; then echo "$source" >&2; exit 1; fi
            source=none
          fi
          echo "source=$source" >>"$GITHUB_OUTPUT"
          if [ "$source" != workflow ]; then
            echo '::notice::The site was not published. Under Settings > Pages, choose the source GitHub Actions.'
          fi
  site:
    needs: settings
    if: needs.settings.outputs.source == 'workflow'
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
          package-manager-cache: false
      - run: npm ci --min-release-age=0
      - run: npm run build:site
      - uses: actions/upload-pages-artifact@184611a949513b20f61dfa428290541c8711cfdf # v5.0.1
        with:
          path: dist/site
      - id: deployment
        uses: actions/deploy-pages@368f82528645a54fb793d4d04e342629a3f51346 # v5.0.1
