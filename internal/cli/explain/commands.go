// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// The kinds as commands name them: a short name may be another definition's.
const (
	workItems = "workitems.workitem.dev"
	outboxes  = "notificationoutboxes.workitem.dev"
	providers = "notificationproviders.workitem.dev"
)

// operatorPods lists the operator's pods, wherever it is installed.
const operatorPods = "kubectl get pods -A -l app.kubernetes.io/name=workitem-operator"

// plugin is a command of the plugin in the item's namespace.
func (e explainer) plugin(words string) string {
	return "kubectl workitem -n " + e.Item.Namespace + " " + words
}

// kubectl is a command of kubectl in the item's namespace.
func (e explainer) kubectl(words string) string {
	return "kubectl -n " + e.Item.Namespace + " " + words
}

func (e explainer) complete() string { return e.plugin("complete " + e.Item.Name) }

func (e explainer) snooze() string { return e.plugin("snooze " + e.Item.Name + " --for 24h") }

func (e explainer) reopen() string {
	return e.plugin("reopen " + e.Item.Name + " --until " + e.Now.Add(24*time.Hour).UTC().Format(time.RFC3339))
}

func (e explainer) timeline() string { return e.plugin("timeline " + e.Item.Name) }

func (e explainer) test(provider string) string { return e.plugin("provider test " + provider) }

func (e explainer) replay(ob *v1alpha1.NotificationOutbox) string {
	return e.plugin("outbox replay " + ob.Name)
}

// replayAll sends all that a provider did not get.
func (e explainer) replayAll(provider string) string {
	return e.plugin("outbox replay --provider " + provider)
}

func (e explainer) markSent(ob *v1alpha1.NotificationOutbox) string {
	return e.plugin("outbox resolve " + ob.Name + ` --mark sent --reason "the receiver has it"`)
}

// anew has everybody told again, with the text that the item has now.
func (e explainer) anew() string { return e.plugin("snooze " + e.Item.Name + " --for 1m") }

func (e explainer) showProvider(name string) string {
	key := apiutil.ProviderKey(e.Item.Namespace, name)
	return "kubectl -n " + key.Namespace + " describe " + providers + " " + key.Name
}
