// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"regexp"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
)

// credentialKind is what a credential is, as far as its form tells.
type credentialKind string

// The kinds, each as what "provider create" makes of it.
const (
	ofSlackBot     credentialKind = "slack NAME --channel CHANNEL"
	ofSlackWebhook credentialKind = "slack NAME"
	ofTeams        credentialKind = "teams NAME"
	ofPagerDuty    credentialKind = "pagerduty NAME"
	ofWebhook      credentialKind = "webhook NAME"
)

// credentialForms has the form of each kind, the particular ones first, and its name. The form of an
// integration key is that of many other credentials too.
var credentialForms = []struct {
	kind credentialKind
	form *regexp.Regexp
	name string
}{
	{ofSlackBot, regexp.MustCompile(`^xox[a-z]`), "a token of Slack"},
	{ofSlackWebhook, regexp.MustCompile(`(?i)^https://hooks\.slack(-gov)?\.com/services/`), "the URL of an incoming webhook in Slack"},
	{ofTeams, regexp.MustCompile(`(?i)^https://([^/?#]+\.)?(logic\.azure\.com|powerplatform\.com|office\.com|office365\.com)[:/]`), "a URL of Microsoft Teams"},
	{ofWebhook, regexp.MustCompile(`(?i)^https?://`), "a URL"},
	{ofPagerDuty, regexp.MustCompile(`^[0-9A-Za-z]{32}$`), "an integration key of PagerDuty"},
}

// checkCredential refuses a credential for a provider if it is none of the kinds that its service takes. The error
// does not show it.
func checkCredential(value, prompt, name string, takes []credentialKind) error {
	for _, known := range credentialForms {
		if !known.form.MatchString(value) {
			continue
		}
		if takes == nil || slices.Contains(takes, known.kind) {
			return nil
		}
		return cmdutil.UsageErrorf("the credential is %s, and needed here is: %s. For %s there is: kubectl workitem provider create %s",
			known.name, prompt, known.name, strings.Replace(string(known.kind), "NAME", name, 1))
	}
	return nil
}

// tryOpening opens a provider as the operator will, and calls nobody: what the operator cannot use need not be
// written. The error does not show the credential.
func tryOpening(p *v1alpha1.NotificationProvider, credential string) error {
	p = p.DeepCopy()
	provider.ApplyDefaults(p)
	t, err := provider.Of(p)
	if err != nil {
		return err
	}
	sender, err := t.Open(p, func(v1alpha1.SecretKeyReference) (string, error) { return credential, nil }, delivery.Network{})
	if err != nil {
		return cmdutil.UsageErrorf("notification provider %s could not be used: %w", p.Name, err)
	}
	sender.Close()
	return nil
}
