// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func newPager(secretName, key string) *v1alpha1.NotificationProvider {
	p := wrappers.MakeProvider("pager", "ops").Obj()
	p.Spec = v1alpha1.NotificationProviderSpec{Type: v1alpha1.ProviderPagerDuty, PagerDuty: &v1alpha1.PagerDutyProvider{
		RoutingKeyFrom: v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: secretName, Key: key}},
	}}
	return p
}

func newStoredSecret(name, key, value string) *corev1.Secret {
	return &corev1.Secret{Namespace: "ops", Name: name, Data: map[string][]byte{key: []byte(value)}}
}

func TestProviderReplace_KeepsEarlierPagerDutyKeys(t *testing.T) {
	t.Parallel()
	withKeys := func(keys string) []client.Object {
		return []client.Object{newPager("pager", "routing-key"), newStoredSecret("pager", "routing-key", keys)}
	}
	for name, tc := range map[string]struct {
		stored      []client.Object
		input, want string
	}{
		"a rotation":              {withKeys("KEY1\n"), "KEY2", "KEY2 KEY1"},
		"a second rotation":       {withKeys("KEY2 KEY1"), "KEY3", "KEY3 KEY2 KEY1"},
		"the same command again":  {withKeys("KEY2 KEY1"), "KEY2", "KEY2 KEY1"},
		"back to the earlier key": {withKeys("KEY2 KEY1"), "KEY1", "KEY1 KEY2"},
		"both keys as input":      {withKeys("KEY1"), "KEY2 KEY1", "KEY2 KEY1"},
		"the same key":            {withKeys("KEY1"), "KEY1", "KEY1"},
		"another Secret":          {[]client.Object{newPager("keys", "pd"), newStoredSecret("keys", "pd", "KEY1")}, "KEY2", "KEY2 KEY1"},
		"a missing Secret":        {[]client.Object{newPager("keys", "pd")}, "KEY2", "KEY2"},
		"a deleted provider":      {[]client.Object{newStoredSecret("pager", "routing-key", "KEY1")}, "KEY2", "KEY2 KEY1"},
		"a new provider":          {nil, "KEY2", "KEY2"},
		"another type": {
			[]client.Object{wrappers.MakeProvider("pager", "ops").URLFrom("pager", "url").Obj(), newStoredSecret("pager", "url", credential)},
			"KEY2", "KEY2",
		},
	} {
		s := clitest.NewShell(t, interceptor.Funcs{}, tc.stored...)
		s.Input = tc.input

		out, errOut, code := s.Run("provider create pagerduty pager --replace")

		secret := &corev1.Secret{}
		if err := s.Client.Get(t.Context(), client.ObjectKey{Namespace: "ops", Name: "pager"}, secret); err != nil {
			t.Fatalf("%s: %v: %s", name, err, errOut)
		}
		if got := secret.StringData["routing-key"]; code != cmdutil.ExitOK || got != tc.want {
			t.Errorf("%s: got exit code %d and the keys %q, want 0 and %q", name, code, got, tc.want)
		}
		if wantNote := tc.want != tc.input; strings.Contains(errOut, "earlier integration keys") != wantNote {
			t.Errorf("%s: got %q, want a note about earlier keys: %t", name, errOut, wantNote)
		}
		if strings.Contains(out+errOut, "KEY") {
			t.Errorf("%s: got %q, want no key in the output", name, out+errOut)
		}
	}
}

func TestProviderReplace_ChangesNothingIfItCannotReadTheEarlierKeys(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
			if key.Name == "keys" {
				return apierrors.NewForbidden(corev1.Resource("secrets"), key.Name, errors.New("no permission"))
			}
			return c.Get(ctx, key, obj, opts...)
		},
	}, newPager("keys", "pd"))
	s.Input = "KEY2"

	_, errOut, code := s.Run("provider create pagerduty pager --replace")

	err := s.Client.Get(t.Context(), client.ObjectKey{Namespace: "ops", Name: "pager"}, &corev1.Secret{})
	if code == cmdutil.ExitOK || !apierrors.IsNotFound(err) {
		t.Errorf("got exit code %d and %q, and reading the new Secret returned %v; want a failure and no Secret", code, errOut, err)
	}
}
