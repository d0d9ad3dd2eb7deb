// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/pemtest"
)

// applyManagedSecret creates or updates a Secret as cert-manager does. cas can be absent.
func applyManagedSecret(env *framework.Env, name, chain, cas string) {
	env.T.Helper()
	secret := &corev1.Secret{
		Namespace: env.Namespace, Name: name, Annotations: map[string]string{certificateNameKey: name},
		Type: corev1.SecretTypeTLS, StringData: map[string]string{"tls.crt": chain, "tls.key": ""},
	}
	if cas != absent {
		secret.StringData["ca.crt"] = cas
	}
	err := env.Client.Update(env.T.Context(), secret)
	if apierrors.IsNotFound(err) {
		createUntilTestEnds(env, secret)
	} else if err != nil {
		env.T.Fatal("updating a Secret:", err)
	}
}

// checkCutCertificateNotifiesOnce renews a certificate until its CA is replaced. issue stores a certificate with this validity.
func checkCutCertificateNotifiesOnce(env *framework.Env, preset string, issue func(start, expiry time.Time)) {
	env.T.Helper()
	now := time.Now().Truncate(time.Second)
	end := now.Add(4 * oneDay)
	chat := env.Provider("chat", nil)
	env.StartManager()
	planner := startSources(env)
	issue(now.Add(-6*time.Hour), end)
	applyPreset(env, preset)
	name := awaitItems(env, "the item is open", 1, hasPhase(v1alpha1.PhaseOpen))[0].Name

	planner.Stop()
	issue(now.Add(-time.Hour), end)
	startSources(env)
	overdue := env.EventuallyItem(name, "is overdue", framework.Soon, hasPhase(v1alpha1.PhaseOverdue))
	if body := string(env.AwaitCalls(chat, 1)[0].Body); !strings.Contains(body, "did not extend") {
		env.T.Errorf("got %s, want the cause in it", body)
	}

	// The title names the expiry, so the extra second shows when the planner has seen this renewal.
	end = end.Add(time.Second)
	issue(now, end)
	item := env.EventuallyItem(name, "has the new title", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return strings.Contains(item.Spec.Title, end.UTC().Format(time.RFC3339))
	})
	if !item.Spec.DueTime.Equal(overdue.Spec.DueTime) {
		env.T.Errorf("the item has moved to %s, want %s", item.Spec.DueTime, overdue.Spec.DueTime)
	}

	issue(now, now.Add(90*oneDay))
	if item := awaitItems(env, "the item is open again", 1, hasPhase(v1alpha1.PhaseOpen))[0]; item.Status.Occurrence != 1 {
		env.T.Errorf("the item was overdue %d times, want once", item.Status.Occurrence)
	}
}

func TestCertificateIsOverdueOnceARenewalDoesNotExtendIt(t *testing.T) {
	env := framework.New(t)
	installCertificateCRD(env, certManager)
	web := decode(env, "{apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: web}, "+
		"spec: {secretName: web, duration: 2160h, issuerRef: {name: vault}}}")
	web.SetNamespace(env.Namespace)
	createUntilTestEnds(env, web)
	checkCutCertificateNotifiesOnce(env, "certificates", func(start, expiry time.Time) {
		format := func(at time.Time) string { return at.UTC().Format(time.RFC3339) }
		renewal := expiry.Add(-expiry.Sub(start) / 3)
		web.Object["status"] = map[string]any{"notBefore": format(start), "notAfter": format(expiry), "renewalTime": format(renewal)}
		if err := env.Client.Status().Update(t.Context(), web); err != nil {
			t.Fatal(err)
		}
	})
}

func TestSecretWithoutItsCAIsOverdueOnceARenewalDoesNotExtendIt(t *testing.T) {
	env := framework.New(t)
	ca := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "root", IsCA: true, Expiry: day(900)})
	checkCutCertificateNotifiesOnce(env, "cert-manager-secrets", func(start, expiry time.Time) {
		leaf := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "web", Start: start, Expiry: expiry, Issuer: ca})
		applyManagedSecret(env, "web", leaf.Certificate, absent)
	})
}

func TestSecretThatEndsASecondFromItsCAIsOverdue(t *testing.T) {
	env := framework.New(t)
	ca := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "root", IsCA: true, Expiry: day(4)})
	for name, difference := range map[string]time.Duration{"exact": 0, "less": -time.Second, "more": time.Second} {
		leaf := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: name, Start: day(-1), Expiry: day(4).Add(difference), Issuer: ca})
		applyManagedSecret(env, name, leaf.Certificate, ca.Certificate)
	}
	chat := env.Provider("chat", nil)
	env.StartManager()
	startSources(env)
	applyPreset(env, "cert-manager-secrets")
	awaitItems(env, "each Secret has one overdue item", 3, hasPhase(v1alpha1.PhaseOverdue))
	env.AwaitCalls(chat, 3)
}

// renewOnSchedule replays the next scheduled renewal.
func (r *renewalReplay) renewOnSchedule() {
	r.startRenewal()
	r.Issue()
}

