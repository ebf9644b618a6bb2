version: 2

updates:
  - package-ecosystem: maven
    # /libraries includes its modules: the client, the test kit and the Quarkus extension.
    directories: ["/", "/libraries", "/examples/shop", "/examples/caches", "/bench/ycsb"]
    schedule: {interval: weekly}
    cooldown: {default-days: 7}
    open-pull-requests-limit: 10
    commit-message: {prefix: build}
    # A group is one pull request for all projects. A major update outside the groups gets its own.
    groups:
      # Read "Risks of library upgrades" in docs/internals/architecture.md before you merge one of these three.
      quarkus:
        patterns: ["io.quarkus*"]
      netty:
        patterns: ["io.netty:*", "io.vertx:*"]
      native-libraries:
        patterns: ["org.rocksdb:*", "party.iroiro.luajava:*"]
      # A new version brings new checks, whose findings must not hold back other updates.
      error-prone:
        patterns: ["com.google.errorprone:*"]
      others:
        patterns: ["*"]
        exclude-patterns:
          ["io.quarkus*", "io.netty:*", "io.vertx:*", "org.rocksdb:*", "party.iroiro.luajava:*", "com.google.errorprone:*"]
        update-types: [minor, patch]
    ignore:
      # This repository builds them.
      - dependency-name: "io.trefoil:*"
      # Quarkus needs Netty 4.1.
      - dependency-name: "io.netty:*"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      # Quarkus needs Vert.x 4.5.
      - dependency-name: "io.vertx:*"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      # Update it by hand, to the version that Netty expects.
      - dependency-name: "com.aayushatharva.brotli4j:*"
      # Lettuce 7 needs Netty 4.2.
      - dependency-name: "io.lettuce:lettuce-core"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directory: "/"
    schedule: {interval: monthly}
    commit-message: {prefix: ci}
    groups:
      actions:
        patterns: ["*"]
