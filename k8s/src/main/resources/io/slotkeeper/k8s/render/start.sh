#!/bin/sh
# Becomes redis-server. Needs CONF_DIR, RUN_DIR, DATA_DIR, POD_IP, POD_NAME, CLUSTER; AUTH_DIR where there is a password, TLS_DIR where there is TLS.
# BOOT_GUARD=yes starts the server fenced, and BOOT_PARKED=yes as the replica of an unreachable address.
# MODULES has one entry of redis.modules on each line.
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
if [ "${BOOT_PARKED:-}" = yes ]; then set -- "$@" --replicaof 127.0.0.1 0; fi
exec redis-server "$RUN_DIR/redis.conf" "$@"
