// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package auth authenticates and authorizes HTTP requests through the API server, using a TokenReview for the bearer
// token and a SubjectAccessReview for the user. Results are not cached, so revoking a token or permission takes effect
// immediately. A request with an invalid token also causes a TokenReview. API Priority and Fairness limits that load on the
// API server.
//
// It also checks the permissions of this process itself; see PermissionChecker.
package auth

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	authenticationclient "k8s.io/client-go/kubernetes/typed/authentication/v1"
	authorizationclient "k8s.io/client-go/kubernetes/typed/authorization/v1"
	"k8s.io/client-go/rest"
)

// reviewTimeout limits each review request to the API server.
const reviewTimeout = 10 * time.Second

var (
	// ErrUnauthenticated means that a request has no bearer token that the API server accepts.
	ErrUnauthenticated = errors.New("a valid bearer token is required")
	// ErrForbidden means that the caller is not authorized for the request.
	ErrForbidden = errors.New("permission denied")
)

// TokenReviews is a client for TokenReviews.
type TokenReviews interface {
	Create(
		ctx context.Context, review *authenticationv1.TokenReview, opts metav1.CreateOptions,
	) (*authenticationv1.TokenReview, error)
}

// SubjectReviews is a client for SubjectAccessReviews.
type SubjectReviews interface {
	Create(
		ctx context.Context, review *authorizationv1.SubjectAccessReview, opts metav1.CreateOptions,
	) (*authorizationv1.SubjectAccessReview, error)
}

// Reviewer authenticates and authorizes callers through the API server. It is safe for concurrent use.
type Reviewer struct {
	tokens TokenReviews
	access SubjectReviews
}

// New returns a Reviewer that uses these clients.
func New(tokens TokenReviews, access SubjectReviews) *Reviewer {
	return &Reviewer{tokens: tokens, access: access}
}

// NewForConfig returns a Reviewer for the cluster that cfg points to.
func NewForConfig(cfg *rest.Config, c *http.Client) (*Reviewer, error) {
	tokens, err := authenticationclient.NewForConfigAndClient(cfg, c)
	if err != nil {
		return nil, fmt.Errorf("creating the token review client: %w", err)
	}
	access, err := authorizationclient.NewForConfigAndClient(cfg, c)
	if err != nil {
		return nil, fmt.Errorf("creating the access review client: %w", err)
	}
	return New(tokens.TokenReviews(), access.SubjectAccessReviews()), nil
}

// Authenticate returns the user who sent req. The error is ErrUnauthenticated unless the review itself failed.
func (r *Reviewer) Authenticate(ctx context.Context, req *http.Request) (authenticationv1.UserInfo, error) {
	token := bearerToken(req)
	if token == "" {
		return authenticationv1.UserInfo{}, ErrUnauthenticated
	}
	ctx, stop := context.WithTimeout(ctx, reviewTimeout)
	defer stop()
	review, err := r.tokens.Create(ctx, &authenticationv1.TokenReview{
		Spec: authenticationv1.TokenReviewSpec{Token: token},
	}, metav1.CreateOptions{})
	if err != nil {
		return authenticationv1.UserInfo{}, fmt.Errorf("reviewing a token: %w", err)
	}
	if !review.Status.Authenticated {
		return authenticationv1.UserInfo{}, ErrUnauthenticated
	}
	return review.Status.User, nil
}

// bearerToken returns the bearer token of req (RFC 6750, section 2.1), or "" if there is none.
func bearerToken(req *http.Request) string {
	scheme, token, found := strings.Cut(req.Header.Get("Authorization"), " ")
	if !found || !strings.EqualFold(scheme, "Bearer") {
		return ""
	}
	return strings.TrimSpace(token)
}

// Attributes describes the action to authorize. Exactly one of Resource and Path is set.
type Attributes struct {
	// Resource is set for a resource request.
	Resource *authorizationv1.ResourceAttributes
	// Path is set for a non-resource request.
	Path *authorizationv1.NonResourceAttributes
}

// Authorize checks that user may perform the action. The error is ErrForbidden unless the review itself failed.
func (r *Reviewer) Authorize(ctx context.Context, user authenticationv1.UserInfo, attrs Attributes) error {
	ctx, stop := context.WithTimeout(ctx, reviewTimeout)
	defer stop()
	extra := map[string]authorizationv1.ExtraValue{}
	for key, values := range user.Extra {
		extra[key] = authorizationv1.ExtraValue(values)
	}
	review, err := r.access.Create(ctx, &authorizationv1.SubjectAccessReview{
		Spec: authorizationv1.SubjectAccessReviewSpec{
			User: user.Username, UID: user.UID, Groups: user.Groups, Extra: extra,
			ResourceAttributes: attrs.Resource, NonResourceAttributes: attrs.Path,
		},
	}, metav1.CreateOptions{})
	if err != nil {
		return fmt.Errorf("reviewing access: %w", err)
	}
	if !review.Status.Allowed {
		return ErrForbidden
	}
	return nil
}
