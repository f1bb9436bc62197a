---
apiVersion: "slotkeeper.io/v1alpha1"
kind: "RedisCluster"
metadata:
  creationTimestamp: "2027-01-05T06:22:18Z"
  generation: 1
  name: "demo"
  namespace: "ns"
  resourceVersion: "54"
  uid: "00000000-0000-0000-0000-00000000000e"
spec:
  shards: 3
  replicasPerShard: 1
  redis:
    image: "redis:7.2"
    config:
      maxmemory: "1gb"
    modules: []
  storage:
    size: "1Gi"
  placement:
    zoneLabel: "topology.kubernetes.io/zone"
    zones: "Preferred"
    hosts: "Preferred"
    nodeSelector: {}
    tolerations: []
  imagePullSecrets: []
  users: []
  coordinators:
    count: 3
    storageSize: "1Gi"
    bridgePort: 0
  agent: {}
  failover:
    leaseMillis: 1000
    minIntervalMillis: 1000
    promotePartitioned: false
    writeSafety: "Lease"
  migration:
    keysPerSecond: 0
    bigKeys: "Last"
    bigKeyBytes: 16777216
  update:
    maxShards: 1
    stepTimeoutSeconds: 600
    allowDowntime: false
  maintenanceWindows: []
  monitoring:
    serviceMonitor: false
    serviceMonitorLabels: {}
    dashboard: false
  network:
    policies: true
  whenDeleted: "Retain"
  paused: false
  encryption:
    api: false
status:
  observedGeneration: 1
  replicas: 3
  selector: "app.kubernetes.io/component=redis,slotkeeper.io/cluster=demo"
  mapVersion: 7
  leader: "demo-coordinator-0"
  shards:
  - id: "s1"
    state: "active"
    primary: "demo-shard-0-0"
    slots: 5461
  - id: "s2"
    state: "active"
    primary: "demo-shard-1-0"
    slots: 5461
  - id: "s3"
    state: "active"
    primary: "demo-shard-2-0"
    slots: 5461
  update: []
  users: []
  conditions:
  - lastTransitionTime: "2026-11-25T10:00:01Z"
    message: "All shards serve."
    observedGeneration: 1
    reason: "AllShardsServe"
    status: "True"
    type: "Ready"
  - lastTransitionTime: "2026-11-25T10:00:01Z"
    message: ""
    observedGeneration: 1
    reason: "AsExpected"
    status: "False"
    type: "Progressing"
  - lastTransitionTime: "2026-11-25T10:00:00Z"
    message: ""
    observedGeneration: 1
    reason: "AsExpected"
    status: "False"
    type: "Degraded"
  - lastTransitionTime: "2026-11-25T10:00:00Z"
    message: ""
    observedGeneration: 1
    reason: "AsExpected"
    status: "False"
    type: "ScalingBlocked"
  - lastTransitionTime: "2026-11-25T10:00:00Z"
    message: ""
    observedGeneration: 1
    reason: "AsExpected"
    status: "False"
    type: "UpdateBlocked"
  - lastTransitionTime: "2026-11-25T10:00:00Z"
    message: ""
    observedGeneration: 1
    reason: "AsExpected"
    status: "False"
    type: "BackupFailed"
  - lastTransitionTime: "2026-11-25T10:00:01Z"
    message: "demo-coordinator-0, demo-coordinator-1, demo-coordinator-2 run on the\
      \ Kubernetes node machine, whose loss would stop all failovers: delete one of\
      \ these pods when another node has room, or set placement.hosts to Required"
    observedGeneration: 1
    reason: "SharedNode"
    status: "True"
    type: "PodsColocated"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    slotkeeper.io/rendered: "3f6b1bef83c1651b"
  creationTimestamp: "2027-01-05T06:22:20Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "coordinator"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
  name: "demo-coordinator"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "16"
  uid: "00000000-0000-0000-0000-0000000000e4"
data:
  coordinator.yaml: |
    shards: 3
    replicas: 1
    seeds: ["demo-coordinator-0.demo-coordinator.ns.svc:5701", "demo-coordinator-1.demo-coordinator.ns.svc:5701", "demo-coordinator-2.demo-coordinator.ns.svc:5701"]
    peers: ["demo-coordinator-0=demo-coordinator-0.demo-coordinator.ns.svc:6701", "demo-coordinator-1=demo-coordinator-1.demo-coordinator.ns.svc:6701", "demo-coordinator-2=demo-coordinator-2.demo-coordinator.ns.svc:6701"]
    replace-when-empty: true
    cluster-name: "demo"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    slotkeeper.io/counted-directives: |
      appendonly yes
      maxmemory 1gb
      save ""
    slotkeeper.io/rendered: "a02373bdad097521"
  creationTimestamp: "2027-01-05T06:22:20Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
  name: "demo-nodes"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "8"
  uid: "00000000-0000-0000-0000-0000000000bc"
