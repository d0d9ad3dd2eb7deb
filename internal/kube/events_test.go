// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube_test

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/events"

	"github.com/workitem-operator/workitem-operator/internal/kube"
)

func TestRecorderRateLimitsOnlyNormalEvents(t *testing.T) {
	t.Parallel()
	const burst = 1000
	fake := events.NewFakeRecorder(2 * burst)
	recorder := kube.NewRecorder(fake)
	for range burst {
		recorder.Eventf(itemWithVersion("1"), nil, corev1.EventTypeNormal, "Overdue", "Transition", "it is overdue")
		recorder.Eventf(itemWithVersion("1"), nil, corev1.EventTypeWarning, "Held", "Dispatch", "manual action required")
	}
	close(fake.Events)
	count := map[string]int{}
	for line := range fake.Events {
		kind, _, _ := strings.Cut(line, " ")
		count[kind]++
	}
	if n := count[corev1.EventTypeNormal]; n < 50 || n > burst/2 {
		t.Errorf("recorded %d of %d Normal Events", n, burst)
	}
	if n := count[corev1.EventTypeWarning]; n != burst {
		t.Errorf("recorded %d of %d Warning Events", n, burst)
	}
}
