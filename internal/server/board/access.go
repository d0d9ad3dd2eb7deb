// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube/auth"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
)

const (
	itemsResource     = "workitems"
	schedulesResource = "workitemschedules"
	// accessTTL is how long a user can still read, and see buttons, after losing a role. Each write is checked without the cache.
	accessTTL = 30 * time.Second
	// maxConcurrentReviews limits the access reviews that one request runs at the same time.
	maxConcurrentReviews = 16
)

// authorizer checks the permissions of users with SubjectAccessReviews.
type authorizer struct {
	reviewer *auth.Reviewer
	// cache maps a decisionKey to whether the request is allowed. It also holds editingKey, providersKey and each noAccessKey.
	cache *cache.Expiring
}

// decisionKey identifies a cached decision on whether a user may apply a verb to a resource in a namespace.
type decisionKey struct {
	// user is a hash of the name and the groups.
	user                      [sha256.Size]byte
	verb, resource, namespace string
}

// isAllowed asks the API server whether a user may apply a verb, such as patch, to the object that key names. A key without a
// name stands for all objects in its namespace, and an empty key for all objects in the cluster. A denial is not an error.
func (a *authorizer) isAllowed(
	ctx context.Context, user *signin.User, verb, resource string, key client.ObjectKey,
) (bool, error) {
	subject := authenticationv1.UserInfo{Username: user.Name, Groups: user.Groups}
	request := &authorizationv1.ResourceAttributes{
		Group: v1alpha1.GroupVersion.Group, Resource: resource, Verb: verb, Namespace: key.Namespace, Name: key.Name,
	}
	err := a.reviewer.Authorize(ctx, subject, auth.Attributes{Resource: request})
	if errors.Is(err, auth.ErrForbidden) {
		return false, nil
	}
	return err == nil, err
}

// isAllowedCached is isAllowed for all objects in key.namespace. It caches the decision, even a denial, for accessTTL.
// key.user must be the hash of the same user.
func (a *authorizer) isAllowedCached(ctx context.Context, user *signin.User, key decisionKey) (bool, error) {
	if cached, ok := a.cache.Get(key); ok {
		return cached == true, nil
	}
	isAllowed, err := a.isAllowed(ctx, user, key.verb, key.resource, client.ObjectKey{Namespace: key.namespace})
	if err != nil {
		return false, err
	}
	a.cache.Set(key, isAllowed, accessTTL)
	return isAllowed, nil
}

// filterNamespaces returns the subset of namespaces in which a user may list a resource.
func (a *authorizer) filterNamespaces(
	ctx context.Context, user *signin.User, resource string, namespaces map[string]bool,
) (map[string]bool, error) {
	return a.filterByVerb(ctx, user, "list", resource, namespaces)
}

// filterByVerb returns the subset of namespaces in which a user may apply a verb to a resource. It checks the cluster-wide
// permission first, because that can save one access review for each namespace.
func (a *authorizer) filterByVerb(
	ctx context.Context, user *signin.User, verb, resource string, namespaces map[string]bool,
) (map[string]bool, error) {
	// Permissions depend on the groups as well as the name, so the cache key covers both.
	userHash := sha256.Sum256(fmt.Appendf(nil, "%q%q", user.Name, user.Groups))
	isAllowedEverywhere, err := a.isAllowedCached(ctx, user, decisionKey{user: userHash, verb: verb, resource: resource, namespace: metav1.NamespaceAll})
	if err != nil {
		return nil, err
	}
	if isAllowedEverywhere {
		return namespaces, nil
	}

	var mu sync.Mutex // Guards allowed.
	allowed := map[string]bool{}
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(maxConcurrentReviews)
	for namespace := range namespaces {
		group.Go(func() error {
			isAllowed, err := a.isAllowedCached(ctx, user, decisionKey{user: userHash, verb: verb, resource: resource, namespace: namespace})
			if isAllowed {
				mu.Lock()
				defer mu.Unlock()
				allowed[namespace] = true
			}
			return err
		})
	}
	err = group.Wait()
	return allowed, err
}
