// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/go-logr/logr"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

const (
	// missingRetryInterval is how often missing permissions are checked again.
	missingRetryInterval = 5 * time.Second
	// recheckInterval is the minimum interval between checks of all permissions. Up to 50% jitter is added so that
	// replicas that started together do not check at the same time.
	recheckInterval = 5 * time.Minute
)

// SelfReviews is a client for SelfSubjectAccessReviews.
type SelfReviews interface {
	Create(
		ctx context.Context, review *authorizationv1.SelfSubjectAccessReview, opts metav1.CreateOptions,
	) (*authorizationv1.SelfSubjectAccessReview, error)
}

// SelfRules is a client for SelfSubjectRulesReviews.
type SelfRules interface {
	Create(
		ctx context.Context, review *authorizationv1.SelfSubjectRulesReview, opts metav1.CreateOptions,
	) (*authorizationv1.SelfSubjectRulesReview, error)
}

// PermissionChecker checks that this process has the permissions it needs in every watched namespace. It is safe for concurrent use.
type PermissionChecker struct {
	reviews SelfReviews
	rules   SelfRules
	log     logr.Logger
	// required holds the required permissions by namespace.
	required map[string][]Permission

	mu sync.Mutex
	// checked is true once every permission has been checked at least once.
	checked bool
	// namespaces are the watched namespaces.
	namespaces []string
	// missing holds the missing permissions by namespace.
	missing map[string][]Permission
	// lastLogged holds the most recently logged list of missing permissions by namespace.
	lastLogged map[string]string
}

// NewPermissionChecker returns a checker that requires the namespaced permissions in each of namespaces (in all namespaces if there are
// none) and the clusterWide permissions at cluster scope.
func NewPermissionChecker(
	reviews SelfReviews, rules SelfRules, log logr.Logger, namespaces []string, namespaced, clusterWide []Permission,
) *PermissionChecker {
	if len(namespaces) == 0 {
		namespaces = []string{metav1.NamespaceAll}
	}
	required := map[string][]Permission{metav1.NamespaceAll: clusterWide}
	for _, namespace := range namespaces {
		required[namespace] = slices.Concat(required[namespace], namespaced)
	}
	return &PermissionChecker{
		reviews: reviews, rules: rules, log: log, namespaces: namespaces,
		required: required, missing: maps.Clone(required), lastLogged: map[string]string{},
	}
}

// Watch checks permissions until ctx is done: missing ones frequently, and all of them periodically.
func (o *PermissionChecker) Watch(ctx context.Context) {
	retry := time.NewTimer(0)
	recheck := time.NewTimer(wait.Jitter(recheckInterval, 0.5))
	defer retry.Stop()
	defer recheck.Stop()
	for {
		var complete bool
		select {
		case <-ctx.Done():
			return
		case <-retry.C:
			complete = o.CheckMissing(ctx)
		case <-recheck.C:
			complete = o.CheckAll(ctx)
			recheck.Reset(wait.Jitter(recheckInterval, 0.5))
		}
		retry.Stop()
		if !complete {
			retry.Reset(missingRetryInterval)
		}
	}
}

// CheckMissing checks the permissions known to be missing and logs any change. It reports whether all permissions are
// now granted.
func (o *PermissionChecker) CheckMissing(ctx context.Context) (complete bool) {
	o.mu.Lock()
	toCheck := maps.Clone(o.missing)
	o.mu.Unlock()
	return o.check(ctx, toCheck)
}

// CheckAll is like CheckMissing but checks every permission, to detect revocations. As long as the rules grant them
// all, it needs only one request per namespace.
func (o *PermissionChecker) CheckAll(ctx context.Context) (complete bool) {
	toCheck := map[string][]Permission{}
	for namespace, permissions := range o.required {
		toCheck[namespace] = o.filterUnlisted(ctx, namespace, permissions)
	}
	return o.check(ctx, toCheck)
}

