// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package sharing

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/client-go/metadata"
	"k8s.io/client-go/tools/cache"

	"github.com/workitem-operator/workitem-operator/test/util/stall"
)

// The test runs in a synctest bubble, where time.Sleep only advances a fake clock.
func TestNamespacesReplaceAStalledRequest(t *testing.T) {
	t.Parallel()
	for _, fault := range stall.Faults {
		t.Run(string(fault), func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				server := &stall.Server{ListKind: "PartialObjectMetadataList", APIVersion: "meta.k8s.io/v1", Fault: fault}
				n := NewNamespaces(metadata.NewForConfigOrDie(server.Config()))
				// The default handler limits its rate with a time from outside the bubble.
				_ = n.SetWatchErrorHandlerWithContext(func(context.Context, *cache.Reflector, error) {})
				go n.RunWithContext(server.WithLogger(t.Context()))
				time.Sleep(stall.RecoveryTime)
				if _, watches := server.Requests(); watches == 0 {
					t.Errorf("got no working watch within %s:\n%s", stall.RecoveryTime, server.Log())
				}
			})
		})
	}
}
