#!/usr/bin/env bash
# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# The node's init process. cluster.sh starts it in new namespaces, so all of the node's processes, mounts and links are removed when it
# exits. $1 is the cluster's directory, and $2 is the node's address.
set -euo pipefail
directory=$1
address=$2

# /proc is still the host's, so this reads the PID in the host's namespace.
read -r pid _ </proc/self/stat
echo "$pid" >"$directory/node.pid"

# Later mounts are visible only in the node. They must propagate to pods, because kubelet mounts their volumes.
mount --make-rshared /
mount -t proc proc /proc
mount --bind "$directory/log" /var/log
mount --bind "$directory/lib" /var/lib
mount -t tmpfs -o mode=755 run /run
mkdir /run/lock

# kubelet would set these sysctls host-wide. Bind-mount files with the values that it expects instead.
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  file=/run/sysctl-${setting//\//-}
  echo "${setting#*=}" >"$file"
  mount --bind "$file" "/proc/sys/${setting%=*}"
done

hostname node
ulimit -n "$(ulimit -Hn)"
until ip route show default | grep -q eth0; do sleep 0.1; done

# serve COMMAND... runs a program in the background and restarts it whenever it exits.
serve() {
  while :; do
    "$@" >>"/var/log/$1.log" 2>&1 &
    echo $! >"/run/$1.pid"
    wait $! || echo "$1 exited with status $?."
    sleep 1
  done &
}

pki=/var/lib/cluster/pki
config=/var/lib/cluster/config

serve containerd --config "$config/containerd.toml"
serve etcd --data-dir /var/lib/etcd --unsafe-no-fsync
serve kube-apiserver \
  --etcd-servers http://127.0.0.1:2379 \
  --advertise-address "$address" \
  --service-cluster-ip-range 10.96.0.0/16 \
  --allow-privileged \
  --authorization-mode Node,RBAC \
  --enable-admission-plugins NodeRestriction \
  --client-ca-file "$pki/ca.crt" \
  --tls-cert-file "$pki/kube-apiserver.crt" \
  --tls-private-key-file "$pki/kube-apiserver.key" \
  --kubelet-certificate-authority "$pki/ca.crt" \
  --kubelet-client-certificate "$pki/kube-apiserver.crt" \
  --kubelet-client-key "$pki/kube-apiserver.key" \
  --kubelet-preferred-address-types InternalIP \
  --service-account-issuer https://kubernetes.default.svc.cluster.local \
  --service-account-key-file "$pki/service-accounts.crt" \
  --service-account-signing-key-file "$pki/service-accounts.key"
until kubectl --kubeconfig "$pki/admin.kubeconfig" get --raw /readyz &>/dev/null; do sleep 0.2; done

# At the default rate, the garbage collector needs minutes for the objects of a load test, which delays the next test.
serve kube-controller-manager \
  --kube-api-qps 100 --kube-api-burst 150 \
  --kubeconfig "$pki/kube-controller-manager.kubeconfig" \
  --leader-elect=false \
  --flex-volume-plugin-dir /var/lib/kubelet/volume-plugins \
  --use-service-account-credentials \
  --root-ca-file "$pki/ca.crt" \
  --service-account-private-key-file "$pki/service-accounts.key" \
  --cluster-signing-cert-file "$pki/ca.crt" \
  --cluster-signing-key-file "$pki/ca.key"
serve kube-scheduler --kubeconfig "$pki/kube-scheduler.kubeconfig" --leader-elect=false
serve kubelet --config "$config/kubelet.yaml" --kubeconfig "$pki/node.kubeconfig" --node-ip "$address"
serve kube-proxy --config "$config/kube-proxy.yaml"
serve coredns -conf "$config/Corefile"
wait
