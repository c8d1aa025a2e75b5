# Runs test:all each night, with a new seed for the samples. actionlint accepts this workflow, but it has never run.
name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  all:
    runs-on: ubuntu-latest
    # As root on Debian, the scripts install the browsers and Wine themselves.
    container:
      image: node:26-bookworm
      options: --init --shm-size=2g
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory '*'
      - name: The real clients, and micromamba, which fetches Node for Windows
        uses: mamba-org/setup-micromamba@v2
        with:
          environment-name: clients
          create-args: kubernetes-client=1.34 kubernetes-helm=4 etcd
      - run: npm run test:all
        shell: bash -el {0}
        env:
          KUBELAB_SEED: ${{ github.run_number }}
      - name: The journey in the oldest VS Code, which has Node 20
        run: npm run tool -- playwright vscode/journey --output=out/test-results/oldest
        env:
          KUBELAB_VSCODE: oldest
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs
          path: |
            out/logs
            out/test-results
