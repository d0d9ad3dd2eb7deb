// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestProviderReplace_SaysWhenThePasswordStays(t *testing.T) {
	t.Parallel()
	const create = "provider create email mail --host relay --from a@x.test --to b@x.test "
	const note = "Note: mail keeps its password; to change it, add --user work\n"
	for _, tc := range []struct{ first, second, input, want string }{
		{"--user work", "--replace", "", note},
		{"--user work", "--replace --user work", "password", ""},
		{"--user work", "--replace --tls none", "password", ""},
		{"", "--replace", "password", ""},
	} {
		s := clitest.NewShell(t, interceptor.Funcs{})
		s.Input = "password"
		s.Run(create + tc.first)
		s.Input = tc.input
		if _, errOut, code := s.Run(create + tc.second); code != cmdutil.ExitOK || errOut != tc.want {
			t.Errorf("%q, then %q: got exit code %d and %q, want 0 and %q", tc.first, tc.second, code, errOut, tc.want)
		}
	}
}

func TestProviderReplace_RefusesInputIfThePasswordStays(t *testing.T) {
	t.Parallel()
	const create = "provider create email mail --host relay --from a@x.test --to b@x.test "
	s := clitest.NewShell(t, interceptor.Funcs{})
	s.Input = "password"
	s.Run(create + "--user work")

	_, errOut, code := s.Run(create + "--replace")

	if code != cmdutil.ExitUsage || !strings.Contains(errOut, "--user work") || !strings.Contains(errOut, "</dev/null") {
		t.Errorf("got exit code %d and %q, want a usage error with both remedies", code, errOut)
	}
}

func TestProviderReplace_WarnsThatAManifestRevertsIt(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		providerManager, secretManager, providerType string
		warnings                                     int
	}{
		"both from a manifest": {"kubectl-client-side-apply", "kubectl-client-side-apply", "webhook", 1},
		"only the provider":    {"kustomize-controller", "kubectl-create", "webhook", 1},
		"only the Secret":      {cmdutil.DefinitionManager, "helm", "webhook", 1},
		"another type":         {"kustomize-controller", "kubectl-create", "slack", 1},
		"no manifest":          {cmdutil.DefinitionManager, "kubectl-create", "webhook", 0},
	} {
		s := clitest.NewShell(t, interceptor.Funcs{})
		s.Client = fake.NewClientBuilder().WithScheme(s.Client.Scheme()).WithReturnManagedFields().Build()
		provider := wrappers.MakeProvider("chat", "ops").URL("https://hooks.example.com/old").Obj()
		if err := s.Client.Create(t.Context(), provider, client.FieldOwner(tc.providerManager)); err != nil {
			t.Fatal(err)
		}
		secret := &corev1.Secret{Namespace: "ops", Name: "chat", Data: map[string][]byte{"url": []byte("old")}}
		if err := s.Client.Create(t.Context(), secret, client.FieldOwner(tc.secretManager)); err != nil {
			t.Fatal(err)
		}
		s.Input = "https://hooks.example.com/services/new"
		_, errOut, code := s.Run("provider create " + tc.providerType + " chat --replace")
		if code != cmdutil.ExitOK || strings.Count(errOut, "Warning: a manifest defines chat") != tc.warnings {
			t.Errorf("%s: got exit code %d and %q, want 0 and %d warnings", name, code, errOut, tc.warnings)
		}
	}
}

// A manifest that has the stored values takes over no field of the spec.
func TestProviderReplace_WarnsOfAManifestThatWasAppliedLater(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{})
	s.Client = fake.NewClientBuilder().WithScheme(s.Client.Scheme()).WithReturnManagedFields().Build()
	s.Run("provider create webhook chat --url https://hooks.example.com/old")
	provider := wrappers.MakeProvider("chat", "ops").Obj()
	patch := client.RawPatch(types.MergePatchType, []byte(`{"metadata": {"annotations": {"`+corev1.LastAppliedConfigAnnotation+`": "{}"}}}`))
	if err := s.Client.Patch(t.Context(), provider, patch, client.FieldOwner("kubectl-client-side-apply")); err != nil {
		t.Fatal(err)
	}
	_, errOut, _ := s.Run("provider create webhook chat --url https://hooks.example.com/new --replace")
	if want := "Warning: a manifest defines chat"; !strings.Contains(errOut, want) {
		t.Errorf("got %q, want %q", errOut, want)
	}
}
