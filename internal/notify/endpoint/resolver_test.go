// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package endpoint_test

import (
	"context"
	"encoding/base64"
	"errors"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/endpoint"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// signingKey is a Standard Webhooks signing key.
var signingKey = "whsec_" + base64.StdEncoding.EncodeToString([]byte("0123456789abcdef0123456789abcdef"))

// api is a fake API server that counts Secret reads and can inject errors.
type api struct {
	client.WithWatch
	mu    sync.Mutex
	reads int
	err   error
	clock *clocktesting.FakePassiveClock
}

func newAPI(objs ...client.Object) *api {
	a := &api{clock: clocktesting.NewFakePassiveClock(noon)}
	a.WithWatch = fake.NewClientBuilder().WithObjects(objs...).WithInterceptorFuncs(interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
			a.mu.Lock()
			a.reads++
			err := a.err
			a.mu.Unlock()
			if err != nil {
				return err
			}
			return c.Get(ctx, key, obj, opts...)
		},
	}).Build()
	return a
}

func (a *api) setError(err error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.err = err
}

func (a *api) resolver() *endpoint.Resolver {
	return endpoint.NewResolver(a, a.clock, delivery.Network{UserAgent: "test"})
}

func (a *api) set(t *testing.T, name string, data map[string]string) {
	t.Helper()
	s := &corev1.Secret{}
	key := client.ObjectKey{Namespace: "ops", Name: name}
	if err := a.Get(t.Context(), key, s); err != nil {
		t.Fatal(err)
	}
	a.reads-- // Do not count the test's own read.
	s.Data = secret(name, data).Data
	if err := a.Update(t.Context(), s); err != nil {
		t.Fatal(err)
	}
}

func secret(name string, data map[string]string) *corev1.Secret {
	s := &corev1.Secret{Namespace: "ops", Name: name, Data: map[string][]byte{}}
	for k, v := range data {
		s.Data[k] = []byte(v)
	}
	return s
}

func hook() *wrappers.Provider { return wrappers.MakeProvider("hook", "ops") }

// A value is at most two seconds old when it is used, and all callers within that time share one read.
func TestSecretCacheExpiresAfterTwoSeconds(t *testing.T) {
	t.Parallel()
	a := newAPI(secret("s", map[string]string{"token": "one", "other": "two"}))
	r := a.resolver()
	first, second := hook().HeaderFrom("Authorization", "s", "token").Obj(), wrappers.MakeProvider("pager", "ops").HeaderFrom("X-Other", "s", "other").Obj()
	for _, step := range []struct {
		pass     time.Duration
		provider *v1alpha1.NotificationProvider
		fresh    endpoint.Freshness
		want     int
	}{
		{0, first, endpoint.Recent, 1},
		{0, first, endpoint.Recent, 1},
		{1999 * time.Millisecond, second, endpoint.Recent, 1},
		{time.Millisecond, first, endpoint.Recent, 2},
		{0, first, endpoint.Now, 3},
		{time.Second, second, endpoint.Now, 4},
		{1999 * time.Millisecond, second, endpoint.Recent, 4},
		{time.Millisecond, second, endpoint.Recent, 5},
		{time.Hour, second, endpoint.Recent, 6},
	} {
		a.clock.SetTime(a.clock.Now().Add(step.pass))
		if _, err := r.Resolve(t.Context(), step.provider, step.fresh); err != nil {
			t.Fatal(err)
		}
		if a.reads != step.want {
			t.Fatalf("%s later: %d reads, want %d", step.pass, a.reads, step.want)
		}
	}
}

func TestProviderWithoutSecretsReadsNone(t *testing.T) {
	t.Parallel()
	a := newAPI()
	ep, err := a.resolver().Resolve(t.Context(), hook().Obj(), endpoint.Now)
	if err != nil || ep.Sender == nil || ep.Secrets != "" || a.reads != 0 {
		t.Errorf("got %+v, %v after %d reads", ep, err, a.reads)
	}
}

