// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// fakeAuthorizer allows everything except the entries in denied, which have the form "namespace: verb resource".
type fakeAuthorizer struct {
	mu     sync.Mutex
	denied []string
	err    error
	calls  int
}

func (a *fakeAuthorizer) Create(_ context.Context, review *authorizationv1.SelfSubjectAccessReview, _ metav1.CreateOptions) (*authorizationv1.SelfSubjectAccessReview, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.calls++
	r := review.Spec.ResourceAttributes
	resource := r.Resource
	if r.Subresource != "" {
		resource += "/" + r.Subresource
	}
	review.Status.Allowed = !slices.Contains(a.denied, r.Namespace+": "+r.Verb+" "+resource)
	return review, a.err
}

func TestReadinessRequiresEssentialPermissions(t *testing.T) {
	t.Parallel()
	errUnavailable := errors.New("API server unavailable")
	for name, c := range map[string]struct {
		namespaces []string
		authorizer *fakeAuthorizer
		// wantErr is the expected part of the readiness error, or empty if the check should pass.
		wantErr string
		// log is the expected part of the log output.
		log string
	}{
		"all permissions":             {authorizer: &fakeAuthorizer{}},
		"cannot update item status":   {authorizer: &fakeAuthorizer{denied: []string{": update workitems/status"}}, wantErr: "update workitems.workitem.dev/status", log: "Cannot reconcile namespace"},
		"cannot update outbox status": {authorizer: &fakeAuthorizer{denied: []string{": update notificationoutboxes/status"}}, wantErr: "update notificationoutboxes.workitem.dev/status", log: "Cannot reconcile namespace"},
		"cannot create Leases":        {authorizer: &fakeAuthorizer{denied: []string{": create leases"}}, wantErr: "create leases.coordination.k8s.io", log: "Cannot reconcile namespace"},
		"cannot create Events":        {authorizer: &fakeAuthorizer{denied: []string{": create events"}}, log: "create events.events.k8s.io"},
		"API server unavailable":      {authorizer: &fakeAuthorizer{err: errUnavailable}, wantErr: "has not completed yet"},
		"denied in one namespace":     {namespaces: []string{"a", "b"}, authorizer: &fakeAuthorizer{denied: []string{"b: list workitems"}}, log: `"namespace"="b"`},
		"denied in all namespaces":    {namespaces: []string{"a", "b"}, authorizer: &fakeAuthorizer{denied: []string{"a: list workitems", "b: list workitems"}}, wantErr: `"b": list workitems.workitem.dev`, log: `"namespace"="a"`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var log strings.Builder
			permissions, err := RequiredPermissions(ComponentWorkItem, ComponentDispatcher)
			if err != nil {
				t.Fatal(err)
			}
			own := NewPermissionChecker(c.authorizer, nil, funcr.New(func(_, args string) { log.WriteString(args) }, funcr.Options{}), c.namespaces, permissions, nil)
			if own.Ready() == nil {
				t.Error("ready before the first check")
			}
			complete := own.CheckMissing(t.Context())
			if err := own.Ready(); (err == nil) != (c.wantErr == "") || (err != nil && !strings.Contains(err.Error(), c.wantErr)) {
				t.Errorf("Ready() = %v, want %q", err, c.wantErr)
			}
			if !strings.Contains(log.String(), c.log) || (c.log == "") != (log.Len() == 0) {
				t.Errorf("logged %q, want %q", log.String(), c.log)
			}
			callsBefore := c.authorizer.calls
			c.authorizer.denied, c.authorizer.err = nil, nil
			if !own.CheckMissing(t.Context()) || own.Ready() != nil {
				t.Errorf("not ready with all permissions: %v", own.Ready())
			}
			if complete && c.authorizer.calls != callsBefore {
				t.Error("granted permissions were checked again")
			}
		})
	}
}

// fakeRulesReviews responds to SelfSubjectRulesReviews with the configured rules.
type fakeRulesReviews struct {
	*fakeAuthorizer

	rules      []authorizationv1.ResourceRule
	namespaces []string
}

func (l *fakeRulesReviews) Create(_ context.Context, review *authorizationv1.SelfSubjectRulesReview, _ metav1.CreateOptions) (*authorizationv1.SelfSubjectRulesReview, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.namespaces = append(l.namespaces, review.Spec.Namespace)
	review.Status.ResourceRules = l.rules
	return review, l.err
}

