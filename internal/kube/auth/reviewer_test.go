// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const secretToken = "eyJhbGciOi.secret"

type fakeTokenReviews struct{ err error }

func (f fakeTokenReviews) Create(_ context.Context, review *authenticationv1.TokenReview, _ metav1.CreateOptions) (*authenticationv1.TokenReview, error) {
	review.Status.Authenticated = review.Spec.Token == secretToken
	review.Status.User = authenticationv1.UserInfo{
		Username: "prometheus", Groups: []string{"scrapers"}, Extra: map[string]authenticationv1.ExtraValue{"pod": {"p-1"}},
	}
	return review, f.err
}

type fakeAccessReviews struct {
	lastSpec *authorizationv1.SubjectAccessReviewSpec
	err      error
	path     string
}

func (f *fakeAccessReviews) Create(_ context.Context, review *authorizationv1.SubjectAccessReview, _ metav1.CreateOptions) (*authorizationv1.SubjectAccessReview, error) {
	f.lastSpec = &review.Spec
	review.Status.Allowed = review.Spec.NonResourceAttributes != nil && review.Spec.NonResourceAttributes.Path == f.path
	return review, f.err
}

func TestMetricsFilterRequiresAuthorization(t *testing.T) {
	t.Parallel()
	down := errors.New("API server unavailable")
	for name, c := range map[string]struct {
		header    string
		tokens    fakeTokenReviews
		access    fakeAccessReviews
		want      int
		challenge string
	}{
		"authorized":                   {header: "Bearer " + secretToken, access: fakeAccessReviews{path: "/metrics"}, want: 200},
		"lowercase scheme":             {header: "bearer " + secretToken, access: fakeAccessReviews{path: "/metrics"}, want: 200},
		"no token":                     {want: 401, challenge: "Bearer"},
		"another scheme":               {header: "Basic " + secretToken, want: 401, challenge: "Bearer"},
		"an empty token":               {header: "Bearer  ", want: 401, challenge: "Bearer"},
		"an unknown token":             {header: "Bearer other", access: fakeAccessReviews{path: "/metrics"}, want: 401, challenge: "Bearer"},
		"authorized for another path":  {header: "Bearer " + secretToken, access: fakeAccessReviews{path: "/debug"}, want: 403},
		"TokenReview fails":            {header: "Bearer " + secretToken, tokens: fakeTokenReviews{err: down}, want: 500},
		"SubjectAccessReview fails":    {header: "Bearer " + secretToken, access: fakeAccessReviews{err: down, path: "/metrics"}, want: 500},
		"review error is not a denial": {header: "Bearer " + secretToken, access: fakeAccessReviews{err: down}, want: 500},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			handler, err := New(c.tokens, &c.access).filter(logr.Discard(), http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				w.WriteHeader(http.StatusOK)
			}))
			if err != nil {
				t.Fatal(err)
			}
			req := httptest.NewRequest(http.MethodGet, "/metrics", http.NoBody)
			if c.header != "" {
				req.Header.Set("Authorization", c.header)
			}
			response := httptest.NewRecorder()
			handler.ServeHTTP(response, req)
			if response.Code != c.want || response.Header().Get("WWW-Authenticate") != c.challenge {
				t.Errorf("got status %d and challenge %q, want %d and %q", response.Code, response.Header().Get("WWW-Authenticate"), c.want, c.challenge)
			}
			if strings.Contains(response.Body.String(), secretToken) {
				t.Error("response leaks the token")
			}
		})
	}
}

func TestAuthorizeSendsFullUserInfo(t *testing.T) {
	t.Parallel()
	r := &fakeAccessReviews{}
	reviewer := New(fakeTokenReviews{}, r)
	req := httptest.NewRequest(http.MethodPost, "/", http.NoBody)
	req.Header.Set("Authorization", "Bearer "+secretToken)
	user, err := reviewer.Authenticate(t.Context(), req)
	if err != nil {
		t.Fatal(err)
	}
	wanted := Attributes{Resource: &authorizationv1.ResourceAttributes{Namespace: "ops", Verb: "create", Group: "workitem.dev", Resource: "overduepasses"}}
	if err := reviewer.Authorize(t.Context(), user, wanted); !errors.Is(err, ErrForbidden) {
		t.Errorf("got %v, want ErrForbidden", err)
	}
	if r.lastSpec.User != "prometheus" || r.lastSpec.Groups[0] != "scrapers" || r.lastSpec.Extra["pod"][0] != "p-1" || r.lastSpec.ResourceAttributes.Namespace != "ops" {
		t.Errorf("unexpected review spec %+v", r.lastSpec)
	}
}
