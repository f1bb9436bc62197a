---
apiVersion: "slotkeeper.io/v1alpha1"
kind: "RedisGroup"
metadata:
  creationTimestamp: "2027-01-05T06:22:23Z"
  generation: 1
  name: "demo"
  namespace: "ns"
  resourceVersion: "42"
  uid: "00000000-0000-0000-0000-000000000466"
spec:
  replicas: 2
  masterName: "mymaster"
  redis:
    image: "redis:7.2"
    config: {}
    modules: []
  storage:
    size: "1Gi"
  placement:
    zoneLabel: "topology.kubernetes.io/zone"
    zones: "Preferred"
    hosts: "Preferred"
    nodeSelector: {}
    tolerations: []
  auth:
    secretName: "pw"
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
  update:
    stepTimeoutSeconds: 600
    allowDowntime: false
  monitoring:
    serviceMonitor: false
    serviceMonitorLabels: {}
    dashboard: false
  network:
    policies: true
  whenDeleted: "Retain"
  paused: false
status:
  observedGeneration: 1
  replicas: 2
  selector: "app.kubernetes.io/component=redis,slotkeeper.io/group=demo"
  mapVersion: 7
  leader: "demo-group-coordinator-0"
  masterName: "mymaster"
  state: "active"
  primary: "demo-group-0"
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
    message: "demo-group-0, demo-group-1, demo-group-2 run on the Kubernetes node\
      \ machine, whose loss would take the whole shard down: delete one of these pods\
      \ when another node has room, or set placement.hosts to Required"
    observedGeneration: 1
    reason: "SharedNode"
    status: "True"
    type: "PodsColocated"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    slotkeeper.io/rendered: "4f7626d6adae6835"
  creationTimestamp: "2027-01-05T06:22:24Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "coordinator"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/group: "demo"
  name: "demo-group-coordinator"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisGroup"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000466"
  resourceVersion: "19"
  uid: "00000000-0000-0000-0000-000000000546"
data:
  coordinator.yaml: |
    shards: 1
    replicas: 2
    seeds: ["demo-group-coordinator-0.demo-group-coordinator.ns.svc:5701", "demo-group-coordinator-1.demo-group-coordinator.ns.svc:5701", "demo-group-coordinator-2.demo-group-coordinator.ns.svc:5701"]
    peers: ["demo-group-coordinator-0=demo-group-coordinator-0.demo-group-coordinator.ns.svc:6701", "demo-group-coordinator-1=demo-group-coordinator-1.demo-group-coordinator.ns.svc:6701", "demo-group-coordinator-2=demo-group-coordinator-2.demo-group-coordinator.ns.svc:6701"]
    replace-when-empty: true
    cluster-name: "demo-group"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    slotkeeper.io/counted-directives: |
      appendonly yes
      save ""
    slotkeeper.io/rendered: "f5ed7df96b2959e3"
  creationTimestamp: "2027-01-05T06:22:23Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/group: "demo"
  name: "demo-group-nodes"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisGroup"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000466"
  resourceVersion: "9"
  uid: "00000000-0000-0000-0000-000000000514"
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
    port 6379
    protected-mode no
    daemonize no
    cluster-enabled no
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
    slotkeeper.io/rendered: "935ada094b6bfb95"
  creationTimestamp: "2027-01-05T06:22:24Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "coordinator"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/group: "demo"
  name: "demo-group-coordinator"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisGroup"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000466"
  resourceVersion: "18"
  uid: "00000000-0000-0000-0000-000000000541"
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
          slotkeeper.io/group: "demo"
  podSelector:
    matchLabels:
      app.kubernetes.io/component: "coordinator"
      slotkeeper.io/group: "demo"
  policyTypes:
  - "Ingress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  annotations:
    slotkeeper.io/rendered: "91a967b3f878f29a"
  creationTimestamp: "2027-01-05T06:22:24Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/group: "demo"
  name: "demo-group-nodes"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisGroup"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000466"
  resourceVersion: "17"
  uid: "00000000-0000-0000-0000-00000000053c"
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
          slotkeeper.io/group: "demo"
  podSelector:
    matchLabels:
      app.kubernetes.io/component: "redis"
      slotkeeper.io/group: "demo"
  policyTypes:
  - "Ingress"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  annotations:
    slotkeeper.io/rendered: "7faa04f33d6052ae"
  creationTimestamp: "2027-01-05T06:22:24Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/group: "demo"
  name: "demo-group"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisGroup"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000466"
  resourceVersion: "22"
  uid: "00000000-0000-0000-0000-000000000555"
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
      slotkeeper.io/group: "demo"
      slotkeeper.io/shard-set: "0"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  annotations:
    slotkeeper.io/rendered: "2a8d1bc9b5bc63e1"
  creationTimestamp: "2027-01-05T06:22:24Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "coordinator"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/group: "demo"
  name: "demo-group-coordinator"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisGroup"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000466"
  resourceVersion: "20"
  uid: "00000000-0000-0000-0000-00000000054b"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: "coordinator"
      slotkeeper.io/group: "demo"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  annotations:
    slotkeeper.io/rendered: "647e9059601107fb"
  creationTimestamp: "2027-01-05T06:22:24Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/group: "demo"
  name: "demo-group-nodes"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisGroup"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000466"
  resourceVersion: "10"
  uid: "00000000-0000-0000-0000-000000000519"
spec:
  maxUnavailable: 0
  selector:
    matchLabels:
      app.kubernetes.io/component: "redis"
      slotkeeper.io/group: "demo"
      slotkeeper.io/joining: "true"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  creationTimestamp: "2027-01-05T06:22:23Z"
  generation: 1
  labels:
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/group: "demo"
  name: "demo-group-agent-cert"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisGroup"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000466"
  resourceVersion: "7"
  uid: "00000000-0000-0000-0000-0000000004c6"
data:
  ca.crt: "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJnRENDQVNhZ0F3SUJBZ0lRZVBxbVl1cVRMNTNWK3FxRFI1NjNSekFLQmdncWhrak9QUVFEQWpBZ01SNHcKSEFZRFZRUURFeFZrWlcxdkxXZHliM1Z3SURFM09UVTJNREE0TURBd0hoY05Nall4TVRJMU1Ea3dNREF3V2hjTgpNell4TVRJeU1Ea3dNREF3V2pBZ01SNHdIQVlEVlFRREV4VmtaVzF2TFdkeWIzVndJREUzT1RVMk1EQTRNREF3CldUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFTeGdTM05xWnhyQ0JFZkxQR3VrekdQTG9Zb041VVkKQjlFdVRJT0JHVElnTGV5dDhPR2RWRm9SU3diR2QraENoNWoya3RxNFIyNVd3TEdYWnQvY2NJSlhvMEl3UURBUApCZ05WSFJNQkFmOEVCVEFEQVFIL01BNEdBMVVkRHdFQi93UUVBd0lCQmpBZEJnTlZIUTRFRmdRVVc3UDZOY0cwCmtWMnJZcmhWRnc2TXZkelZycm93Q2dZSUtvWkl6ajBFQXdJRFNBQXdSUUlnS3c0WGk0blZrd2dnNlp0WnRZL0EKU1VEL0VaY0R3ZnpXcXA4dXE5R1JyNjRDSVFDaVBDNGtkT2ZzaHV5dGlGa3Fna09FSmVYeWVrbzVuWEQ3cnFaNQprVU9zZ2c9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg=="
  tls.key: "LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0tCk1FRUNBUUF3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRUp6QWxBZ0VCQkNCNXd4YUdadThJRWlUTTliM0sKY3NrR04xdmE2bzNSRWVNVUFoT2xjaHI2S3c9PQotLS0tLUVORCBQUklWQVRFIEtFWS0tLS0tCg=="
  tls.crt: "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUIzVENDQVlTZ0F3SUJBZ0lRRW9ER0xJRVAyNURwWlV0dC9UUjltVEFLQmdncWhrak9QUVFEQWpBZ01SNHcKSEFZRFZRUURFeFZrWlcxdkxXZHliM1Z3SURFM09UVTJNREE0TURBd0hoY05Nall4TVRJMU1Ea3dNREF3V2hjTgpNamN4TVRJMU1Ea3dNREF3V2pBd01Sa3dGd1lEVlFRTEV4QnpiRzkwYTJWbGNHVnlMV0ZuWlc1ME1STXdFUVlEClZRUURFd3BrWlcxdkxXZHliM1Z3TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFV0hDbFVrWWwKSjVIYnFDZ2p3Q0JIak5kZkJLUkFIdDJ4US9NQVNIOTdIWWc4RklYM0RXSU9uOTYwb2NORTIzRnlVQjFjMVNJdwpsdmhXakNTRWlra1VkcU9CanpDQmpEQU9CZ05WSFE4QkFmOEVCQU1DQjRBd0hRWURWUjBsQkJZd0ZBWUlLd1lCCkJRVUhBd0VHQ0NzR0FRVUZCd01DTUIwR0ExVWREZ1FXQkJTV3JKOVpNL252UytNWDJBYTdxZExlZXlUbll6QWIKQmdOVkhSRUVGREFTZ2hCa1pXMXZMV2R5YjNWd0xXNXZaR1Z6TUI4R0ExVWRJd1FZTUJhQUZGdXoralhCdEpGZApxMks0VlJjT2pMM2MxYTY2TUFvR0NDcUdTTTQ5QkFNQ0EwY0FNRVFDSUhab3Z2Vmp6SzlqRWlzVmM4OEZXSkdwCmxFWUxnTktUVkk0T0lRU2NMTXF3QWlBaVRxYTl2anlHY2pqQWJFa1VHQ2RHNHoxV25WYVFoRjQ5TlE2UGxZSHoKNVE9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg=="
type: "Opaque"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  creationTimestamp: "2027-01-05T06:22:23Z"
  generation: 1
  labels:
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/group: "demo"
  name: "demo-group-api"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisGroup"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000466"
  resourceVersion: "4"
  uid: "00000000-0000-0000-0000-0000000004a3"
data:
  admin: "YzYzNGEyODcyNzhlMjU1MTAxYTNkY2UwNjljY2Q5OGI0ZGZlZGQ5NzUyMWNhMDdiODI4OWY4Zjc4MmI2NTAzOQ=="
  tokens: "YWRtaW4gYzYzNGEyODcyNzhlMjU1MTAxYTNkY2UwNjljY2Q5OGI0ZGZlZGQ5NzUyMWNhMDdiODI4OWY4Zjc4MmI2NTAzOQpyZWFkICoK"
type: "Opaque"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  annotations:
    slotkeeper.io/ca-trusted-since: "2026-11-25T10:00:00Z"
  creationTimestamp: "2027-01-05T06:22:23Z"
  generation: 1
  labels:
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/group: "demo"
  name: "demo-group-coordinator-cert"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisGroup"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000466"
  resourceVersion: "6"
  uid: "00000000-0000-0000-0000-0000000004bd"
data:
  ca.crt: "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJnRENDQVNhZ0F3SUJBZ0lRZVBxbVl1cVRMNTNWK3FxRFI1NjNSekFLQmdncWhrak9QUVFEQWpBZ01SNHcKSEFZRFZRUURFeFZrWlcxdkxXZHliM1Z3SURFM09UVTJNREE0TURBd0hoY05Nall4TVRJMU1Ea3dNREF3V2hjTgpNell4TVRJeU1Ea3dNREF3V2pBZ01SNHdIQVlEVlFRREV4VmtaVzF2TFdkeWIzVndJREUzT1RVMk1EQTRNREF3CldUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFTeGdTM05xWnhyQ0JFZkxQR3VrekdQTG9Zb041VVkKQjlFdVRJT0JHVElnTGV5dDhPR2RWRm9SU3diR2QraENoNWoya3RxNFIyNVd3TEdYWnQvY2NJSlhvMEl3UURBUApCZ05WSFJNQkFmOEVCVEFEQVFIL01BNEdBMVVkRHdFQi93UUVBd0lCQmpBZEJnTlZIUTRFRmdRVVc3UDZOY0cwCmtWMnJZcmhWRnc2TXZkelZycm93Q2dZSUtvWkl6ajBFQXdJRFNBQXdSUUlnS3c0WGk0blZrd2dnNlp0WnRZL0EKU1VEL0VaY0R3ZnpXcXA4dXE5R1JyNjRDSVFDaVBDNGtkT2ZzaHV5dGlGa3Fna09FSmVYeWVrbzVuWEQ3cnFaNQprVU9zZ2c9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg=="
  tls.key: "LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0tCk1FRUNBUUF3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRUp6QWxBZ0VCQkNBL2puekl1TjZ5S0Jvam8xcHYKQWJmNlQ3SkZXc0JxZUlGUmM3cnppZnBMT3c9PQotLS0tLUVORCBQUklWQVRFIEtFWS0tLS0tCg=="
  tls.crt: "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUROakNDQXR5Z0F3SUJBZ0lRWXNURjZiOGg4MXZMaXd0U3JKQTl6VEFLQmdncWhrak9QUVFEQWpBZ01SNHcKSEFZRFZRUURFeFZrWlcxdkxXZHliM1Z3SURFM09UVTJNREE0TURBd0hoY05Nall4TVRJMU1Ea3dNREF3V2hjTgpNamN4TVRJMU1Ea3dNREF3V2pCQ01SOHdIUVlEVlFRTEV4WnpiRzkwYTJWbGNHVnlMV052YjNKa2FXNWhkRzl5Ck1SOHdIUVlEVlFRREV4WmtaVzF2TFdkeWIzVndMV052YjNKa2FXNWhkRzl5TUZrd0V3WUhLb1pJemowQ0FRWUkKS29aSXpqMERBUWNEUWdBRXVobUpDZHljTEZTTzVrN1BGMnJsYkI3SjhGWWtaYk1TZEkrZ1JldG00OVRLZjYwRgpFaVIyZUlpbzJndURBTDdJN1pMMEs0eWk0SStIK2NHcm1yTVFUcU9DQWRRd2dnSFFNQTRHQTFVZER3RUIvd1FFCkF3SUhnREFkQmdOVkhTVUVGakFVQmdnckJnRUZCUWNEQVFZSUt3WUJCUVVIQXdJd0hRWURWUjBPQkJZRUZEZ2kKbncyOU1sWkl5VnpZTFV4aDJ3T1dQMlpwTUlJQlhRWURWUjBSQklJQlZEQ0NBVkNDRkdSbGJXOHRaM0p2ZFhBdApjM1J5WldGdExtNXpnaGhrWlcxdkxXZHliM1Z3TFhOMGNtVmhiUzV1Y3k1emRtT0NKbVJsYlc4dFozSnZkWEF0CmMzUnlaV0Z0TG01ekxuTjJZeTVqYkhWemRHVnlMbXh2WTJGc2dobGtaVzF2TFdkeWIzVndMV052YjNKa2FXNWgKZEc5eUxtNXpnaDFrWlcxdkxXZHliM1Z3TFdOdmIzSmthVzVoZEc5eUxtNXpMbk4yWTRJclpHVnRieTFuY205MQpjQzFqYjI5eVpHbHVZWFJ2Y2k1dWN5NXpkbU11WTJ4MWMzUmxjaTVzYjJOaGJJSWJLaTVrWlcxdkxXZHliM1Z3CkxXTnZiM0prYVc1aGRHOXlMbTV6Z2g4cUxtUmxiVzh0WjNKdmRYQXRZMjl2Y21ScGJtRjBiM0l1Ym5NdWMzWmoKZ2kwcUxtUmxiVzh0WjNKdmRYQXRZMjl2Y21ScGJtRjBiM0l1Ym5NdWMzWmpMbU5zZFhOMFpYSXViRzlqWVd5QwpFV1JsYlc4dFozSnZkWEF0YzNSeVpXRnRnZ2xzYjJOaGJHaHZjM1NIQkg4QUFBRXdId1lEVlIwakJCZ3dGb0FVClc3UDZOY0cwa1YycllyaFZGdzZNdmR6VnJyb3dDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWhBTHRXb3I0Zit6aSsKR0hqbFBVYktDQktjRWd3S2d4QVNjd3dqMms5aDhGSVNBaUJnTDdEWVpJdndVVndySG0weU9pNHA1T3BPV1JxRwpJQndBU3NqNnZ6THdwZz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K"
type: "Opaque"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  creationTimestamp: "2027-01-05T06:22:23Z"
  generation: 1
  labels:
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/group: "demo"
  name: "demo-group-slotkeeper-ca"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisGroup"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000466"
  resourceVersion: "5"
  uid: "00000000-0000-0000-0000-0000000004b4"
data:
  ca.crt: "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJnRENDQVNhZ0F3SUJBZ0lRZVBxbVl1cVRMNTNWK3FxRFI1NjNSekFLQmdncWhrak9QUVFEQWpBZ01SNHcKSEFZRFZRUURFeFZrWlcxdkxXZHliM1Z3SURFM09UVTJNREE0TURBd0hoY05Nall4TVRJMU1Ea3dNREF3V2hjTgpNell4TVRJeU1Ea3dNREF3V2pBZ01SNHdIQVlEVlFRREV4VmtaVzF2TFdkeWIzVndJREUzT1RVMk1EQTRNREF3CldUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFTeGdTM05xWnhyQ0JFZkxQR3VrekdQTG9Zb041VVkKQjlFdVRJT0JHVElnTGV5dDhPR2RWRm9SU3diR2QraENoNWoya3RxNFIyNVd3TEdYWnQvY2NJSlhvMEl3UURBUApCZ05WSFJNQkFmOEVCVEFEQVFIL01BNEdBMVVkRHdFQi93UUVBd0lCQmpBZEJnTlZIUTRFRmdRVVc3UDZOY0cwCmtWMnJZcmhWRnc2TXZkelZycm93Q2dZSUtvWkl6ajBFQXdJRFNBQXdSUUlnS3c0WGk0blZrd2dnNlp0WnRZL0EKU1VEL0VaY0R3ZnpXcXA4dXE5R1JyNjRDSVFDaVBDNGtkT2ZzaHV5dGlGa3Fna09FSmVYeWVrbzVuWEQ3cnFaNQprVU9zZ2c9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg=="
  tls.key: "LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0tCk1FRUNBUUF3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRUp6QWxBZ0VCQkNCYTBpanhISm5NWnhzdEZnQjMKbVNhL0tIbmNoYVZ4WUc0bEhQdWNxWVR2amc9PQotLS0tLUVORCBQUklWQVRFIEtFWS0tLS0tCg=="
  tls.crt: "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJnRENDQVNhZ0F3SUJBZ0lRZVBxbVl1cVRMNTNWK3FxRFI1NjNSekFLQmdncWhrak9QUVFEQWpBZ01SNHcKSEFZRFZRUURFeFZrWlcxdkxXZHliM1Z3SURFM09UVTJNREE0TURBd0hoY05Nall4TVRJMU1Ea3dNREF3V2hjTgpNell4TVRJeU1Ea3dNREF3V2pBZ01SNHdIQVlEVlFRREV4VmtaVzF2TFdkeWIzVndJREUzT1RVMk1EQTRNREF3CldUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFTeGdTM05xWnhyQ0JFZkxQR3VrekdQTG9Zb041VVkKQjlFdVRJT0JHVElnTGV5dDhPR2RWRm9SU3diR2QraENoNWoya3RxNFIyNVd3TEdYWnQvY2NJSlhvMEl3UURBUApCZ05WSFJNQkFmOEVCVEFEQVFIL01BNEdBMVVkRHdFQi93UUVBd0lCQmpBZEJnTlZIUTRFRmdRVVc3UDZOY0cwCmtWMnJZcmhWRnc2TXZkelZycm93Q2dZSUtvWkl6ajBFQXdJRFNBQXdSUUlnS3c0WGk0blZrd2dnNlp0WnRZL0EKU1VEL0VaY0R3ZnpXcXA4dXE5R1JyNjRDSVFDaVBDNGtkT2ZzaHV5dGlGa3Fna09FSmVYeWVrbzVuWEQ3cnFaNQprVU9zZ2c9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg=="
type: "Opaque"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  creationTimestamp: "2027-01-05T06:22:23Z"
  generation: 1
  name: "pw"
  namespace: "ns"
  resourceVersion: "2"
  uid: "00000000-0000-0000-0000-00000000045d"
data:
  password: "Z29sZGVuLXRlc3QtcGFzc3dvcmQ="
  also-accepted: ""
---
apiVersion: "v1"
kind: "Service"
metadata:
  annotations:
    slotkeeper.io/rendered: "3acbb6f7702e9686"
  creationTimestamp: "2027-01-05T06:22:24Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "coordinator"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/group: "demo"
    slotkeeper.io/metrics: "true"
  name: "demo-group-coordinator"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisGroup"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000466"
  resourceVersion: "15"
  uid: "00000000-0000-0000-0000-000000000532"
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
    slotkeeper.io/group: "demo"
---
apiVersion: "v1"
kind: "Service"
metadata:
  annotations:
    slotkeeper.io/rendered: "0d0a3d2ad3ecbfa4"
  creationTimestamp: "2027-01-05T06:22:24Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/group: "demo"
    slotkeeper.io/metrics: "true"
  name: "demo-group-nodes"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisGroup"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000466"
  resourceVersion: "14"
  uid: "00000000-0000-0000-0000-00000000052d"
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
    slotkeeper.io/group: "demo"
---
apiVersion: "v1"
kind: "Service"
metadata:
  annotations:
    slotkeeper.io/rendered: "f4304fa6226497e0"
  creationTimestamp: "2027-01-05T06:22:24Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "coordinator"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/group: "demo"
  name: "demo-group-stream"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisGroup"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000466"
  resourceVersion: "16"
  uid: "00000000-0000-0000-0000-000000000537"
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
    slotkeeper.io/group: "demo"
---
apiVersion: "v1"
kind: "Service"
metadata:
  annotations:
    slotkeeper.io/rendered: "d850f0f09f89b6fc"
  creationTimestamp: "2027-01-05T06:22:24Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/group: "demo"
  name: "demo-ro"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisGroup"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000466"
  resourceVersion: "12"
  uid: "00000000-0000-0000-0000-000000000523"
spec:
  ports:
  - name: "redis"
    port: 6379
    protocol: "TCP"
    targetPort: 6379
  selector:
    app.kubernetes.io/component: "redis"
    slotkeeper.io/group: "demo"
    slotkeeper.io/role: "replica"
---
apiVersion: "v1"
kind: "Service"
metadata:
  annotations:
    slotkeeper.io/rendered: "0133dfda60ad2680"
    slotkeeper.io/moved-at: "2026-11-25T10:00:01Z"
    slotkeeper.io/map-version: "7"
    slotkeeper.io/former-primaries: ""
  creationTimestamp: "2027-01-05T06:22:24Z"
  generation: 2
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/group: "demo"
  name: "demo-rw"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisGroup"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000466"
  resourceVersion: "45"
  uid: "00000000-0000-0000-0000-00000000051e"
spec:
  ports:
  - name: "redis"
    port: 6379
    protocol: "TCP"
    targetPort: 6379
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: "demo-group-0"
    app.kubernetes.io/component: "redis"
    slotkeeper.io/group: "demo"
---
apiVersion: "v1"
kind: "Service"
metadata:
  annotations:
    slotkeeper.io/rendered: "0d16a7070548e45a"
  creationTimestamp: "2027-01-05T06:22:24Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "coordinator"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/group: "demo"
  name: "demo-sentinel"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisGroup"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000466"
  resourceVersion: "13"
  uid: "00000000-0000-0000-0000-000000000528"
spec:
  ports:
  - name: "sentinel"
    port: 26379
    protocol: "TCP"
    targetPort: 26379
  selector:
    app.kubernetes.io/component: "coordinator"
    slotkeeper.io/group: "demo"
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  annotations:
    slotkeeper.io/rendered: "7827e9a03c7c0242"
  creationTimestamp: "2027-01-05T06:22:23Z"
  generation: 1
  labels:
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/group: "demo"
  name: "demo-group-pods"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisGroup"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000466"
  resourceVersion: "8"
  uid: "00000000-0000-0000-0000-00000000050f"
