// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	mocks "github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// createProvider creates a provider with the test timings from a spec in YAML flow style.
func createProvider(env *framework.Env, name, spec string, args ...any) {
	env.T.Helper()
	manifest := fmt.Sprintf(`{apiVersion: workitem.dev/v1alpha1, kind: NotificationProvider, metadata: {name: %s, namespace: %s},
		spec: {leaseDuration: %s, timeout: 2m, retry: {initialBackoff: 100ms, maxBackoff: 1s}, %s}}`,
		name, env.Namespace, framework.Lease, fmt.Sprintf(spec, args...))
	provider := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(strings.ReplaceAll(manifest, "\t", " ")), provider); err != nil {
		env.T.Fatal(err)
	}
	env.Create(provider)
}

// createCredentials creates the Secret "credentials".
func createCredentials(env *framework.Env, data map[string]string) {
	env.T.Helper()
	env.Create(&corev1.Secret{Namespace: env.Namespace, Name: "credentials", StringData: data})
}

func startMailServer(t *testing.T, mode string, options ...func(*mocks.MailServer)) *mocks.MailServer {
	t.Helper()
	server, err := mocks.StartMailServer(t.Context(), mode, options...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	return server
}
