# Builds the app and deploys it to GitHub Pages. It does not wait for the tests, which run in test.yml.
name: Publish

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages
  cancel-in-progress: false # A deployment that has begun should finish.

jobs:
  publish:
    permissions:
      contents: read
      pages: write
      id-token: write
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: pages
        name: Check that Pages is enabled, and get its address
        env:
          GH_TOKEN: ${{ github.token }}
        # With a branch as its source, Pages would also publish the unbuilt files, which give a blank page.
        run: |
          if ! address=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq 'select(.build_type == "workflow") | .html_url') || [ -z "$address" ]; then
            echo "::error title=GitHub Pages is not set up::Choose GitHub Actions as the source at $GITHUB_SERVER_URL/$GITHUB_REPOSITORY/settings/pages, and then run Publish again."
            exit 1
          fi
          echo "address=$address" >> "$GITHUB_OUTPUT"
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - run: npm run build
        env:
          WHITEWATER_ADDRESS: ${{ steps.pages.outputs.address }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deployment
        uses: actions/deploy-pages@v5