// filterUnlisted returns the permissions that no listed rule grants. The process may still have them, because not every
// authorizer lists its rules.
func (o *PermissionChecker) filterUnlisted(ctx context.Context, namespace string, permissions []Permission) []Permission {
	if len(permissions) == 0 {
		return nil
	}
	if namespace == metav1.NamespaceAll {
		// A rules review requires a namespace. Use one in which only cluster-wide bindings are expected to apply.
		namespace = "kube-node-lease"
	}
	ctx, stop := context.WithTimeout(ctx, reviewTimeout)
	defer stop()
	request := &authorizationv1.SelfSubjectRulesReview{Spec: authorizationv1.SelfSubjectRulesReviewSpec{Namespace: namespace}}
	review, err := o.rules.Create(ctx, request, metav1.CreateOptions{})
	if err != nil {
		return permissions
	}
	return slices.DeleteFunc(slices.Clone(permissions), func(permission Permission) bool {
		return slices.ContainsFunc(review.Status.ResourceRules, permission.isGrantedBy)
	})
}

// check reviews the given permissions, keyed by namespace, and records the missing ones.
func (o *PermissionChecker) check(ctx context.Context, toCheck map[string][]Permission) (complete bool) {
	complete = true
	for namespace, permissions := range toCheck {
		missing, err := o.findMissing(ctx, namespace, permissions)
		if err != nil {
			o.log.V(1).Info("Failed to check RBAC permissions, retrying", "cause", err.Error())
			return false
		}
		if len(missing) > 0 {
			complete = false
		}
		o.recordMissing(namespace, missing)
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	o.checked = true
	return complete
}

// findMissing returns the permissions that the API server denies.
func (o *PermissionChecker) findMissing(
	ctx context.Context, namespace string, permissions []Permission,
) (missing []Permission, err error) {
	for _, permission := range permissions {
		ctx, stop := context.WithTimeout(ctx, reviewTimeout)
		resource, subresource, _ := strings.Cut(permission.Resource, "/")
		request := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{
			ResourceAttributes: &authorizationv1.ResourceAttributes{
				Namespace:   namespace,
				Verb:        permission.Verb,
				Group:       permission.Group,
				Resource:    resource,
				Subresource: subresource,
				Name:        permission.Name,
			},
		}}
		review, err := o.reviews.Create(ctx, request, metav1.CreateOptions{})
		stop()
		if err != nil {
			return nil, fmt.Errorf("checking the permission to %s: %w", permission, err)
		}
		if !review.Status.Allowed {
			missing = append(missing, permission)
		}
	}
	return missing, nil
}

func (o *PermissionChecker) recordMissing(namespace string, missing []Permission) {
	metrics.SetMissingPermissions(namespace, len(missing))
	summary := formatPermissions(missing)
	o.mu.Lock()
	defer o.mu.Unlock()
	o.missing[namespace] = missing
	previous := o.lastLogged[namespace]
	o.lastLogged[namespace] = summary
	if summary == previous {
		return
	}
	switch {
	case summary == "":
		o.log.Info("Missing RBAC permissions were granted", "namespace", namespace)
	case slices.ContainsFunc(missing, Permission.isEssential):
		o.log.Error(errMissingPermissions,
			"Cannot reconcile namespace: the namespace, a role or a role binding is missing", "namespace", namespace, "missing", summary)
	default:
		o.log.Error(errMissingPermissions,
			"Some features are unavailable because RBAC permissions are missing", "namespace", namespace, "missing", summary)
	}
}

var errMissingPermissions = errors.New("required RBAC permissions are missing")

// Ready returns nil if this process can work in at least one namespace, so that one misconfigured namespace does not
// block the others. Otherwise the error lists the missing permissions.
func (o *PermissionChecker) Ready() error {
	o.mu.Lock()
	defer o.mu.Unlock()
	if !o.checked {
		return errors.New("the RBAC permission check has not completed yet")
	}
	var problems []string
	for _, namespace := range o.namespaces {
		missing := o.missing[namespace]
		if !slices.ContainsFunc(missing, Permission.isEssential) {
			return nil
		}
		problems = append(problems, fmt.Sprintf("in namespace %q: %s", namespace, formatPermissions(missing)))
	}
	slices.Sort(problems)
	return fmt.Errorf("missing RBAC permissions %s", strings.Join(problems, "; "))
}

// formatPermissions returns a sorted, comma-separated list.
func formatPermissions(permissions []Permission) string {
	sorted := slices.SortedFunc(slices.Values(permissions), func(a, b Permission) int {
		return cmp.Or(cmp.Compare(a.Group, b.Group), cmp.Compare(a.Resource, b.Resource), cmp.Compare(a.Verb, b.Verb))
	})
	names := make([]string, 0, len(permissions))
	for _, permission := range sorted {
		names = append(names, permission.String())
	}
	return strings.Join(names, ", ")
}
