// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package controlplane runs a real kube-apiserver and etcd locally, for tests and development.
//
// [Assets] finds or installs the binaries, and [Start] runs them.
//
// There is no scheduler, kubelet or controller manager. Owned objects are not garbage collected, namespace deletion
// never finishes, and Pods never run.
//
// This is the only non-test package that imports envtest, and the manager must not import it.
package controlplane
