# shellcheck shell=bash
# Hosts with their own systemd, in systemd-nspawn containers. A host's disk is an overlay of this machine's /usr, /etc and
# /var, so it has the machine's packages. The caller runs in network and mount namespaces of its own, and sets $work.
: "${work:?}"

# Usage: await SECONDS COMMAND...
await() {
  local deadline=$((SECONDS + $1))
  shift
  until "$@" >"$work/await.log" 2>&1; do
    if [ "$SECONDS" -ge "$deadline" ]; then
      echo "Timed out: $*" | cat - "$work/await.log" >&2
      return 1
    fi
    sleep 0.5
  done
}

create_network() {
  ip link set lo up
  ip link add switch type bridge
  ip link set switch up
}

init_of() { pgrep -x systemd -P "$(<"$work/hosts/$1/pid")"; }
has_exited() { ! grep -qs '^State:.[^Z]' "/proc/$1/status"; }

# Usage: on HOST COMMAND...
on() {
  local init
  init=$(init_of "$1") || return 1
  nsenter -t "$init" -a env -i -C /root HOME=/root LANG=C.UTF-8 PATH=/usr/local/bin:/usr/sbin:/usr/bin "${@:2}"
}

# Gives the host N a new disk and the address 10.0.0.N.
create_host() {
  local home=$work/hosts/$1 part
  for part in usr etc var; do
    mkdir -p "$home"/{root,changes,scratch}/$part
    mount -t overlay overlay -o "lowerdir=/$part,upperdir=$home/changes/$part,workdir=$home/scratch/$part" "$home/root/$part"
  done
  for part in bin sbin lib lib64; do ln -s usr/$part "$home/root/$part"; done
  mkdir "$home"/root/{root,home}
  # The host must not inherit the machine's services, data, identity, or options for apt and dpkg.
  chroot "$home/root" sh -ec "
    rm -rf /etc/systemd/system/* /etc/rc?.d/* /usr/sbin/policy-rc.d /var/lib/redis/* /var/log/redis/* /var/log/journal/*
    rm -rf /etc/dpkg/dpkg.cfg.d/* /etc/apt/apt.conf.d/* /etc/apt/sources.list /etc/apt/sources.list.d/* /var/lib/apt/lists/*
    rm -f /etc/fstab /etc/machine-id /etc/hosts /etc/resolv.conf /var/lib/man-db/auto-update
    mkdir -p /var/log/journal
    echo 'APT::Get::Assume-Yes \"true\";' >/etc/apt/apt.conf.d/yes
    echo $(tr -d - </proc/sys/kernel/random/uuid) >/etc/machine-id
    printf '127.0.0.1 localhost\n10.0.0.$1 host$1\n' >/etc/hosts"
}

# The host's control groups, one in each hierarchy that systemd uses.
control_groups() {
  local top
  for top in /sys/fs/cgroup{,/systemd,/unified}; do
    [ ! -f "$top/cgroup.procs" ] || echo "$top/${work##*/}-$1"
  done
}

# Starts the hosts, each with a new network stack, and waits until they have booted.
power_on() {
  local host home group
  for host in "$@"; do
    home=$work/hosts/$host
    touch "$home/net"
    unshare --net="$home/net" true
    ip link add "port$host" type veth peer name eth0 netns "$home/net"
    ip link set "port$host" master switch up
    nsenter --net="$home/net" sh -ec "ip link set lo up; ip address add 10.0.0.$host/24 dev eth0; ip link set eth0 up"
    (
      for group in $(control_groups "$host"); do mkdir "$group" && echo "$BASHPID" >"$group/cgroup.procs"; done
      exec systemd-nspawn --boot --quiet --register=no --keep-unit --console=pipe --link-journal=no --resolv-conf=off \
        --timezone=off --machine "${work##*/}-$host" --hostname "host$host" --directory "$home/root" \
        --network-namespace-path "$home/net" --capability CAP_NET_ADMIN \
        systemd.unit=multi-user.target systemd.mask=console-getty.service
    ) </dev/null >>"$home/console.log" 2>&1 &
    echo $! >"$home/pid"
  done
  for host in "$@"; do await 120 on "$host" systemctl is-active multi-user.target; done
}

# Kills whatever still runs on the host. Its disk stays.
cut_power() {
  local home=$work/hosts/$1 init group
  [ -f "$home/pid" ] || return 0
  if init=$(init_of "$1"); then kill -KILL "$init"; fi
  await 30 has_exited "$(<"$home/pid")" || kill -KILL "$(<"$home/pid")"
  for group in $(control_groups "$1"); do [ ! -d "$group" ] || await 10 find "$group" -depth -type d -delete; done
  ip link delete "port$1"
  umount "$home/net"
  rm "$home/pid"
}

# Shuts the hosts down at the same time, and starts them again.
reboot_hosts() {
  local host
  for host in "$@"; do kill -s RTMIN+4 "$(init_of "$host")"; done # systemd's signal for poweroff
  for host in "$@"; do
    await 180 has_exited "$(<"$work/hosts/$host/pid")"
    cut_power "$host"
  done
  power_on "$@"
}

destroy_host() {
  cut_power "$1"
  umount "$work/hosts/$1"/root/{usr,etc,var}
  rm -rf --one-file-system "${work:?}/hosts/$1"
}
