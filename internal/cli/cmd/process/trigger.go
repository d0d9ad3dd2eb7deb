// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package process

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/kube/apierror"
	"github.com/workitem-operator/workitem-operator/internal/server/trigger"
)

// maxResponseBytes limits the response size. It leaves room for the names of tens of thousands of items.
const maxResponseBytes = 8 << 20

// triggerClient calls the operator's trigger API.
type triggerClient struct {
	factory *cmdutil.Factory
	// service is the trigger's Service as namespace/name. If url is set, it is called directly instead, and caFile
	// optionally contains the CA for its certificate.
	service, url, caFile string
	// serviceAccount is the ServiceAccount to authenticate as; empty means the current user.
	serviceAccount string
}

func (c *triggerClient) addFlags(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringVar(&c.serviceAccount, "service-account", "",
		"authenticate as this ServiceAccount in the namespace, with a token that expires after 10 minutes")
	flags.StringVar(&c.service, "service", "workitem-system/workitem-operator-trigger",
		"the operator's trigger Service, as `namespace/name`")
	flags.StringVar(&c.url, "url", "",
		"connect directly to this `URL` instead of port forwarding, such as https://workitem-operator.example:9443")
	flags.StringVar(&c.caFile, "url-ca", "", "CA certificate `file` for verifying the server at --url; defaults to the system CAs")
	cmd.MarkFlagsMutuallyExclusive("service", "url")
	cmd.MarkFlagsMutuallyExclusive("service", "url-ca")
}

// process asks the operator to reconcile due items and returns the result.
func (c *triggerClient) process(ctx context.Context, query url.Values) (*trigger.Result, error) {
	token, err := c.token(ctx)
	if err != nil {
		return nil, err
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop() // Also stops port forwarding.
	base, config, err := c.resolveEndpoint(ctx)
	if err != nil {
		return nil, err
	}
	address := base.JoinPath(trigger.Path)
	address.RawQuery = query.Encode()
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, address.String(), http.NoBody)
	if err != nil {
		return nil, fmt.Errorf("building the trigger request: %w", err)
	}
	req.Header.Set("Authorization", "Bearer "+token)
	client := &http.Client{
		Transport: &http.Transport{TLSClientConfig: config, Proxy: http.ProxyFromEnvironment},
		// Do not follow redirects, so that the token is sent only to the intended address.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	resp, err := client.Do(req)
	if err != nil {
		return nil, fmt.Errorf("sending the trigger request: %w", err)
	}
	defer func() { _ = resp.Body.Close() }()
	result, err := parseResponse(resp, query.Get("namespace"))
	if missing, ok := errors.AsType[*apierror.PermissionError](err); ok && c.serviceAccount != "" {
		namespace, _ := c.factory.Namespace() // Already read successfully for the token request.
		missing.As = "system:serviceaccount:" + namespace + ":" + c.serviceAccount
	}
	return result, err
}

// parseResponse converts a response into a result or an error.
func parseResponse(resp *http.Response, namespace string) (*trigger.Result, error) {
	body, err := io.ReadAll(io.LimitReader(resp.Body, maxResponseBytes))
	if err != nil {
		return nil, fmt.Errorf("reading the operator's response: %w", err)
	}
	if resp.StatusCode == http.StatusOK {
		result := &trigger.Result{}
		if err := json.Unmarshal(body, result); err != nil {
			return nil, fmt.Errorf("decoding the operator's response: %w", err)
		}
		return result, nil
	}
	var problem struct{ Detail string }
	if err := json.Unmarshal(body, &problem); err != nil || problem.Detail == "" {
		return nil, fmt.Errorf("unexpected response %s; check that the address is the operator's trigger API", resp.Status)
	}
	switch resp.StatusCode {
	case http.StatusForbidden:
		return nil, &apierror.PermissionError{Verb: trigger.Verb, Resource: "workitems", Group: v1alpha1.GroupName, Namespace: namespace}
	case http.StatusUnauthorized:
		return nil, cmdutil.NewCredentialsError("the operator rejected your token: " + problem.Detail)
	}
	return nil, fmt.Errorf("the operator returned an error: %s", problem.Detail)
}

// resolveEndpoint returns the base URL and TLS configuration of the trigger API. Without --url, it starts port
// forwarding.
func (c *triggerClient) resolveEndpoint(ctx context.Context) (*url.URL, *tls.Config, error) {
	config := &tls.Config{MinVersion: tls.VersionTLS12}
	if c.url == "" {
		namespace, name, ok := strings.Cut(c.service, "/")
		if !ok || namespace == "" || name == "" {
			return nil, nil, cmdutil.UsageErrorf("invalid --service value %q: use namespace/name", c.service)
		}
		address, err := forwardPort(ctx, c.factory, types.NamespacedName{Namespace: namespace, Name: name})
		//nolint:gosec // The API server guarantees which pod is at the other end, and the pod's certificate may be self-signed.
		config.InsecureSkipVerify = true
		return &url.URL{Scheme: "https", Host: address}, config, err
	}
	base, err := url.Parse(c.url)
	if err != nil || base.Scheme != "https" || base.Host == "" {
		return nil, nil, cmdutil.UsageErrorf("invalid --url value %q: "+
			"use an HTTPS URL such as https://workitem-operator.example:9443", c.url)
	}
	if c.caFile != "" {
		pem, err := os.ReadFile(c.caFile)
		if err != nil {
			return nil, nil, cmdutil.UsageErrorf("reading --url-ca: %w", err)
		}
		// Windows saves command output as UTF-16, and other text with a byte order mark.
		pem, _, err = transform.Bytes(unicode.BOMOverride(transform.Nop), pem)
		if err != nil {
			return nil, nil, cmdutil.UsageErrorf("reading --url-ca: %w", err)
		}
		config.RootCAs = x509.NewCertPool()
		if !config.RootCAs.AppendCertsFromPEM(pem) {
			return nil, nil, cmdutil.UsageErrorf("--url-ca file %s contains no PEM certificate", c.caFile)
		}
	}
	return base, config, nil
}
