# Settings of a Slotkeeper coordinator.
# Every flag in `slotkeeper coordinator --help` is a valid key, without the leading dashes.
# Validate changes with: slotkeeper config check /etc/slotkeeper/coordinator.yaml

# The name of this coordinator. It must be unique.
id: c1

# The name that `slotkeeper status` and the dashboard show. Use the same name on all coordinators.
# cluster-name: production

# The directory for the Raft log. A separate disk keeps RDB and AOF writes from delaying the log.
data-dir: /var/lib/slotkeeper/coordinator

# The address at which agents and other coordinators reach this host. For any address other than loopback, configure
# certificates and tokens. Without them, anyone who reaches the ports can change the cluster.
host: 127.0.0.1

# Mutual TLS between agents and coordinators. Create the files with `slotkeeper certs`.
# The user `slotkeeper` must be able to read the key.
# cluster-ca-file: /etc/slotkeeper/ca.crt
# cluster-cert-file: /etc/slotkeeper/c1.crt
# cluster-key-file: /etc/slotkeeper/c1.key

# The coordinators, each as HOST:CLUSTER_PORT. Use the same list on all hosts.
seeds:
  - 127.0.0.1:5701
# - 10.0.0.2:5701
# - 10.0.0.3:5701

# The Raft group, for 3 or 5 coordinators. Use the same list on all hosts.
# peers:
#   - c1=10.0.0.1:6701
#   - c2=10.0.0.2:6701
#   - c3=10.0.0.3:6701

# The size of the cluster to form from empty nodes. Groups without cluster mode use only `replicas`.
shards: 3
replicas: 1

# For an existing Redis Cluster or Sentinel group: form nothing, and change no node until `slotkeeper adopt`.
# adopt: yes

# Notifications about failovers and other events. The file contains a webhook URL.
# notify-url-file: /etc/slotkeeper/webhook

# Tokens and TLS for the REST API.
# api-tokens-file: /etc/slotkeeper/tokens
# api-cert-file: /etc/slotkeeper/api.crt
# api-key-file: /etc/slotkeeper/api.key

# The Redis passwords that the topology port accepts, one per line. Without this file, that port requires an API token, if there are any.
# topology-passwords: /etc/slotkeeper/topology-passwords