func TestCutCertificateStaysOverdueUntilItsCAIsRenewed(t *testing.T) {
	for name, interfere := range map[string]func(r *renewalReplay){
		"nothing else happens": func(*renewalReplay) {},
		"a renewal fails": func(r *renewalReplay) {
			r.startRenewal()
			r.failFor(2 * grace)
			r.Issue()
		},
		"its Secret is deleted": func(r *renewalReplay) {
			r.DeleteSecret()
			r.Issue()
		},
		"it gets a temporary certificate": func(r *renewalReplay) {
			r.DeleteSecret()
			r.IssueTemporary()
			r.Issue()
		},
		"it is recreated": func(r *renewalReplay) {
			end := r.CAEnd
			r.recreate()
			r.CAEnd = end
			r.Issue()
		},
	} {
		t.Run(name, func(t *testing.T) {
			replayRenewals(t, func(r *renewalReplay) {
				r.CAEnd = r.Now.Add(r.Lifetime - 10*oneDay - time.Hour)
				if r.Lifetime > 100*oneDay {
					r.CAEnd = r.Now.Add(200 * oneDay) // The cut lifetime is one that the other source selects.
				}
				r.issueFirst()
				r.expect(r.RenewalTime().Add(grace))
				r.renewOnSchedule()
				due := r.getOpenItem().Spec.DueTime.Time
				if late := r.Now.Sub(due); late < 0 || late >= oneDay {
					r.t.Fatalf("at %s the item is due at %s, want a time in the last day", r.Now, due)
				}
				interfere(r)
				for range 8 {
					r.renewOnSchedule()
					r.expect(due, "Overdue")
				}
				r.CAEnd = time.Time{}
				r.renewOnSchedule()
				r.expect(r.RenewalTime().Add(grace), "Overdue")
			})
		})
	}
}

func TestLateRenewalThatIsCutDoesNotNotifyAgain(t *testing.T) {
	replayRenewals(t, func(r *renewalReplay) {
		r.CAEnd = r.Now.Add(80 * oneDay)
		r.Lifetime = 90 * oneDay
		r.issueFirst()
		due := r.startRenewal()
		r.failFor(3 * oneDay)
		r.Issue()
		r.renewOnSchedule()
		if got := r.getOpenItem().Spec.DueTime.Time; got.After(due) || !slices.Equal(r.events, []string{"Overdue"}) {
			r.t.Errorf("the item is due at %s after %v, want it to stay overdue since %s", got, r.events, due)
		}
	})
}

func TestCompletionOfACutCertificateHoldsOnlyInItsLastMonth(t *testing.T) {
	replayRenewals(t, func(r *renewalReplay) {
		r.Lifetime = 400 * oneDay
		r.CAEnd = r.Now.Add(360 * oneDay)
		r.issueFirst()
		for _, daysLeft := range []int{120, 40, 13} {
			r.renewOnSchedule()
			item := r.getOpenItem()
			if item.Status.Phase != v1alpha1.PhaseOverdue {
				r.t.Fatalf("%d days before the end, the item is %s, want Overdue", daysLeft, item.Status.Phase)
			}
			item.Spec.State = v1alpha1.StateCompleted
			r.seen = nil // The completion causes a reconcile.
			r.reconcile()
		}
		r.renewOnSchedule()
		isOpen := func(item *v1alpha1.WorkItem) bool { return deadline.Of(item).IsActive() }
		if slices.ContainsFunc(slices.Concat(r.items["certificates"], r.items["short-certificates"]), isOpen) || len(r.events) != 3 {
			r.t.Errorf("got the events %v, want three, and no open item", r.events)
		}
	})
}

// The replay requests no duration, so the issuer ignores the default of 90 days.
func TestShortLivedCertificatesThatAreExtendedDoNotNotify(t *testing.T) {
	replayRenewals(t, func(r *renewalReplay) {
		r.issueFirst()
		for _, lifetime := range []time.Duration{6 * oneDay, oneDay, time.Hour, time.Minute} {
			r.Lifetime = lifetime
			for range 3 {
				r.renewOnSchedule()
			}
			r.wait(time.Second) // A user renews again at once.
			r.Issue()
		}
		if len(r.events) > 0 {
			r.t.Errorf("got the events %v, want none", r.events)
		}
	})
}

func TestSameDayReissueWithARoundedExpiryDoesNotNotify(t *testing.T) {
	replayRenewals(t, func(r *renewalReplay) {
		r.CAEnd = r.Now.Add(r.Lifetime)
		r.Sync()
		r.Issue()
		r.wait(5 * time.Hour)
		r.Issue()
		r.expect(r.RenewalTime().Add(grace))
	})
}

func TestCutCertificateThatExpiresKeepsItsItem(t *testing.T) {
	replayRenewals(t, func(r *renewalReplay) {
		r.CAEnd = r.Now.Add(r.Lifetime / 2)
		r.issueFirst()
		r.renewOnSchedule()
		due := r.getOpenItem().Spec.DueTime.Time
		r.wait(r.Lifetime)
		r.Sync()
		r.failFor(2 * grace)
		r.expect(due, "Overdue")
	})
}
