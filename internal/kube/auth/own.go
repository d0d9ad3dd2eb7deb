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
	// missingRetryInterval is the pause before the API server is asked again for missing rights.
	missingRetryInterval = 5 * time.Second
	// recheckInterval is the shortest pause before it is asked whether the others are still there. The longest
	// one is half as long again, so that replicas that started together do not ask together.
	recheckInterval = 5 * time.Minute
)

// SelfReviews asks the API server whether this process has a right.
type SelfReviews interface {
	Create(ctx context.Context, review *authorizationv1.SelfSubjectAccessReview, opts metav1.CreateOptions) (*authorizationv1.SelfSubjectAccessReview, error)
}

// SelfRules asks the API server for the rules that give this process its rights in a namespace.
type SelfRules interface {
	Create(ctx context.Context, review *authorizationv1.SelfSubjectRulesReview, opts metav1.CreateOptions) (*authorizationv1.SelfSubjectRulesReview, error)
}

// Own checks whether this process has every right that it needs, in every namespace that it
// watches. Its methods are safe for concurrent use.
type Own struct {
	reviews SelfReviews
	rules   SelfRules
	log     logr.Logger
	// required has the rights that this process needs, by namespace.
	required map[string][]Right

	mu sync.Mutex
	// checked tells that the API server has answered for every right at least once.
	checked bool
	// namespaces are the namespaces that this process watches.
	namespaces []string
	// missing has the rights that this process does not have yet, by namespace.
	missing map[string][]Right
	// lastLogged has the missing rights that were logged last, by namespace.
	lastLogged map[string]string
}

// NewOwn returns an Own for rights that this process needs in each of these namespaces, or in
// all namespaces if there are none, and for rights that it needs everywhere: in the whole
// cluster.
func NewOwn(reviews SelfReviews, rules SelfRules, log logr.Logger, namespaces []string, namespaced, clusterWide []Right) *Own {
	if len(namespaces) == 0 {
		namespaces = []string{metav1.NamespaceAll}
	}
	required := map[string][]Right{metav1.NamespaceAll: clusterWide}
	for _, namespace := range namespaces {
		required[namespace] = slices.Concat(required[namespace], namespaced)
	}
	return &Own{
		reviews: reviews, rules: rules, log: log, namespaces: namespaces,
		required: required, missing: maps.Clone(required), lastLogged: map[string]string{},
	}
}

// Watch asks until ctx ends: soon for rights that are missing, and now and then for all of them.
func (o *Own) Watch(ctx context.Context) {
	retry, recheck := time.NewTimer(0), time.NewTimer(wait.Jitter(recheckInterval, 0.5))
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
		if retry.Stop(); !complete {
			retry.Reset(missingRetryInterval)
		}
	}
}

// CheckMissing asks once for every right that is known to be missing. It returns whether all rights are there, and
// logs what has changed.
func (o *Own) CheckMissing(ctx context.Context) (complete bool) {
	o.mu.Lock()
	toCheck := maps.Clone(o.missing)
	o.mu.Unlock()
	return o.check(ctx, toCheck)
}

// CheckAll does the same for every right, in case one was taken away. While that is not so, it makes one request
// for each namespace.
func (o *Own) CheckAll(ctx context.Context) (complete bool) {
	toCheck := map[string][]Right{}
	for namespace, permissions := range o.required {
		toCheck[namespace] = o.filterUnlisted(ctx, namespace, permissions)
	}
	return o.check(ctx, toCheck)
}

// filterUnlisted returns the rights that no rule gives to this process. It may have them all the same: not every
// authorizer lists its rules.
func (o *Own) filterUnlisted(ctx context.Context, namespace string, permissions []Right) []Right {
	if len(permissions) == 0 {
		return nil
	}
	if namespace == metav1.NamespaceAll {
		// There are no rules without a namespace. Nobody gives a right in this one alone.
		namespace = "kube-node-lease"
	}
	ctx, stop := context.WithTimeout(ctx, reviewTimeout)
	defer stop()
	review, err := o.rules.Create(ctx, &authorizationv1.SelfSubjectRulesReview{Spec: authorizationv1.SelfSubjectRulesReviewSpec{Namespace: namespace}}, metav1.CreateOptions{})
	if err != nil {
		return permissions
	}
	return slices.DeleteFunc(slices.Clone(permissions), func(permission Right) bool {
		return slices.ContainsFunc(review.Status.ResourceRules, permission.isGrantedBy)
	})
}

