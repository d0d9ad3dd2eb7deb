// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"cmp"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	rules "github.com/workitem-operator/workitem-operator/internal/rules/datesource"
	"github.com/workitem-operator/workitem-operator/test/util/pemtest"
)

// caEnd is when the CAs of these tests expire. Nothing here reads the real clock.
var caEnd = time.Date(2027, 6, 1, 0, 0, 0, 0, time.UTC)

func TestPresetRecognizesACertificateThatIsCutToItsCAsEnd(t *testing.T) {
	t.Parallel()
	now := caEnd.Add(-10 * oneDay)
	later := caEnd.Add(900 * oneDay)
	newCA := func(r pemtest.Request) *pemtest.Issued {
		r.IsCA = true
		r.Expiry = cmp.Or(r.Expiry, caEnd)
		return pemtest.IssueWithOpenSSL(t, r)
	}
	newLeaf := func(issuer *pemtest.Issued) string {
		return pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "web", Start: now, Expiry: caEnd, Issuer: issuer}).Certificate
	}
	var (
		root        = newCA(pemtest.Request{CommonName: "root"})
		extended    = newCA(pemtest.Request{CommonName: "root", Expiry: later, Key: root.Key})
		rotated     = newCA(pemtest.Request{CommonName: "root", Expiry: later})
		lasting     = newCA(pemtest.Request{CommonName: "lasting", Expiry: later})
		crossSigned = newCA(pemtest.Request{CommonName: "root", Expiry: later, Issuer: lasting, Key: root.Key})
		signedBack  = newCA(pemtest.Request{CommonName: "lasting", Issuer: root, Key: lasting.Key})
		ending      = newCA(pemtest.Request{CommonName: "intermediate", Issuer: lasting})
		outlasting  = newCA(pemtest.Request{CommonName: "intermediate", Expiry: later, Issuer: root})
		cutToo      = newCA(pemtest.Request{CommonName: "intermediate", Start: now, Issuer: root})
		earlierRoot = newCA(pemtest.Request{CommonName: "earlier", Expiry: caEnd.Add(-time.Second)})
		justLater   = newCA(pemtest.Request{CommonName: "intermediate", Issuer: earlierRoot})
		monthly     = newCA(pemtest.Request{CommonName: "monthly", Start: caEnd.Add(-30 * oneDay)})
		twin        = newCA(pemtest.Request{CommonName: "twin", Start: now})
		younger     = newCA(pemtest.Request{CommonName: "younger", Start: now.Add(time.Hour)})
		secondLater = newCA(pemtest.Request{CommonName: "root", Expiry: caEnd.Add(time.Second)})
		minuteLater = newCA(pemtest.Request{CommonName: "root", Expiry: caEnd.Add(time.Minute)})
		tooLate     = newCA(pemtest.Request{CommonName: "root", Expiry: caEnd.Add(time.Minute + time.Second)})
		leaf        = newLeaf(root)
		selfSigned  = newLeaf(nil)
	)
	const (
		cutText      = "expires together with the certificate"
		earlierText  = "expires before the certificate"
		ordinaryText = "Restore or fix the Certificate site"
	)
	source := compilePreset(t, "cert-manager-secrets")["cert-manager-secrets"]
	for name, tc := range map[string]struct {
		chain, cas, description string
		lead                    time.Duration
	}{
		"root expires with the leaf":      {leaf, root.Certificate, cutText, week},
		"root in the chain":               {leaf + root.Certificate, absent, cutText, week},
		"intermediate in the chain":       {newLeaf(ending) + ending.Certificate, lasting.Certificate, cutText, week},
		"intermediate without ca.crt":     {newLeaf(ending) + ending.Certificate, absent, cutText, week},
		"intermediate in ca.crt":          {newLeaf(ending), ending.Certificate, cutText, week},
		"root behind an intermediate":     {newLeaf(outlasting) + outlasting.Certificate, root.Certificate, cutText, week},
		"intermediate that is cut too":    {newLeaf(cutToo) + cutToo.Certificate, root.Certificate, cutText, week},
		"the certificate is a CA":         {cutToo.Certificate, root.Certificate, cutText, week},
		"new root has another key":        {leaf, rotated.Certificate + root.Certificate, cutText, week},
		"new root has the same key":       {leaf, extended.Certificate + root.Certificate, cutText, week},
		"cross-signed root":               {leaf + crossSigned.Certificate, lasting.Certificate + root.Certificate, cutText, week},
		"CAs that signed each other":      {leaf, crossSigned.Certificate + signedBack.Certificate, cutText, week},
		"root expires a second earlier":   {newLeaf(justLater) + justLater.Certificate, earlierRoot.Certificate, earlierText, week + time.Second},
		"issuer expires a second earlier": {newLeaf(earlierRoot), earlierRoot.Certificate, earlierText, week + time.Second},
		"root expires a second later":     {newLeaf(secondLater), secondLater.Certificate, cutText, week - time.Second},
		"root expires a minute later":     {newLeaf(minuteLater), minuteLater.Certificate, cutText, week - time.Minute},
		"chain in the wrong order":        {secondLater.Certificate + newLeaf(secondLater), absent, cutText, week - time.Second},
		"short-lived CA":                  {newLeaf(monthly), monthly.Certificate, cutText, 3 * oneDay},
		"short-lived CA and another root": {newLeaf(monthly), root.Certificate + monthly.Certificate, cutText, 3 * oneDay},

		"no CA in the Secret":           {leaf, absent, ordinaryText, oneDay},
		"only the renewed root":         {leaf, extended.Certificate, ordinaryText, oneDay},
		"leaf of the new root":          {newLeaf(rotated), root.Certificate + rotated.Certificate, ordinaryText, oneDay},
		"unrelated root":                {newLeaf(lasting), root.Certificate + lasting.Certificate, ordinaryText, oneDay},
		"root expires 61 seconds later": {newLeaf(tooLate), tooLate.Certificate, ordinaryText, oneDay},
		"issued together with its CA":   {newLeaf(twin), twin.Certificate, ordinaryText, oneDay},
		"backdated to before its CA":    {newLeaf(younger), younger.Certificate, ordinaryText, oneDay},
		"self-signed":                   {selfSigned, selfSigned, ordinaryText, oneDay},
		"self-signed CA as the server":  {monthly.Certificate, monthly.Certificate, ordinaryText, 3 * oneDay},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			task := evaluateManagedSecret(t, source, tc.chain, tc.cas, now)
			if lead := caEnd.Sub(task.Due); lead != tc.lead {
				t.Errorf("the item is due %s before the certificate expires, want %s", lead, tc.lead)
			}
			if !strings.Contains(task.Description, tc.description) {
				t.Errorf("got the description %q, want %q in it", task.Description, tc.description)
			}
		})
	}
}

