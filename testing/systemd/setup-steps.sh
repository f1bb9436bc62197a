# shellcheck shell=bash
# The tests of testing/systemd/setup. This machine is the workstation, with the unpacked package. Any command that fails ends the test.
: "${work:?}" "${package:?}"

repository=$PWD
secrets=$work/production/secrets
dpkg-deb -x "$package" "$work/package"
export PATH=$work/package/usr/share/slotkeeper/bin:$PATH SLOTKEEPER_CACHE_DIR=$work/cache

# Prints the Nth code block of docs/production.md, or of another page.
block() { awk -v wanted="$1" '/^```/ { inside = !inside; count += inside; next } inside && count == wanted' "$repository/docs/${2:-production}.md"; }

# The hosts have no SSH server.
mkdir "$work/bin"
# shellcheck disable=SC2016 # The script expands these.
printf '#!/bin/bash\nwork=%q\n. %q\non "${1##*[.:]}" "${@:2}"\n' "$work" "$repository/testing/systemd/hosts.sh" >"$work/bin/ssh"
chmod +x "$work/bin/ssh"
PATH=$work/bin:$PATH

# Runs standard input in the workstation's directory, and keeps the output for check_no_secret_is_logged.
on_workstation() {
  local script
  script=$(cat)
  (cd "$work" && eval "$script") </dev/null 2>&1 | tee -a "$work/output"
}
install_on() { on "$1" slotkeeper install - "${@:2}" <"$work/production/bundles/db$1.bundle" 2>&1 | tee -a "$work/output"; }
doctor_on() { on "$1" slotkeeper doctor --wait 4m 2>&1 | tee -a "$work/output"; }
redis() { on "$1" env REDISCLI_AUTH="$(<"$secrets/redis-password")" redis-cli -h "10.0.0.$1" "${@:2}" | tr -d '\r'; }
primary() { redis 1 -p 26379 SENTINEL GET-MASTER-ADDR-BY-NAME "$1" | sed -n '1s/.*\.//p'; }
processes() { on "$1" systemctl show -p MainPID redis-server slotkeeper-host-agent; }

prepare_hosts() {
  local host
  for host in "$@"; do
    create_host "$host"
    cp "$package" "$work/hosts/$host/root/root/slotkeeper_VERSION_all.deb"
    power_on "$host"
    # Debian starts the server when it installs it. The CDS training would only make the test longer.
    on "$host" systemctl enable --quiet --now redis-server
    on "$host" systemctl mask --quiet slotkeeper-build-cds.service
    on "$host" bash -ec "$(block 1)" </dev/null >"$work/apt.log" 2>&1 || { cat "$work/apt.log" && false; }
  done
  # The workstation's address.
  ip address replace 10.0.0.9/24 dev switch
}

# Each round writes a key before the reboot, and reads all keys after it.
reboot_and_check() {
  echo "Rebooting $* (at $SECONDS s)"
  keys+=("key${#keys[@]}")
  [ "$(redis "$(primary mymaster)" SET "${keys[-1]}" 1)" = OK ]
  reboot_hosts "$@"
  doctor_on "$1" | grep status
  [ "$(redis "$(primary mymaster)" EXISTS "${keys[@]}")" = "${#keys[@]}" ]
}

test_group() {
  local host before commands keys=()
  # One apt for each host and for the workstation, and one editor.
  commands=$((4 * $(block 1 | wc -l) + 1 + $(block 3 | wc -l)))
  [ "$commands" -le 10 ]
  prepare_hosts 1 2 3
  block 2 >"$work/production.yaml"
  block 3 | on_workstation
  echo "FIGURE the group is healthy after $commands commands (at $SECONDS s)"

  before=$(processes 1)
  install_on 1 | grep 'is up to date'
  [ "$(processes 1)" = "$before" ]
  on_workstation <<<'slotkeeper switchover mymaster --config production/client.yaml'
  for host in 1 2 3; do reboot_and_check "$host"; done
  reboot_and_check 1 2 3
  add_host_with_ansible
}

