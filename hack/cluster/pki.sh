#!/usr/bin/env bash
# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Writes the cluster's CA, certificates and kubeconfigs to the directory $1. $2 is the address of the node and its API server.
set -euo pipefail
cd "$1"
address=$2
umask 077

# create_certificate NAME SUBJECT [OPTION...] writes NAME.key and NAME.crt. The empty configuration overrides the host's OpenSSL defaults.
create_certificate() {
  local name=$1 subject=$2
  shift 2
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 365 -subj "$subject" \
    -config <(printf '[req]\ndistinguished_name=dn\n[dn]\n') -keyout "$name.key" -out "$name.crt" "$@" 2>openssl.log ||
    { cat openssl.log >&2; return 1; }
}

# issue_certificate NAME SUBJECT [ALTERNATIVE-NAMES] creates a certificate signed by the CA.
issue_certificate() {
  create_certificate "$1" "$2" -CA ca.crt -CAkey ca.key -addext basicConstraints=critical,CA:FALSE \
    -addext keyUsage=critical,digitalSignature -addext extendedKeyUsage=serverAuth,clientAuth \
    -addext "subjectAltName=${3:-DNS:$1}"
}

# create_user NAME SUBJECT writes NAME.kubeconfig, which works on both the node and the host.
create_user() {
  issue_certificate "$1" "$2"
  cat >"$1.kubeconfig" <<EOF
apiVersion: v1
kind: Config
clusters:
  - name: workitem
    cluster:
      server: https://$address:6443
      certificate-authority-data: $(base64 -w0 ca.crt)
users:
  - name: $1
    user:
      client-certificate-data: $(base64 -w0 "$1.crt")
      client-key-data: $(base64 -w0 "$1.key")
contexts:
  - name: workitem
    context: {cluster: workitem, user: $1}
current-context: workitem
EOF
}

create_certificate ca /CN=workitem-cluster -addext basicConstraints=critical,CA:TRUE -addext keyUsage=critical,keyCertSign
issue_certificate service-accounts /CN=service-accounts

service=kubernetes.default.svc
issue_certificate kube-apiserver /O=system:masters/CN=kube-apiserver \
  "DNS:kubernetes,DNS:kubernetes.default,DNS:$service,DNS:$service.cluster.local,IP:10.96.0.1,IP:$address"
issue_certificate kubelet /CN=kubelet "DNS:node,IP:$address"

create_user admin /O=system:masters/CN=admin
create_user kube-controller-manager /CN=system:kube-controller-manager
create_user kube-scheduler /CN=system:kube-scheduler
create_user kube-proxy /CN=system:kube-proxy
create_user node /O=system:nodes/CN=system:node:node
