apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
cgroupDriver: cgroupfs
# Support both cgroup v1 and v2.
failCgroupV1: false
failSwapOn: false
# If the host is itself a container, a process may not lower its OOM score.
oomScoreAdj: 0
authentication:
  anonymous: {enabled: false}
  webhook: {enabled: true}
  x509: {clientCAFile: /var/lib/cluster/pki/ca.crt}
authorization: {mode: Webhook}
tlsCertFile: /var/lib/cluster/pki/kubelet.crt
tlsPrivateKeyFile: /var/lib/cluster/pki/kubelet.key
clusterDNS: [10.96.0.10]
clusterDomain: cluster.local
resolvConf: ""
# Images are loaded manually, so a garbage-collected image could not be pulled again.
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 100Mi, nodefs.available: 1%, nodefs.inodesFree: 1%, imagefs.available: 1%}
# kube-proxy uses nftables, so kubelet's iptables chains are not needed.
makeIPTablesUtilChains: false
# The default directory is on the host.
volumePluginDir: /var/lib/kubelet/volume-plugins
