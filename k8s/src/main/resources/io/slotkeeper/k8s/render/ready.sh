#!/bin/sh
# Whether this node serves: as primary, or as a replica in sync. A disruption budget counts on it.
# It ignores the fence, and a parked server (port 0) counts as a fenced primary:
# new nodes stay fenced until the cluster is formed, and an outage of the coordinators must not empty the Service.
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
  *role:master* | *master_port:0* | *master_link_status:up*) ;;
  *)
    echo "the link to the primary is down" >&2
    exit 1
    ;;
esac
