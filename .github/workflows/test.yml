# Tests pushes to main, and pull requests. release.yml also calls this for a tag.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - run: npm test
      # The runner already has Chrome, Firefox and geckodriver. On Ubuntu 26.04, WebKit's driver is `webkitgtk-webdriver`.
      - run: sudo apt-get update && sudo apt-get install -y webkit2gtk-driver xvfb xauth
      - run: npm run test:rest

  other-node-versions:
    strategy:
      fail-fast: false
      matrix:
        # The oldest that `engines` in package.json allows, and the newest release.
        node: ['20.19.0', latest]
    env:
      # Turkish has a decimal comma and its own case rules, and this zone's offset is not a whole hour.
      LANG: tr_TR.UTF-8
      TZ: Pacific/Chatham
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci --engine-strict
      - run: npm test
