// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"errors"
	"regexp"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/workitem-operator/workitem-operator/internal/server/trigger"
)

// TriggerFlag makes a process serve the HTTP trigger on a free port.
const TriggerFlag = "--trigger-bind-address=127.0.0.1:0"

// WithTrigger makes a manager serve the HTTP trigger on a free port.
func WithTrigger() ManagerOption {
	return func(c *managerConfig) { c.options.TriggerAddress = "127.0.0.1:0" }
}

// StartTriggerOnlyManager starts a non-leader manager that reconciles items only when its HTTP trigger is requested.
func (e *Env) StartTriggerOnlyManager(opts ...ManagerOption) *Manager {
	e.T.Helper()
	return e.StartManager(append(opts, AsFollower(), WithTrigger())...)
}

// TriggerCertificate makes the trigger serve the tls.crt and tls.key in dir.
func TriggerCertificate(dir string) ManagerOption {
	return func(c *managerConfig) { c.options.TriggerCertDir = dir }
}

// triggerAddressPattern extracts the trigger's address from a manager's log.
var triggerAddressPattern = regexp.MustCompile(`Serving the trigger.*?(127\.0\.0\.1:\d+)`)

// TriggerURL returns the URL of the manager's HTTP trigger.
func (m *Manager) TriggerURL() string {
	m.env.T.Helper()
	return m.env.triggerURL(m.journal.String)
}

// TriggerURL returns the URL of the process's HTTP trigger.
func (p *Process) TriggerURL() string {
	p.env.T.Helper()
	return p.env.triggerURL(func() string { return strings.Join(p.Log(), "\n") })
}

func (e *Env) triggerURL(log func() string) (url string) {
	e.T.Helper()
	e.Eventually("the trigger is served", Soon, func() error {
		found := triggerAddressPattern.FindStringSubmatch(log())
		if found == nil {
			return errors.New("its address has not been logged")
		}
		url = "https://" + found[1] + trigger.Path
		return nil
	})
	return url
}

// GrantTrigger permits a ServiceAccount of the test's namespace to use the trigger for that namespace.
func (e *Env) GrantTrigger(account string) {
	e.T.Helper()
	e.Allow(account, rbacv1.PolicyRule{APIGroups: []string{"workitem.dev"}, Resources: []string{"workitems"}, Verbs: []string{trigger.Verb}})
}

// RevokeTrigger revokes the permission granted by GrantTrigger.
func (e *Env) RevokeTrigger(account string) {
	e.T.Helper()
	binding := &rbacv1.RoleBinding{Namespace: e.Namespace, Name: account}
	if err := e.Client.Delete(e.T.Context(), binding); err != nil {
		e.T.Fatal("revoking the permission:", err)
	}
}
