# Three nodes on this machine, for trying things out. Their ports are 8080 to 8082 of localhost.
#
#   ./mvnw package -DskipTests -Dquarkus.container-image.build=true    # there is no public image
#   docker compose up --wait
#   curl -X PUT -d hello localhost:8080/v1/kv/greeting
#
# They have no tokens and no key: whoever reaches them can read and change all keys.
name: trefoil

x-image: &image
  image: ${IMAGE:-trefoil:0.1.0-SNAPSHOT}
  pull_policy: never

x-node: &node
  <<: *image
  depends_on:
    volumes: {condition: service_completed_successfully}
  environment:
    TREFOIL_CLUSTER_SEEDS: node-1:7400,node-2:7400,node-3:7400
    TREFOIL_MEMORY: 512M
    TREFOIL_SECURITY: open
    # Keeps web pages out, whose names may lead to this machine.
    TREFOIL_SECURITY_HOST_NAMES: localhost
  healthcheck:
    test: [CMD, trefoil, cluster]
    interval: 30s
    timeout: 20s
    start_period: 2m
  restart: unless-stopped
  stop_grace_period: 30s

services:
  # A new volume belongs to root, and a node does not run as root.
  volumes:
    <<: *image
    user: "0"
    entrypoint: [chown, "10001:10001", /1, /2, /3]
    volumes: ["node-1:/1", "node-2:/2", "node-3:/3"]
  node-1:
    <<: *node
    hostname: node-1
    ports: ["127.0.0.1:8080:8080"]
    volumes: ["node-1:/data"]
  node-2:
    <<: *node
    hostname: node-2
    ports: ["127.0.0.1:8081:8080"]
    volumes: ["node-2:/data"]
  node-3:
    <<: *node
    hostname: node-3
    ports: ["127.0.0.1:8082:8080"]
    volumes: ["node-3:/data"]

volumes:
  node-1:
  node-2:
  node-3:
