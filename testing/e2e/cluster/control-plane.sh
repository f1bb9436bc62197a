# shellcheck shell=bash
# Starts and stops etcd, the API server, the controllers, the scheduler and CoreDNS. The script 'kube' sources this file.

# Usage: start_process NAME COMMAND...
start_process() {
  setsid nsenter --net="/run/netns/$KUBE_NAME" env -i PATH="$PATH" HOME="$KUBE_DIR" "${@:2}" \
    >>"$KUBE_DIR/log/$1.log" 2>&1 </dev/null &
  echo $! >"$KUBE_DIR/$1.pid"
}

stop_process() {
  [ -e "$KUBE_DIR/$1.pid" ] || return 0
  kill -9 "$(cat "$KUBE_DIR/$1.pid")" 2>/dev/null || true
  rm "$KUBE_DIR/$1.pid"
}

create_certificates() (
  cd "$KUBE_DIR" || exit
  local key=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30)
  openssl req -x509 "${key[@]}" -subj /CN=ca -keyout ca.key -out ca.crt
  openssl req -x509 "${key[@]}" -subj /CN=apiserver -CA ca.crt -CAkey ca.key -keyout api.key -out api.crt \
    -addext basicConstraints=CA:FALSE -addext "subjectAltName=IP:$CONTROL_PLANE_IP,IP:10.79.0.1,DNS:kubernetes.default.svc"
  openssl genrsa -out accounts.key 2048
)

# Usage: create_account NAME USER [GROUP]. Writes the kubeconfig NAME.conf.
create_account() {
  local token
  token=$(openssl rand -hex 16)
  echo "$token,$2,$2,\"${3:-}\"" >>"$KUBE_DIR/tokens.csv"
  install -m 600 /dev/stdin "$KUBE_DIR/$1.conf" <<EOF
apiVersion: v1
kind: Config
current-context: e2e
contexts: [{name: e2e, context: {cluster: e2e, user: e2e}}]
clusters: [{name: e2e, cluster: {server: "https://$CONTROL_PLANE_IP:6443", certificate-authority: "$KUBE_DIR/ca.crt"}}]
users: [{name: e2e, user: {token: "$token"}}]
EOF
}

start_api_server() {
  start_process etcd etcd --data-dir "$KUBE_DIR/etcd" --unsafe-no-fsync --log-level warn --logger zap \
    --listen-client-urls http://127.0.0.1:2379 --advertise-client-urls http://127.0.0.1:2379 \
    --listen-peer-urls http://127.0.0.1:2380
  start_process apiserver kube-apiserver --etcd-servers=http://127.0.0.1:2379 \
    --bind-address="$CONTROL_PLANE_IP" --advertise-address="$CONTROL_PLANE_IP" --service-cluster-ip-range=10.79.0.0/24 \
    --cert-dir="$KUBE_DIR" --tls-cert-file="$KUBE_DIR/api.crt" --tls-private-key-file="$KUBE_DIR/api.key" \
    --token-auth-file="$KUBE_DIR/tokens.csv" --authorization-mode=Node,RBAC \
    --enable-admission-plugins=NodeRestriction,OwnerReferencesPermissionEnforcement \
    --service-account-issuer=e2e --service-account-key-file="$KUBE_DIR/accounts.key" \
    --service-account-signing-key-file="$KUBE_DIR/accounts.key" \
    --kubelet-client-certificate="$KUBE_DIR/api.crt" --kubelet-client-key="$KUBE_DIR/api.key" \
    --kubelet-preferred-address-types=InternalIP
  await 240 as_admin kubectl get --raw /readyz
}

# The server forwards nothing, so names outside the cluster do not exist.
start_dns() {
  cat >"$KUBE_DIR/Corefile" <<EOF
cluster.local:53 {
  bind $CONTROL_PLANE_IP
  kubernetes cluster.local {
    kubeconfig $KUBE_DIR/admin.conf e2e
  }
  cache 30
  loadbalance
}
.:53 {
  bind $CONTROL_PLANE_IP
  template ANY ANY {
    rcode NXDOMAIN
  }
}
EOF
  start_process coredns coredns -conf "$KUBE_DIR/Corefile"
}

# Creates the default storage class with a pool of volumes. Each is a directory that all nodes see, and is used once.
create_volumes() {
  local i
  mkdir -p "$KUBE_DIR"/volumes/{1..150}
  {
    cat <<EOF
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: standard, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
EOF
    for i in {1..150}; do
      cat <<EOF
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: volume-$i}
spec:
  storageClassName: standard
  capacity: {storage: 1Ti}
  accessModes: [ReadWriteOnce]
  local: {path: "$KUBE_DIR/volumes/$i"}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/os, operator: In, values: [linux]}]}]}
EOF
    done
  } | as_admin kubectl create --validate=false -f - >/dev/null
}

start_control_plane() {
  local node
  create_certificates 2>>"$KUBE_DIR/log/openssl.log"
  create_account admin admin system:masters
  create_account controllers system:kube-controller-manager
  create_account scheduler system:kube-scheduler
  create_account proxy system:kube-proxy
  for node in $(nodes); do create_account "$node" "system:node:$node" system:nodes; done
  start_api_server
  create_volumes
  start_process controllers kube-controller-manager --kubeconfig="$KUBE_DIR/controllers.conf" \
    --use-service-account-credentials --leader-elect=false --secure-port=0 --root-ca-file="$KUBE_DIR/ca.crt" \
    --service-account-private-key-file="$KUBE_DIR/accounts.key" --flex-volume-plugin-dir="$KUBE_DIR/flex"
  start_process scheduler kube-scheduler --kubeconfig="$KUBE_DIR/scheduler.conf" --leader-elect=false --secure-port=0
  start_dns
}

stop_control_plane() {
  local name
  for name in coredns scheduler controllers apiserver etcd; do stop_process "$name"; done
}
