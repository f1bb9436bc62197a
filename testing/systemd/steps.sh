# shellcheck shell=bash
# The steps of the test, and their checks. A step leaves all nodes in sync. Any command that fails ends the test.
: "${work:?}" "${mode:?}" "${nodes:?}" "${workstation:?}" "${shard:?}"

virtual_address=10.0.0.100
# The time that apt may take for an upgrade or a rollback. The CDS training alone takes longer.
apt_seconds=30

fail() {
  echo "$*" >&2
  return 1
}

# --- Servers and load -----------------------------------------------------------------------------------------------

# Usage: redis HOST ARGUMENT...
redis() { on "$workstation" env REDISCLI_AUTH="${password:?}" timeout 60 redis-cli -h "10.0.0.$1" "${@:2}" | tr -d '\r'; }
info() { redis "$1" INFO | sed -n "s/^$2://p"; }
with_role() {
  local host
  for host in "${nodes[@]}"; do [ "$(info "$host" role)" != "$1" ] || echo "$host"; done
}
a_primary() { with_role master | sed -n 1p; }
a_replica() { with_role slave | sed -n 1p; }
is_primary() { [ "$(info "$1" role)" = master ]; }

# The keys b and a belong to the first and the second half of the slots.
takes_writes() { [ "$(redis "$1" -c SET a 1)$(redis "$1" -c SET b 1)" = OKOK ]; }

in_sync() {
  local host primaries=0
  for host in "${nodes[@]}"; do
    if is_primary "$host"; then
      primaries=$((primaries + 1))
      takes_writes "$host" || fail "host $host rejects writes" || return 1
    else
      [ "$(info "$host" master_link_status)" = up ] || fail "host $host has no replication link" || return 1
    fi
  done
  [ "$primaries" = "$([ "$mode" = group ] && echo 1 || echo 2)" ] || fail "there are $primaries primaries"
}

# Usage: api HOST PATH. The command line would cost a JVM for each poll.
api() {
  on "$workstation" bash -c "curl -sSf -m 5 --cacert certs/ca.crt -H @<(echo \"Authorization: Bearer \$(<certs/read-token)\") https://10.0.0.$1:8080$2"
}

is_healthy() {
  local host
  in_sync || return 1
  for host in 1 2 3; do api "$host" /health/ready || return 1; done
  api 1 /v1/nodes | jq -e --argjson count "${#nodes[@]}" '.nodes | debug | length == $count and
    all(.agentAlive and .reportAgeMillis < 1000 and (.process | ascii_downcase) == "up" and (.role == "primary" or .linkUp) and (.drained | not))'
}

acknowledged() { wc -l <"$work/hosts/$workstation/root/root/acknowledged"; }
has_acknowledged() { [ "$(acknowledged)" -ge "$1" ]; }
start_load() { on "$workstation" systemd-run --quiet --collect --unit load /root/load "${nodes[@]/#/10.0.0.}"; }
stop_load() { on "$workstation" systemctl stop load; }

# Checks that the load makes progress, and that every write that was ever acknowledged is there.
check_writes() {
  local count found
  await 60 has_acknowledged $(($(acknowledged) + 5))
  count=$(acknowledged)
  found=$(on "$workstation" sed -n "1,${count}s/^/EXISTS /p" acknowledged | redis "$(a_primary)" -c | grep -cx 1) || :
  [ "$found" = "$count" ] || fail "$((count - found)) of $count acknowledged writes are lost"
}

settle() {
  await 180 is_healthy
  check_writes
}

# A crash may lose the last writes, so the load pauses until the replicas have them.
pause_load_for_crash() {
  local host
  stop_load
  for host in $(with_role master); do await 30 has_no_lag "$host"; done
}

has_no_lag() {
  redis "$1" INFO replication | awk -F '[:,=]' '/^slave[0-9]/ { offset[$1] = $9 } /^master_repl_offset/ { own = $2 }
    END { for (replica in offset) if (offset[replica] != own) exit 1 }'
}

# --- Installation and upgrades --------------------------------------------------------------------------------------

install_hosts() {
  local host
  prepare_host "$workstation"
  script_on "$workstation" <<<'apt install ./slotkeeper_NEWER_all.deb'
  on "$workstation" touch acknowledged
  install testing/systemd/load "$work/hosts/$workstation/root/root"
  create_secrets
  for host in "${nodes[@]}"; do
    prepare_host "$host"
    set_up_host "$host" "$1"
  done
  start_load
  settle
}

