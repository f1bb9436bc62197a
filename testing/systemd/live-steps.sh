# shellcheck shell=bash
# The tests of testing/systemd/setup that change running servers. Their clients must not see a single failure.
: "${work:?}" "${secrets:?}"

loads=()

# Usage: start_load NAME COMMAND...
start_load() {
  touch "$work/loading" "$work/failures"
  (
    set +e
    trap - ERR
    while [ -f "$work/loading" ]; do
      if output=$("${@:2}" 2>&1); then echo "$1" >>"$work/successes"; else echo "$(date +%T) $1: $output" >>"$work/failures"; fi
      sleep 0.1
    done
  ) &
  loads+=($!)
}

stop_load() {
  rm "$work/loading"
  wait "${loads[@]}"
  loads=()
  if grep . "$work/failures"; then false; fi
  echo "FIGURE no request failed: $(sort "$work/successes" | uniq -c | xargs) (at $SECONDS s)"
  rm "$work/successes"
}

# Writes as a Sentinel client does. The settings of the group are in $work/GROUP.client, and may change at any time.
write_to() {
  local port password sentinel_flags=() server_flags=() host primary=()
  # shellcheck disable=SC1090 # The test writes this file.
  . "$work/$1.client"
  for host in 2 3 1; do
    mapfile -t primary < <(timeout 5 redis-cli -h "10.0.0.$host" -p "$port" "${sentinel_flags[@]}" SENTINEL GET-MASTER-ADDR-BY-NAME "$1" 2>&1)
    [[ ${primary[0]:-} != 10.* ]] || break
  done
  echo "${primary[*]}"
  REDISCLI_AUTH=$(<"$password") timeout 10 redis-cli -h "${primary[0]}" -p "${primary[1]:-0}" "${server_flags[@]}" INCR count 2>&1 |
    awk '{ print; reply = reply $0 } END { exit reply !~ /^[0-9]+$/ }'
}

configure_client() { echo "${*:2}" >"$work/$1.part" && mv "$work/$1.part" "$work/$1.client"; }

