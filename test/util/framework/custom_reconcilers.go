// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import ctrl "sigs.k8s.io/controller-runtime"

// StartCustomManager starts a manager with custom reconcilers and waits until its caches are synced. setup registers the
// reconcilers. They must send identity as their User-Agent, because the gateway identifies the manager by it. The Wire,
// client, crash and shutdown work as for a production manager. Options that select or tune the production controllers
// have no effect.
func (e *Env) StartCustomManager(setup func(mgr ctrl.Manager, identity string) error, opts ...ManagerOption) *Manager {
	e.T.Helper()
	other := func(c *managerConfig) {
		c.setup = setup
		c.options.Controllers, c.options.AllowProviderCIDRs, c.options.GracePeriod = nil, nil, 0
	}
	return e.StartManager(append([]ManagerOption{other}, opts...)...)
}
