// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/netip"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"
	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/endpoint"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/version"
)

// testOptions holds the flags of "provider test".
type testOptions struct {
	factory *cmdutil.Factory
	allowed []string
	dryRun  bool
	// recipient is the assignee whose recipient gets the event; empty means the default recipient.
	recipient string
	// forNamespace is the key in spec.namespaceRecipients whose entry replaces the default recipient.
	forNamespace string
}

func newTestCommand(f *cmdutil.Factory) *cobra.Command {
	t := &testOptions{factory: f}
	cmd := &cobra.Command{
		Use:   "test NAME",
		Short: "Send a test notification to a provider",
		Long: `Send a test notification to a provider and print the response. It is not retried. A webhook receives an event of
the type ` + message.TypeTest + ` with a unique idempotency key.

The request is sent from this machine, not from the cluster. You need permission to read the provider and its Secrets.

If the test succeeds, the command sets the ` + v1alpha1.AnnotationRetryNow + ` annotation, so that the operator retries
the provider's pending notifications immediately. If you cannot patch the provider, it prints the kubectl command for a
user who can.`,
		Example: `  # Send a test notification
  kubectl workitem provider test ops-webhook

  # Print the request without sending it
  kubectl workitem provider test ops-webhook --dry-run

  # Test the recipient that is configured for an assignee
  kubectl workitem provider test team-chat --recipient ada@example.com

  # Test the channel that a shared provider has for the namespace payments
  kubectl workitem provider test team-chat -n platform --for-namespace payments`,
		Args:              cmdutil.RequireOneName(v1alpha1.KindNotificationProvider),
		ValidArgsFunction: cmdutil.CompleteNames(f, v1alpha1.KindNotificationProvider, 1),
	}
	output := printers.AddValueOutput(cmd)
	cmd.Flags().BoolVar(&t.dryRun, "dry-run", false, "print the request with secrets redacted instead of sending it")
	cmd.Flags().StringVar(&t.recipient, "recipient", "",
		"send to the recipient configured for this `assignee` instead of the default recipient")
	cmd.Flags().StringVar(&t.forNamespace, "for-namespace", "",
		"send as for an item in this `namespace`, which must have an entry in spec.namespaceRecipients")
	cmd.Flags().StringArrayVar(&t.allowed, "allow-provider-cidr", nil,
		"unblock this `CIDR` range, like the operator flag of the same name (can be repeated)")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return t.run(cmd.Context(), args, output)
	}
	return cmd
}

func (t *testOptions) run(ctx context.Context, args []string, output *printers.ValueOutput) error {
	f := t.factory
	guard, err := t.newGuard(ctx)
	if err != nil {
		return err
	}
	provider, ep, err := t.resolveEndpoint(ctx, args, guard)
	if err != nil {
		return err
	}
	route, err := t.findRoute(provider)
	if err != nil {
		return err
	}
	now := f.Clock.Now()
	key := "provider-test:" + uuid.NewString()
	msg, expressionError, err := newTestMessage(provider, key, now)
	if err != nil {
		return err
	}
	msg.Recipient = string(route.Target())
	msg.Mention = string(route.Mention())
	if expressionError != "" {
		f.Notef("%s. The test event uses the provider type's default format instead, as the operator would.", expressionError)
	}
	if t.dryRun {
		return printPreview(f.Out, ep.Sender, msg, output)
	}
	if provider.Spec.Suspend {
		f.Notef("the provider is suspended, so the operator does not send notifications to it.")
	}
	f.Notef("this request is sent from your machine, not from the cluster.")
	sendCtx, stop := context.WithTimeout(ctx, ep.Timeout)
	defer stop()
	stopProgress := cmdutil.ShowProgress(ctx, f, "waiting for the response")
	result := ep.Sender.Send(sendCtx, msg)
	stopProgress()
	report := newTestResult(provider, key, result, f.Clock.Since(now))
	report.Recipient = route.Describe()
	writeText := func(io.Writer) error { return report.write(f.ResultWriter()) }
	if err := output.Print(f.Out, report, writeText); err != nil {
		return err
	}
	switch {
	case result.Reason == outcome.ReasonAddressForbidden:
		return fmt.Errorf("the address of notification provider %s is blocked; if the operator allows it with "+
			"--allow-provider-cidr, pass the same flag to this command, such as --allow-provider-cidr 127.0.0.1/32", provider.Name)
	case outcome.IsPartial(result.Reason):
		return fmt.Errorf("notification provider %s accepted the test event for only some recipients", provider.Name)
	case result.Class != outcome.Accepted:
		return fmt.Errorf("notification provider %s did not accept the test event", provider.Name)
	}
	return requestRetry(ctx, f, provider)
}