step_install() { install_hosts OLDER; }
step_install_newer() { install_hosts NEWER; }

settings_of() { on "$1" cat /etc/slotkeeper/{agent,coordinator}.yaml; }
main_pid() { on "$1" systemctl show --value -p MainPID "$2"; }

upgrade_block() { block 'Upgrade or roll back Slotkeeper' "$1"; }

# Runs the block $2 of the upgrade section on the host $1, which must then have the package $3.
change_version() {
  local settings server began=$SECONDS
  settings=$(settings_of "$1") server=$(main_pid "$1" redis-server)
  upgrade_block "$2" | script_on "$1"
  echo "FIGURE apt installed the ${3,,} package on host $1 in $((SECONDS - began)) s"
  [ $((SECONDS - began)) -le "$apt_seconds" ] || fail "apt took more than $apt_seconds s"
  [ "$(on "$1" cat /usr/share/slotkeeper/lib/version)" = "$(dpkg-deb -f "$work/slotkeeper_$3_all.deb" Version)" ]
  [ "$(settings_of "$1")" = "$settings" ] || fail "the settings have changed"
  [ "$(main_pid "$1" redis-server)" = "$server" ] || fail "the server has restarted"
}

agent_is_ready() { on "$workstation" curl -sSf -m 5 --cacert certs/ca.crt "https://10.0.0.$1:8081/health/ready"; }

step_upgrade() {
  local host agent
  on "$workstation" rm -f before-upgrade.json
  upgrade_block 1 | script_on_workstation
  for host in "${nodes[@]}"; do
    agent=$(main_pid "$host" "slotkeeper-agent@a$host")
    change_version "$host" 2 NEWER
    [ "$(main_pid "$host" "slotkeeper-agent@a$host")" != "$agent" ] || fail "the agent has not restarted"
    await 120 agent_is_ready "$host"
    settle
  done
}

step_roll_back() {
  local host
  for host in $(with_role slave && with_role master); do upgrade_block 3 | script_on "$host"; done
  for host in "${nodes[@]}"; do change_version "$host" 4 OLDER; done
  # The servers accept writes while Slotkeeper is stopped.
  in_sync
  check_writes
  for host in 1 2 3; do
    on "$workstation" cat before-upgrade.json | write_on "$host" before-upgrade.json
    upgrade_block 5 | script_on "$host"
  done
  for host in "${nodes[@]}"; do on "$host" systemctl start "slotkeeper-agent@a$host"; done
  if [ "$mode" = group ]; then await 180 sk adopt --group "$shard"; else await 180 sk adopt; fi
  settle
}

step_verify() {
  verify_installation
  configure_prometheus
  block 'Back up' 1 | script_on_workstation
  settle
}

# --- Faults ---------------------------------------------------------------------------------------------------------

holders() {
  local host
  for host in "${nodes[@]}"; do [ -z "$(on "$host" ip -o address show to "$virtual_address")" ] || echo "$host"; done
}
has_no_holder() { [ -z "$(holders)" ]; }

address_leads_to_primary() {
  [ "$mode" = group ] || return 0
  [ "$(holders)" = "$(a_primary)" ] || fail "the address is on '$(holders)'" || return 1
  takes_writes "${virtual_address##*.}"
}

