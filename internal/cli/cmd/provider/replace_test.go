// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"context"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestProviderCreate_RejectedReplaceKeepsTheCredential(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{
		Update: func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.UpdateOption) error {
			if _, isProvider := obj.(*v1alpha1.NotificationProvider); isProvider {
				return apierrors.NewBadRequest("invalid provider")
			}
			return c.Update(ctx, obj, opts...)
		},
	})
	s.Input = credential
	s.Run("provider create webhook chat")
	s.Input = "https://hooks.example.com/teams"

	_, errOut, _ := s.Run("provider create teams chat --replace")

	if !strings.Contains(errOut, "invalid provider") {
		t.Fatalf("got %q, want the rejection", errOut)
	}
	secret := &corev1.Secret{}
	if err := s.Client.Get(t.Context(), client.ObjectKey{Namespace: "ops", Name: "chat"}, secret); err != nil {
		t.Fatal(err)
	}
	if got := secret.StringData["url"]; got != credential {
		t.Errorf("the Secret holds %q, want %q", got, credential)
	}
}

func TestProviderCreate_ReplaceKeepsTheSettingsThatFitTheTLSMode(t *testing.T) {
	t.Parallel()
	for flags, want := range map[string]string{
		"":                "StartTLS,ca,mail.test,work",
		" --tls Implicit": "Implicit,ca,mail.test,work",
		" --tls None":     "None,,,",
	} {
		ca := &v1alpha1.SecretKeyReference{Name: "ca", Key: "ca.crt"}
		p := wrappers.MakeProvider("mail", "ops").Obj()
		p.Spec = v1alpha1.NotificationProviderSpec{Type: v1alpha1.ProviderEmail, Email: &v1alpha1.EmailProvider{
			TLS:  &v1alpha1.EmailTLS{Mode: v1alpha1.EmailStartTLS, CASecretRef: ca, ServerName: "mail.test"},
			Auth: &v1alpha1.EmailAuth{Username: "work"},
		}}
		s := clitest.NewShell(t, interceptor.Funcs{}, p)

		out, errOut, _ := s.Run("provider create email mail --replace --host relay --from a@x.test --to b@x.test" + flags +
			" -o jsonpath={..tls.mode},{..caSecretRef.name},{..serverName},{..username}")

		if out != want {
			t.Errorf("flags %q: got %q %q, want %q", flags, out, errOut, want)
		}
	}
}

func TestProviderCreate_ReplaceNotesANewName(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{})
	for _, want := range []int{1, 0} {
		s.Input = credential
		_, errOut, _ := s.Run("provider create slack misspelled --replace")
		if got := strings.Count(errOut, "did not exist"); got != want {
			t.Errorf("got %q, want %d notes about a new provider", errOut, want)
		}
	}
}
