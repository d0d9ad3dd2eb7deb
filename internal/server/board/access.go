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
	// accessTTL is how long a user can still read after losing a role. Permissions to write are never cached.
	accessTTL = 30 * time.Second
	// maxConcurrentReviews is the limit for one page.
	maxConcurrentReviews = 16
)

// authorizer checks the permissions of users with SubjectAccessReviews.
type authorizer struct {
	reviewer *auth.Reviewer
	// cache maps a listKey to whether listing is allowed.
	cache *cache.Expiring
}

type listKey struct {
	// user is a hash of the name and the groups.
	user                [sha256.Size]byte
	resource, namespace string
}

// isAllowed reviews one request. An empty namespace in key means all namespaces.
func (a *authorizer) isAllowed(ctx context.Context, user *signin.User, verb, resource string, key client.ObjectKey) (bool, error) {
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

// filterNamespaces returns the set of the given namespaces in which a user may list a resource.
func (a *authorizer) filterNamespaces(
	ctx context.Context, user *signin.User, resource string, namespaces map[string]bool,
) (map[string]bool, error) {
	identity := sha256.Sum256(fmt.Appendf(nil, "%q%q", user.Name, user.Groups))
	canList := func(ctx context.Context, namespace string) (bool, error) {
		key := listKey{user: identity, resource: resource, namespace: namespace}
		if cached, ok := a.cache.Get(key); ok {
			return cached == true, nil
		}
		isAllowed, err := a.isAllowed(ctx, user, "list", resource, client.ObjectKey{Namespace: namespace})
		if err == nil {
			a.cache.Set(key, isAllowed, accessTTL)
		}
		return isAllowed, err
	}

	canListAll, err := canList(ctx, metav1.NamespaceAll)
	if err != nil {
		return nil, err
	}
	if canListAll {
		return namespaces, nil
	}

	var mu sync.Mutex
	allowed := map[string]bool{}
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(maxConcurrentReviews)
	for namespace := range namespaces {
		group.Go(func() error {
			isAllowed, err := canList(ctx, namespace)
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
