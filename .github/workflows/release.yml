name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  package:
    needs: test
    strategy:
      matrix:
        system: [ubuntu-24.04, ubuntu-24.04-arm, macos-15]
    runs-on: ${{ matrix.system }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: "25"}
      - run: ./mvnw -B -ntp package -Prelease -DskipTests
      - name: The tag is the version
        run: ls "target/trefoil-chart-${GITHUB_REF_NAME#v}.tgz"
      - uses: actions/upload-artifact@v4
        with:
          name: archive-${{ matrix.system }}
          path: target/trefoil-*.tar.gz*
      - if: matrix.system == 'ubuntu-24.04'
        uses: actions/upload-artifact@v4
        with:
          name: for-all-platforms
          path: |
            target/trefoil-chart-*
            target/trefoil-client-*
            target/trefoil-testkit-*
            target/trefoil-libraries-*
            target/quarkus-trefoil-*

  publish:
    needs: package
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with: {path: release, merge-multiple: true}
      - run: gh release create "$GITHUB_REF_NAME" --draft --notes-file CHANGELOG.md release/*
        env:
          GH_TOKEN: ${{ github.token }}
