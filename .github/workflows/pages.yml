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
  # This check is a job of its own, because a job that names an environment creates a deployment as soon as it starts.
  pages:
    permissions:
      pages: read
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      address: ${{ steps.pages.outputs.address }}
    steps:
      - id: pages
        name: Check that Pages is set up, and get its address
        env:
          GH_TOKEN: ${{ github.token }}
        # With a branch as its source, Pages would also publish the unbuilt files, which give a blank page.
        run: |
          if ! address=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq 'select(.build_type == "workflow") | .html_url' 2> error.txt); then
            # Only a 404 means that there is no site. Any other error fails the run, or a site would go stale unnoticed.
            if ! grep -q 'HTTP 404' error.txt; then
              cat error.txt
              echo "::error title=Could not read the GitHub Pages settings::Nothing was published. See the log for the reason, and then run Publish again."
              exit 1
            fi
            address=
          fi
          advice="Choose GitHub Actions as the source at $GITHUB_SERVER_URL/$GITHUB_REPOSITORY/settings/pages, and then run Publish again."
          if [ -n "$address" ]; then
            echo "address=$address" >> "$GITHUB_OUTPUT"
          elif [ "$GITHUB_EVENT_NAME" = push ]; then
            echo "::notice title=GitHub Pages is not set up::Nothing was published. $advice"
          else
            echo "::error title=GitHub Pages is not set up::$advice"
            exit 1
          fi

  publish:
    needs: pages
    if: needs.pages.outputs.address != ''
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
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run build
        env:
          WHITEWATER_ADDRESS: ${{ needs.pages.outputs.address }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deployment
        uses: actions/deploy-pages@v5
