// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package observability

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestOnlyProvidersThatAreNotReadyHaveASeries(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	healthy := env.Endpoint("healthy", deliverytest.None, deliverytest.Sequence())
	const provider = `{apiVersion: workitem.dev/v1alpha1, kind: NotificationProvider, metadata: {name: %s}, spec: {type: Webhook, %s}}`
	const fromSecret = "webhook: {urlFrom: {secretKeyRef: {name: hook, key: url}}}"
	for name, spec := range map[string]string{
		"hook":      fromSecret,
		"suspended": "suspend: true, " + fromSecret,
		"healthy":   fmt.Sprintf("webhook: {url: %q}", healthy.URL()),
	} {
		if out, err := env.Kubectl("# "+name+"\n"+fmt.Sprintf(provider, name, spec), "-n", env.Namespace, "apply", "-f", "-"); err != nil {
			t.Fatalf("applying %s: %v\n%s", name, err, out)
		}
	}
	address := env.FreeAddress()
	env.StartProcess("--metrics-bind-address=" + address)
	if out, err := env.Kubectl("", "-n", env.Namespace, "wait", "--for=condition=Ready", "--timeout="+framework.Soon.String(),
		"notificationprovider/healthy", "notificationprovider/suspended"); err != nil {
		t.Fatalf("waiting for the providers: %v\n%s", err, out)
	}
	awaitSeries := func(want ...string) {
		t.Helper()
		env.Eventually(fmt.Sprintf("the series are %q", want), framework.Soon, func() error {
			lines, err := scrape(env, address)
			if err != nil {
				return err
			}
			got := slices.DeleteFunc(lines, func(line string) bool { return !strings.HasPrefix(line, "workitem_provider_not_ready{") })
			if !slices.Equal(got, want) {
				return fmt.Errorf("got %q", got)
			}
			return nil
		})
	}

	awaitSeries(fmt.Sprintf(`workitem_provider_not_ready{namespace=%q,provider="hook",reason="SecretNotFound"} 1`, env.Namespace))
	env.Create(&corev1.Secret{Name: "hook", Namespace: env.Namespace, StringData: map[string]string{"url": healthy.URL()}})
	awaitSeries()
}