step_virtual_address() {
  [ "$mode" = group ] || return 0
  local host heading='A virtual IP address' primary
  diff <(block "$heading" 3 groups.md) <(on 1 grep -v '^#\|^$' /usr/share/slotkeeper/systemd/virtual-address.conf)
  for host in "${nodes[@]}"; do
    block "$heading" 1 groups.md | sed "s/192.0.2.10/$virtual_address/" | write_on "$host" /usr/local/bin/move-address
    write_on "$host" -a /etc/redis/redis.conf <<<'bind * -::*'
    on "$host" systemctl restart redis-server
    settle
    block "$heading" 2 groups.md | for_node "$host" | script_on "$host"
    await 120 agent_is_ready "$host"
    settle
  done
  await 30 address_leads_to_primary
  primary=$(a_primary)
  sk switchover "$shard" >/dev/null
  [ "$(a_primary)" != "$primary" ]
  # The client's ARP entry lasts longer than this, unless the hook announces the move.
  await 10 address_leads_to_primary

  # Without a restart, only ExecStopPost can remove the address of a killed agent.
  primary=$(a_primary)
  script_on "$primary" <<END
mkdir /run/systemd/system/slotkeeper-agent@a$primary.service.d
printf '[Service]\nRestart=no\n' >/run/systemd/system/slotkeeper-agent@a$primary.service.d/no-restart.conf
systemctl daemon-reload
systemctl kill --signal KILL slotkeeper-agent@a$primary
END
  await 10 on "$primary" systemctl is-failed "slotkeeper-agent@a$primary"
  ! holders | grep -x "$primary" || fail "the host of a killed agent keeps the address"
  script_on "$primary" <<<"rm -r /run/systemd/system/slotkeeper-agent@*; systemctl daemon-reload; systemctl start slotkeeper-agent@a$primary"
  await 120 agent_is_ready "$primary"
  settle
  await 30 address_leads_to_primary
}

step_reboot_each() {
  local host
  for host in "${nodes[@]}"; do
    # The next step needs servers without a title. A stopped server is killed only if it has I/O threads.
    write_on "$host" -a /etc/redis/redis.conf <<<$'set-proc-title no\nio-threads 2'
    reboot_hosts "$host"
    settle
    await 30 address_leads_to_primary
  done
}

step_hang_primary() {
  local primary pid began
  primary=$(a_primary)
  pid=$(main_pid "$primary" redis-server)
  [ "$(redis "$primary" CONFIG GET set-proc-title | sed -n 2p)" = no ]
  pause_load_for_crash
  on "$primary" kill -STOP "$pid"
  began=$SECONDS
  await 60 on "$primary" test ! -e "/proc/$pid"
  echo "FIGURE the hung primary was killed after $((SECONDS - began)) s"
  start_load
  settle
  ! is_primary "$primary" || fail "the hung primary was not replaced"
  await 30 address_leads_to_primary
}

step_reboot_all() {
  reboot_hosts "${nodes[@]}"
  settle
  await 30 address_leads_to_primary
}

has_spare() { api 2 /v1/nodes | jq -e '.nodes | any(.agent == "a1" and .role == "spare" and .agentAlive)'; }
is_replaced() { api 2 /v1/nodes | jq -e '.nodes | any(.agent == "a1" and .role == "replica")'; }

# Host 1 has a node and a coordinator. Its replacement is a new installation of the newer package.
step_replace_host() {
  local lost_shard
  lost_shard=$(api 2 /v1/nodes | jq -r '.nodes[] | select(.agent == "a1").shard')
  pause_load_for_crash
  destroy_host 1
  await 60 is_replaced
  start_load
  prepare_host 1
  set_up_host 1 NEWER
  on 1 sh -c "echo 'replace: true' >>/etc/slotkeeper/coordinator.yaml; systemctl start slotkeeper-coordinator"
  await 120 on 1 sh -c "journalctl -u slotkeeper-coordinator | grep 'is now a voter'"
  on 1 sed -i '/^replace:/d' /etc/slotkeeper/coordinator.yaml
  if [ "$mode" = cluster ]; then
    await 120 has_spare
    block 'Replace a node' 1 | sed "s/\bs1\b/$lost_shard/" | script_on_workstation
  fi
  settle
}

# --- Removal --------------------------------------------------------------------------------------------------------

services_of() {
  on "$1" systemctl show -p MainPID -p UnitFileState -p DropInPaths "slotkeeper-agent@a$1" slotkeeper-coordinator redis-server
}

# Usage: refuses HOST TEXT COMMAND...
refuses() {
  local before
  before=$(services_of "$1")
  ! on "$1" "${@:3}" </dev/null >"$work/refusal.log" 2>&1 || fail "host $1 did not refuse: ${*:3}"
  grep -q -- "$2" "$work/refusal.log" || fail "the refusal lacks '$2': $(<"$work/refusal.log")"
  [ "$(services_of "$1")" = "$before" ] || fail "the refusal has changed a service"
}

