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
  # Together, these jobs run lint, the type checks, `npm test` and `npm run test:slow`.
  test:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: Lint and types
            run: npm run lint && npm run typecheck
          - name: Startup size
            run: npm run test:startup
          - name: Quick unit tests
            run: npm run test:unit
          - name: Full unit tests 1
            run: npm run test:unit:full -- --shard=1/3
          - name: Full unit tests 2
            run: npm run test:unit:full -- --shard=2/3
          - name: Full unit tests 3
            run: npm run test:unit:full -- --shard=3/3
          - name: Chromium 1
            run: npm run build && npm run test:e2e -- --shard=1/3
          - name: Chromium 2
            run: npm run build && npm run test:e2e -- --shard=2/3
          - name: Chromium 3
            run: npm run build && npm run test:e2e -- --shard=3/3
          - name: Firefox and WebKit
            # The runner already has Chrome, Firefox and geckodriver. On Ubuntu 26.04, WebKit's driver is `webkitgtk-webdriver`.
            packages: webkit2gtk-driver xvfb xauth
            run: npm run build && npm run test:browsers
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - if: matrix.packages
        run: sudo apt-get update && sudo apt-get install -y ${{ matrix.packages }}
      - run: ${{ matrix.run }}
      - name: Keep the traces of failed browser tests
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: Traces of ${{ matrix.name }}
          path: node_modules/.cache/whitewater/e2e/*/trace.zip
          include-hidden-files: true
          if-no-files-found: ignore
          overwrite: true

  latest-node:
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
          node-version: latest
          cache: npm
      - run: npm ci --engine-strict
      - run: npm test
      - name: Keep the traces of failed browser tests
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: Traces of the latest Node
          path: node_modules/.cache/whitewater/e2e/*/trace.zip
          include-hidden-files: true
          if-no-files-found: ignore
          overwrite: true