func TestResolveReportsProblems(t *testing.T) {
	t.Parallel()
	gr := schema.GroupResource{Resource: "secrets"}
	cases := map[string]struct {
		provider *wrappers.Provider
		err      error
		want     string
	}{
		"no such Secret":       {hook().HeaderFrom("X-A", "missing", "token"), nil, v1alpha1.ReasonSecretNotFound},
		"no such key":          {hook().HeaderFrom("X-A", "s", "missing"), nil, v1alpha1.ReasonSecretNotFound},
		"blank value":          {hook().HeaderFrom("X-A", "s", "blank"), nil, v1alpha1.ReasonSecretNotFound},
		"forbidden":            {hook().Signed("s", "key"), apierrors.NewForbidden(gr, "s", errors.New("rbac")), v1alpha1.ReasonSecretForbidden},
		"invalid signing key":  {hook().Signed("s", "bad"), nil, v1alpha1.ReasonSecretInvalid},
		"invalid URL":          {hook().URLFrom("s", "bad"), nil, v1alpha1.ReasonSecretInvalid},
		"invalid certificate":  {hook().CA("s", "bad"), nil, v1alpha1.ReasonSecretInvalid},
		"invalid header value": {hook().HeaderFrom("X-A", "s", "lines"), nil, v1alpha1.ReasonSecretInvalid},
		"no webhook":           {hook(), nil, v1alpha1.ReasonSecretInvalid},
		"internal server error": {
			hook().Signed("s", "key"), apierrors.NewInternalError(errors.New("etcd")), "",
		},
		"a timeout": {hook().Signed("s", "key"), context.DeadlineExceeded, ""},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			a := newAPI(secret("s", map[string]string{
				"bad": "hunter2-s3cr3t://\x7f", "lines": "hunter2-s3cr3t\r\nX-B: c", "blank": " \n\t", "key": signingKey,
			}))
			a.setError(tc.err)
			provider := tc.provider.Obj()
			if name == "no webhook" {
				provider.Spec.Webhook = nil
			}
			ep, err := a.resolver().Resolve(t.Context(), provider, endpoint.Recent)
			if err == nil {
				t.Fatalf("got %+v", ep)
			}
			problem, ok := errors.AsType[*endpoint.Problem](err)
			if ok != (tc.want != "") || (ok && problem.Reason != tc.want) {
				t.Errorf("got %#v, want the problem %q", err, tc.want)
			}
			if tc.err != nil && !ok && !errors.Is(err, tc.err) {
				t.Errorf("%v does not wrap its cause", err)
			}
			for _, text := range []string{err.Error(), ep.Secrets} {
				if strings.Contains(text, "hunter2") || strings.Contains(text, "s3cr3t") || strings.Contains(text, signingKey[6:]) {
					t.Errorf("a secret is in %q", text)
				}
			}
			if ep.Sender != nil {
				t.Error("got a sender despite the error")
			}
		})
	}
}

// Transient API server errors are not cached, but NotFound is.
func TestTransientErrorsAreNotCached(t *testing.T) {
	t.Parallel()
	a := newAPI(secret("s", map[string]string{"token": "one"}))
	r := a.resolver()
	provider := hook().HeaderFrom("X-A", "s", "token").Obj()
	get := func() error {
		_, err := r.Resolve(t.Context(), provider, endpoint.Recent)
		return err
	}
	a.setError(errors.New("connection refused"))
	if err := get(); err == nil {
		t.Fatal("no error")
	}
	a.setError(nil)
	if err := get(); err != nil {
		t.Errorf("error was cached: %v", err)
	}
	// A failed read does not fall back to an expired value.
	a.clock.SetTime(noon.Add(2 * time.Second))
	a.setError(errors.New("connection refused"))
	if err := get(); err == nil {
		t.Error("an expired value was used")
	}
	a.setError(apierrors.NewNotFound(schema.GroupResource{Resource: "secrets"}, "s"))
	reads := a.reads
	for range 3 {
		if _, ok := errors.AsType[*endpoint.Problem](get()); !ok {
			t.Error("a deleted Secret was not reported as a Problem")
		}
	}
	if a.reads != reads+1 {
		t.Errorf("%d reads of a deleted Secret within the cache TTL", a.reads-reads)
	}
}

