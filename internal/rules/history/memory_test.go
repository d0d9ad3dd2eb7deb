// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"encoding/json"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
)

// BenchmarkHistorySize reports the size of one item's history, as stored in etcd and as decoded in a cache.
func BenchmarkHistorySize(b *testing.B) {
	for _, size := range []struct{ actions, deliveries, noteBytes int }{
		{2, 4, 64}, {history.MaxActions, history.MaxDeliveries, 64}, {history.MaxActions, history.MaxDeliveries, 1024},
	} {
		b.Run(fmt.Sprintf("actions=%d,deliveries=%d,note=%d", size.actions, size.deliveries, size.noteBytes), func(b *testing.B) {
			stored, err := json.Marshal(v1alpha1.History{
				StartTime: day(1),
				Actions: slices.Repeat([]v1alpha1.ActionRecord{{
					Type: v1alpha1.ActionCompleted, By: "ada@example.com", Note: strings.Repeat("n", size.noteBytes),
					Time: day(9), RecordedTime: day(9), DueTime: day(10),
				}}, size.actions),
				Deliveries: slices.Repeat([]v1alpha1.DeliveryRecord{{
					Transition: v1alpha1.TransitionReminder, ProviderName: "ops-mail", Recipient: "ada@example.com",
					Result: v1alpha1.NotificationSent, Time: day(3), DueTime: day(10),
				}}, size.deliveries),
			})
			if err != nil {
				b.Fatal(err)
			}
			var retained float64
			for b.Loop() {
				retained = measureDecodedSize(b, stored)
			}
			b.ReportMetric(float64(len(stored))/1024, "stored-KiB")
			b.ReportMetric(retained/1024, "heap-KiB")
		})
	}
}

// measureDecodedSize returns the bytes of live heap that one decoded history takes, averaged over many copies.
func measureDecodedSize(b *testing.B, stored []byte) float64 {
	b.Helper()
	var before, after runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&before)
	copies := make([]v1alpha1.History, 1000)
	for i := range copies {
		if err := json.Unmarshal(stored, &copies[i]); err != nil {
			b.Fatal(err)
		}
	}
	runtime.GC()
	runtime.ReadMemStats(&after)
	runtime.KeepAlive(copies)
	return (float64(after.HeapAlloc) - float64(before.HeapAlloc)) / float64(len(copies))
}
