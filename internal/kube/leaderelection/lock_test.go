// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package leaderelection_test

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr/funcr"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/leaderelection/resourcelock"

	"github.com/workitem-operator/workitem-operator/internal/kube/leaderelection"
)

// missingNamespaceLock fails with NotFound until namespaceExists is set.
type missingNamespaceLock struct {
	*fakeLock

	namespaceExists atomic.Bool
}

// Create implements resourcelock.Interface.
func (l *missingNamespaceLock) Create(ctx context.Context, record resourcelock.LeaderElectionRecord) error {
	if !l.namespaceExists.Load() {
		return apierrors.NewNotFound(schema.GroupResource{Resource: "namespaces"}, "team-a")
	}
	return l.fakeLock.Create(ctx, record)
}

func TestMissingLeaseNamespaceIsLoggedOnce(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var advice atomic.Int32
		log := funcr.New(func(_, line string) {
			if strings.Contains(line, "--leader-election-namespace") {
				advice.Add(1)
			}
		}, funcr.Options{})
		l := &missingNamespaceLock{fakeLock: &fakeLock{server: &fakeLockServer{}, name: "a"}}
		election, err := leaderelection.New("lost", l, log)
		if err != nil {
			t.Fatal(err)
		}
		go func() {
			if err := election.Start(t.Context()); err != nil {
				t.Error(err)
			}
		}()
		time.Sleep(time.Minute)
		synctest.Wait()
		if election.IsLeader() || advice.Load() != 1 {
			t.Errorf("IsLeader() = %t; the flag was logged %d times, want once", election.IsLeader(), advice.Load())
		}
		l.namespaceExists.Store(true)
		time.Sleep(acquireTimeout)
		synctest.Wait()
		if !election.IsLeader() {
			t.Error("no leader after the namespace was created")
		}
	})
}