# A script that enters a host takes the place of Ansible's ssh.
add_host_with_ansible() {
  local before host
  prepare_hosts 4
  sed -i 's/^coordinators:/  db4: {address: 10.0.0.4}\n&/
    s/^  mymaster:.*/  mymaster: {hosts: [db1, db2, db3, db4]}\n  jobs: {hosts: [db2, db3, db4], port: 6380}/' "$work/production.yaml"
  # shellcheck disable=SC2016 # The script expands these. Ansible passes the host and the command last.
  printf '#!/bin/bash\nwork=%q\n. %q\non "${*: -2:1}" sh -c "${*: -1}"\n' "$work" "$repository/testing/systemd/hosts.sh" >"$work/enter"
  chmod +x "$work/enter"
  for host in 1 2 3 4; do echo "db$host ansible_host=$host"; done >"$work/ansible-hosts"
  before=$(processes 1)
  LC_ALL=C.UTF-8 ANSIBLE_HOME=$work/ansible ANSIBLE_SSH_EXECUTABLE=$work/enter ANSIBLE_SSH_TRANSFER_METHOD=piped ANSIBLE_PIPELINING=1 \
    on_workstation <<<"ansible-playbook -i ansible-hosts '$repository/dist/ansible/site.yaml' -e slotkeeper_inventory='$work/production.yaml' \
      -e ansible_user=root -e ansible_python_interpreter=/usr/bin/python3"
  [ "$(processes 1)" = "$before" ]
  [ "$(redis 4 EXISTS key0)$(redis "$(primary jobs)" -p 6380 SET a 1)" = 1OK ]
}

test_cluster() {
  local host doctors=()
  prepare_hosts 1 2 3
  block 2 | sed '/^groups:/,+1d; s/^# cluster/cluster/' >"$work/production.yaml"
  on_workstation <<<'slotkeeper setup production.yaml'
  for host in 1 2 3; do
    on "$host" slotkeeper doctor - --wait 2m <"$work/production/bundles/db$host.bundle" >"$work/doctor$host" &
    doctors+=($!)
  done
  for host in "${doctors[@]}"; do wait "$host"; done
  cat "$work/doctor1"
  [ "$(grep -c '^OK *inbound' "$work/doctor1")" = 2 ]
  block 3 | on_workstation
  [ "$(redis 1 -c SET a 1)" = OK ]
  reboot_hosts 1 2 3
  doctor_on 2 | grep status
  [ "$(redis 1 -c GET a)" = 1 ]
}

test_data() {
  local before
  prepare_hosts 1 2 3
  on 1 sh -ec 'printf "save \"\"\nrename-command CONFIG c-5f2a\n" >>/etc/redis/redis.conf; systemctl restart redis-server; redis-cli SET old 1'
  block 2 >"$work/production.yaml"
  on_workstation <<<'slotkeeper setup production.yaml'
  before=$(processes 1)
  if install_on 1; then false; fi
  grep -q 'redis-server.service has data' "$work/output"
  [ "$(processes 1)" = "$before" ]
  on 1 test ! -e /etc/slotkeeper/ca.crt
  install_on 1 --restart-with-data
  for host in 2 3; do
    on "$host" sh -c 'echo "rename-command CONFIG c-5f2a" >>/etc/redis/redis.conf'
    install_on "$host" >/dev/null
  done
  await 120 slotkeeper adopt --config "$work/production/client.yaml"
  doctor_on 1
  [ "$(redis 2 GET old)$(redis "$(primary mymaster)" SET new 1)" = 1OK ]
}

check_no_secret_is_logged() {
  local home
  for home in "$work"/hosts/*; do on "${home##*/}" journalctl >>"$work/output"; done
  if cat "$secrets"/{*-token,*-password} - <<<c-5f2a | grep -qFf - "$work/output"; then
    echo "The output or a journal contains a secret." >&2
    return 1
  fi
}