// timeline describes a Certificate whose issuer cuts certificates to its CA's end. cert-manager renews each when a third is left.
type timeline struct {
	// lifetime is what the Certificate requests, and backdating is how long before the request a certificate starts.
	lifetime, backdating time.Duration
	// firstIssue is how long before caEnd the timeline starts.
	firstIssue time.Duration
	// replacement is how long before caEnd the issuer gets a new CA, if isReplaced is set.
	replacement time.Duration
	isReplaced  bool
}

// listNotices follows a timeline until the CA ends. It returns how long before that end the item became overdue, for each time it did.
func (l timeline) listNotices(t *testing.T, source *rules.Source) (notices []time.Duration) {
	t.Helper()
	newEnd := caEnd.AddDate(5, 0, 0)
	oldCA := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "root", IsCA: true, Start: caEnd.AddDate(-5, 0, 0), Expiry: caEnd})
	newCA := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "root", IsCA: true, Start: caEnd.AddDate(-1, 0, 0), Expiry: newEnd})
	var overdueFor time.Time // The due time for which the item was last overdue.
	for now := caEnd.Add(-l.firstIssue); now.Before(caEnd); {
		ca, end := oldCA, caEnd
		if l.isReplaced && caEnd.Sub(now) <= l.replacement {
			ca, end = newCA, newEnd
		}
		start := now.Add(-l.backdating)
		expiry := apiutil.Earlier(now.Add(l.lifetime), end)
		leaf := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "web", Start: start, Expiry: expiry, Issuer: ca})
		task := evaluateManagedSecret(t, source, leaf.Certificate, ca.Certificate, now)

		renewal := expiry.Add(-expiry.Sub(start) / 3).Truncate(time.Second)
		if !renewal.After(now) {
			renewal = expiry // From here on, cert-manager renews continuously and gets the same dates.
		}
		if task.Due.Before(renewal) && !task.Due.Equal(overdueFor) {
			overdueFor = task.Due
			notices = append(notices, min(caEnd.Sub(task.Due), caEnd.Sub(now)))
		}
		now = renewal
	}
	return notices
}

