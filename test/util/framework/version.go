// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"testing"

	"k8s.io/apimachinery/pkg/util/version"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
)

// IsKubernetesBefore reports whether an API server is older than a version such as "1.31".
func IsKubernetesBefore(t *testing.T, config *rest.Config, other string) bool {
	t.Helper()
	info, err := discovery.NewDiscoveryClientForConfigOrDie(config).ServerVersion()
	if err != nil {
		t.Fatal("reading the API server's version:", err)
	}
	return version.MustParseGeneric(info.GitVersion).LessThan(version.MustParseGeneric(other))
}
