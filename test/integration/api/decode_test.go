// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// newObject has a constructor for the Go type of each kind.
var newObject = map[string]func() runtime.Object{
	workItem.plural:     func() runtime.Object { return &v1alpha1.WorkItem{} },
	provider.plural:     func() runtime.Object { return &v1alpha1.NotificationProvider{} },
	outbox.plural:       func() runtime.Object { return &v1alpha1.NotificationOutbox{} },
	workSchedule.plural: func() runtime.Object { return &v1alpha1.WorkItemSchedule{} },
	workSource.plural:   func() runtime.Object { return &v1alpha1.WorkItemSource{} },
}

// TestEveryAcceptedSpecDecodes checks that no single object can break the operator. A watch decodes every object of a
// kind, so one that does not fit the Go type would stop reconciliation in all namespaces.
func TestEveryAcceptedSpecDecodes(t *testing.T) {
	for _, edge := range []struct {
		kind   kind
		format string
		values []string
	}{
		{workItem, `{"spec":{"dueTime":%s}}`, quoteAsJSON(edgeTimes(randomEdges()))},
		{workItem, `{"spec":{"acknowledgement":{"occurrence":1,"until":%s}}}`, quoteAsJSON(edgeTimes(randomEdges()))},
		{workItem, `{"spec":{"acknowledgement":{"occurrence":%s}}}`, edgeNumbers},
		{workItem, `{"spec":{"title":%s}}`, edgeTexts},
		{workItem, `{"spec":{"escalations":[{"after":%s,"notify":[{"providerName":"a"}]}]}}`, quoteAsJSON(edgeDurations())},
		{provider, `{"spec":{"timeout":%s}}`, quoteAsJSON(edgeDurations())},
		{provider, `{"spec":{"leaseDuration":%s}}`, quoteAsJSON(edgeDurations())},
		{provider, `{"spec":{"ttlAfterFinished":%s}}`, quoteAsJSON(edgeDurations())},
		{provider, `{"spec":{"idempotency":{"window":%s}}}`, quoteAsJSON(edgeDurations())},
		{provider, `{"spec":{"retry":{"deadline":"87600h","maxBackoff":"87600h","initialBackoff":%s}}}`, quoteAsJSON(edgeDurations())},
		{provider, `{"spec":{"retry":{"deadline":"87600h","initialBackoff":"100ms","maxBackoff":%s}}}`, quoteAsJSON(edgeDurations())},
		{provider, `{"spec":{"retry":{"initialBackoff":"100ms","maxBackoff":"100ms","deadline":%s}}}`, quoteAsJSON(edgeDurations())},
		{provider, `{"spec":{"maxInFlight":%s}}`, edgeNumbers},
		{provider, `{"spec":{"suspend":%s}}`, []string{"true", "false", "null", `"true"`, "0", "1"}},
		{provider, `{"spec":{"webhook":{"url":%s}}}`, quoteAsJSON(edgeURLs)},
		{provider, `{"spec":{"webhook":{"headers":[{"name":"X-Team","value":%s}]}}}`, edgeTexts},
		{outbox, `{"spec":{"payload":{"format":"Webhook","body":%s}}}`, edgeTexts},
		{workSchedule, `{"spec":{"suspend":%s}}`, []string{"true", "false", "null", `"true"`, "0", "1"}},
		{workSchedule, `{"spec":{"template":{"metadata":{"labels":{"a":%s}}}}}`, edgeTexts},
		{workSource, `{"spec":{"limitPerNamespace":%s}}`, edgeNumbers},
		{workSource, `{"spec":{"selector":{"matchLabels":{"a":%s}}}}`, edgeTexts},
	} {
		t.Run(fmt.Sprintf(edge.format, "_"), func(t *testing.T) {
			accepted := 0
			for _, value := range edge.values {
				if checkRoundTrip(t, edge.kind, fmt.Sprintf(edge.format, value)) {
					accepted++
				}
			}
			checkPartlyAccepted(t, accepted, len(edge.values))
		})
	}
}

// checkPartlyAccepted requires both accepted and rejected values. Otherwise the test does not cover the boundary.
func checkPartlyAccepted(t *testing.T, accepted, all int) {
	t.Helper()
	t.Logf("%d of %d edge values were accepted", accepted, all)
	if accepted == 0 || accepted == all {
		t.Errorf("got %d of %d edge values accepted, want some of them", accepted, all)
	}
}

