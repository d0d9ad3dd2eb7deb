// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil_test

import (
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

func TestRouting_SendsOnlyToPlainAddressesInListedDomains(t *testing.T) {
	t.Parallel()
	routing := apiutil.Routing{
		Recipients: map[string]v1alpha1.Recipient{"bob@example.com": "deputy@example.org"},
		Domains:    []v1alpha1.EmailDomain{"Example.com", "kit.test"},
	}
	for assignee, want := range map[string]v1alpha1.Recipient{
		"ada@example.com":            "ada@example.com",
		" Ada@EXAMPLE.com\n":         "ada@example.com",
		"a.o'neil+r&d_1@example.com": "a.o'neil+r&d_1@example.com",
		"ada@kit.test":               "ada@kit.test",
		"Bob@example.com":            "deputy@example.org",
	} {
		if got := routing.FindRecipient(assignee); got != want {
			t.Errorf("%q goes to %q, want %q", assignee, got, want)
		}
	}
	for _, assignee := range []string{
		"", "ada", "example.com", "@example.com", "ada@", "ada@example.org", "ada@eu.example.com", "ada@notexample.com",
		"ada@example.com.other.test", "ada@example.com.", "ada@[192.0.2.1]", "ada@\u212ait.test", "\u212aim@example.com", "zoë@example.com",
		"ada%other.test@example.com", "other.test!ada@example.com", `"ada@other.test"@example.com`, "ada@other.test@example.com",
		"@other.test:ada@example.com", "SRS0=h=t=other.test=ada@example.com", "|program@example.com", "/file@example.com",
		"-ada@example.com", ".ada@example.com", "ada.@example.com", "a..da@example.com", strings.Repeat("a", 65) + "@example.com",
		"Ada <ada@example.com>", "<ada@example.com>", "ada@example.com (Ada)", "ada@example.com, eve@example.com",
		"ada@example.com\r\nBcc: eve@example.com", "eve@other.test\nada@example.com", "ada\x00@example.com",
	} {
		if got := routing.FindRecipient(assignee); got != "" {
			t.Errorf("%q goes to %q, want the default recipient", assignee, got)
		}
	}
}

func TestRoutingOf_UsesDomainsOnlyForEmail(t *testing.T) {
	t.Parallel()
	for providerType, want := range map[v1alpha1.ProviderType]bool{v1alpha1.ProviderEmail: true, v1alpha1.ProviderSlack: false} {
		routing := apiutil.RoutingOf(&v1alpha1.NotificationProvider{Spec: v1alpha1.NotificationProviderSpec{
			Type: providerType, Email: &v1alpha1.EmailProvider{AssigneeDomains: []v1alpha1.EmailDomain{"example.com"}},
		}})
		if to := routing.FindRecipient("ada@example.com"); routing.IsEnabled() != want || (to != "") != want {
			t.Errorf("%s: got %+v and the recipient %q", providerType, routing, to)
		}
	}
}
