// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// credentials are the secrets that the mock services use.
var credentials = map[string]string{"token": "xoxb-s3cret-1", "key": "r0uting-s3cret-2"}

// createChannels creates an endpoint and a provider for each HTTP-based chat and paging service. The Slack bot's
// provider is named "slack".
func createChannels(env *framework.Env, slack deliverytest.Script) map[string]*deliverytest.Endpoint {
	env.T.Helper()
	paths := map[string]string{"slack": "slack/chat.postMessage", "hook": "hook", "teams": "teams", "pager": "pager"}
	accept := map[string]deliverytest.Script{
		"slack": slack, "hook": deliverytest.Always(deliverytest.Response{Body: "ok"}),
		"teams": deliverytest.AlwaysStatus(202), "pager": deliverytest.Always(deliverytest.Response{Status: 202, Body: `{"status":"success"}`}),
	}
	endpoints, values := map[string]*deliverytest.Endpoint{}, map[string]string{}
	for name, path := range paths {
		endpoints[name] = env.Endpoint(path, deliverytest.None, accept[name])
		values[name] = env.Gateway.URL("/" + path)
	}
	maps.Copy(values, credentials)
	env.Create(&corev1.Secret{Namespace: env.Namespace, Name: "services", StringData: values})
	from := func(key string) *v1alpha1.SecretSource {
		return &v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: "services", Key: key}}
	}
	for name, spec := range map[string]v1alpha1.NotificationProviderSpec{
		"slack": {Type: v1alpha1.ProviderSlack, Slack: &v1alpha1.SlackProvider{TokenFrom: from("token"), Channel: "C1", APIURL: env.Gateway.URL("/slack/")}},
		"hook":  {Type: v1alpha1.ProviderSlack, Slack: &v1alpha1.SlackProvider{WebhookURLFrom: from("hook")}},
		"teams": {Type: v1alpha1.ProviderMicrosoftTeams, MicrosoftTeams: &v1alpha1.MicrosoftTeamsProvider{URLFrom: *from("teams")}},
		"pager": {Type: v1alpha1.ProviderPagerDuty, PagerDuty: &v1alpha1.PagerDutyProvider{RoutingKeyFrom: *from("key"), URL: values["pager"]}},
	} {
		env.Create(env.NewProvider(name, func(p *v1alpha1.NotificationProvider) {
			p.Spec.Type, p.Spec.Webhook = spec.Type, nil
			p.Spec.Slack, p.Spec.MicrosoftTeams, p.Spec.PagerDuty = spec.Slack, spec.MicrosoftTeams, spec.PagerDuty
		}))
	}
	return endpoints
}

// acceptPost returns Slack's success response to a bot.
func acceptPost(deliverytest.Call) deliverytest.Response {
	return deliverytest.Response{Body: `{"ok":true,"channel":"C1","ts":"1796115600.000100"}`}
}

func TestChannels_EachIsNotifiedOnceAndAnEscalationJoinsTheThread(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	endpoints := createChannels(env, acceptPost)
	env.StartManager()
	env.Item("renew", wrappers.Notify("slack", "hook", "teams", "pager"), wrappers.Escalate(time.Hour, "slack", "pager"))
	env.AwaitReported("renew", v1alpha1.NotificationSent, 4)

	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) { it.Spec.Escalations[0].After = v1alpha1.Duration{Duration: time.Second} })
	env.AwaitReported("renew", v1alpha1.NotificationSent, 6)
	for name, want := range map[string]int{"slack": 2, "hook": 1, "teams": 1, "pager": 2} {
		if got := len(endpoints[name].Calls()); got != want {
			t.Errorf("%s got %d requests, want %d", name, got, want)
		}
	}
	var bodies [2]struct {
		Channel string `json:"channel"`
		Thread  string `json:"thread_ts"`
	}
	for i, call := range endpoints["slack"].Calls() {
		if err := json.Unmarshal(call.Body, &bodies[i]); err != nil {
			t.Fatal(err)
		}
	}
	if bodies[0].Thread != "" || bodies[1].Thread != "1796115600.000100" || bodies[1].Channel != "C1" {
		t.Errorf("the two messages in Slack are %+v", bodies)
	}
	guarantees := map[string]v1alpha1.Guarantee{}
	for _, ob := range env.Outboxes() {
		if isSent(&ob) { // Each incident also has a dormant outbox.
			guarantees[ob.Spec.ProviderName] = ob.Status.Guarantee
		}
	}
	if guarantees["pager"] != v1alpha1.GuaranteeEffectivelyOnce || guarantees["slack"] != v1alpha1.GuaranteeAtLeastOnce {
		t.Errorf("the guarantees are %v", guarantees)
	}
	state := env.State()
	for _, secret := range credentials {
		if strings.Contains(state, secret) {
			t.Errorf("a credential is in an object or in the journal")
		}
	}
}

