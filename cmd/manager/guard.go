// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"net"
	"net/netip"
	"sync"

	"github.com/go-logr/logr"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/options"
)

// newGuard returns a guard that blocks provider requests to any API server address (SSRF protection). It returns after
// the first lookup and keeps the addresses up to date until ctx is done.
func newGuard(ctx context.Context, cfg *rest.Config, opts options.Options) *delivery.Guard {
	servers := kube.NewAPIServers(cfg, net.DefaultResolver.LookupNetIP)
	guard := delivery.NewGuard(opts.AllowProviderCIDRs, nil)
	resolved := make(chan struct{})
	var first sync.Once
	logChange := newAddressLogger(ctrl.Log)
	go servers.Watch(ctx, clock.RealClock{}, func(found []netip.AddrPort, err error) {
		guard.SetAPIServer(found)
		logChange(found, err)
		first.Do(func() { close(resolved) })
	})
	select {
	case <-resolved:
	case <-ctx.Done():
	}
	return guard
}

// newAddressLogger returns a function that logs when the API server address lookup fails with a new error, and when it
// recovers.
func newAddressLogger(log logr.Logger) func([]netip.AddrPort, error) {
	lastMessage := ""
	return func(found []netip.AddrPort, err error) {
		message := ""
		if err != nil {
			message = err.Error()
		}
		if message == lastMessage {
			return
		}
		lastMessage = message
		if message == "" {
			log.Info("Blocked provider requests to all API server addresses", "known", found)
			return
		}
		log.Info("Failed to discover all API server addresses; "+
			"provider requests to the unknown ones are not blocked", "cause", message, "known", found)
	}
}
