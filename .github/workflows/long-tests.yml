name: Long tests

on:
  schedule:
    - cron: '17 3 * * 1' # Mondays, 03:17 UTC
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: [properties, edits, liveness, linearizability, ask, blame, search, log-board, episodes, schedule, traces, mutants, snippets, build-raft, editor, content, logs, variables, captions, completeness, stepping, stages, rests, verdicts, slide-actions, screens]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      # The runner already has Go, Java, Python and Rust.
      - if: matrix.part == 'snippets'
        run: sudo apt-get update && sudo apt-get install -y libgoogle-gson-java librust-serde-json-dev
      - run: npm run test:long -- ${{ matrix.part }} --seed ${{ github.run_number }}
      - name: Keep the traces of failed browser tests
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: Traces of ${{ matrix.part }}
          path: node_modules/.cache/whitewater/e2e/*/trace.zip
          include-hidden-files: true
          if-no-files-found: ignore
          overwrite: true

  monkey:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run build
      - run: npm run monkey -- --seed ${{ github.run_number }}
      - name: Keep the traces of failed browser tests
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: Traces of the monkey
          path: node_modules/.cache/whitewater/e2e/*/trace.zip
          include-hidden-files: true
          if-no-files-found: ignore
          overwrite: true