# Usage: api CA TOKEN
api() { curl -sSf -o /dev/null --cacert "$1" -H @<(echo "Authorization: Bearer $(<"$2")") https://10.0.0.2:8080/v1/status; }

# Lists the process IDs of all servers, agents and coordinators.
all_processes() { for host in 1 2 3; do on "$host" pgrep -f "${1:-redis-server|slotkeeper.cli.Main (host-agent|agent|coordinator)}"; done; }

# The group jobs has Debian's units. The group cache has TLS, an ACL file, units of its own, and Sentinels of its own.
start_sentinel_groups() {
  local host
  (cd "$work" && openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=cache -keyout cache.key -out cache.crt 2>/dev/null)
  for host in 1 2 3; do
    on "$host" mkdir -p /srv/cache
    cp "$work"/cache.{crt,key} "$work/hosts/$host/root/srv/cache"
    on "$host" env number="$host" bash -es <<'END'
printf '%s\n' 'bind 0.0.0.0' 'requirepass jobs-secret' 'masterauth jobs-secret' >>/etc/redis/redis.conf
printf '%s\n' 'port 26379' 'dir /srv' 'sentinel monitor jobs 10.0.0.1 6379 2' 'sentinel auth-pass jobs jobs-secret' \
  'sentinel down-after-milliseconds jobs 20000' >/srv/sentinel.conf
cd /srv/cache
printf '%s\n' 'port 0' 'dir /srv/cache' 'tls-replication yes' 'tls-auth-clients no' 'tls-cert-file /srv/cache/cache.crt' \
  'tls-key-file /srv/cache/cache.key' 'tls-ca-cert-file /srv/cache/cache.crt' | tee redis.conf >sentinel.conf
printf '%s\n' 'tls-port 7000' 'aclfile /srv/cache/users.acl' 'masterauth cache-secret' >>redis.conf
echo 'user default on >cache-secret ~* &* +@all' >users.acl
printf '%s\n' 'tls-port 26380' 'sentinel monitor cache 10.0.0.1 7000 2' 'sentinel auth-pass cache cache-secret' >>sentinel.conf
if [ "$number" != 1 ]; then
  echo 'replicaof 10.0.0.1 6379' >>/etc/redis/redis.conf
  echo 'replicaof 10.0.0.1 7000' >>redis.conf
fi
chown -R redis: /srv
unit() { printf '[Service]\nUser=redis\nExecStart=/usr/bin/redis-server %s\n' "$2" >"/etc/systemd/system/$1.service"; }
unit cache /srv/cache/redis.conf
unit cache-sentinel '/srv/cache/sentinel.conf --sentinel'
unit sentinel '/srv/sentinel.conf --sentinel'
systemctl restart redis-server cache sentinel cache-sentinel
END
  done
  await 60 sh -c 'ssh 1 grep -c known- /srv/sentinel.conf /srv/cache/sentinel.conf | grep -c :4 | grep 2'
}

test_sentinel() {
  local servers before kind tls="--redis-tls --redis-ca-file $work/cache.crt" own="server_flags=(--tls --cacert $work/cache.crt)"
  prepare_hosts 1 2 3
  start_sentinel_groups
  servers=$(all_processes redis-server)
  cp "$work/hosts/1/root/srv/sentinel.conf" "$work"
  echo jobs-secret >"$work/old-jobs-password"
  echo cache-secret >"$work/old-cache-password"
  configure_client jobs "port=26379 password=$work/old-jobs-password"
  configure_client cache "port=26380 password=$work/old-cache-password $own sentinel_flags=(--tls --cacert $work/cache.crt)"
  start_load jobs write_to jobs
  start_load cache write_to cache

  block 1 sentinel | on_workstation
  on_workstation <<<"slotkeeper setup --from-sentinel 10.0.0.1:26380 --redis-password-file old-cache-password $tls; cat production.yaml"
  block 2 sentinel | on_workstation
  await 120 sh -c "slotkeeper adopt --all '$work/production' --dry-run $tls"
  configure_client jobs "port=26400 password=$secrets/jobs-password"
  configure_client cache "port=26401 password=$secrets/cache-password $own sentinel_flags=(--tls --cacert $secrets/ca.crt)"
  on_workstation <<<"$(block 3 sentinel) $tls"
  doctor_on 1
  start_load api api "$secrets/ca.crt" "$secrets/admin-token"

  before=$(all_processes)
  cp -r "$work/production" "$work/old"
  for kind in password tokens ca; do block 4 production | sed "s/password/$kind/" | on_workstation; done
  on_workstation <<<'slotkeeper rotate certificates'
  [ "$(all_processes)" = "$before" ]
  [ "$(all_processes redis-server)" = "$servers" ]
  stop_load
  check_old_secrets_are_refused

  # The servers' files have the new passwords, and the connections that now open need the new certificates.
  on 3 systemctl restart redis-server cache slotkeeper-coordinator slotkeeper-host-agent 'slotkeeper-agent@*'
  doctor_on 3 | grep status
  start_load jobs write_to jobs
  start_load cache write_to cache
  on_workstation <<<"$(block 5 sentinel) $tls"
  stop_load
  on 2 grep -x 'sentinel down-after-milliseconds jobs 20000' /srv/sentinel.conf
}

check_old_secrets_are_refused() {
  local host
  if api "$secrets/ca.crt" "$work/old/secrets/admin-token" || api "$work/old/secrets/ca.crt" "$secrets/admin-token"; then false; fi
  for host in 1 2 3; do
    REDISCLI_AUTH=jobs-secret redis-cli -h "10.0.0.$host" PING 2>&1 | grep WRONGPASS
    REDISCLI_AUTH=cache-secret redis-cli -h "10.0.0.$host" -p 7000 --tls --cacert "$work/cache.crt" PING 2>&1 | grep WRONGPASS
  done
  if ssh 1 slotkeeper install - <"$work/old/bundles/db1.bundle"; then false; fi
}

install_all() {
  local host
  on_workstation <<<'slotkeeper setup'
  for host in "$@"; do install_on "$host"; done
}

test_running() {
  local host servers
  prepare_hosts 1 2 3
  for host in 1 2 3; do
    on "$host" sh -ec 'printf "%s\n" "bind 0.0.0.0" "requirepass c-secret" "cluster-enabled yes" >>/etc/redis/redis.conf; systemctl restart redis-server'
  done
  REDISCLI_AUTH=c-secret redis-cli --cluster create 10.0.0.{1,2,3}:6379 --cluster-yes >/dev/null
  servers=$(all_processes redis-server)
  on_workstation <<<'SLOTKEEPER_REDIS_PASSWORD=c-secret slotkeeper setup --from-cluster 10.0.0.2:6379; cat production.yaml'
  await 30 test "$(redis 1 -c SET a 1)" = OK
  install_all 1 2 3
  on_workstation <<<'slotkeeper adopt --all production'
  doctor_on 1
  on_workstation <<<'slotkeeper release --all production'
  [ "$(all_processes redis-server)$(redis 1 -c GET a)" = "${servers}1" ]
}

test_changes() {
  local servers tls="sentinel_flags=(--tls --cacert $secrets/ca.crt) server_flags=(--tls --cacert $secrets/ca.crt)"
  prepare_hosts 1 2 3 4
  { block 2 && echo 'topology: {anonymous: true, tls-port: 26401}'; } >"$work/production.yaml"
  install_all 1 2 3
  doctor_on 1 | grep status
  servers=$(all_processes redis-server)
  configure_client mymaster "port=26379 password=$secrets/redis-password"
  start_load mymaster write_to mymaster

  sed -i 's/db3]}/db3], tls-port: 6390}/' "$work/production.yaml"
  install_all 1 2 3
  await 30 sh -c "redis-cli -h 10.0.0.2 -p 26401 --tls --cacert '$secrets/ca.crt' SENTINEL GET-MASTER-ADDR-BY-NAME mymaster | grep -x 6390"
  configure_client mymaster "port=26401 password=$secrets/redis-password $tls"
  sed -i 's/tls-port: 6390/&, tls: true/' "$work/production.yaml"
  install_all 1 2 3
  doctor_on 1 | grep status
  if redis 1 PING; then false; fi

  sed -i 's/^coordinators: .db1/  db4: {address: 10.0.0.4}\ncoordinators: [db4/' "$work/production.yaml"
  install_all 4 1 2 3
  on 4 sh -c 'systemctl stop slotkeeper-coordinator && rm -r /var/lib/slotkeeper/coordinator'
  install_on 4
  doctor_on 1 | grep status
  [ "$(slotkeeper coordinator list --config "$work/production/client.yaml" | grep -o '^db.' | sort | xargs)" = 'db2 db3 db4' ]
  stop_load
  [ "$(all_processes redis-server)" = "$servers" ]
  on_workstation <<<'slotkeeper switchover mymaster --config production/client.yaml'
  doctor_on 1 | grep status
}

test_ipv6() {
  local host old user
  prepare_hosts 1 2 3
  for host in 1 2 3; do on "$host" ip address add "fd00::$host/64" dev eth0 nodad; done
  ip address add fd00::9/64 dev switch nodad
  block 2 | sed -E '/^groups:/,$d; s/10\.0\.0\.(.)/"fd00::\1"/' >"$work/production.yaml"
  echo 'cluster: {shards: 1, replicas: 2, hosts: [db1, db2, db3], tls: true, user: keeper}' >>"$work/production.yaml"
  install_all 1 2 3
  doctor_on 1
  old=$(<"$secrets/redis-password")
  on_workstation <<<'slotkeeper switchover s1 --config production/client.yaml; slotkeeper rotate password; slotkeeper rotate password --finish'
  [ "$(REDISCLI_AUTH=$(<"$secrets/redis-password") redis-cli -c -h fd00::1 --user keeper --tls --cacert "$secrets/ca.crt" SET a 1)" = OK ]
  for user in keeper default; do
    REDISCLI_AUTH=$old redis-cli -h fd00::1 --user "$user" --tls --cacert "$secrets/ca.crt" PING 2>&1 | grep WRONGPASS
  done
}

# A bundle without revisions is one of release 0.4.0, which gives each server a sidecar.
test_fleet() {
  local host servers
  prepare_hosts 1 2 3
  { block 2 && echo 'topology: {anonymous: true}'; } >"$work/production.yaml"
  on_workstation <<<'slotkeeper setup production.yaml'
  for host in 1 2 3; do
    python3 -c 'import json, sys; bundle = json.load(sys.stdin); del bundle["revisions"]; print(json.dumps(bundle))' \
      <"$work/production/bundles/db$host.bundle" | on "$host" slotkeeper install - >/dev/null
  done
  doctor_on 1 | grep status
  on 1 systemctl is-active slotkeeper-agent@db1-6379

  echo 'backups: {to: /var/backups/slotkeeper}' >>"$work/production.yaml"
  on_workstation <<<'slotkeeper setup production.yaml'
  servers=$(all_processes redis-server)
  configure_client mymaster "port=26379 password=$secrets/redis-password"
  start_load mymaster write_to mymaster
  for host in 1 2 3; do install_on "$host"; done
  doctor_on 1 | grep status
  stop_load
  [ "$(all_processes redis-server)" = "$servers" ]
  on 1 systemctl is-active slotkeeper-host-agent slotkeeper-backup.timer
  if on 1 systemctl is-active slotkeeper-agent@db1-6379; then false; fi
  on 1 systemctl start slotkeeper-backup
  on 1 slotkeeper backup list /var/backups/slotkeeper/mymaster

  { block 2 | sed 's/mymaster: {/pages: {port: 6380, /' && printf 'name: second\nport-offset: 100\n'; } >"$work/second.yaml"
  on_workstation <<<'slotkeeper setup second.yaml'
  for host in 1 2 3; do on "$host" slotkeeper install - <"$work/second/bundles/db$host.bundle"; done
  doctor_on 1 | grep status
  on 1 slotkeeper status --installation second | grep pages
  on_workstation <<<'slotkeeper status --installation production' | grep mymaster
}