// check asks for these rights, by namespace.
func (o *Own) check(ctx context.Context, toCheck map[string][]Right) (complete bool) {
	complete = true
	for namespace, permissions := range toCheck {
		missing, err := o.findMissing(ctx, namespace, permissions)
		if err != nil {
			o.log.V(1).Info("Could not ask the API server for the rights of this process, trying again", "cause", err.Error())
			return false
		}
		complete = complete && len(missing) == 0
		o.recordMissing(namespace, missing)
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	o.checked = true
	return complete
}

// findMissing returns the rights that this process does not have.
func (o *Own) findMissing(ctx context.Context, namespace string, permissions []Right) (missing []Right, err error) {
	for _, permission := range permissions {
		ctx, stop := context.WithTimeout(ctx, reviewTimeout)
		resource, subresource, _ := strings.Cut(permission.Resource, "/")
		review, err := o.reviews.Create(ctx, &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{
			ResourceAttributes: &authorizationv1.ResourceAttributes{
				Namespace: namespace, Verb: permission.Verb, Group: permission.Group, Resource: resource, Subresource: subresource, Name: permission.Name,
			},
		}}, metav1.CreateOptions{})
		stop()
		if err != nil {
			return nil, fmt.Errorf("asking for the right to %s: %w", permission, err)
		}
		if !review.Status.Allowed {
			missing = append(missing, permission)
		}
	}
	return missing, nil
}

func (o *Own) recordMissing(namespace string, missing []Right) {
	metrics.MissingRights(namespace, len(missing))
	summary := formatPermissions(missing)
	o.mu.Lock()
	defer o.mu.Unlock()
	o.missing[namespace] = missing
	previous := o.lastLogged[namespace]
	o.lastLogged[namespace] = summary
	switch {
	case summary == previous:
	case summary == "":
		o.log.Info("This process has the rights that were missing", "namespace", namespace)
	case slices.ContainsFunc(missing, Right.isEssential):
		o.log.Error(errMissingPermissions, "Cannot work in a namespace: the namespace, a role or a role binding is missing", "namespace", namespace, "missing", summary)
	default:
		o.log.Error(errMissingPermissions, "Cannot do everything, because some rights are missing", "namespace", namespace, "missing", summary)
	}
}

var errMissingPermissions = errors.New("this process does not have all rights that it needs")

// Ready returns nil if this process can work in at least one namespace. So one broken namespace
// does not stop the work in the others. Otherwise the error lists the missing rights.
func (o *Own) Ready() error {
	o.mu.Lock()
	defer o.mu.Unlock()
	if !o.checked {
		return errors.New("the API server has not answered yet which rights this process has")
	}
	var problems []string
	for _, namespace := range o.namespaces {
		missing := o.missing[namespace]
		if !slices.ContainsFunc(missing, Right.isEssential) {
			return nil
		}
		problems = append(problems, fmt.Sprintf("in namespace %q: %s", namespace, formatPermissions(missing)))
	}
	slices.Sort(problems)
	return fmt.Errorf("rights are missing %s", strings.Join(problems, "; "))
}

// formatPermissions lists rights in one line, sorted.
func formatPermissions(permissions []Right) string {
	names := make([]string, 0, len(permissions))
	for _, permission := range slices.SortedFunc(slices.Values(permissions), func(a, b Right) int {
		return cmp.Or(cmp.Compare(a.Group, b.Group), cmp.Compare(a.Resource, b.Resource), cmp.Compare(a.Verb, b.Verb))
	}) {
		names = append(names, permission.String())
	}
	return strings.Join(names, ", ")
}
