# shellcheck shell=bash
# Settings and functions that the scripts in this directory share.
#
#   KUBE_NAME    prefix of the network namespaces and control groups
#   KUBE_DIR     state and logs of the running cluster
#   KUBE_TOOLS   downloaded programs and built images, which are kept between runs

export KUBE_NAME=${KUBE_NAME:-slotkeeper-e2e}
export KUBE_DIR=${KUBE_DIR:-${TMPDIR:-/tmp}/$KUBE_NAME}
export KUBE_TOOLS=${KUBE_TOOLS:-${XDG_CACHE_HOME:-$HOME/.cache}/slotkeeper-ci/kubernetes}
export PATH=$KUBE_TOOLS/conda/bin:$KUBE_TOOLS/deb/usr/bin:$KUBE_TOOLS/deb/usr/sbin:$PATH

# The control plane has its own network namespace, with a bridge that connects the nodes. Nothing has a route out.
export CONTROL_PLANE_IP=10.77.0.1
export CGROUP_CONTROLLERS="cpu cpuacct cpuset memory devices freezer blkio pids systemd"

# Nodes are named n1, n2 and so on.
node_ip() { echo "10.77.0.1${1#n}"; }
pod_subnet() { echo "10.78.${1#n}.0/24"; }
nodes() { cat "$KUBE_DIR/nodes" 2>/dev/null || true; }

fail() {
  echo "$*" >&2
  exit 1
}

# Usage: await SECONDS COMMAND...
await() {
  local deadline=$((SECONDS + $1))
  shift
  until "$@" >/dev/null 2>&1; do
    [ "$SECONDS" -lt "$deadline" ] || fail "Timed out waiting for: $*. The logs are in $KUBE_DIR/log."
    sleep 0.5
  done
}

# Runs a command in the control plane's network, as the cluster's administrator.
as_admin() {
  nsenter --net="/run/netns/$KUBE_NAME" env -i PATH="$PATH" HOME="$KUBE_DIR" KUBECONFIG="$KUBE_DIR/admin.conf" "$@"
}
