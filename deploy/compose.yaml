# Three shards with one replica each, and three coordinators, on one machine. Run these commands in the repository root:
#
#   ./mvnw -pl dist -am -DskipTests package
#   docker compose -f deploy/compose.yaml up --build --detach
#   docker compose -f deploy/compose.yaml exec c1 slotkeeper status
#
# As in production, each redis-server and its agent run on one host (h1 to h6). They share its network and PID namespaces, so that the
# agent can detect a crash and kill a hung server. The addresses are fixed, because nodes announce them to clients. On Linux, a client
# on this machine can reach them. The servers have no password, so Slotkeeper runs with SLOTKEEPER_INSECURE on this private network.
# If you add a password, replace that setting with certificates and tokens; see docs/security.md.
name: slotkeeper

x-host: &host
  image: redis:7.4
  init: true
  entrypoint: [sleep, infinity]
  restart: always

# The last line of the command is the boot guard: a node rejects writes and full syncs until Slotkeeper has verified its data.
# With a Redis 8 image, add --vset-force-single-threaded-execution yes.
x-redis: &redis
  image: redis:7.4
  command: >-
    redis-server --protected-mode no --appendonly yes --cluster-enabled yes --cluster-replica-no-failover yes
    --cluster-allow-replica-migration no --cluster-require-full-coverage no
    --min-replicas-to-write 255 --repl-diskless-sync yes --repl-diskless-sync-delay 999999999
  restart: always

x-seeds: &seeds 172.31.71.1:5701,172.31.71.2:5701,172.31.71.3:5701

x-agent: &agent
  image: slotkeeper/agent
  build: {context: .., dockerfile: deploy/images/Dockerfile, target: agent}
  environment: {SLOTKEEPER_SEEDS: *seeds, SLOTKEEPER_INSECURE: "true"}
  restart: always

x-coordinator: &coordinator
  image: slotkeeper/coordinator
  build: {context: .., dockerfile: deploy/images/Dockerfile, target: coordinator}
  environment:
    SLOTKEEPER_SEEDS: *seeds
    SLOTKEEPER_PEERS: c1=172.31.71.1:6701,c2=172.31.71.2:6701,c3=172.31.71.3:6701
    SLOTKEEPER_INSECURE: "true"
    SLOTKEEPER_DATA_DIR: /data
    SLOTKEEPER_SHARDS: 3
    SLOTKEEPER_REPLICAS: 1
    SLOTKEEPER_COORDINATOR: http://172.31.71.1:8080,http://172.31.71.2:8080,http://172.31.71.3:8080
  restart: always

services:
  c1:
    <<: *coordinator
    command: [--id=c1, --host=172.31.71.1]
    networks: {default: {ipv4_address: 172.31.71.1}}
    ports: ["127.0.0.1:8080:8080"]
    volumes: [c1:/data]
  c2:
    <<: *coordinator
    command: [--id=c2, --host=172.31.71.2]
    networks: {default: {ipv4_address: 172.31.71.2}}
    volumes: [c2:/data]
  c3:
    <<: *coordinator
    command: [--id=c3, --host=172.31.71.3]
    networks: {default: {ipv4_address: 172.31.71.3}}
    volumes: [c3:/data]

  h1: {<<: *host, networks: {default: {ipv4_address: 172.31.71.11}}}
  r1: {<<: *redis, network_mode: "service:h1", pid: "service:h1", volumes: ["r1:/data"]}
  a1: {<<: *agent, network_mode: "service:h1", pid: "service:h1", command: [--name=a1, --host=172.31.71.11, --redis=172.31.71.11:6379, --zone=a]}

  h2: {<<: *host, networks: {default: {ipv4_address: 172.31.71.12}}}
  r2: {<<: *redis, network_mode: "service:h2", pid: "service:h2", volumes: ["r2:/data"]}
  a2: {<<: *agent, network_mode: "service:h2", pid: "service:h2", command: [--name=a2, --host=172.31.71.12, --redis=172.31.71.12:6379, --zone=b]}

  h3: {<<: *host, networks: {default: {ipv4_address: 172.31.71.13}}}
  r3: {<<: *redis, network_mode: "service:h3", pid: "service:h3", volumes: ["r3:/data"]}
  a3: {<<: *agent, network_mode: "service:h3", pid: "service:h3", command: [--name=a3, --host=172.31.71.13, --redis=172.31.71.13:6379, --zone=c]}

  h4: {<<: *host, networks: {default: {ipv4_address: 172.31.71.14}}}
  r4: {<<: *redis, network_mode: "service:h4", pid: "service:h4", volumes: ["r4:/data"]}
  a4: {<<: *agent, network_mode: "service:h4", pid: "service:h4", command: [--name=a4, --host=172.31.71.14, --redis=172.31.71.14:6379, --zone=a]}

  h5: {<<: *host, networks: {default: {ipv4_address: 172.31.71.15}}}
  r5: {<<: *redis, network_mode: "service:h5", pid: "service:h5", volumes: ["r5:/data"]}
  a5: {<<: *agent, network_mode: "service:h5", pid: "service:h5", command: [--name=a5, --host=172.31.71.15, --redis=172.31.71.15:6379, --zone=b]}

  h6: {<<: *host, networks: {default: {ipv4_address: 172.31.71.16}}}
  r6: {<<: *redis, network_mode: "service:h6", pid: "service:h6", volumes: ["r6:/data"]}
  a6: {<<: *agent, network_mode: "service:h6", pid: "service:h6", command: [--name=a6, --host=172.31.71.16, --redis=172.31.71.16:6379, --zone=c]}

networks:
  default:
    ipam: {config: [{subnet: 172.31.71.0/24, gateway: 172.31.71.254}]}

volumes:
  c1:
  c2:
  c3:
  r1:
  r2:
  r3:
  r4:
  r5:
  r6:
