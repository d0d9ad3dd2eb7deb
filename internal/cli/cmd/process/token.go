// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package process

import (
	"context"
	"fmt"
	"net/http"
	"strings"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

// tokenLifetimeSeconds is the lifetime of a requested ServiceAccount token. It is the minimum that the API server
// allows.
const tokenLifetimeSeconds = 600

// token returns the bearer token that authenticates the caller to the operator.
func (c *triggerClient) token(ctx context.Context) (string, error) {
	if c.serviceAccount != "" {
		return c.requestServiceAccountToken(ctx)
	}
	config, err := c.factory.RESTConfig()
	if err != nil {
		return "", err
	}
	if config.Impersonate.UserName != "" {
		return "", cmdutil.UsageErrorf("this command does not support impersonation (--as); use --service-account instead")
	}
	token, err := extractBearerToken(config)
	if err != nil {
		return "", fmt.Errorf("getting your token: %w", err)
	}
	if token == "" {
		return "", cmdutil.UsageErrorf(
			"your kubeconfig has no bearer token, and a client certificate cannot be forwarded to the operator; " +
				"use --service-account NAME with a ServiceAccount that can use the trigger API")
	}
	return token, nil
}

// requestServiceAccountToken requests a token through the TokenRequest API.
func (c *triggerClient) requestServiceAccountToken(ctx context.Context) (string, error) {
	api, namespace, err := c.factory.ClientAndNamespace()
	if err != nil {
		return "", err
	}
	account := &corev1.ServiceAccount{Namespace: namespace, Name: c.serviceAccount}
	request := &authenticationv1.TokenRequest{
		Spec: authenticationv1.TokenRequestSpec{ExpirationSeconds: new(int64(tokenLifetimeSeconds))},
	}
	if err := api.SubResource("token").Create(ctx, account, request); err != nil {
		return "", fmt.Errorf("requesting a token for ServiceAccount %s: %w", c.serviceAccount, err)
	}
	return request.Status.Token, nil
}

// authRecorder is a transport that records the Authorization header and sends nothing.
type authRecorder struct{ authorization string }

// RoundTrip implements http.RoundTripper.
func (r *authRecorder) RoundTrip(req *http.Request) (*http.Response, error) {
	r.authorization = req.Header.Get("Authorization")
	return &http.Response{StatusCode: http.StatusOK, Body: http.NoBody, Request: req}, nil
}

// extractBearerToken returns the token that a client with this configuration would send, or "" if there is none. The
// token may come from an exec plugin, so client-go's own wrappers add it to a request that is never sent.
func extractBearerToken(config *rest.Config) (string, error) {
	last := &authRecorder{}
	client, err := rest.HTTPWrappersForConfig(config, last)
	if err != nil {
		return "", err
	}
	req, err := http.NewRequest(http.MethodGet, "https://nowhere.invalid/", http.NoBody) //nolint:noctx // The request is never sent.
	if err != nil {
		return "", err
	}
	resp, err := client.RoundTrip(req)
	if err != nil {
		return "", err
	}
	_ = resp.Body.Close()
	if token, ok := strings.CutPrefix(last.authorization, "Bearer "); ok {
		return token, nil
	}
	return "", nil
}