step_refuse_removal() {
  local replica
  replica=$(a_replica)
  refuses "$(a_primary)" slotkeeper-hand-back apt remove slotkeeper
  refuses 1 'disable --now slotkeeper-coordinator' apt purge slotkeeper
  refuses "$replica" --force env SLOTKEEPER_COORDINATOR=http://127.0.0.1:1 slotkeeper-hand-back
  on "$replica" systemctl disable --quiet --now "slotkeeper-agent@a$replica"
  refuses "$replica" "agent a$replica has not been handed back" apt remove slotkeeper
  refuses "$replica" 'is not running' slotkeeper-hand-back
  on "$replica" systemctl enable --quiet --now "slotkeeper-agent@a$replica"
  await 120 agent_is_ready "$replica"
  settle
}

# Usage: remove_from HOSTS [FLAG]. The package leaves one host after the other, so the last ones find no quorum.
remove_from() {
  local host
  for host in $1; do
    # A rewritten file has the running values, which include Slotkeeper's.
    redis "$host" CONFIG REWRITE >/dev/null
  done
  for host in $1; do
    block 'Remove Slotkeeper' 1 | sed "s/\$/ ${2:-}/" | script_on "$host"
    block 'Remove Slotkeeper' 1 | script_on "$host"
    block 'Remove Slotkeeper' 2 | script_on "$host"
    [ -z "$(on "$host" find /etc/systemd/system /lib/systemd/system -path '*slotkeeper*')" ] || fail "host $host keeps a link or drop-in"
    ! on "$host" grep -E '^(repl-diskless-sync-delay (61|9{8}.)|min-replicas-to-write 2..|cluster-replica-no-failover yes)$' /etc/redis/redis.conf ||
      fail "redis.conf of host $host keeps a setting of Slotkeeper"
  done
  await 30 in_sync
  check_writes
  has_no_holder
}

step_remove() { remove_from "$(with_role slave && with_role master)"; }

is_fenced() { [[ $(redis "$1" CONFIG GET min-replicas-to-write) == *255 ]]; }

# The coordinators are gone, and the primaries are fenced because their replicas' agents have stopped.
step_remove_by_force() {
  local host
  for host in 1 2 3; do on "$host" systemctl disable --quiet --now slotkeeper-coordinator; done
  for host in $(with_role slave); do on "$host" systemctl stop "slotkeeper-agent@a$host"; done
  for host in $(with_role master); do await 30 is_fenced "$host"; done
  refuses "$(a_primary)" --force slotkeeper-hand-back
  remove_from "$(with_role master && with_role slave)" --force
}

# The servers must now survive restarts by themselves. A replica without its files needs a full sync.
step_run_alone() {
  local host primary syncs
  for host in $(with_role slave); do
    primary=$(info "$host" master_host) primary=${primary##*.}
    syncs=$(info "$primary" sync_full)
    script_on "$host" <<<'systemctl stop redis-server; rm -rf /var/lib/redis/{appendonlydir,dump.rdb}; systemctl start redis-server'
    [ "$(info "$host" role)" = slave ] || fail "the replica on host $host has restarted as a primary"
    [[ $(redis "$host" SET a 1) != OK ]] || fail "the replica on host $host accepts writes"
    await 40 in_sync
    [ "$(info "$primary" sync_full)" -gt "$syncs" ]
  done
  on "$(a_primary)" systemctl restart redis-server
  await 60 in_sync
  check_writes
}

# The workstation's training began with its installation. If the other hosts have left it no idle time, it is retried now.
step_check_training() {
  stop_load
  on "$workstation" systemctl is-active --quiet slotkeeper-build-cds || on "$workstation" systemctl restart slotkeeper-build-cds
  await 900 on "$workstation" test ! -e /var/lib/slotkeeper-host/cds-due
  script_on "$workstation" <<<'ls /var/cache/slotkeeper/coordinators-*.jsa /var/cache/slotkeeper-agent/agents-*.jsa; apt purge slotkeeper'
}

# `roll` needs ssh, and has tests of its own.
step_check_manual() {
  local untested
  block 'Restart or upgrade Redis' 1 >/dev/null
  [ "$mode" = cluster ] || block 'Replace a node' 1 >/dev/null
  untested=$(all_blocks | grep -vxFf "$work/blocks") || :
  [ -z "$untested" ] || fail "these code blocks of docs/manual-install.md have not run: $untested"
}
