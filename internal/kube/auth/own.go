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
	// askAgain is the pause before the API server is asked again for missing rights.
	askAgain = 5 * time.Second
	// lookAgain is the shortest pause before it is asked whether the others are still there. The longest
	// one is half as long again, so that replicas that started together do not ask together.
	lookAgain = 5 * time.Minute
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
	// needed has the rights that this process needs, by namespace.
	needed map[string][]Right

	mu sync.Mutex
	// asked tells that the API server has answered for every right at least once.
	asked bool
	// namespaces are the namespaces that this process watches.
	namespaces []string
	// missing has the rights that this process does not have yet, by namespace.
	missing map[string][]Right
	// told has the missing rights that were logged last, by namespace.
	told map[string]string
}

// NewOwn returns an Own for rights that this process needs in each of these namespaces, or in
// all namespaces if there are none, and for rights that it needs everywhere: in the whole
// cluster.
func NewOwn(reviews SelfReviews, rules SelfRules, log logr.Logger, namespaces []string, rights, everywhere []Right) *Own {
	if len(namespaces) == 0 {
		namespaces = []string{metav1.NamespaceAll}
	}
	needed := map[string][]Right{metav1.NamespaceAll: everywhere}
	for _, namespace := range namespaces {
		needed[namespace] = slices.Concat(needed[namespace], rights)
	}
	return &Own{
		reviews: reviews, rules: rules, log: log, namespaces: namespaces,
		needed: needed, missing: maps.Clone(needed), told: map[string]string{},
	}
}

// Watch asks until ctx ends: soon for rights that are missing, and now and then for all of them.
func (o *Own) Watch(ctx context.Context) {
	again, look := time.NewTimer(0), time.NewTimer(wait.Jitter(lookAgain, 0.5))
	defer again.Stop()
	defer look.Stop()
	for {
		var complete bool
		select {
		case <-ctx.Done():
			return
		case <-again.C:
			complete = o.Ask(ctx)
		case <-look.C:
			complete = o.Look(ctx)
			look.Reset(wait.Jitter(lookAgain, 0.5))
		}
		if again.Stop(); !complete {
			again.Reset(askAgain)
		}
	}
}

// Ask asks once for every right that is known to be missing. It returns whether all rights are there, and
// logs what has changed.
func (o *Own) Ask(ctx context.Context) (complete bool) {
	o.mu.Lock()
	wanted := maps.Clone(o.missing)
	o.mu.Unlock()
	return o.ask(ctx, wanted)
}

// Look does the same for every right, in case one was taken away. While that is not so, it makes one request
// for each namespace.
func (o *Own) Look(ctx context.Context) (complete bool) {
	wanted := map[string][]Right{}
	for namespace, rights := range o.needed {
		wanted[namespace] = o.unlisted(ctx, namespace, rights)
	}
	return o.ask(ctx, wanted)
}

// unlisted returns the rights that no rule gives to this process. It may have them all the same: not every
// authorizer lists its rules.
func (o *Own) unlisted(ctx context.Context, namespace string, rights []Right) []Right {
	if len(rights) == 0 {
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
		return rights
	}
	return slices.DeleteFunc(slices.Clone(rights), func(right Right) bool {
		return slices.ContainsFunc(review.Status.ResourceRules, right.listed)
	})
}

// ask asks for these rights, by namespace.
func (o *Own) ask(ctx context.Context, wanted map[string][]Right) (complete bool) {
	complete = true
	for namespace, rights := range wanted {
		missing, err := o.review(ctx, namespace, rights)
		if err != nil {
			o.log.V(1).Info("Could not ask the API server for the rights of this process, trying again", "cause", err.Error())
			return false
		}
		complete = complete && len(missing) == 0
		o.note(namespace, missing)
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	o.asked = true
	return complete
}

// review returns the rights that this process does not have.
func (o *Own) review(ctx context.Context, namespace string, rights []Right) (missing []Right, err error) {
	for _, right := range rights {
		ctx, stop := context.WithTimeout(ctx, reviewTimeout)
		resource, subresource, _ := strings.Cut(right.Resource, "/")
		review, err := o.reviews.Create(ctx, &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{
			ResourceAttributes: &authorizationv1.ResourceAttributes{
				Namespace: namespace, Verb: right.Verb, Group: right.Group, Resource: resource, Subresource: subresource, Name: right.Name,
			},
		}}, metav1.CreateOptions{})
		stop()
		if err != nil {
			return nil, fmt.Errorf("asking for the right to %s: %w", right, err)
		}
		if !review.Status.Allowed {
			missing = append(missing, right)
		}
	}
	return missing, nil
}

func (o *Own) note(namespace string, missing []Right) {
	metrics.MissingRights(namespace, len(missing))
	words := join(missing)
	o.mu.Lock()
	defer o.mu.Unlock()
	o.missing[namespace] = missing
	before := o.told[namespace]
	o.told[namespace] = words
	switch {
	case words == before:
	case words == "":
		o.log.Info("This process has the rights that were missing", "namespace", namespace)
	case slices.ContainsFunc(missing, Right.vital):
		o.log.Error(errNotAllowed, "Cannot work in a namespace: the namespace, a role or a role binding is missing", "namespace", namespace, "missing", words)
	default:
		o.log.Error(errNotAllowed, "Cannot do everything, because some rights are missing", "namespace", namespace, "missing", words)
	}
}

var errNotAllowed = errors.New("this process does not have all rights that it needs")

// Ready returns nil if this process can work in at least one namespace. So one broken namespace
// does not stop the work in the others. Otherwise the error lists the missing rights.
func (o *Own) Ready() error {
	o.mu.Lock()
	defer o.mu.Unlock()
	if !o.asked {
		return errors.New("the API server has not answered yet which rights this process has")
	}
	var lacking []string
	for _, namespace := range o.namespaces {
		missing := o.missing[namespace]
		if !slices.ContainsFunc(missing, Right.vital) {
			return nil
		}
		lacking = append(lacking, fmt.Sprintf("in namespace %q: %s", namespace, join(missing)))
	}
	slices.Sort(lacking)
	return fmt.Errorf("rights are missing %s", strings.Join(lacking, "; "))
}

// join lists rights in one line, sorted.
func join(rights []Right) string {
	words := make([]string, 0, len(rights))
	for _, right := range slices.SortedFunc(slices.Values(rights), func(a, b Right) int {
		return cmp.Or(cmp.Compare(a.Group, b.Group), cmp.Compare(a.Resource, b.Resource), cmp.Compare(a.Verb, b.Verb))
	}) {
		words = append(words, right.String())
	}
	return strings.Join(words, ", ")
}
