// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package points

import (
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"strings"

	coordinationv1 "k8s.io/api/coordination/v1"
	eventsv1 "k8s.io/api/events/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// nameOf returns the point name of a request. It consists of the verb, the resource and a summary of the body, so it
// does not depend on concurrent requests, and it can be used unescaped in a regular expression. Discovery has no name,
// because a manager whose discovery fails has done nothing yet. Neither has leader election, which runs continuously.
func nameOf(r *wire.Request) string {
	if r.Verb == "discover" || isLeaderElection(r) {
		return ""
	}
	name := r.Verb + "." + strings.ReplaceAll(r.Resource, "/", "-")
	if detail := detailOf(r); detail != "" {
		name += "." + detail
	}
	return name
}

// isLeaderElection reports whether a request is for the leader election Lease or for its Events, which are the only
// core/v1 Events.
func isLeaderElection(r *wire.Request) bool {
	return strings.HasSuffix(r.Name, controllers.ElectionName) || (r.Resource == "events" && r.Group == "")
}

func detailOf(r *wire.Request) string {
	switch r.Resource {
	case "notificationoutboxes", "leases":
		if r.Verb == "list" || r.Verb == "watch" {
			return ""
		}
		if r.Resource == "leases" && r.Verb == "update" {
			return join(Stem(r.Name), classifyLeaseUpdate(r))
		}
		return Stem(r.Name)
	case "notificationoutboxes/status":
		return join(Stem(r.Name), describeOutboxStatus(r))
	case "workitems/status":
		return describeItemStatus(r)
	case "notificationproviders/status":
		return describeProviderStatus(r)
	case "events":
		ev := &eventsv1.Event{}
		if r.Decode(ev) == nil {
			return ev.Reason
		}
	}
	return ""
}

func join(parts ...string) string {
	return strings.Join(parts, ".")
}

var (
	digest = regexp.MustCompile("-[0-9a-f]{8}$")
	due    = regexp.MustCompile("-(?:[0-9]{10}|[0-9a-f]{12})([-:])")
)

// Stem returns an outbox name without the parts that differ between worlds: the digest, a reminder's due time, and
// the digest of the incident in a deletion resolve.
func Stem(name string) string { return due.ReplaceAllString(digest.ReplaceAllString(name, ""), "$1") }

// classifyLeaseUpdate distinguishes the renewal of a claim from a takeover.
func classifyLeaseUpdate(r *wire.Request) string {
	lease := &coordinationv1.Lease{}
	if err := r.Decode(lease); err != nil || lease.Spec.AcquireTime == nil || lease.Spec.RenewTime == nil {
		return "unreadable"
	}
	if lease.Spec.AcquireTime.Equal(lease.Spec.RenewTime) {
		return "takeOver"
	}
	return "renew"
}

func describeOutboxStatus(r *wire.Request) string {
	ob := &v1alpha1.NotificationOutbox{}
	var patch []struct{ Value json.RawMessage }
	err := r.Decode(ob)
	if r.Decode(&patch) == nil && len(patch) > 0 { // The last operation replaces the status of a trimmed outbox.
		err = json.Unmarshal(patch[len(patch)-1].Value, &ob.Status)
	}
	if err != nil {
		return "unreadable"
	}
	return fmt.Sprintf("%s-%s-%d", ob.Status.Phase, framework.DeliveredReason(ob), ob.Status.Attempts)
}

func describeItemStatus(r *wire.Request) string {
	item := &v1alpha1.WorkItem{}
	if r.Decode(item) != nil {
		return "unreadable"
	}
	parts := []string{string(item.Status.Phase)}
	for _, in := range item.Status.Notifications {
		what := strings.ToLower(string(in.Transition))
		parts = append(parts, fmt.Sprintf("%s-%d-%s", what, in.Occurrence, in.Phase))
	}
	return join(parts...)
}

func describeProviderStatus(r *wire.Request) string {
	p := &v1alpha1.NotificationProvider{}
	if r.Decode(p) != nil {
		return "unreadable"
	}
	if p.Status.Pause != nil {
		return "paused-" + p.Status.Pause.Reason
	}
	if c := meta.FindStatusCondition(p.Status.Conditions, v1alpha1.ConditionReady); c != nil {
		return p.Name + "-" + c.Reason
	}
	return p.Name
}

// callName returns the point name of the call with the given idempotency key: its transition, occurrence and provider.
func callName(key string) string {
	if _, suffix, found := strings.Cut(key, ":status:"); found {
		key = suffix
	}
	return "call." + strings.ReplaceAll(due.ReplaceAllString(key, "$1"), ":", "-")
}

// keyOf returns a call's idempotency key, read the same way as in deliverytest.
func keyOf(header http.Header) string {
	if id := header.Get("Webhook-Id"); id != "" {
		return id
	}
	return strings.Trim(header.Get("Idempotency-Key"), `"`)
}
