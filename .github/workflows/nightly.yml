name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  search:
    runs-on: ubuntu-24.04
    # The search finishes its last round after its own time is over.
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: "25"}
      # After a violation, the log ends with the commit and the command that repeats the run.
      - run: .ci/search 120
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: search-output
          path: target/*-reports

  models:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v4
      - run: sudo apt-get update && sudo apt-get install -y spin
      - run: .ci/models

  upgrade:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
        with: {fetch-depth: 0}
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: "25"}
      # From the last release to this commit, node by node, under load.
      - run: bench/roll.py 3b47d119

  native:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - uses: graalvm/setup-graalvm@v1
        with: {distribution: graalvm-community, java-version: "25"}
      # Only the integration tests use the executable. With CI=false, those that need a missing
      # program, such as HAProxy, are skipped. test.yml runs them on the JVM.
      - run: CI=false ./mvnw -B -ntp verify -Pfull -Dnative -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: native-output
          path: target/*-reports