automountServiceAccountToken: false
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  annotations:
    slotkeeper.io/counted-directives: |
      appendonly yes
      save ""
    slotkeeper.io/rendered: "befec2c54c552465"
  creationTimestamp: "2027-01-05T06:22:24Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/group: "demo"
    slotkeeper.io/shard-set: "0"
  name: "demo-group"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisGroup"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000466"
  resourceVersion: "38"
  uid: "00000000-0000-0000-0000-00000000055a"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: "redis"
      slotkeeper.io/group: "demo"
      slotkeeper.io/shard-set: "0"
  serviceName: "demo-group-nodes"
  template:
    metadata:
      annotations:
        slotkeeper.io/rendered: "9f5fc195a95a5d08"
      labels:
        app.kubernetes.io/component: "redis"
        app.kubernetes.io/instance: "demo"
        app.kubernetes.io/managed-by: "slotkeeper-operator"
        app.kubernetes.io/name: "slotkeeper"
        slotkeeper.io/group: "demo"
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
                  slotkeeper.io/group: "demo"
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
        - name: "AUTH_DIR"
          value: "/etc/slotkeeper/auth"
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
        - mountPath: "/etc/slotkeeper/auth"
          name: "auth"
        - mountPath: "/etc/slotkeeper/redis"
          name: "conf"
        - mountPath: "/run/slotkeeper"
          name: "run"
        - mountPath: "/data"
          name: "store"
      enableServiceLinks: false
      initContainers:
      - args:
        - "--host=$(POD_IP)"
        - "--redis=127.0.0.1:6379"
        - "--announce=$(POD_IP):6379"
        - "--group=mymaster"
        - "--zone-file=/etc/slotkeeper/pod/zone"
        - "--cluster-port=5711"
        - "--http-port=8081"
        - "--seeds=demo-group-coordinator-0.demo-group-coordinator.ns.svc:5701,demo-group-coordinator.ns.svc:5701"
        - "--redis-password-file=/etc/slotkeeper/auth/password"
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
              - "--coordinator=http://demo-group-coordinator-0.demo-group-coordinator.ns.svc:8080,http://demo-group-coordinator-1.demo-group-coordinator.ns.svc:8080,http://demo-group-coordinator-2.demo-group-coordinator.ns.svc:8080,http://demo-group-coordinator-3.demo-group-coordinator.ns.svc:8080,http://demo-group-coordinator-4.demo-group-coordinator.ns.svc:8080"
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
        - mountPath: "/etc/slotkeeper/auth"
          name: "auth"
        - mountPath: "/etc/slotkeeper/pod"
          name: "pod"
        - mountPath: "/run/slotkeeper"
          name: "run"
        - mountPath: "/data"
          name: "store"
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
      serviceAccountName: "demo-group-pods"
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 120
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: "redis"
            slotkeeper.io/group: "demo"
            slotkeeper.io/shard-set: "0"
        maxSkew: 1
        topologyKey: "topology.kubernetes.io/zone"
        whenUnsatisfiable: "ScheduleAnyway"
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: "redis"
            slotkeeper.io/group: "demo"
            slotkeeper.io/shard-set: "0"
        maxSkew: 1
        topologyKey: "kubernetes.io/hostname"
        whenUnsatisfiable: "ScheduleAnyway"
      volumes:
      - configMap:
          name: "demo-group-nodes"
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
          secretName: "demo-group-api"
      - name: "auth"
        secret:
          secretName: "pw"
      - name: "slotkeeper-encryption"
        projected:
          sources:
          - secret:
              name: "demo-group-agent-cert"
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
      name: "store"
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
    slotkeeper.io/rendered: "c41cb09eb13137da"
  creationTimestamp: "2027-01-05T06:22:24Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "coordinator"
    app.kubernetes.io/instance: "demo"
    app.kubernetes.io/managed-by: "slotkeeper-operator"
    app.kubernetes.io/name: "slotkeeper"
    slotkeeper.io/group: "demo"
  name: "demo-group-coordinator"
  namespace: "ns"
  ownerReferences:
  - apiVersion: "slotkeeper.io/v1alpha1"
    kind: "RedisGroup"
    blockOwnerDeletion: true
    controller: true
    name: "demo"
    uid: "00000000-0000-0000-0000-000000000466"
  resourceVersion: "31"
  uid: "00000000-0000-0000-0000-000000000550"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: "coordinator"
      slotkeeper.io/group: "demo"
  serviceName: "demo-group-coordinator"
  template:
    metadata:
      annotations:
        slotkeeper.io/first-size: "1x3/3"
        slotkeeper.io/rendered: "116e4e249d2f31da"
      labels:
        app.kubernetes.io/component: "coordinator"
        app.kubernetes.io/instance: "demo"
        app.kubernetes.io/managed-by: "slotkeeper-operator"
        app.kubernetes.io/name: "slotkeeper"
        slotkeeper.io/group: "demo"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "coordinator"
                  slotkeeper.io/group: "demo"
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
          value: "/etc/slotkeeper/auth"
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
          name: "store"
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/etc/slotkeeper/api"
          name: "api"
        - mountPath: "/etc/slotkeeper/auth"
          name: "auth"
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
      serviceAccountName: "demo-group-pods"
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: "coordinator"
            slotkeeper.io/group: "demo"
        maxSkew: 1
        topologyKey: "topology.kubernetes.io/zone"
        whenUnsatisfiable: "ScheduleAnyway"
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: "coordinator"
            slotkeeper.io/group: "demo"
        maxSkew: 1
        topologyKey: "kubernetes.io/hostname"
        whenUnsatisfiable: "ScheduleAnyway"
      volumes:
      - configMap:
          name: "demo-group-coordinator"
        name: "config"
      - emptyDir: {}
        name: "tmp"
      - name: "api"
        secret:
          secretName: "demo-group-api"
      - name: "auth"
        secret:
          secretName: "pw"
      - name: "slotkeeper-encryption"
        projected:
          sources:
          - secret:
              name: "demo-group-coordinator-cert"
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
      name: "store"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "1Gi"
status:
  readyReplicas: 3
  replicas: 3