// checkRoundTrip creates the valid manifest with a patch and reports whether the API server accepted it. If so, it
// decodes the response into the Go type, writes it back and checks that both are equivalent.
func checkRoundTrip(t *testing.T, k kind, patch string) bool {
	t.Helper()
	body := applyRawPatch(t, k, patch)
	if _, err := k.create(t, body, dryRun); err != nil {
		if !apierrors.IsInvalid(err) && !apierrors.IsBadRequest(err) {
			t.Errorf("%s: got reason %q, want Invalid or BadRequest: %v", patch, apierrors.ReasonForError(err), err)
		}
		return false
	}
	response, name := k.mustCreate(t, body)
	encoded := reencode(t, k, patch, response)
	if _, err := k.update(t, encoded, dryRun, name); err != nil {
		t.Errorf("%s: accepted, but not when the Go type writes it back as\n%s\n%v", patch, encoded, err)
	}
	return true
}

// reencode returns response after a round trip through the Go type.
func reencode(t *testing.T, k kind, patch string, response []byte) []byte {
	t.Helper()
	typed := newObject[k.plural]()
	if _, _, err := scheme.Codecs.UniversalDeserializer().Decode(response, nil, typed); err != nil {
		t.Fatalf("%s: accepted, but a watch could not decode it: %v", patch, err)
	}
	if err := json.Unmarshal(response, newObject[k.plural]()); err != nil {
		t.Errorf("%s: accepted, but encoding/json could not decode it: %v", patch, err)
	}
	encoded := encode(t, typed)
	// Only the spec is compared. The operator owns the status, and reads and writes it with second precision.
	checkEquivalent(t, patch+": spec", decode(t, response)["spec"], decode(t, encoded)["spec"])
	if item, ok := typed.(*v1alpha1.NotificationProvider); ok && item.Spec.Webhook.URL != "" {
		if _, err := http.NewRequestWithContext(t.Context(), http.MethodPost, item.Spec.Webhook.URL, nil); err != nil {
			t.Errorf("%s: accepted, but it is not a valid request URL: %v", patch, err)
		}
	}
	return encoded
}

// applyRawPatch patches the valid manifest and preserves number literals: 1.0 stays 1.0.
func applyRawPatch(t *testing.T, k kind, patch string) []byte {
	t.Helper()
	decoder := json.NewDecoder(strings.NewReader(patch))
	decoder.UseNumber()
	var raw object
	if err := decoder.Decode(&raw); err != nil {
		t.Fatalf("decode %s: %v", patch, err)
	}
	return encode(t, mergeKeepingNulls(parse(t, k.valid), raw))
}

// mergeKeepingNulls is like mergePatch, but keeps null values.
func mergeKeepingNulls(base, patch object) object {
	out := maps.Clone(base)
	for key, value := range patch {
		child, isObject := value.(object)
		if inBase, ok := out[key].(object); ok && isObject {
			out[key] = mergeKeepingNulls(inBase, child)
		} else {
			out[key] = value
		}
	}
	return out
}

// checkEquivalent checks that every value in before has an equivalent in after, possibly in another notation.
func checkEquivalent(t *testing.T, path string, before, after any) {
	t.Helper()
	switch before := before.(type) {
	case object:
		after, _ := after.(object)
		for key, value := range before {
			checkEquivalent(t, path+"."+key, value, after[key])
		}
	case []any:
		after, _ := after.([]any)
		if len(before) != len(after) {
			t.Errorf("%s: got %d items after a round trip, want %d", path, len(after), len(before))
			return
		}
		for i := range before {
			checkEquivalent(t, fmt.Sprintf("%s[%d]", path, i), before[i], after[i])
		}
	default:
		if got, want := normalizeValue(after), normalizeValue(before); got != want {
			t.Errorf("%s: got %v after a round trip, want %v", path, got, want)
		}
	}
}

// normalizeValue maps equivalent notations to the same value. An omitted field equals its zero value.
func normalizeValue(value any) any {
	switch value := value.(type) {
	case nil, bool, float64:
		if value == nil || value == false || value == 0.0 {
			return ""
		}
	case string:
		if d, err := datetime.ParseDuration(value); err == nil {
			return d
		}
		if at, err := time.Parse(time.RFC3339, value); err == nil {
			return at.UTC()
		}
	}
	return value
}