// A sender and its connections are reused until the configuration changes.
func TestSendersAreKeptUntilTheConfigurationChanges(t *testing.T) {
	t.Parallel()
	a := newAPI(secret("s", map[string]string{"token": "one", "key": signingKey}))
	r := a.resolver()
	provider := hook().HeaderFrom("X-A", "s", "token").Signed("s", "key").Obj()
	resolve := func() endpoint.Endpoint {
		t.Helper()
		ep, err := r.Resolve(t.Context(), provider, endpoint.Now)
		if err != nil {
			t.Fatal(err)
		}
		return ep
	}
	first := resolve()
	if again := resolve(); again.Sender != first.Sender || again.Secrets != first.Secrets {
		t.Error("sender was recreated for the same configuration")
	}
	if !strings.HasPrefix(first.Secrets, "s@") {
		t.Errorf("secrets %q", first.Secrets)
	}
	for what, change := range map[string]func(){
		"a header":                func() { a.set(t, "s", map[string]string{"token": "two", "key": signingKey}) },
		"the signing key":         func() { a.set(t, "s", map[string]string{"token": "two", "key": signingKey + " " + signingKey}) },
		"the URL":                 func() { provider.Spec.Webhook.URL = "https://other.example.com" },
		"the dialect":             func() { provider.Spec.Idempotency.Dialect = v1alpha1.DialectRaw },
		"the provider's identity": func() { r.Forget(provider.UID) },
	} {
		before := resolve()
		change()
		if after := resolve(); after.Sender == before.Sender {
			t.Errorf("%s changed, but the sender was reused", what)
		}
	}
}

// A rotation is detected even if both values are invalid UTF-8, such as a Latin-1 password in a header.
func TestRotationOfNonUTF8Values(t *testing.T) {
	t.Parallel()
	a := newAPI(secret("s", map[string]string{"token": "caf\xe9"}))
	r := a.resolver()
	provider := hook().HeaderFrom("X-A", "s", "token").Obj()
	before, err := r.Resolve(t.Context(), provider, endpoint.Now)
	if err != nil {
		t.Fatal(err)
	}
	a.set(t, "s", map[string]string{"token": "caf\xe8"})
	after, err := r.Resolve(t.Context(), provider, endpoint.Now)
	if err != nil {
		t.Fatal(err)
	}
	if before.Sender == after.Sender {
		t.Error("the value was rotated, but the sender was reused")
	}
}

func TestHasSecrets(t *testing.T) {
	t.Parallel()
	none := hook().Obj()
	none.Spec.Webhook = nil
	for name, tc := range map[string]struct {
		provider *v1alpha1.NotificationProvider
		want     bool
	}{
		"default": {hook().Obj(), false}, "no webhook": {none, false}, "URL": {hook().URLFrom("s", "k").Obj(), true},
		"signing key": {hook().Signed("s", "k").Obj(), true}, "CA bundle": {hook().CA("s", "k").Obj(), true}, "header": {hook().HeaderFrom("X-A", "s", "k").Obj(), true},
	} {
		if got := endpoint.HasSecrets(tc.provider); got != tc.want {
			t.Errorf("%s: %t, want %t", name, got, tc.want)
		}
	}
}

func TestResolverIsSafeForConcurrentUse(t *testing.T) {
	t.Parallel()
	a := newAPI(secret("s", map[string]string{"token": "one"}))
	r := a.resolver()
	var wg sync.WaitGroup
	for i := range 8 {
		wg.Go(func() {
			provider := wrappers.MakeProvider(string(rune('a'+i%3)), "ops").HeaderFrom("X-A", "s", "token").Obj()
			for n := range 50 {
				a.clock.SetTime(noon.Add(time.Duration(n) * time.Second))
				if _, err := r.Resolve(t.Context(), provider, endpoint.Freshness(1+n%2)); err != nil {
					t.Error(err)
				}
				if n%7 == 0 {
					r.Forget(provider.UID)
				}
			}
		})
	}
	wg.Wait()
}