data:
  leave.sh: |
    #!/bin/sh
    # Keeps the server until the agent beside it has handed its shard over or given up, at most LEAVE_SECONDS; and a little longer, so that
    # clients that were silent meanwhile get a redirect, not a closed port.
    set -eu
    waited=0
    while [ ! -e "$RUN_DIR/left" ] && [ "$waited" -lt "$LEAVE_SECONDS" ]; do
      sleep 1
      waited=$((waited + 1))
    done
    sleep 3
  ready.sh: |
    #!/bin/sh
    # Whether this node serves: as primary, or as a replica in sync. A disruption budget counts on it.
    # It ignores the fence: new nodes stay fenced until the cluster is formed, and an outage of the coordinators must not empty the Service.
    set -eu
    if [ -n "${AUTH_DIR:-}" ]; then
      # What start.sh noted: the Secret may have changed since. A pod that an older start.sh began has no note.
      REDISCLI_AUTH=$(cat "$RUN_DIR/password" 2>/dev/null || cat "$AUTH_DIR/password")
      export REDISCLI_AUTH
    fi
    ask() {
      if [ -n "${TLS_DIR:-}" ]; then set -- --tls --cacert "$TLS_DIR/ca.crt" "$@"; fi
      redis-cli -h "$POD_IP" -p 6379 "$@"
    }

    [ "$(ask ping)" = PONG ]
    replication=$(ask info replication)
    case $replication in
      *role:master* | *master_link_status:up*) ;;
      *)
        echo "the link to the primary is down" >&2
        exit 1
        ;;
    esac
  redis.conf: |
    appendonly yes
    save ""
    maxmemory 1gb
    port 6379
    protected-mode no
    daemonize no
    cluster-enabled yes
    cluster-config-file nodes.conf
    cluster-replica-no-failover yes
    cluster-allow-replica-migration no
    cluster-require-full-coverage no
    repl-diskless-sync yes
    repl-diskless-sync-delay 999999999
  start.sh: |
    #!/bin/sh
    # Becomes redis-server. Needs CONF_DIR, RUN_DIR, DATA_DIR, POD_IP, POD_NAME, CLUSTER; AUTH_DIR where there is a password, TLS_DIR where there is TLS.
    # BOOT_GUARD=yes starts the server fenced. MODULES has one entry of redis.modules on each line.
    # With NODE_DOMAIN, the server directs clients to the names of the pods.
    set -eu
    umask 077

    quoted() {
      printf '"%s"' "$(printf '%s' "$1" | sed 's/["\\]/\\&/g')"
    }

    # A node keeps its identity for as long as its pod has its name, also when its volume is lost: it comes back as an empty
    # node that everybody knows, and follows again. Every other line of this file is Redis' own.
    if [ ! -s "$DATA_DIR/nodes.conf" ]; then
      id=$(printf '%s/%s' "$CLUSTER" "$POD_NAME" | sha1sum | cut -c 1-40)
      printf '%s :0@0 myself,master - 0 0 0 connected\nvars currentEpoch 0 lastVoteEpoch 0\n' "$id" >"$DATA_DIR/nodes.conf"
    fi

    # A pod keeps the passwords of its first start, since the other servers know no newer ones: AUTH_DIR changes with the Secret.
    if [ -n "${AUTH_DIR:-}" ] && [ ! -s "$RUN_DIR/password" ]; then
      if [ -e "$AUTH_DIR/also-accepted" ]; then cat "$AUTH_DIR/also-accepted" >"$RUN_DIR/also-accepted"; fi
      cat "$AUTH_DIR/password" >"$RUN_DIR/password"
    fi

    # Threaded VADD ... CAS crashes Redis 8 during CLIENT PAUSE WRITE, and its AOF loads only if this is set at start.
    VSET=vset-force-single-threaded-execution

    # A server refuses to start with a directive that it does not know, and its version does not tell whether it has vector sets.
    # Without a port, a server that accepts its configuration exits with this message before it reads any data.
    supports_vset() {
      printf 'port 0\nsave ""\n%s yes\n' "$VSET" | (cd "$RUN_DIR" && timeout 20 redis-server - 2>&1) | grep -q 'not listen anywhere'
    }

    # The directories are those that the entry points of the Redis 8 image and of Valkey's bundle search. A module that is also named by
    # its path is loaded only there, with its arguments.
    load_bundled_modules() {
      found=
      for file in /usr/local/lib/redis/modules/*.so /usr/lib/valkey/*.so; do
        [ -f "$file" ] || continue
        found=yes
        case $MODULES in *"$file"*) ;; *) printf 'loadmodule %s\n' "$file" ;; esac
      done
      [ -n "$found" ] || { echo "redis.modules has 'bundled', but this image has no bundled modules" >&2 && return 1; }
    }

    rm -f "$RUN_DIR/left"
    {
      printf '%s\n' "${MODULES:-}" | while IFS= read -r module; do
        case $module in '') ;; bundled) load_bundled_modules ;; *) printf 'loadmodule %s\n' "$module" ;; esac
      done
      cat "$CONF_DIR/redis.conf"
      if ! grep -qi "^$VSET " "$CONF_DIR/redis.conf" && supports_vset; then printf '%s yes\n' "$VSET"; fi
      printf 'dir %s\npidfile %s\n' "$(quoted "$DATA_DIR")" "$(quoted "$DATA_DIR/redis.pid")"
      # The second is for kubectl port-forward and exec. Where pods share one, as in the tests, LOCAL_ADDRESS is empty.
      printf 'bind %s %s\ncluster-announce-ip %s\n' "$POD_IP" "${LOCAL_ADDRESS-127.0.0.1}" "$POD_IP"
      # Redis 6 has no host names.
      if [ -n "${NODE_DOMAIN:-}" ] && ! redis-server --version | grep -q ' v=6'; then
        printf 'cluster-announce-hostname %s.%s\ncluster-preferred-endpoint-type hostname\n' "$POD_NAME" "$NODE_DOMAIN"
      fi
      if [ -n "${TLS_DIR:-}" ]; then
        printf 'tls-cert-file %s\n' "$(quoted "$TLS_DIR/tls.crt")"
        printf 'tls-key-file %s\n' "$(quoted "$TLS_DIR/tls.key")"
        printf 'tls-ca-cert-file %s\n' "$(quoted "$TLS_DIR/ca.crt")"
      fi
      if [ -n "${AUTH_DIR:-}" ]; then
        password=$(cat "$RUN_DIR/password")
        accepted="#$(printf '%s' "$password" | sha256sum | cut -c 1-64)"
        if [ -s "$RUN_DIR/also-accepted" ]; then
          also=$(cat "$RUN_DIR/also-accepted")
          accepted="$accepted #$(printf '%s' "$also" | sha256sum | cut -c 1-64)"
        fi
        printf 'user default on %s ~* &* +@all\nmasterauth %s\n' "$accepted" "$(quoted "$password")"
      fi
    } >"$RUN_DIR/redis.conf"

    # The server removes its PID file only in an orderly exit. The agent reads the list of starts since the last crash, to know
    # whether the AOF is complete.
    if [ -e "$DATA_DIR/redis.pid" ]; then rm -f "$DATA_DIR/orderly-starts"; fi
    cat /proc/sys/kernel/random/uuid >>"$DATA_DIR/orderly-starts"

    # The pod template enables the guard, because older pods also run the current script when their container restarts.
    set --
    if [ "${BOOT_GUARD:-}" = yes ]; then
      set -- --min-replicas-to-write 255 --repl-diskless-sync yes --repl-diskless-sync-delay 999999999
    fi
    exec redis-server "$RUN_DIR/redis.conf" "$@"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  annotations:
    slotkeeper.io/rendered: "3e863b2ff9d9daa7"
  creationTimestamp: "2027-01-05T06:22:20Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "coordinator"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
  name: "demo-coordinator"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "15"
  uid: "00000000-0000-0000-0000-0000000000df"
spec:
  ingress:
  - ports:
    - port: 8080
      protocol: "TCP"
    - port: 26379
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          slotkeeper.io/cluster: "demo"
  podSelector:
    matchLabels:
      app.kubernetes.io/component: "coordinator"
      slotkeeper.io/cluster: "demo"
  policyTypes:
  - "Ingress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  annotations:
    slotkeeper.io/rendered: "c5f638f0fe867bf1"
  creationTimestamp: "2027-01-05T06:22:20Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
  name: "demo-nodes"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "14"
  uid: "00000000-0000-0000-0000-0000000000da"
spec:
  ingress:
  - ports:
    - port: 6379
      protocol: "TCP"
    - port: 8081
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          slotkeeper.io/cluster: "demo"
  podSelector:
    matchLabels:
      app.kubernetes.io/component: "redis"
      slotkeeper.io/cluster: "demo"
  policyTypes:
  - "Ingress"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  annotations:
    slotkeeper.io/rendered: "c6be4aa6d76892ac"
  creationTimestamp: "2027-01-05T06:22:20Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "coordinator"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
  name: "demo-coordinator"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "17"
  uid: "00000000-0000-0000-0000-0000000000e9"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: "coordinator"
      slotkeeper.io/cluster: "demo"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  annotations:
    slotkeeper.io/rendered: "73be027d4ab710ea"
  creationTimestamp: "2027-01-05T06:22:20Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
  name: "demo-nodes"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "9"
  uid: "00000000-0000-0000-0000-0000000000c1"
spec:
  maxUnavailable: 0
  selector:
    matchLabels:
      app.kubernetes.io/component: "redis"
      slotkeeper.io/cluster: "demo"
      slotkeeper.io/joining: "true"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  annotations:
    slotkeeper.io/rendered: "02cf383a6d1bc35f"
  creationTimestamp: "2027-01-05T06:22:20Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
  name: "demo-shard-0"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "19"
  uid: "00000000-0000-0000-0000-0000000000f3"
spec:
  maxUnavailable: 1
  selector:
    matchExpressions:
    - key: "slotkeeper.io/joining"
      operator: "NotIn"
      values:
      - "true"
    matchLabels:
      app.kubernetes.io/component: "redis"
      slotkeeper.io/cluster: "demo"
      slotkeeper.io/shard-set: "0"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  annotations:
    slotkeeper.io/rendered: "23d70ca7531b692b"
  creationTimestamp: "2027-01-05T06:22:21Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
  name: "demo-shard-1"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "21"
  uid: "00000000-0000-0000-0000-0000000000fd"
spec:
  maxUnavailable: 1
  selector:
    matchExpressions:
    - key: "slotkeeper.io/joining"
      operator: "NotIn"
      values:
      - "true"
    matchLabels:
      app.kubernetes.io/component: "redis"
      slotkeeper.io/cluster: "demo"
      slotkeeper.io/shard-set: "1"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  annotations:
    slotkeeper.io/rendered: "b3bfe79ac86775be"
  creationTimestamp: "2027-01-05T06:22:21Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
  name: "demo-shard-2"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "23"
  uid: "00000000-0000-0000-0000-000000000107"
spec:
  maxUnavailable: 1
  selector:
    matchExpressions:
    - key: "slotkeeper.io/joining"
      operator: "NotIn"
      values:
      - "true"
    matchLabels:
      app.kubernetes.io/component: "redis"
      slotkeeper.io/cluster: "demo"
      slotkeeper.io/shard-set: "2"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  creationTimestamp: "2027-01-05T06:22:20Z"
  generation: 1
  labels:
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
  name: "demo-agent-cert"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "6"
  uid: "00000000-0000-0000-0000-000000000066"
data:
  ca.crt: "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJkRENDQVJxZ0F3SUJBZ0lRYWVGM3l2M1FRNHVWT1RMbFhMT0lTVEFLQmdncWhrak9QUVFEQWpBYU1SZ3cKRmdZRFZRUURFdzlrWlcxdklERTNPVFUyTURBNE1EQXdIaGNOTWpZeE1USTFNRGt3TURBd1doY05Nell4TVRJeQpNRGt3TURBd1dqQWFNUmd3RmdZRFZRUURFdzlrWlcxdklERTNPVFUyTURBNE1EQXdXVEFUQmdjcWhrak9QUUlCCkJnZ3Foa2pPUFFNQkJ3TkNBQVJSY2R2ZkFNS2dPb0FhKzZoWno0b0s2R21GdDN3cTdBeUpXVzQ5U0lYdGhTcXEKTzJib0FrNnJ1OFUzT2Q1MDVTdTFQdUZENkhYNC9kampVN0dqMWRaU28wSXdRREFQQmdOVkhSTUJBZjhFQlRBRApBUUgvTUE0R0ExVWREd0VCL3dRRUF3SUJCakFkQmdOVkhRNEVGZ1FVSTVHYmhQSys5a01hQjZNa213TFNZQkVzClNlZ3dDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWhBTkdSNmhJQk1sK0hITkFYZGNaWGs2a2pJTjhWZS9BM1dDc2sKdUVQdVhYN1hBaUIwSEtrbFUzOHYzandKT3VCTTllaEdGUEN1elhtdERWQUI3aHA3YVhyQklBPT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo="
  tls.key: "LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0tCk1FRUNBUUF3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRUp6QWxBZ0VCQkNCTGdRblVlejJnc3lrdGUxWWIKT2tUbFVwQlp4bCt5cDFpMkhlVEhoVGRjdlE9PQotLS0tLUVORCBQUklWQVRFIEtFWS0tLS0tCg=="
  tls.crt: "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJ6VENDQVhLZ0F3SUJBZ0lRUXJqYWg0SU9tdFp2RFNBMHhBVlFQVEFLQmdncWhrak9QUVFEQWpBYU1SZ3cKRmdZRFZRUURFdzlrWlcxdklERTNPVFUyTURBNE1EQXdIaGNOTWpZeE1USTFNRGt3TURBd1doY05NamN4TVRJMQpNRGt3TURBd1dqQXFNUmt3RndZRFZRUUxFeEJ6Ykc5MGEyVmxjR1Z5TFdGblpXNTBNUTB3Q3dZRFZRUURFd1JrClpXMXZNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUV2Vm96dTMzYmlIYjhlVjE0aDlTVnNkT2wKVTBtQ2pvK0RKNzFleld4b0kwUjhRVTZHakFFU1hGejUyTm9tR2MrMTYyMW9vOUJTYk9saWZLcjVtNjI4THFPQgppVENCaGpBT0JnTlZIUThCQWY4RUJBTUNCNEF3SFFZRFZSMGxCQll3RkFZSUt3WUJCUVVIQXdFR0NDc0dBUVVGCkJ3TUNNQjBHQTFVZERnUVdCQlM4L3RjemVockdOK01DeU9Ld1daSnVjZVVoT2pBVkJnTlZIUkVFRGpBTWdncGsKWlcxdkxXNXZaR1Z6TUI4R0ExVWRJd1FZTUJhQUZDT1JtNFR5dnZaREdnZWpKSnNDMG1BUkxFbm9NQW9HQ0NxRwpTTTQ5QkFNQ0Ewa0FNRVlDSVFDVlhScktib0ZMbnB0YjE4ZEVxYUM1YytjS3d4TEYrT3pnRGJnNGZkY3dEUUloCkFLOGdRajBjL3lYOVFxMHNRM29Bek1NWWp6ZUExVXdOT0MyMW9kWlU2aDFrCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K"
type: "Opaque"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  creationTimestamp: "2027-01-05T06:22:20Z"
  generation: 1
  labels:
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
  name: "demo-api"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "3"
  uid: "00000000-0000-0000-0000-000000000047"
data:
  admin: "ZTFiNWZiOTQwZjA3Mzg4MGUyOWY5ODE5NTU0OTVlYWE5NDhhZTExNjRkNmNiNWNmODhjN2ZiMGFhZDdlM2VmOA=="
  tokens: "YWRtaW4gZTFiNWZiOTQwZjA3Mzg4MGUyOWY5ODE5NTU0OTVlYWE5NDhhZTExNjRkNmNiNWNmODhjN2ZiMGFhZDdlM2VmOApyZWFkICoK"
type: "Opaque"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  annotations:
    slotkeeper.io/ca-trusted-since: "2026-11-25T10:00:00Z"
  creationTimestamp: "2027-01-05T06:22:20Z"
  generation: 1
  labels:
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
  name: "demo-coordinator-cert"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "5"
  uid: "00000000-0000-0000-0000-00000000005d"
data:
  ca.crt: "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJkRENDQVJxZ0F3SUJBZ0lRYWVGM3l2M1FRNHVWT1RMbFhMT0lTVEFLQmdncWhrak9QUVFEQWpBYU1SZ3cKRmdZRFZRUURFdzlrWlcxdklERTNPVFUyTURBNE1EQXdIaGNOTWpZeE1USTFNRGt3TURBd1doY05Nell4TVRJeQpNRGt3TURBd1dqQWFNUmd3RmdZRFZRUURFdzlrWlcxdklERTNPVFUyTURBNE1EQXdXVEFUQmdjcWhrak9QUUlCCkJnZ3Foa2pPUFFNQkJ3TkNBQVJSY2R2ZkFNS2dPb0FhKzZoWno0b0s2R21GdDN3cTdBeUpXVzQ5U0lYdGhTcXEKTzJib0FrNnJ1OFUzT2Q1MDVTdTFQdUZENkhYNC9kampVN0dqMWRaU28wSXdRREFQQmdOVkhSTUJBZjhFQlRBRApBUUgvTUE0R0ExVWREd0VCL3dRRUF3SUJCakFkQmdOVkhRNEVGZ1FVSTVHYmhQSys5a01hQjZNa213TFNZQkVzClNlZ3dDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWhBTkdSNmhJQk1sK0hITkFYZGNaWGs2a2pJTjhWZS9BM1dDc2sKdUVQdVhYN1hBaUIwSEtrbFUzOHYzandKT3VCTTllaEdGUEN1elhtdERWQUI3aHA3YVhyQklBPT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo="
  tls.key: "LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0tCk1FRUNBUUF3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRUp6QWxBZ0VCQkNCa05WOFVtWm94TEZqTHp0ZTgKbitHT3JxcXUwNWlDRE5TRUtOOFNoT1FpQVE9PQotLS0tLUVORCBQUklWQVRFIEtFWS0tLS0tCg=="
  tls.crt: "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUM3ekNDQXBTZ0F3SUJBZ0lRWVBuRzVjZ2YwcWtVUXlhL3VKOXFuVEFLQmdncWhrak9QUVFEQWpBYU1SZ3cKRmdZRFZRUURFdzlrWlcxdklERTNPVFUyTURBNE1EQXdIaGNOTWpZeE1USTFNRGt3TURBd1doY05NamN4TVRJMQpNRGt3TURBd1dqQThNUjh3SFFZRFZRUUxFeFp6Ykc5MGEyVmxjR1Z5TFdOdmIzSmthVzVoZEc5eU1Sa3dGd1lEClZRUURFeEJrWlcxdkxXTnZiM0prYVc1aGRHOXlNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUUKRk8zWkl6b2FuRXdvMkt3aU1GbXNaeTViUHZOVVR2RE1hT2F0cExSUmFHZ3MrUGgwdng5WDFuNlQ3UFBoM1BZdgoxRjR2UFVzVTdBUFNoNFo1Zm0yZk9LT0NBWmd3Z2dHVU1BNEdBMVVkRHdFQi93UUVBd0lIZ0RBZEJnTlZIU1VFCkZqQVVCZ2dyQmdFRkJRY0RBUVlJS3dZQkJRVUhBd0l3SFFZRFZSME9CQllFRk5PUjZnYkVpZFlVM0E5MU8vMXgKNm5KYitGc3pNSUlCSVFZRFZSMFJCSUlCR0RDQ0FSU0NEbVJsYlc4dGMzUnlaV0Z0TG01emdoSmtaVzF2TFhOMApjbVZoYlM1dWN5NXpkbU9DSUdSbGJXOHRjM1J5WldGdExtNXpMbk4yWXk1amJIVnpkR1Z5TG14dlkyRnNnaE5rClpXMXZMV052YjNKa2FXNWhkRzl5TG01emdoZGtaVzF2TFdOdmIzSmthVzVoZEc5eUxtNXpMbk4yWTRJbFpHVnQKYnkxamIyOXlaR2x1WVhSdmNpNXVjeTV6ZG1NdVkyeDFjM1JsY2k1c2IyTmhiSUlWS2k1a1pXMXZMV052YjNKawphVzVoZEc5eUxtNXpnaGtxTG1SbGJXOHRZMjl2Y21ScGJtRjBiM0l1Ym5NdWMzWmpnaWNxTG1SbGJXOHRZMjl2CmNtUnBibUYwYjNJdWJuTXVjM1pqTG1Oc2RYTjBaWEl1Ykc5allXeUNDMlJsYlc4dGMzUnlaV0Z0Z2dsc2IyTmgKYkdodmMzU0hCSDhBQUFFd0h3WURWUjBqQkJnd0ZvQVVJNUdiaFBLKzlrTWFCNk1rbXdMU1lCRXNTZWd3Q2dZSQpLb1pJemowRUF3SURTUUF3UmdJaEFPM05UTXp1Y1ZIOFJFdmc4d2pUZVRJSy8vUTlCMzVjY21Mb01vOC9CS3pECkFpRUEwa3h4WFNvdjY4VEtmTmMrWGd6aUJ1VVkvekxERVFkZ2VsTUs5UGNlRFpJPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg=="
type: "Opaque"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  creationTimestamp: "2027-01-05T06:22:20Z"
  generation: 1
  labels:
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
  name: "demo-slotkeeper-ca"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "4"
  uid: "00000000-0000-0000-0000-000000000054"
data:
  ca.crt: "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJkRENDQVJxZ0F3SUJBZ0lRYWVGM3l2M1FRNHVWT1RMbFhMT0lTVEFLQmdncWhrak9QUVFEQWpBYU1SZ3cKRmdZRFZRUURFdzlrWlcxdklERTNPVFUyTURBNE1EQXdIaGNOTWpZeE1USTFNRGt3TURBd1doY05Nell4TVRJeQpNRGt3TURBd1dqQWFNUmd3RmdZRFZRUURFdzlrWlcxdklERTNPVFUyTURBNE1EQXdXVEFUQmdjcWhrak9QUUlCCkJnZ3Foa2pPUFFNQkJ3TkNBQVJSY2R2ZkFNS2dPb0FhKzZoWno0b0s2R21GdDN3cTdBeUpXVzQ5U0lYdGhTcXEKTzJib0FrNnJ1OFUzT2Q1MDVTdTFQdUZENkhYNC9kampVN0dqMWRaU28wSXdRREFQQmdOVkhSTUJBZjhFQlRBRApBUUgvTUE0R0ExVWREd0VCL3dRRUF3SUJCakFkQmdOVkhRNEVGZ1FVSTVHYmhQSys5a01hQjZNa213TFNZQkVzClNlZ3dDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWhBTkdSNmhJQk1sK0hITkFYZGNaWGs2a2pJTjhWZS9BM1dDc2sKdUVQdVhYN1hBaUIwSEtrbFUzOHYzandKT3VCTTllaEdGUEN1elhtdERWQUI3aHA3YVhyQklBPT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo="
  tls.key: "LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0tCk1FRUNBUUF3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRUp6QWxBZ0VCQkNCUUQwMTY4ZnVucE05YzFrUysKVUtuV1VoWkFNd0Fjbjgxb0RCWlFKZkM2Znc9PQotLS0tLUVORCBQUklWQVRFIEtFWS0tLS0tCg=="
  tls.crt: "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJkRENDQVJxZ0F3SUJBZ0lRYWVGM3l2M1FRNHVWT1RMbFhMT0lTVEFLQmdncWhrak9QUVFEQWpBYU1SZ3cKRmdZRFZRUURFdzlrWlcxdklERTNPVFUyTURBNE1EQXdIaGNOTWpZeE1USTFNRGt3TURBd1doY05Nell4TVRJeQpNRGt3TURBd1dqQWFNUmd3RmdZRFZRUURFdzlrWlcxdklERTNPVFUyTURBNE1EQXdXVEFUQmdjcWhrak9QUUlCCkJnZ3Foa2pPUFFNQkJ3TkNBQVJSY2R2ZkFNS2dPb0FhKzZoWno0b0s2R21GdDN3cTdBeUpXVzQ5U0lYdGhTcXEKTzJib0FrNnJ1OFUzT2Q1MDVTdTFQdUZENkhYNC9kampVN0dqMWRaU28wSXdRREFQQmdOVkhSTUJBZjhFQlRBRApBUUgvTUE0R0ExVWREd0VCL3dRRUF3SUJCakFkQmdOVkhRNEVGZ1FVSTVHYmhQSys5a01hQjZNa213TFNZQkVzClNlZ3dDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWhBTkdSNmhJQk1sK0hITkFYZGNaWGs2a2pJTjhWZS9BM1dDc2sKdUVQdVhYN1hBaUIwSEtrbFUzOHYzandKT3VCTTllaEdGUEN1elhtdERWQUI3aHA3YVhyQklBPT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo="
type: "Opaque"
---
apiVersion: "v1"
kind: "Service"
metadata:
  annotations:
    slotkeeper.io/rendered: "f6837aa3edba2ebe"
  creationTimestamp: "2027-01-05T06:22:20Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
  name: "demo"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "10"
  uid: "00000000-0000-0000-0000-0000000000c6"
spec:
  ports:
  - name: "redis"
    port: 6379
    protocol: "TCP"
    targetPort: 6379
  selector:
    app.kubernetes.io/component: "redis"
    slotkeeper.io/cluster: "demo"
---
apiVersion: "v1"
kind: "Service"
metadata:
  annotations:
    slotkeeper.io/rendered: "16b73c518420f7cd"
  creationTimestamp: "2027-01-05T06:22:20Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "coordinator"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
    slotkeeper.io/metrics: "true"
  name: "demo-coordinator"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "12"
  uid: "00000000-0000-0000-0000-0000000000d0"
spec:
  clusterIP: "None"
  ports:
  - name: "http"
    port: 8080
    protocol: "TCP"
    targetPort: 8080
  - name: "cluster"
    port: 5701
    protocol: "TCP"
    targetPort: 5701
  - name: "raft"
    port: 6701
    protocol: "TCP"
    targetPort: 6701
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: "coordinator"
    slotkeeper.io/cluster: "demo"
---
apiVersion: "v1"
kind: "Service"
metadata:
  annotations:
    slotkeeper.io/rendered: "b8764222f470be39"
  creationTimestamp: "2027-01-05T06:22:20Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
    slotkeeper.io/metrics: "true"
  name: "demo-nodes"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "11"
  uid: "00000000-0000-0000-0000-0000000000cb"
spec:
  clusterIP: "None"
  ports:
  - name: "redis"
    port: 6379
    protocol: "TCP"
    targetPort: 6379
  - name: "agent-http"
    port: 8081
    protocol: "TCP"
    targetPort: 8081
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: "redis"
    slotkeeper.io/cluster: "demo"
---
apiVersion: "v1"
kind: "Service"
metadata:
  annotations:
    slotkeeper.io/rendered: "7a1c147cd2b4e1e4"
  creationTimestamp: "2027-01-05T06:22:20Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "coordinator"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
  name: "demo-stream"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "13"
  uid: "00000000-0000-0000-0000-0000000000d5"
spec:
  ports:
  - name: "http"
    port: 8080
    protocol: "TCP"
    targetPort: 8080
  - name: "topology"
    port: 26379
    protocol: "TCP"
    targetPort: 26379
  selector:
    app.kubernetes.io/component: "coordinator"
    slotkeeper.io/cluster: "demo"
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  annotations:
    slotkeeper.io/rendered: "b36258e4deea75d9"
  creationTimestamp: "2027-01-05T06:22:20Z"
  generation: 1
  labels:
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
  name: "demo-pods"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "7"
  uid: "00000000-0000-0000-0000-0000000000b7"
automountServiceAccountToken: false
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  annotations:
    slotkeeper.io/rendered: "609ab722869e41d4"
  creationTimestamp: "2027-01-05T06:22:20Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "coordinator"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
  name: "demo-coordinator"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "32"
  uid: "00000000-0000-0000-0000-0000000000ee"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: "coordinator"
      slotkeeper.io/cluster: "demo"
  serviceName: "demo-coordinator"
  template:
    metadata:
      annotations:
        slotkeeper.io/first-size: "3x2/3"
        slotkeeper.io/rendered: "d763120218612e54"
      labels:
        app.kubernetes.io/component: "coordinator"
        app.kubernetes.io/instance: "demo"
        app.kubernetes.io/managed-by: "slotkeeper-operator"
        app.kubernetes.io/name: "slotkeeper"
        slotkeeper.io/cluster: "demo"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "coordinator"
                  slotkeeper.io/cluster: "demo"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - args:
        - "--config=/etc/slotkeeper/coordinator/coordinator.yaml"
        - "--id=$(POD_NAME)"
        - "--host=$(POD_IP)"
        - "--http-port=8080"
        - "--cluster-port=5701"
        - "--raft-port=6701"
        - "--bridge-port=0"
        - "--data-dir=/data/log"
        - "--api-tokens-file=/etc/slotkeeper/api/tokens"
        - "--failover-min-interval=1000ms"
        - "--lease=1000ms"
        - "--promote-partitioned=false"
        - "--write-safety=lease"
        env:
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        - name: "POD_NAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "SLOTKEEPER_GROUPING"
          value: "names"
        - name: "SLOTKEEPER_JAVA_OPTS"
          value: "-Dsun.net.inetaddr.ttl=2 -Dsun.net.inetaddr.negative.ttl=0"
        - name: "SLOTKEEPER_API_TOKEN_FILE"
          value: "/etc/slotkeeper/api/admin"
        - name: "SLOTKEEPER_TOPOLOGY_PASSWORDS"
          value: "none"
        - name: "SLOTKEEPER_CLUSTER_CA_FILE"
          value: "/etc/slotkeeper/encryption/ca.crt"
        - name: "SLOTKEEPER_CLUSTER_CERT_FILE"
          value: "/etc/slotkeeper/encryption/tls.crt"
        - name: "SLOTKEEPER_CLUSTER_KEY_FILE"
          value: "/etc/slotkeeper/encryption/tls.key"
        - name: "SLOTKEEPER_CLUSTER_PLAINTEXT_FILE"
          value: "/etc/slotkeeper/encryption/plaintext"
        image: "ghcr.io/slotkeeper/coordinator:0.4.0"
        imagePullPolicy: "IfNotPresent"
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: "/health/live"
            port: 8080
          periodSeconds: 10
          timeoutSeconds: 10
        name: "coordinator"
        ports:
        - containerPort: 8080
          name: "http"
        - containerPort: 5701
          name: "cluster"
        - containerPort: 6701
          name: "raft"
        - containerPort: 26379
          name: "topology"
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: "/health/live?serving"
            port: 8080
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: "1280Mi"
          requests:
            cpu: "250m"
            memory: "512Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 1800
          httpGet:
            path: "/health/live"
            port: 8080
          periodSeconds: 2
          timeoutSeconds: 2
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/etc/slotkeeper/coordinator"
          name: "config"
        - mountPath: "/data"
          name: "data"
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/etc/slotkeeper/api"
          name: "api"
        - mountPath: "/etc/slotkeeper/encryption"
          name: "slotkeeper-encryption"
      enableServiceLinks: false
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "demo-pods"
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: "coordinator"
            slotkeeper.io/cluster: "demo"
        maxSkew: 1
        topologyKey: "topology.kubernetes.io/zone"
        whenUnsatisfiable: "ScheduleAnyway"
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: "coordinator"
            slotkeeper.io/cluster: "demo"
        maxSkew: 1
        topologyKey: "kubernetes.io/hostname"
        whenUnsatisfiable: "ScheduleAnyway"
      volumes:
      - configMap:
          name: "demo-coordinator"
        name: "config"
      - emptyDir: {}
        name: "tmp"
      - name: "api"
        secret:
          secretName: "demo-api"
      - name: "slotkeeper-encryption"
        projected:
          sources:
          - secret:
              name: "demo-coordinator-cert"
          - downwardAPI:
              items:
              - fieldRef:
                  fieldPath: "metadata.annotations['slotkeeper.io/plaintext']"
                path: "plaintext"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      name: "data"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "1Gi"
status:
  readyReplicas: 3
  replicas: 3
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  annotations:
    slotkeeper.io/counted-directives: |
      appendonly yes
      maxmemory 1gb
      save ""
    slotkeeper.io/rendered: "a66800e2f2bb8ced"
  creationTimestamp: "2027-01-05T06:22:20Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
    slotkeeper.io/shard-set: "0"
  name: "demo-shard-0"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "37"
  uid: "00000000-0000-0000-0000-0000000000f8"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/component: "redis"
      slotkeeper.io/cluster: "demo"
      slotkeeper.io/shard-set: "0"
  serviceName: "demo-nodes"
  template:
    metadata:
      annotations:
        slotkeeper.io/rendered: "f0f758d4557bd355"
      labels:
        app.kubernetes.io/component: "redis"
        app.kubernetes.io/instance: "demo"
        app.kubernetes.io/managed-by: "slotkeeper-operator"
        app.kubernetes.io/name: "slotkeeper"
        slotkeeper.io/cluster: "demo"
        slotkeeper.io/shard-set: "0"
        slotkeeper.io/joining: "true"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "redis"
                  slotkeeper.io/cluster: "demo"
                  slotkeeper.io/shard-set: "0"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - command:
        - "sh"
        - "/etc/slotkeeper/redis/start.sh"
        env:
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        - name: "POD_NAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "CLUSTER"
          value: "ns/demo"
        - name: "BOOT_GUARD"
          value: "yes"
        - name: "CONF_DIR"
          value: "/etc/slotkeeper/redis"
        - name: "DATA_DIR"
          value: "/data"
        - name: "RUN_DIR"
          value: "/run/slotkeeper"
        - name: "LEAVE_SECONDS"
          value: "25"
        image: "redis:7.2"
        lifecycle:
          preStop:
            exec:
              command:
              - "sh"
              - "/etc/slotkeeper/redis/leave.sh"
        name: "redis"
        ports:
        - containerPort: 6379
          name: "redis"
        - containerPort: 16379
          name: "bus"
        readinessProbe:
          exec:
            command:
            - "sh"
            - "/etc/slotkeeper/redis/ready.sh"
          failureThreshold: 3
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          requests:
            cpu: "250m"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/etc/slotkeeper/redis"
          name: "conf"
        - mountPath: "/data"
          name: "data"
        - mountPath: "/run/slotkeeper"
          name: "run"
      enableServiceLinks: false
      initContainers:
      - args:
        - "--host=$(POD_IP)"
        - "--redis=$(POD_IP):6379"
        - "--announce=$(POD_IP):6379@16379"
        - "--zone-file=/etc/slotkeeper/pod/zone"
        - "--cluster-port=5711"
        - "--http-port=8081"
        - "--seeds=demo-coordinator-0.demo-coordinator.ns.svc:5701,demo-coordinator.ns.svc:5701"
        env:
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        - name: "SLOTKEEPER_NAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "SLOTKEEPER_JAVA_OPTS"
          value: "-Dsun.net.inetaddr.ttl=2 -Dsun.net.inetaddr.negative.ttl=0"
        - name: "SLOTKEEPER_CLUSTER_CA_FILE"
          value: "/etc/slotkeeper/encryption/ca.crt"
        - name: "SLOTKEEPER_CLUSTER_CERT_FILE"
          value: "/etc/slotkeeper/encryption/tls.crt"
        - name: "SLOTKEEPER_CLUSTER_KEY_FILE"
          value: "/etc/slotkeeper/encryption/tls.key"
        - name: "SLOTKEEPER_CLUSTER_PLAINTEXT_FILE"
          value: "/etc/slotkeeper/encryption/plaintext"
        image: "ghcr.io/slotkeeper/agent:0.4.0"
        imagePullPolicy: "IfNotPresent"
        lifecycle:
          preStop:
            exec:
              command:
              - "slotkeeper"
              - "leave"
              - "--coordinator=http://demo-coordinator-0.demo-coordinator.ns.svc:8080,http://demo-coordinator-1.demo-coordinator.ns.svc:8080,http://demo-coordinator-2.demo-coordinator.ns.svc:8080,http://demo-coordinator-3.demo-coordinator.ns.svc:8080,http://demo-coordinator-4.demo-coordinator.ns.svc:8080"
              - "--api-token-file=/etc/slotkeeper/api/admin"
              - "--timeout=20s"
              - "--then-create=/run/slotkeeper/left"
        livenessProbe:
          failureThreshold: 30
          httpGet:
            path: "/health/live"
            port: 8081
          periodSeconds: 10
          timeoutSeconds: 10
        name: "agent"
        ports:
        - containerPort: 8081
          name: "agent-http"
        resources:
          limits:
            memory: "384Mi"
          requests:
            cpu: "100m"
            memory: "128Mi"
        restartPolicy: "Always"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/etc/slotkeeper/api"
          name: "api"
        - mountPath: "/data"
          name: "data"
        - mountPath: "/etc/slotkeeper/pod"
          name: "pod"
        - mountPath: "/run/slotkeeper"
          name: "run"
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/etc/slotkeeper/encryption"
          name: "slotkeeper-encryption"
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "demo-pods"
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 120
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: "redis"
            slotkeeper.io/cluster: "demo"
            slotkeeper.io/shard-set: "0"
        maxSkew: 1
        topologyKey: "topology.kubernetes.io/zone"
        whenUnsatisfiable: "ScheduleAnyway"
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: "redis"
            slotkeeper.io/cluster: "demo"
            slotkeeper.io/shard-set: "0"
        maxSkew: 1
        topologyKey: "kubernetes.io/hostname"
        whenUnsatisfiable: "ScheduleAnyway"
      volumes:
      - configMap:
          name: "demo-nodes"
        name: "conf"
      - emptyDir:
          medium: "Memory"
          sizeLimit: "1Mi"
        name: "run"
      - downwardAPI:
          items:
          - fieldRef:
              fieldPath: "metadata.annotations['slotkeeper.io/zone']"
            path: "zone"
        name: "pod"
      - emptyDir: {}
        name: "tmp"
      - name: "api"
        secret:
          secretName: "demo-api"
      - name: "slotkeeper-encryption"
        projected:
          sources:
          - secret:
              name: "demo-agent-cert"
          - downwardAPI:
              items:
              - fieldRef:
                  fieldPath: "metadata.annotations['slotkeeper.io/plaintext']"
                path: "plaintext"
  updateStrategy:
    type: "OnDelete"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      name: "data"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "1Gi"
status:
  readyReplicas: 2
  replicas: 2
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  annotations:
    slotkeeper.io/counted-directives: |
      appendonly yes
      maxmemory 1gb
      save ""
    slotkeeper.io/rendered: "ee0b14f6f0026ea4"
  creationTimestamp: "2027-01-05T06:22:21Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
    slotkeeper.io/shard-set: "1"
  name: "demo-shard-1"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "42"
  uid: "00000000-0000-0000-0000-000000000102"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/component: "redis"
      slotkeeper.io/cluster: "demo"
      slotkeeper.io/shard-set: "1"
  serviceName: "demo-nodes"
  template:
    metadata:
      annotations:
        slotkeeper.io/rendered: "708342517d4f25b2"
      labels:
        app.kubernetes.io/component: "redis"
        app.kubernetes.io/instance: "demo"
        app.kubernetes.io/managed-by: "slotkeeper-operator"
        app.kubernetes.io/name: "slotkeeper"
        slotkeeper.io/cluster: "demo"
        slotkeeper.io/shard-set: "1"
        slotkeeper.io/joining: "true"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "redis"
                  slotkeeper.io/cluster: "demo"
                  slotkeeper.io/shard-set: "1"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - command:
        - "sh"
        - "/etc/slotkeeper/redis/start.sh"
        env:
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        - name: "POD_NAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "CLUSTER"
          value: "ns/demo"
        - name: "BOOT_GUARD"
          value: "yes"
        - name: "CONF_DIR"
          value: "/etc/slotkeeper/redis"
        - name: "DATA_DIR"
          value: "/data"
        - name: "RUN_DIR"
          value: "/run/slotkeeper"
        - name: "LEAVE_SECONDS"
          value: "25"
        image: "redis:7.2"
        lifecycle:
          preStop:
            exec:
              command:
              - "sh"
              - "/etc/slotkeeper/redis/leave.sh"
        name: "redis"
        ports:
        - containerPort: 6379
          name: "redis"
        - containerPort: 16379
          name: "bus"
        readinessProbe:
          exec:
            command:
            - "sh"
            - "/etc/slotkeeper/redis/ready.sh"
          failureThreshold: 3
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          requests:
            cpu: "250m"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/etc/slotkeeper/redis"
          name: "conf"
        - mountPath: "/data"
          name: "data"
        - mountPath: "/run/slotkeeper"
          name: "run"
      enableServiceLinks: false
      initContainers:
      - args:
        - "--host=$(POD_IP)"
        - "--redis=$(POD_IP):6379"
        - "--announce=$(POD_IP):6379@16379"
        - "--zone-file=/etc/slotkeeper/pod/zone"
        - "--cluster-port=5711"
        - "--http-port=8081"
        - "--seeds=demo-coordinator-0.demo-coordinator.ns.svc:5701,demo-coordinator.ns.svc:5701"
        env:
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        - name: "SLOTKEEPER_NAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "SLOTKEEPER_JAVA_OPTS"
          value: "-Dsun.net.inetaddr.ttl=2 -Dsun.net.inetaddr.negative.ttl=0"
        - name: "SLOTKEEPER_CLUSTER_CA_FILE"
          value: "/etc/slotkeeper/encryption/ca.crt"
        - name: "SLOTKEEPER_CLUSTER_CERT_FILE"
          value: "/etc/slotkeeper/encryption/tls.crt"
        - name: "SLOTKEEPER_CLUSTER_KEY_FILE"
          value: "/etc/slotkeeper/encryption/tls.key"
        - name: "SLOTKEEPER_CLUSTER_PLAINTEXT_FILE"
          value: "/etc/slotkeeper/encryption/plaintext"
        image: "ghcr.io/slotkeeper/agent:0.4.0"
        imagePullPolicy: "IfNotPresent"
        lifecycle:
          preStop:
            exec:
              command:
              - "slotkeeper"
              - "leave"
              - "--coordinator=http://demo-coordinator-0.demo-coordinator.ns.svc:8080,http://demo-coordinator-1.demo-coordinator.ns.svc:8080,http://demo-coordinator-2.demo-coordinator.ns.svc:8080,http://demo-coordinator-3.demo-coordinator.ns.svc:8080,http://demo-coordinator-4.demo-coordinator.ns.svc:8080"
              - "--api-token-file=/etc/slotkeeper/api/admin"
              - "--timeout=20s"
              - "--then-create=/run/slotkeeper/left"
        livenessProbe:
          failureThreshold: 30
          httpGet:
            path: "/health/live"
            port: 8081
          periodSeconds: 10
          timeoutSeconds: 10
        name: "agent"
        ports:
        - containerPort: 8081
          name: "agent-http"
        resources:
          limits:
            memory: "384Mi"
          requests:
            cpu: "100m"
            memory: "128Mi"
        restartPolicy: "Always"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/etc/slotkeeper/api"
          name: "api"
        - mountPath: "/data"
          name: "data"
        - mountPath: "/etc/slotkeeper/pod"
          name: "pod"
        - mountPath: "/run/slotkeeper"
          name: "run"
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/etc/slotkeeper/encryption"
          name: "slotkeeper-encryption"
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "demo-pods"
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 120
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: "redis"
            slotkeeper.io/cluster: "demo"
            slotkeeper.io/shard-set: "1"
        maxSkew: 1
        topologyKey: "topology.kubernetes.io/zone"
        whenUnsatisfiable: "ScheduleAnyway"
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: "redis"
            slotkeeper.io/cluster: "demo"
            slotkeeper.io/shard-set: "1"
        maxSkew: 1
        topologyKey: "kubernetes.io/hostname"
        whenUnsatisfiable: "ScheduleAnyway"
      volumes:
      - configMap:
          name: "demo-nodes"
        name: "conf"
      - emptyDir:
          medium: "Memory"
          sizeLimit: "1Mi"
        name: "run"
      - downwardAPI:
          items:
          - fieldRef:
              fieldPath: "metadata.annotations['slotkeeper.io/zone']"
            path: "zone"
        name: "pod"
      - emptyDir: {}
        name: "tmp"
      - name: "api"
        secret:
          secretName: "demo-api"
      - name: "slotkeeper-encryption"
        projected:
          sources:
          - secret:
              name: "demo-agent-cert"
          - downwardAPI:
              items:
              - fieldRef:
                  fieldPath: "metadata.annotations['slotkeeper.io/plaintext']"
                path: "plaintext"
  updateStrategy:
    type: "OnDelete"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      name: "data"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "1Gi"
status:
  readyReplicas: 2
  replicas: 2
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  annotations:
    slotkeeper.io/counted-directives: |
      appendonly yes
      maxmemory 1gb
      save ""
    slotkeeper.io/rendered: "2f3c3d5c526c4610"
  creationTimestamp: "2027-01-05T06:22:21Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/cluster: "demo"
    slotkeeper.io/shard-set: "2"
  name: "demo-shard-2"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisCluster"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-00000000000e"
  resourceVersion: "47"
  uid: "00000000-0000-0000-0000-00000000010c"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/component: "redis"
      slotkeeper.io/cluster: "demo"
      slotkeeper.io/shard-set: "2"
  serviceName: "demo-nodes"
  template:
    metadata:
      annotations:
        slotkeeper.io/rendered: "bd89bced2464e781"
      labels:
        app.kubernetes.io/component: "redis"
        app.kubernetes.io/instance: "demo"
        app.kubernetes.io/managed-by: "slotkeeper-operator"
        app.kubernetes.io/name: "slotkeeper"
        slotkeeper.io/cluster: "demo"
        slotkeeper.io/shard-set: "2"
        slotkeeper.io/joining: "true"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "redis"
                  slotkeeper.io/cluster: "demo"
                  slotkeeper.io/shard-set: "2"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - command:
        - "sh"
        - "/etc/slotkeeper/redis/start.sh"
        env:
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        - name: "POD_NAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "CLUSTER"
          value: "ns/demo"
        - name: "BOOT_GUARD"
          value: "yes"
        - name: "CONF_DIR"
          value: "/etc/slotkeeper/redis"
        - name: "DATA_DIR"
          value: "/data"
        - name: "RUN_DIR"
          value: "/run/slotkeeper"
        - name: "LEAVE_SECONDS"
          value: "25"
        image: "redis:7.2"
        lifecycle:
          preStop:
            exec:
              command:
              - "sh"
              - "/etc/slotkeeper/redis/leave.sh"
        name: "redis"
        ports:
        - containerPort: 6379
          name: "redis"
        - containerPort: 16379
          name: "bus"
        readinessProbe:
          exec:
            command:
            - "sh"
            - "/etc/slotkeeper/redis/ready.sh"
          failureThreshold: 3
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          requests:
            cpu: "250m"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/etc/slotkeeper/redis"
          name: "conf"
        - mountPath: "/data"
          name: "data"
        - mountPath: "/run/slotkeeper"
          name: "run"
      enableServiceLinks: false
      initContainers:
      - args:
        - "--host=$(POD_IP)"
        - "--redis=$(POD_IP):6379"
        - "--announce=$(POD_IP):6379@16379"
        - "--zone-file=/etc/slotkeeper/pod/zone"
        - "--cluster-port=5711"
        - "--http-port=8081"
        - "--seeds=demo-coordinator-0.demo-coordinator.ns.svc:5701,demo-coordinator.ns.svc:5701"
        env:
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        - name: "SLOTKEEPER_NAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "SLOTKEEPER_JAVA_OPTS"
          value: "-Dsun.net.inetaddr.ttl=2 -Dsun.net.inetaddr.negative.ttl=0"
        - name: "SLOTKEEPER_CLUSTER_CA_FILE"
          value: "/etc/slotkeeper/encryption/ca.crt"
        - name: "SLOTKEEPER_CLUSTER_CERT_FILE"
          value: "/etc/slotkeeper/encryption/tls.crt"
        - name: "SLOTKEEPER_CLUSTER_KEY_FILE"
          value: "/etc/slotkeeper/encryption/tls.key"
        - name: "SLOTKEEPER_CLUSTER_PLAINTEXT_FILE"
          value: "/etc/slotkeeper/encryption/plaintext"
        image: "ghcr.io/slotkeeper/agent:0.4.0"
        imagePullPolicy: "IfNotPresent"
        lifecycle:
          preStop:
            exec:
              command:
              - "slotkeeper"
              - "leave"
              - "--coordinator=http://demo-coordinator-0.demo-coordinator.ns.svc:8080,http://demo-coordinator-1.demo-coordinator.ns.svc:8080,http://demo-coordinator-2.demo-coordinator.ns.svc:8080,http://demo-coordinator-3.demo-coordinator.ns.svc:8080,http://demo-coordinator-4.demo-coordinator.ns.svc:8080"
              - "--api-token-file=/etc/slotkeeper/api/admin"
              - "--timeout=20s"
              - "--then-create=/run/slotkeeper/left"
        livenessProbe:
          failureThreshold: 30
          httpGet:
            path: "/health/live"
            port: 8081
          periodSeconds: 10
          timeoutSeconds: 10
        name: "agent"
        ports:
        - containerPort: 8081
          name: "agent-http"
        resources:
          limits:
            memory: "384Mi"
          requests:
            cpu: "100m"
            memory: "128Mi"
        restartPolicy: "Always"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/etc/slotkeeper/api"
          name: "api"
        - mountPath: "/data"
          name: "data"
        - mountPath: "/etc/slotkeeper/pod"
          name: "pod"
        - mountPath: "/run/slotkeeper"
          name: "run"
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/etc/slotkeeper/encryption"
          name: "slotkeeper-encryption"
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "demo-pods"
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 120
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: "redis"
            slotkeeper.io/cluster: "demo"
            slotkeeper.io/shard-set: "2"
        maxSkew: 1
        topologyKey: "topology.kubernetes.io/zone"
        whenUnsatisfiable: "ScheduleAnyway"
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: "redis"
            slotkeeper.io/cluster: "demo"
            slotkeeper.io/shard-set: "2"
        maxSkew: 1
        topologyKey: "kubernetes.io/hostname"
        whenUnsatisfiable: "ScheduleAnyway"
      volumes:
      - configMap:
          name: "demo-nodes"
        name: "conf"
      - emptyDir:
          medium: "Memory"
          sizeLimit: "1Mi"
        name: "run"
      - downwardAPI:
          items:
          - fieldRef:
              fieldPath: "metadata.annotations['slotkeeper.io/zone']"
            path: "zone"
        name: "pod"
      - emptyDir: {}
        name: "tmp"
      - name: "api"
        secret:
          secretName: "demo-api"
      - name: "slotkeeper-encryption"
        projected:
          sources:
          - secret:
              name: "demo-agent-cert"
          - downwardAPI:
              items:
              - fieldRef:
                  fieldPath: "metadata.annotations['slotkeeper.io/plaintext']"
                path: "plaintext"
  updateStrategy:
    type: "OnDelete"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      name: "data"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "1Gi"
status:
  readyReplicas: 2
  replicas: 2
