#!/usr/bin/env bash
# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Manages a local single-node Kubernetes cluster. See docs/development/testing.md#local-cluster.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

usage() {
  cat >&2 <<'EOF'
Usage: hack/cluster/cluster.sh COMMAND
  up                 start the cluster and wait until it can run pods
  down               stop the cluster and remove its data
  kubeconfig         print the path of the administrator's kubeconfig
  load FILE          load the images of a tar archive (docker save or OCI layout) into the node
  enter COMMAND...   run a command in the namespaces of the node, as root
  restart-apiserver  kill kube-apiserver and wait until it is ready again
If E2E_KUBECONFIG is set, up, down and kubeconfig refer to that external cluster, and the other commands are not supported.
EOF
  exit 2
}

directory=${XDG_CACHE_HOME:-$HOME/.cache}/workitem-operator/cluster
kubeconfig=$directory/lib/cluster/pki/admin.kubeconfig
PATH=$directory/bin:$PATH
link=workitem0
machine_address=172.30.99.1
node_address=172.30.99.2

log() { echo "cluster: $*" >&2; }
fail() { log "$@"; exit 1; }

# await WHAT SECONDS COMMAND... retries a command until it succeeds, and fails after the timeout.
await() {
  local what=$1 seconds=$2 end=$((SECONDS + $2))
  shift 2
  until ("$@") &>/dev/null; do
    ((SECONDS < end)) || fail "timed out after $seconds s waiting for $what; see the logs in $directory/log"
    sleep 0.2
  done
}

node_pid() {
  local pid
  pid=$(cat "$directory/node.pid" 2>/dev/null) || return 1
  # After a reboot, the PID may belong to another process.
  grep -qs hack/cluster/node.sh "/proc/$pid/cmdline" && echo "$pid"
}

enter() {
  local pid
  pid=$(node_pid) || fail 'no local cluster is running; start one with make cluster-up'
  nsenter --target "$pid" --mount --pid --net --uts --ipc -- "$@"
}

# require_local_cluster rejects a command that is not supported on an external cluster.
require_local_cluster() {
  [[ -z ${E2E_KUBECONFIG:-} ]] || fail "$1 is not supported on an external cluster; unset E2E_KUBECONFIG"
}

