// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import ctrl "sigs.k8s.io/controller-runtime"

// StartOther starts a manager that runs other reconcilers than the product's, and
// returns when its caches are synced. setup adds the reconcilers; identity is what
// the gateway knows the manager's calls by, and has to be their User-Agent. Wire,
// crash and end are those of a manager of the product, and so is its kind of client.
// Of the options, those that choose or tune the product's controllers mean nothing.
func (e *Env) StartOther(setup func(mgr ctrl.Manager, identity string) error, opts ...ManagerOption) *Manager {
	e.T.Helper()
	other := func(c *managerConfig) {
		c.setup = setup
		c.options.Controllers, c.options.AllowProviderCIDRs, c.options.GracePeriod = nil, nil, 0
	}
	return e.StartManager(append([]ManagerOption{other}, opts...)...)
}
