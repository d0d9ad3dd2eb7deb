// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestWarningsAboutPlaceholdersAndShortWindows(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		url    string
		window time.Duration
		want   []string
	}{
		"nothing":          {"https://example.com/s3cret", 61 * time.Second, nil},
		"escaped braces":   {"https://example.com/s3cret?q=%7B%7D", time.Hour, nil},
		"in the path":      {"https://example.com/s3cret/{key}", time.Hour, []string{v1alpha1.ReasonURLHasBraces}},
		"in the query":     {"https://example.com/s3cret?id={{.ID}}", time.Hour, []string{v1alpha1.ReasonURLHasBraces}},
		"window and lease": {"https://example.com/s3cret", time.Minute, []string{v1alpha1.ReasonIdempotencyWindowTooShort}},
	} {
		p := wrappers.MakeProvider("hook", "ops").URLFrom("hook", "url").Keyed(tc.window).LeaseDuration(time.Minute).Obj()
		kind, err := provider.TypeOf(p)
		if err != nil {
			t.Fatal(err)
		}
		sender, err := kind.Open(p, func(v1alpha1.SecretKeyReference) (string, error) { return tc.url, nil }, delivery.Network{})
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, warning := range provider.ListWarnings(p, sender) {
			got = append(got, warning.Reason)
			if strings.Contains(warning.Message, "s3cret") {
				t.Errorf("%s: the URL is in %q", name, warning.Message)
			}
		}
		if !slices.Equal(got, tc.want) {
			t.Errorf("%s: got %v, want %v", name, got, tc.want)
		}
	}
}
