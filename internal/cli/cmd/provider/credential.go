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

// credentialKind is the type of a credential, as inferred from its format.
type credentialKind string

// The value of each kind is the "provider create" usage that accepts it.
const (
	kindSlackBot     credentialKind = "slack NAME --channel CHANNEL"
	kindSlackWebhook credentialKind = "slack NAME"
	kindTeams        credentialKind = "teams NAME"
	kindPagerDuty    credentialKind = "pagerduty NAME"
	kindWebhook      credentialKind = "webhook NAME"
)

// credentialPatterns lists the format and display name of each kind, most specific first. Many other credentials have
// the same format as a PagerDuty integration key.
var credentialPatterns = []struct {
	kind credentialKind
	form *regexp.Regexp
	name string
}{
	{kindSlackBot, regexp.MustCompile(`^xox[a-z]`), "a Slack token"},
	{kindSlackWebhook, regexp.MustCompile(`(?i)^https://hooks\.slack(-gov)?\.com/services/`), "a Slack incoming webhook URL"},
	{
		kindTeams,
		regexp.MustCompile(`(?i)^https://([^/?#]+\.)?(logic\.azure\.com|powerplatform\.com|office\.com|office365\.com)[:/]`),
		"a Microsoft Teams URL",
	},
	{kindWebhook, regexp.MustCompile(`(?i)^https?://`), "a URL"},
	{kindPagerDuty, regexp.MustCompile(`^[0-9A-Za-z]{32}$`), "a PagerDuty integration key"},
}

// checkCredential rejects a credential that is recognized as a kind the provider type does not accept. The error never
// contains the credential.
func checkCredential(value, prompt, name string, accepted []credentialKind) error {
	for _, known := range credentialPatterns {
		if !known.form.MatchString(value) {
			continue
		}
		if accepted == nil || slices.Contains(accepted, known.kind) {
			return nil
		}
		return cmdutil.UsageErrorf("the credential looks like %s (expected: %s). To use %s, run: kubectl workitem provider create %s",
			known.name, prompt, known.name, strings.Replace(string(known.kind), "NAME", name, 1))
	}
	return nil
}

// validateSender builds the provider's sender as the operator would, without sending anything, so that an unusable
// provider is not created. The error never contains the credential.
func validateSender(p *v1alpha1.NotificationProvider, credential string) error {
	p = p.DeepCopy()
	provider.ApplyDefaults(p)
	t, err := provider.TypeOf(p)
	if err != nil {
		return err
	}
	readSecret := func(v1alpha1.SecretKeyReference) (string, error) { return credential, nil }
	sender, err := t.Open(p, readSecret, delivery.Network{})
	if err != nil {
		return cmdutil.UsageErrorf("notification provider %s is invalid: %w", p.Name, err)
	}
	sender.Close()
	return nil
}