// findRoute returns the route that the flags select.
func (t *testOptions) findRoute(p *v1alpha1.NotificationProvider) (apiutil.Route, error) {
	routing := apiutil.RoutingOf(p)
	if t.forNamespace != "" && routing.Namespaces[t.forNamespace] == "" {
		entries := "no spec.namespaceRecipients"
		if known := slices.Sorted(maps.Keys(routing.Namespaces)); len(known) > 0 {
			entries = "spec.namespaceRecipients only for " + strings.Join(known, ", ")
		}
		return apiutil.Route{}, cmdutil.UsageErrorf("invalid --for-namespace value %q: notification provider %s has %s; "+
			"omit the flag to test its default recipient", t.forNamespace, p.Name, entries)
	}
	to, err := findRecipient(p, t.recipient)
	return routing.RouteTo(t.forNamespace, to), err
}

// findRecipient returns the provider's recipient for an assignee. It also accepts a configured recipient itself. Test
// events cannot be sent to an address that the provider would not notify.
func findRecipient(p *v1alpha1.NotificationProvider, name string) (v1alpha1.Recipient, error) {
	if name == "" {
		return "", nil
	}
	routing := apiutil.RoutingOf(p)
	if to := routing.FindRecipient(name); to != "" {
		return to, nil
	}
	known := slices.Sorted(maps.Keys(p.Spec.Recipients))
	for _, assignee := range known {
		if to := p.Spec.Recipients[assignee]; string(to) == name {
			return to, nil
		}
	}
	for _, domain := range routing.Domains {
		known = append(known, "plain addresses in "+string(domain))
	}
	if len(known) == 0 && len(routing.Namespaces) > 0 {
		return "", cmdutil.UsageErrorf("invalid --recipient value %q: notification provider %s has no spec.recipients; "+
			"use --for-namespace to test an entry of spec.namespaceRecipients", name, p.Name)
	}
	if len(known) == 0 {
		return "", cmdutil.UsageErrorf("invalid --recipient value %q: notification provider %s has no spec.recipients and sends "+
			"everything to its default recipient", name, p.Name)
	}
	return "", cmdutil.UsageErrorf("invalid --recipient value %q: notification provider %s has recipients only for %s; other "+
		"assignees use the default recipient", name, p.Name, strings.Join(known, ", "))
}

// newTestMessage renders the test event for a provider. expressionError is set if the provider's expression fails for
// this event, which has no assignee.
func newTestMessage(
	p *v1alpha1.NotificationProvider, key string, now time.Time,
) (msg delivery.Message, expressionError string, err error) {
	payload, err := provider.RenderPayload(p, message.NewTestEvent(p, key, now))
	msg = delivery.Message{Key: key, Body: []byte(payload.Body), ContentType: payload.ContentType, Time: now}
	return msg, payload.ExpressionError, err
}

// resolveEndpoint reads a provider and its Secrets with the user's credentials, and builds the sender as the operator
// does.
func (t *testOptions) resolveEndpoint(
	ctx context.Context, args []string, guard *delivery.Guard,
) (*v1alpha1.NotificationProvider, endpoint.Endpoint, error) {
	p := &v1alpha1.NotificationProvider{}
	c, err := resource.Get(ctx, t.factory, v1alpha1.KindNotificationProvider, args, p)
	if err != nil {
		return nil, endpoint.Endpoint{}, err
	}
	provider.ApplyDefaults(p)
	reader := &secretReader{Reader: c}
	network := delivery.Network{Guard: guard, UserAgent: "workitem-operator/" + version.Get().Version, QuotesAccepted: true}
	resolver := endpoint.NewResolver(reader, t.factory.Clock, network)
	ep, err := resolver.Resolve(ctx, p, endpoint.Now)
	if reader.denied != nil {
		return nil, ep, reader.denied
	}
	if err != nil {
		return nil, ep, fmt.Errorf("notification provider %s is not usable: %w", p.Name, err)
	}
	for _, warning := range provider.ListWarnings(p, ep.Sender) {
		t.factory.Notef("%s.", warning.Message)
	}
	if provider.HasSilentUpdates(p) {
		t.factory.Notef("%s.", provider.SilentUpdatesWarning)
	}
	return p, ep, nil
}

