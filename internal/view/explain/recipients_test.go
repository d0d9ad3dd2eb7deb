// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain_test

import (
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
)

func TestExplainReportsWhyTheAssigneeIsNotMailed(t *testing.T) {
	t.Parallel()
	listed := []v1alpha1.EmailDomain{"example.com"}
	for _, tc := range []struct {
		assignee string
		domains  []v1alpha1.EmailDomain
		want     string
	}{
		{"ada@eu.example.com", listed, "spec.email.assigneeDomains does not list eu.example.com."},
		{"ada@example.com", nil, "spec.email.assigneeDomains does not list example.com."},
		{"Ada <ada@example.com>", listed, "is not a single plain address, such as name@example.com."},
		{"ada@example.com", listed, ""},
		{"bob@example.org", listed, ""},
		{"ada", nil, ""},
		{"", listed, ""},
	} {
		s := newOverdueStage(makeWebhookProvider().Obj())
		s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.Assignee = tc.assignee }).Reconcile()
		spec := &s.Providers[0].Spec
		spec.Type, spec.Email = v1alpha1.ProviderEmail, &v1alpha1.EmailProvider{AssigneeDomains: tc.domains}
		spec.Recipients = map[string]v1alpha1.Recipient{"bob@example.org": "bob@example.org"}
		why := explain.Build(&s.Snapshot).Findings[0].Why
		if strings.Count(why, "hook sends to its default recipients") != min(len(tc.want), 1) || !strings.HasSuffix(why, tc.want) {
			t.Errorf("%q with %v: got %q, want %q", tc.assignee, tc.domains, why, tc.want)
		}
	}
}