func TestCertificateThatIsRenewedUntilItsCAEndsNotifiesOnceAndInTime(t *testing.T) {
	t.Parallel()
	source := compilePreset(t, "cert-manager-secrets")["cert-manager-secrets"]
	for name, tc := range map[string]struct {
		timeline
		want time.Duration
	}{
		"a year":            {timeline{lifetime: 365 * oneDay, firstIssue: 700 * oneDay}, week},
		"90 days":           {timeline{lifetime: 90 * oneDay, firstIssue: 200 * oneDay}, week},
		"30 days":           {timeline{lifetime: 30 * oneDay, firstIssue: 75 * oneDay}, week},
		"30 days backdated": {timeline{lifetime: 30 * oneDay, backdating: time.Hour, firstIssue: 75 * oneDay}, week},
		// These notify as soon as a certificate is cut.
		"6 days":              {timeline{lifetime: 6 * oneDay, firstIssue: 13 * oneDay}, 5 * oneDay},
		"24 hours, at best":   {timeline{lifetime: oneDay, firstIssue: 56 * time.Hour}, oneDay},
		"24 hours, a second":  {timeline{lifetime: oneDay, firstIssue: 56*time.Hour + time.Second}, oneDay + time.Second},
		"24 hours, at worst":  {timeline{lifetime: oneDay, firstIssue: 56*time.Hour + 61*time.Second}, 8*time.Hour + 61*time.Second},
		"24 hours, backdated": {timeline{lifetime: oneDay, backdating: 30 * time.Second, firstIssue: 44 * time.Hour}, 12*time.Hour + 20*time.Second},
		"an hour":             {timeline{lifetime: time.Hour, firstIssue: 2 * time.Hour}, 40 * time.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if got := tc.listNotices(t, source); len(got) != 1 || got[0] != tc.want {
				t.Errorf("the item became overdue %v before the CA's end, want once, %s before", got, tc.want)
			}
		})
	}
}

func TestCAThatIsReplacedInTimeNotifiesNoOne(t *testing.T) {
	t.Parallel()
	source := compilePreset(t, "cert-manager-secrets")["cert-manager-secrets"]
	for name, l := range map[string]timeline{
		"90 days, cut twice":  {lifetime: 90 * oneDay, firstIssue: 201 * oneDay, replacement: 14 * oneDay, isReplaced: true},
		"30 days, cut once":   {lifetime: 30 * oneDay, firstIssue: 67 * oneDay, replacement: 14 * oneDay, isReplaced: true},
		"24 hours, never cut": {lifetime: oneDay, firstIssue: 8 * oneDay, replacement: 25 * time.Hour, isReplaced: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if got := l.listNotices(t, source); len(got) > 0 {
				t.Errorf("the item became overdue %v before the old CA's end, want never", got)
			}
		})
	}
}

// A new date would give a finished item a successor, and the planner of a163f13e would move an open item back.
func TestFieldOfStoredPresetsKeepsItsResult(t *testing.T) {
	t.Parallel()
	source, err := rules.Compile(&v1alpha1.WorkItemSource{Spec: v1alpha1.WorkItemSourceSpec{DueTimeExpression: `
		certificateExpiry(object.data['tls.crt']) -
		certificateExpiries(object.data['tls.crt'], object.data['ca.crt']).?cappingLifetime.orValue(duration('0s'))`}})
	if err != nil {
		t.Fatal(err)
	}
	ca := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "root", IsCA: true, Start: caEnd.Add(-week), Expiry: caEnd})
	for expiry, want := range map[time.Time]time.Duration{caEnd: week, caEnd.Add(-time.Second): 0} {
		leaf := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "web", Start: caEnd.Add(-oneDay), Expiry: expiry, Issuer: ca})
		task := evaluateManagedSecret(t, source, leaf.Certificate, ca.Certificate, caEnd.Add(-oneDay))
		if got := expiry.Sub(task.Due); got != want {
			t.Errorf("got the lifetime %s for the expiry %s, want %s", got, expiry, want)
		}
	}
}
