# Runs the quick tests and the suite in desktop VS Code on three systems. actionlint accepts this workflow, but it has never run.
name: test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm test
      - run: npm run check
        if: runner.os == 'Linux'
      - uses: azure/setup-kubectl@v5
        with:
          version: v1.34.3
      - name: The extension in desktop VS Code, with @vscode/test-electron
        shell: bash
        run: ${{ runner.os == 'Linux' && 'xvfb-run -a' || '' }} npm run tool -- desktop-suite
