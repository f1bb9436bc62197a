# shellcheck shell=bash
# Functions that install what the tests need on Debian or Ubuntu. .ci/run and .ci/release source this file.

cache=${XDG_CACHE_HOME:-$HOME/.cache}/slotkeeper-ci

# One line per purpose. Add a package together with the first test that needs it.
packages=(
  redis-server redis-tools # the servers under test, and redis-cli / redis-benchmark
  iproute2 procps util-linux # ip and ss, ps, unshare and nsenter: fault injection and diagnosis
  nftables faketime # packet loss and wall clock changes
  e2fsprogs mount # power cuts: ext4 on loop devices
  curl jq ca-certificates # REST calls from scripts
  haproxy # the shipped HAProxy configuration for groups
  prometheus # promtool checks the alerts
  chromium chromium-driver # browser tests of the dashboard
  spin gcc libc6-dev # the model checker, which compiles each model
  rpm rpm2cpio cpio # PackagesIT inspects and unpacks the RPM
  git shellcheck # the previous release is built from git; .ci/lint
)

# A package's service must not start by itself: it would take port 6379. An existing policy is restored afterwards.
policy=/usr/sbin/policy-rc.d
saved_policy=
restore_policy() {
  rm -f "$policy"
  if [ -n "$saved_policy" ]; then mv "$saved_policy" "$policy"; fi
}

# Installs the missing packages of the list above, and those given as arguments.
# shellcheck disable=SC2120 # .ci/run passes no arguments
install_packages() {
  local missing=() package
  for package in "${packages[@]}" "$@"; do
    dpkg-query -W -f '${Status}' "$package" 2>/dev/null | grep -q 'ok installed' || missing+=("$package")
  done
  command -v javac >/dev/null || [ -x "${JAVA_HOME:-}/bin/javac" ] || missing+=(openjdk-25-jdk-headless)
  command -v npm >/dev/null || missing+=(npm) # .ci/lint runs ESLint
  if [ "${#missing[@]}" -eq 0 ]; then return; fi
  if [ -e "$policy" ]; then
    saved_policy=$(mktemp)
    cp -p "$policy" "$saved_policy"
  fi
  trap restore_policy EXIT
  printf '#!/bin/sh\nexit 101\n' >"$policy"
  chmod 755 "$policy"
  apt-get update -q
  DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends "${missing[@]}"
  restore_policy
  trap - EXIT
}

# Installs an S3 server and sets TEST_S3_SERVER. Its test skips if micromamba is missing.
install_s3_server() {
  command -v micromamba >/dev/null || return 0
  local program=$cache/seaweedfs/bin/weed
  if [ -x "$program" ] || micromamba create -y -q -p "$cache/seaweedfs" -c conda-forge seaweedfs; then
    export TEST_S3_SERVER=$program
  else
    echo "seaweedfs is not installed; its test skips" >&2
  fi
}

# Installs newer servers than Debian's and lists them in TEST_REDIS_SERVERS. Their tests skip if micromamba is missing.
install_further_servers() {
  command -v micromamba >/dev/null || return 0
  local server program
  for server in valkey-server=9.1 redis-server=8.8; do
    program=$cache/${server/=/-}/bin/${server%=*}
    if [ -x "$program" ] || micromamba create -y -q -p "$cache/${server/=/-}" -c conda-forge "$server"; then
      export TEST_REDIS_SERVERS=${TEST_REDIS_SERVERS:+$TEST_REDIS_SERVERS:}$program
    else
      echo "$server is not installed; its tests skip" >&2
    fi
  done
}