// rulesGranting returns rules that grant the given permissions and a few unrelated ones.
func rulesGranting(permissions []Permission) []authorizationv1.ResourceRule {
	out := []authorizationv1.ResourceRule{{Verbs: []string{"*"}, APIGroups: []string{"example.com"}, Resources: []string{"*"}}}
	for _, r := range permissions {
		rule := authorizationv1.ResourceRule{Verbs: []string{"watch", r.Verb}, APIGroups: []string{r.Group}, Resources: []string{r.Resource}}
		if r.Name != "" {
			rule.ResourceNames = []string{r.Name}
		}
		out = append(out, rule)
	}
	return out
}

func TestRevokedPermissionsAreDetected(t *testing.T) {
	t.Parallel()
	permissions, err := RequiredPermissions(ComponentWorkItem, ComponentDispatcher)
	if err != nil {
		t.Fatal(err)
	}
	callers, err := RequiredPermissions(ComponentCallers)
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		reviews := &fakeAuthorizer{}
		list := &fakeRulesReviews{fakeAuthorizer: reviews, rules: rulesGranting(slices.Concat(permissions, callers))}
		own := NewPermissionChecker(reviews, list, logr.Discard(), nil, permissions, callers)
		ctx, stop := context.WithCancel(t.Context())
		defer synctest.Wait()
		defer stop()
		go own.Watch(ctx)
		synctest.Wait()
		first := reviews.calls
		if own.Ready() != nil || first == 0 {
			t.Fatalf("not ready after %d requests: %v", first, own.Ready())
		}
		const longest = recheckInterval * 3 / 2
		time.Sleep(4 * longest)
		synctest.Wait()
		if n := len(list.namespaces); reviews.calls != first || n < 4 || n > 6 {
			t.Errorf("with all permissions granted, got %d access reviews and %d rules reviews", reviews.calls-first, n)
		}

		first = reviews.calls
		reviews.mu.Lock()
		reviews.denied = []string{": update workitems/status"}
		list.rules = rulesGranting(slices.DeleteFunc(slices.Concat(permissions, callers), func(r Permission) bool { return r.Resource == "workitems/status" }))
		reviews.mu.Unlock()
		time.Sleep(longest)
		synctest.Wait()
		if err := own.Ready(); err == nil || !strings.Contains(err.Error(), "update workitems.workitem.dev/status") {
			t.Errorf("Ready() = %v, want the revoked permission", err)
		}
		// Depending on the jitter, up to two full checks add to the retries. Each reviews both verbs of the status.
		if n := time.Duration(reviews.calls - first); n > longest/missingRetryInterval+2*2 {
			t.Errorf("got %d requests for one missing permission", n)
		}

		reviews.mu.Lock()
		reviews.denied = nil
		reviews.mu.Unlock()
		time.Sleep(missingRetryInterval)
		synctest.Wait()
		if err := own.Ready(); err != nil {
			t.Errorf("not ready after the permission was restored: %v", err)
		}
	})
}

// Not every authorizer lists its rules, and the rules review itself may be forbidden.
func TestUnlistedPermissionsAreCheckedIndividually(t *testing.T) {
	t.Parallel()
	permissions, err := RequiredPermissions(ComponentDispatcher)
	if err != nil {
		t.Fatal(err)
	}
	for name, list := range map[string]*fakeRulesReviews{
		"no rules":    {fakeAuthorizer: &fakeAuthorizer{}},
		"not allowed": {fakeAuthorizer: &fakeAuthorizer{err: errors.New("forbidden")}, rules: rulesGranting(permissions)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			reviews := &fakeAuthorizer{}
			own := NewPermissionChecker(reviews, list, logr.Discard(), []string{"a"}, permissions, nil)
			if !own.CheckAll(t.Context()) || reviews.calls != len(permissions) || !slices.Equal(list.namespaces, []string{"a"}) {
				t.Errorf("got %d access reviews for %d permissions, and rules reviews in %q", reviews.calls, len(permissions), list.namespaces)
			}
		})
	}
}

func TestEmbeddedRolesMatchInstalledRoles(t *testing.T) {
	t.Parallel()
	for _, part := range []string{ComponentWorkItem, ComponentDispatcher, ComponentCallers} {
		installed, err := os.ReadFile(filepath.Join("..", "..", "..", "config", "rbac", part, "role.yaml"))
		if err != nil {
			t.Fatal(err)
		}
		if own, err := roles.ReadFile("roles/" + part + ".yaml"); err != nil || string(own) != string(installed) {
			t.Errorf("embedded role %s differs from the installed role (%v): run make manifests", part, err)
		}
	}
	permissions, err := RequiredPermissions(ComponentCallers)
	if err != nil {
		t.Fatal(err)
	}
	if want := (Permission{Verb: "list", Group: "discovery.k8s.io", Resource: "endpointslices", Name: "kubernetes"}); !slices.Contains(permissions, want) {
		t.Errorf("permissions %v do not include %s", permissions, want)
	}
}