# check_packages checks for the commands that the node needs, and reports or installs the missing Debian packages.
check_packages() {
  local missing=() entry
  for entry in runc:runc nft:nftables ip:iproute2 openssl:openssl; do
    command -v "${entry%:*}" >/dev/null || missing+=("${entry#*:}")
  done
  [[ -x /usr/lib/cni/ptp || -x /opt/cni/bin/ptp ]] || missing+=(containernetworking-plugins)
  ((${#missing[@]} > 0)) || return 0
  local install="apt-get install --yes --no-install-recommends ${missing[*]}"
  [[ ${CI:-} == true || ${INSTALL_PACKAGES:-} == true ]] ||
    fail "required packages are missing. Install them, or set INSTALL_PACKAGES=true to let this script do it: $install"
  log "installing ${missing[*]}"
  { apt-get update && DEBIAN_FRONTEND=noninteractive $install; } >&2
}

# link_binaries links the cached binaries into bin. The first call builds them.
link_binaries() {
  local control_plane node
  control_plane=$(go run ./cmd/devplane assets)
  node=$(go run ./cmd/devplane node-assets)
  mkdir -p "$directory/bin"
  ln -sf "$node"/* "$directory/bin"
  # Node binaries that came with the API server take precedence, because they have its version.
  ln -sf "$control_plane"/* "$directory/bin"
}

# build_pause_image writes the pod sandbox image to stdout, in the format of docker save.
build_pause_image() (
  build=$(mktemp -d)
  trap 'rm -r "$build"' EXIT
  CGO_ENABLED=0 go build -trimpath -ldflags '-s -w' -o "$build/pause" ./hack/cluster/pause
  cd "$build"
  tar -cf layer.tar pause
  cat >config.json <<EOF
{"os": "linux", "architecture": "$(go env GOARCH)", "config": {"User": "65535:65535", "Entrypoint": ["/pause"]},
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum layer.tar | cut -d' ' -f1)"]}}
EOF
  echo '[{"Config": "config.json", "RepoTags": ["registry.k8s.io/pause:local"], "Layers": ["layer.tar"]}]' >manifest.json
  tar -c manifest.json config.json layer.tar
)

import_images() { enter ctr --namespace k8s.io images import -; }

start_node() {
  rm -rf "$directory/log"
  mkdir -p "$directory"/{log,lib/cluster/pki}
  cp -r hack/cluster/config "$directory/lib/cluster"
  hack/cluster/pki.sh "$directory/lib/cluster/pki" "$node_address"
  setsid unshare --mount --pid --fork --net --uts --ipc \
    hack/cluster/node.sh "$directory" "$node_address" </dev/null &>"$directory/log/node.log" &
  await "the node's init process" 10 node_pid
  ip link add "$link" type veth peer name eth0 netns "$(node_pid)"
  ip address add "$machine_address/30" dev "$link"
  ip link set "$link" up
  # Make Pods and Services reachable from the host.
  ip route add 10.244.0.0/16 via "$node_address"
  ip route add 10.96.0.0/16 via "$node_address"
  enter ip link set lo up
  enter ip address add "$node_address/30" dev eth0
  enter ip link set eth0 up
  enter ip route add default via "$machine_address"
}

# finish_start completes the cluster's startup. It is idempotent.
finish_start() {
  export KUBECONFIG=$kubeconfig
  await kube-apiserver 120 kubectl get --raw /readyz
  await 'the DNS Service' 30 kubectl apply -f hack/cluster/config/kube-dns.yaml
  await containerd 30 enter ctr version
  build_pause_image | import_images &>"$directory/log/pause-image.log"
  await 'a ready node' 120 kubectl wait --for=condition=Ready node/node
  await 'the controllers' 60 kubectl get serviceaccount default
  # CoreDNS reports on this port whether it has synced the Services.
  await CoreDNS 60 kubectl --server "http://$node_address:8181" get --raw /ready
}

up() {
  if [[ -n ${E2E_KUBECONFIG:-} ]]; then
    kubectl --kubeconfig "$E2E_KUBECONFIG" get --raw /readyz >/dev/null
    log "using the external cluster in $E2E_KUBECONFIG"
    return
  fi
  ((EUID == 0)) || fail 'starting the node requires root; to use an existing cluster instead, set E2E_KUBECONFIG=FILE'
  local start=$SECONDS
  if ! node_pid >/dev/null; then
    check_packages
    down
    link_binaries
    start=$SECONDS
    start_node
  fi
  finish_start
  log "ready after $((SECONDS - start)) s; export KUBECONFIG=$kubeconfig"
}

# remove_cgroups removes the cgroups that kubelet and ctr created. cgroup v1 has one hierarchy per controller.
remove_cgroups() {
  local left
  mapfile -t left < <(find /sys/fs/cgroup{,/*}/{kubepods,k8s.io} -depth -type d 2>/dev/null)
  ((${#left[@]} == 0)) || rmdir "${left[@]}"
}

down() {
  local pid
  if pid=$(node_pid); then
    # The kernel kills all processes of the node before this one exits, and then removes its links and mounts.
    kill -KILL "$pid"
    await "the node's processes to exit" 30 test ! -e "/proc/$pid"
  fi
  await 'the cgroups to be removed' 10 remove_cgroups
  rm -rf --one-file-system "${directory:?}"/{bin,lib,node.pid}
}

apiserver_pid_is_not() { [[ $(enter cat /run/kube-apiserver.pid) != "$1" ]]; }

restart_apiserver() {
  local pid start=$SECONDS
  pid=$(enter cat /run/kube-apiserver.pid)
  # A graceful shutdown waits a minute for open watches, and serves no new requests during that time.
  enter bash -c "kill -KILL $pid"
  await "kube-apiserver to restart" 30 apiserver_pid_is_not "$pid"
  await kube-apiserver 90 kubectl --kubeconfig "$kubeconfig" get --raw /readyz
  log "kube-apiserver is ready again after $((SECONDS - start)) s"
}

case ${1:-} in
  up) up ;;
  down) [[ -n ${E2E_KUBECONFIG:-} ]] || down ;;
  kubeconfig)
    if [[ -n ${E2E_KUBECONFIG:-} ]]; then
      realpath -e "$E2E_KUBECONFIG"
    else
      node_pid >/dev/null || fail 'no local cluster is running; start one with make cluster-up'
      echo "$kubeconfig"
    fi
    ;;
  load)
    require_local_cluster load
    [[ -r ${2:-} ]] || usage
    import_images <"$2"
    ;;
  enter)
    require_local_cluster enter
    (($# > 1)) || usage
    enter "${@:2}"
    ;;
  restart-apiserver)
    require_local_cluster restart-apiserver
    restart_apiserver
    ;;
  *) usage ;;
esac
