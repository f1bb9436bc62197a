# Settings of the Slotkeeper agents on this host. Each Redis node has its own agent.
# Every flag in `slotkeeper agent --help` is a valid key, without the leading dashes.
# Validate changes with: slotkeeper config check --for agent /etc/slotkeeper/agent.yaml
#
# The service slotkeeper-agent@NAME runs the agent NAME. Put per-agent settings in /etc/slotkeeper/agent-NAME.env:
#   SLOTKEEPER_REDIS=10.0.0.1:6380
#   SLOTKEEPER_CLUSTER_PORT=5721

# The systemd service overrides this with --name.
name: a1

# The address of the Redis node.
redis: 127.0.0.1:6379

# For a server without cluster mode: its group, which Sentinel clients use as the master name.
# group: mymaster

# The address at which coordinators and other agents reach this host.
host: 127.0.0.1

# The coordinators, each as HOST:CLUSTER_PORT.
seeds:
  - 127.0.0.1:5701
# - 10.0.0.2:5701
# - 10.0.0.3:5701

# Mutual TLS between agents and coordinators. Create the files with `slotkeeper certs`.
# The user `redis` must be able to read the key.
# cluster-ca-file: /etc/slotkeeper/ca.crt
# cluster-cert-file: /etc/slotkeeper/agent.crt
# cluster-key-file: /etc/slotkeeper/agent.key

# The port for health and metrics. Without a certificate, Prometheus sends its token in clear text.
# http-port: 8081
# api-tokens-file: /etc/slotkeeper/agent-tokens
# api-cert-file: /etc/slotkeeper/agent.crt
# api-key-file: /etc/slotkeeper/agent.key

# The failure domain. A primary and its replicas are spread across zones.
# zone: a

# The password, if the node requires one. The user `redis` must be able to read the file.
# redis-password-file: /etc/slotkeeper/redis-password