// Slack accepts one message per second and channel. A burst is rate limited from the first request, so few are rejected
// and none is lost. With WORKITEM_TEST_FULL there are 1,000 items.
func TestChannels_BurstIsRateLimited(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	all := 50
	if framework.IsFullRun() {
		all = 1000
	}
	var mu sync.Mutex
	var last time.Time
	rejected := 0
	endpoints := createChannels(env, func(call deliverytest.Call) deliverytest.Response {
		mu.Lock()
		defer mu.Unlock()
		if now := time.Now(); now.Sub(last) >= 700*time.Millisecond { // Slack tolerates short bursts.
			last = now
			return acceptPost(call)
		}
		rejected++
		return retryAfterResponse(http.StatusTooManyRequests)
	})
	var items []string
	for n := range all {
		items = append(items, fmt.Sprintf("item-%04d", n))
		env.Item(items[n], wrappers.Notify("slack"))
	}
	env.StartManager()
	begun := time.Now()
	if missing := env.AwaitAllSent(items, time.Duration(all)*1500*time.Millisecond+framework.Soon); len(missing) > 0 {
		t.Fatalf("%d of %d are missing: %v", len(missing), all, missing[:min(len(missing), 5)])
	}
	// The median ignores the stalls of a busy machine.
	if gap := medianGap(endpoints["slack"].Calls()); gap > 1500*time.Millisecond {
		t.Errorf("the requests are %s apart, want about one per second", gap)
	}
	calls, repeated := len(endpoints["slack"].Calls()), map[string]int{}
	for _, ob := range env.Outboxes() {
		// On a busy machine, aborted attempts can push an ambiguous one out of the history.
		if n := int(ob.Status.Attempts-ob.Status.EarlierRejections) - len(ob.Status.History); n > 0 {
			repeated["unknown"] += n
		}
		for _, a := range ob.Status.History {
			if a.Outcome == v1alpha1.OutcomeAmbiguous {
				repeated[a.Reason]++
			}
		}
	}
	ambiguous := 0
	for _, n := range repeated {
		ambiguous += n
	}
	t.Logf("%d items in %s, %d rejected, ambiguous and retried: %v", all, time.Since(begun).Round(time.Second), rejected, repeated)
	if calls < all+rejected || calls > all+rejected+ambiguous || rejected > all/10 || ambiguous > all/100 {
		t.Errorf("%d requests for %d items, of which %d were rejected, and %d repeated", calls, all, rejected, ambiguous)
	}
}

func medianGap(calls []deliverytest.Call) time.Duration {
	var gaps []time.Duration
	for i := 1; i < len(calls); i++ {
		gaps = append(gaps, calls[i].Time.Sub(calls[i-1].Time))
	}
	slices.Sort(gaps)
	return gaps[len(gaps)/2]
}

// A misconfiguration is attributed to the provider: its status gives the remedy, and pending notifications are sent
// after the fix.
func TestChannels_WrongChannelIsReportedAndRecoversWhenFixed(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	endpoints := createChannels(env, func(call deliverytest.Call) deliverytest.Response {
		if strings.Contains(string(call.Body), `"channel":"C2"`) {
			return acceptPost(call)
		}
		return deliverytest.Response{Body: `{"ok":false,"error":"not_in_channel"}`}
	})
	// With the short default backoff, a probe could come before the fix and add a request.
	env.ChangeProvider("slack", wrappers.Retry(time.Hour, 100*time.Millisecond, time.Hour))
	env.StartManager()
	env.Item("renew", wrappers.Notify("slack"))
	env.Eventually("the provider reports the remedy", framework.Soon, func() error {
		c := readyOf(env, "slack")
		if c.Status != metav1.ConditionFalse || !strings.Contains(c.Message, "not_in_channel: invite the bot to the channel") {
			return errUnexpected(c)
		}
		return nil
	})
	env.ChangeProvider("slack", func(p *v1alpha1.NotificationProvider) { p.Spec.Slack.Channel = "C2" })
	env.AwaitReported("renew", v1alpha1.NotificationSent, 1)
	if calls := endpoints["slack"].Calls(); len(calls) != 2 {
		t.Errorf("got %d requests, want the rejected one and its retry", len(calls))
	}
}
