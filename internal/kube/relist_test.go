// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"errors"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
)

// These tests run in synctest bubbles, where time.Sleep only advances a fake clock.

const watchLifetime = 5 * time.Minute

type watchResponse func() (watch.Interface, error)

func acceptWatch() (watch.Interface, error) {
	w := watch.NewRaceFreeFake()
	time.AfterFunc(watchLifetime, w.Stop)
	return w, nil
}

func acceptWatchSlowly() (watch.Interface, error) {
	time.Sleep(10 * time.Second)
	return acceptWatch()
}

func throttleWatch() (watch.Interface, error) { return nil, apierrors.NewTooManyRequests("busy", 1) }

func throttleOpenWatch() (watch.Interface, error) {
	w := watch.NewRaceFreeFake()
	w.Error(&apierrors.NewTooManyRequests("busy", 1).ErrStatus)
	return w, nil
}

// watchedServer counts the lists of an informer, and records what the informer reports.
type watchedServer struct {
	response          atomic.Pointer[watchResponse]
	lists, recoveries atomic.Int32
	isFailing         atomic.Bool
}

func (s *watchedServer) respondWith(response watchResponse) { s.response.Store(&response) }

func startWatchedServer(t *testing.T, response watchResponse) *watchedServer {
	t.Helper()
	s := &watchedServer{}
	s.respondWith(response)
	source := &cache.ListWatch{
		ListWithContextFunc: func(context.Context, metav1.ListOptions) (runtime.Object, error) {
			s.lists.Add(1)
			return &corev1.ConfigMapList{ResourceVersion: "7"}, nil
		},
		WatchFuncWithContext: func(context.Context, metav1.ListOptions) (watch.Interface, error) { return (*s.response.Load())() },
	}
	informer := NewReportingInformer(source, &corev1.ConfigMap{}, 0, cache.Indexers{}, func(_ context.Context, err error) {
		if wasFailing := s.isFailing.Swap(err != nil); wasFailing && err == nil {
			s.recoveries.Add(1)
		}
	})
	// The default handler limits its rate with a time from outside the bubble.
	if err := informer.SetWatchErrorHandlerWithContext(func(context.Context, *cache.Reflector, error) {}); err != nil {
		t.Fatal(err)
	}
	go informer.RunWithContext(t.Context())
	synctest.Wait()
	return s
}

func TestInformerListsAgainAfterAFailedWatch(t *testing.T) {
	t.Parallel()
	for name, failure := range map[string]watchResponse{
		"connection refused":       func() (watch.Interface, error) { return nil, syscall.ECONNREFUSED },
		"other error":              func() (watch.Interface, error) { return nil, errors.New("no route to host") },
		"429 response":             throttleWatch,
		"429 event":                throttleOpenWatch,
		"outage hidden by retries": acceptWatchSlowly,
		"no response": func() (watch.Interface, error) {
			time.Sleep(1500 * time.Millisecond)
			return watch.NewEmptyWatch(), nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				s := startWatchedServer(t, acceptWatch)
				s.respondWith(func() (watch.Interface, error) {
					s.respondWith(acceptWatch)
					return failure()
				})
				time.Sleep(watchLifetime + time.Minute)
				if s.lists.Load() != 2 || s.recoveries.Load() != 1 {
					t.Errorf("got %d lists and %d reported recoveries, want 2 and 1", s.lists.Load(), s.recoveries.Load())
				}
			})
		})
	}
}

func TestIdleInformerListsOnlyOnce(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := startWatchedServer(t, acceptWatchSlowly)
		s.respondWith(acceptWatch)
		time.Sleep(24 * time.Hour)
		if s.lists.Load() != 1 || s.recoveries.Load() != 0 {
			t.Errorf("got %d lists and %d reported recoveries in a day, want 1 and 0", s.lists.Load(), s.recoveries.Load())
		}
	})
}

func TestThrottledInformerListsRarelyAndKeepsReportingItsFailure(t *testing.T) {
	t.Parallel()
	for name, failure := range map[string]watchResponse{"response": throttleWatch, "event": throttleOpenWatch} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				s := startWatchedServer(t, failure)
				time.Sleep(time.Hour)
				if lists := s.lists.Load(); lists < 40 || lists > 122 {
					t.Errorf("got %d lists in an hour, want one every 30 to 90 seconds", lists)
				}
				if !s.isFailing.Load() || s.recoveries.Load() != 0 {
					t.Errorf("got failing = %t after %d recoveries, want one lasting failure", s.isFailing.Load(), s.recoveries.Load())
				}
			})
		})
	}
}
