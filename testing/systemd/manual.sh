# shellcheck shell=bash
# Follows docs/manual-install.md by running its code blocks. The only edits are those that the page asks for, and the addresses:
# host N has the node aN, and the first three hosts also have the coordinators.
: "${work:?}" "${mode:?}" "${nodes:?}" "${workstation:?}" "${shard:?}"

# Usage: block HEADING N [PAGE]. Prints the Nth code block under the heading.
block() {
  [ -n "${3:-}" ] || echo "$1:$2" >>"$work/blocks"
  awk -v heading="$1" -v wanted="$2" '
    /^```/ { inside = !inside; count += inside; next }
    !inside && /^#/ { sub(/^#+ /, ""); here = $0 == heading; count = 0 }
    inside && here && count == wanted { print; found = 1 }
    END { if (!found) { print "There is no block " wanted " under " heading >"/dev/stderr"; exit 1 } }
  ' "docs/${3:-manual-install.md}" | sed -E 's/10\.0\.0\.1([1-6])\b/10.0.0.\1/g'
}

all_blocks() {
  awk '/^```/ { inside = !inside; if (inside) print heading ":" ++count; next }
    !inside && /^#/ { sub(/^#+ /, ""); heading = $0; count = 0 }' docs/manual-install.md
}

# Runs standard input on the host as a script, without a terminal. The output appears only after a failure.
script_on() {
  local script
  script=$(cat)
  on "$1" timeout 300 bash -ec "$script" </dev/null >"$work/script.log" 2>&1 && return 0
  printf 'This failed on host %s:\n%s\n' "$1" "$script" | cat - "$work/script.log" >&2
  return 1
}

write_on() { on "$1" tee "${@:2}" >/dev/null; }
for_node() { sed -E "s/\ba1\b/a$1/g; /seeds|COORDINATOR/! s/10\.0\.0\.1\b/10.0.0.$1/; s/^zone: a/zone: z$1/"; }
for_coordinator() { sed -E "/seeds|peers/! { s/\bc1\b/c$1/g; s/10\.0\.0\.1\b/10.0.0.$1/ }"; }
for_mode() { if [ "$mode" = group ]; then sed -E "$1"; else sed -E "${2:-}"; fi; }

# A host on which Debian has just installed and started redis-server, with the packages in /root.
prepare_host() {
  create_host "$1"
  cp "$work"/slotkeeper_{OLDER,NEWER}_all.deb "$work/hosts/$1/root/root"
  power_on "$1"
  [ "$1" = "$workstation" ] || on "$1" systemctl enable --quiet --now redis-server
}

create_secrets() {
  block '1. Create the secrets' 1 | script_on "$workstation"
  password=$(on "$workstation" cat certs/redis-password)
}

# Usage: set_up_host N OLDER|NEWER. Steps 2 and 3, but the coordinator starts only if it is not a replacement.
set_up_host() {
  local host=$1 version=$2 step='2. Set up the Redis nodes'
  # The older package's own CDS training would only make the test longer.
  local package="s/VERSION/$version/"
  [ "$version" = NEWER ] || package+='; s/^apt /SLOTKEEPER_JAVA_OPTS=--dry-run &/'
  on "$workstation" tar -c --exclude ca.key certs | on "$host" tar -xp
  block "$step" 1 | sed "$package" | script_on "$host"
  block "$step" 2 | for_node "$host" | sed "s/PASSWORD/$password/" | for_mode '/^cluster-/d' | write_on "$host" -a /etc/redis/redis.conf
  block "$step" 3 | for_node "$host" | for_mode 's/^migration-port.*/group: mymaster/' | write_on "$host" /etc/slotkeeper/agent.yaml
  block "$step" 4 | for_node "$host" | script_on "$host"

  block 'Switch over before every stop' 1 | for_node "$host" | write_on "$host" drain.env
  on "$host" install -m 400 -o root drain.env certs/admin-token /etc/slotkeeper

  if [ "$host" -le 3 ]; then
    step='3. Set up the coordinators'
    block "$step" 1 | sed "$package" | for_coordinator "$host" | script_on "$host"
    block "$step" 2 | for_coordinator "$host" | for_mode '/^shards/d; s/^replicas: 1/replicas: 2/' 's/^shards: 3/shards: 2/' |
      write_on "$host" /etc/slotkeeper/coordinator.yaml
    block "$step" 3 | script_on "$host"
  fi
  on "$host" rm -r certs
}

# Runs standard input on the workstation, with the variables of step 4.
script_on_workstation() {
  { block '4. Verify the cluster' 1 | grep '^export' && cat; } | script_on "$workstation"
}

sk() { script_on_workstation <<<"slotkeeper $*" && cat "$work/script.log"; }

verify_installation() {
  block '4. Verify the cluster' 1 | sed "s/\bs1\b/$shard/" | script_on "$workstation"
  block '4. Verify the cluster' 2 | for_mode 's/cluster nodes/SENTINEL GET-MASTER-ADDR-BY-NAME mymaster/' | script_on "$workstation"
  grep -q '10\.0\.0\.[1-4]' "$work/script.log"
}

scrapes_all() {
  [ "$(on "$workstation" curl -s 'http://127.0.0.1:9090/api/v1/query?query=sum(up)' | jq -r '.data.result[0].value[1]')" = $((3 + ${#nodes[@]})) ]
}

configure_prometheus() {
  on "$workstation" cp /usr/share/slotkeeper/monitoring/slotkeeper-alerts.yaml .
  block '5. Configure Prometheus' 1 | script_on "$workstation"
  { echo 'global: {scrape_interval: 3s}' && block '5. Configure Prometheus' 2; } | write_on "$workstation" /etc/prometheus/prometheus.yml
  on "$workstation" systemctl start prometheus
  await 90 scrapes_all
  on "$workstation" systemctl stop prometheus
}
