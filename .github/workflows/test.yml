name: test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      # .ci/lint needs the history, to tell which files are new.
      - uses: actions/checkout@v4
        with: {fetch-depth: 0}
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: "25"}
      - uses: actions/setup-node@v4
        with: {node-version: "26"}
      - uses: mamba-org/setup-micromamba@v2
      # As root, it installs what the tests need, and they can make network namespaces.
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/run
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-output
          path: |
            target/*-reports
            */target/*-reports
            examples/*/target/*-reports