// secretReader records the API server's error when the user may not read a Secret. The resolver's own error would refer
// to the operator's permissions instead.
type secretReader struct {
	client.Reader
	denied error
}

// Get implements client.Reader.
func (r *secretReader) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	err := r.Reader.Get(ctx, key, obj, opts...)
	if _, secret := obj.(*corev1.Secret); secret && apierrors.IsForbidden(err) {
		r.denied = err
	}
	return err
}

// newGuard blocks the same addresses as the operator (SSRF protection), so that the author of a provider cannot make
// other users send requests to addresses that only their machines can reach.
func (t *testOptions) newGuard(ctx context.Context) (*delivery.Guard, error) {
	var allowed []netip.Prefix
	for _, value := range t.allowed {
		prefix, err := netip.ParsePrefix(value)
		if err != nil {
			return nil, cmdutil.UsageErrorf("invalid --allow-provider-cidr value %q: "+
				"use a CIDR range such as 10.0.0.0/8 or 127.0.0.1/32", value)
		}
		allowed = append(allowed, prefix)
	}
	config, err := t.factory.RESTConfig()
	if err != nil {
		return nil, err
	}
	servers, err := kube.APIServerAddresses(ctx, config)
	if !apierrors.IsForbidden(err) && !apierrors.IsNotFound(err) { // Few users can read the API servers' EndpointSlice.
		t.factory.Warn("some API server addresses are unknown and not blocked in this test", err)
	}
	return delivery.NewGuard(allowed, servers), nil
}

// printPreview prints a request instead of sending it.
func printPreview(out io.Writer, sender delivery.Sender, msg delivery.Message, output *printers.ValueOutput) error {
	previewer, ok := sender.(delivery.Previewer)
	if !ok {
		return errors.New("this provider type does not support --dry-run")
	}
	text, err := previewer.Preview(msg)
	if err != nil {
		return err
	}
	return output.Print(out, map[string]string{"request": text}, func(w io.Writer) error {
		_, err := fmt.Fprintln(w, text)
		return err
	})
}

// testResult is the outcome of a test event.
type testResult struct {
	Provider string `json:"provider"`
	// Recipient is set if the event did not go to the default recipient.
	Recipient  string `json:"recipient,omitempty"`
	Key        string `json:"key"`
	Outcome    string `json:"outcome"`
	Reason     string `json:"reason"`
	HTTPStatus int    `json:"httpStatus,omitempty"`
	Message    string `json:"message,omitempty"`
	// Milliseconds is the duration of the request.
	Milliseconds int64 `json:"milliseconds"`
}

func newTestResult(provider *v1alpha1.NotificationProvider, key string, result outcome.Result, took time.Duration) testResult {
	return testResult{
		Provider:     provider.Name,
		Key:          key,
		Outcome:      string(result.Class),
		Reason:       result.Reason,
		HTTPStatus:   result.HTTPStatus,
		Message:      result.Message,
		Milliseconds: took.Milliseconds(),
	}
}

// write prints the result in human-readable form.
func (r testResult) write(w io.Writer) error {
	took := time.Duration(r.Milliseconds) * time.Millisecond
	to := ""
	switch isPartial := outcome.IsPartial(r.Reason); {
	case isPartial && r.Recipient != "":
		to = " for only some recipients (addressed to " + r.Recipient + ")"
	case isPartial:
		to = " for only some recipients"
	case r.Recipient != "":
		to = " for " + r.Recipient
	}
	_, err := fmt.Fprintf(w, "%s%s after %s (%s): %s\nkey %s\n", r.Outcome, to, took, r.Reason, r.Message, r.Key)
	return err
}