func TestEveryAcceptedStatusDecodes(t *testing.T) {
	const condition = `{"conditions":[{"type":"Ready","status":"True","reason":"A","message":"","lastTransitionTime":%s,"observedGeneration":%s}]}`
	times, numbers := quoteAsJSON(edgeTimes(0)), edgeNumbers
	if framework.IsKubernetesBefore(t, plane.Config(), "1.31") {
		// These API servers accept the offset. The admission policies let only the operator write a status.
		times = slices.DeleteFunc(times, func(value string) bool { return strings.Contains(value, "+99:99") })
	}
	for _, edge := range []struct {
		kind   kind
		format string
		values []string
	}{
		{workItem, fmt.Sprintf(condition, "%s", "1"), times},
		{workItem, fmt.Sprintf(condition, `"2026-12-01T09:00:00Z"`, "%s"), numbers},
		{workItem, `{"overdueTime":%s}`, times},
		{workItem, `{"transitionTime":%s}`, times},
		{workItem, `{"history":{"startTime":%s}}`, times},
		{workItem, `{"history":{"startTime":"2026-12-01T09:00:00Z","actions":[{"type":"Snoozed","recordedTime":%s}]}}`, times},
		{workItem, `{"history":{"startTime":"2026-12-01T09:00:00Z","droppedActions":%s}}`, numbers},
		{workItem, `{"observedGeneration":%s}`, numbers},
		{workItem, `{"occurrence":%s}`, numbers},
		{workItem, `{"escalationLevel":%s}`, numbers},
		{workItem, `{"notifications":[{"outboxName":"a","idempotencyKey":"a","transition":"Overdue","occurrence":1,"providerName":"a","phase":"Sent","transitionTime":%s}]}`, times},
		{outbox, fmt.Sprintf(condition, "%s", "1"), times},
		{outbox, `{"firstAttemptTime":%s}`, times},
		{outbox, `{"retryStartTime":%s}`, times},
		{outbox, `{"nextAttemptTime":%s}`, times},
		{outbox, `{"excusedSince":%s}`, times},
		{outbox, `{"excusedSeconds":%s}`, numbers},
		{outbox, `{"attempts":%s}`, numbers},
		{outbox, `{"earlierRejections":%s}`, numbers},
		{outbox, `{"sentTime":%s}`, times},
		{outbox, `{"finishedTime":%s}`, times},
		{outbox, `{"lastAttempt":{"number":1,"startTime":%s}}`, times},
		{outbox, `{"lastAttempt":{"number":1,"finishTime":%s}}`, times},
		{outbox, `{"lastAttempt":{"number":%s}}`, numbers},
		{outbox, `{"history":[{"number":1,"startTime":%s}]}`, times},
		{outbox, `{"decision":{"action":"Replay","time":%s}}`, times},
		{provider, fmt.Sprintf(condition, "%s", "1"), times},
		{provider, `{"pause":{"reason":"A","since":%s}}`, times},
		{provider, `{"pause":{"reason":"A","until":%s}}`, times},
		{provider, `{"pause":{"reason":"A","generation":%s}}`, numbers},
		{workSchedule, fmt.Sprintf(condition, "%s", "1"), times},
		{workSchedule, `{"startTime":%s}`, times},
		{workSchedule, `{"lastDueTime":%s}`, times},
		{workSchedule, `{"nextDueTime":%s}`, times},
		{workSchedule, `{"startedDueTimes":[{"dueTime":%s}]}`, times},
		{workSchedule, `{"openItems":%s}`, numbers},
		{workSource, fmt.Sprintf(condition, "%s", "1"), times},
		{workSource, `{"objects":%s}`, numbers},
		{workSource, `{"undated":%s}`, numbers},
		{workSource, `{"openItems":%s}`, numbers},
	} {
		t.Run(edge.kind.plural+fmt.Sprintf(edge.format, "_"), func(t *testing.T) {
			response, name := edge.kind.mustCreate(t, encode(t, edge.kind.withPatch(t, "")))
			accepted := 0
			for _, value := range edge.values {
				status := fmt.Sprintf(edge.format, value)
				body := mergeKeepingNulls(decode(t, response), object{"status": json.RawMessage(status)})
				got, err := edge.kind.update(t, encode(t, body), dryRun, name, "status")
				if err != nil {
					continue
				}
				accepted++
				encoded := reencode(t, edge.kind, status, got)
				if _, err := edge.kind.update(t, encoded, dryRun, name, "status"); err != nil {
					t.Errorf("%s: accepted, but not when the Go type writes it back: %v", status, err)
				}
			}
			checkPartlyAccepted(t, accepted, len(edge.values))
		})
	}
}
