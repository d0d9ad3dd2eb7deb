// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// Resource names for suggested commands. They are fully qualified because a short name may belong to another CRD.
const (
	workItemsResource = conditions.WorkItems
	outboxesResource  = conditions.Outboxes
	providersResource = "notificationproviders.workitem.dev"
)

// operatorPodsCommand lists the operator's pods in all namespaces.
const operatorPodsCommand = "kubectl get pods -A -l app.kubernetes.io/name=workitem-operator"

// pluginCommand returns a "kubectl workitem" command for the item's namespace.
func (e explainer) pluginCommand(args string) string {
	return apiutil.PluginCommand(e.Item.Namespace, args)
}

// kubectlCommand returns a kubectl command for the item's namespace.
func (e explainer) kubectlCommand(args string) string {
	return "kubectl -n " + e.Item.Namespace + " " + args
}

// actionCommand returns a command that names the item's deadline, because the user may run it after the item has moved
// to the next one.
func (e explainer) actionCommand(verb string) string {
	args := verb + " " + e.Item.Name
	if due := deadline.CurrentDueTime(e.Item); due != nil {
		args += " --due " + due.UTC().Format(time.RFC3339)
	}
	return e.pluginCommand(args)
}

func (e explainer) completeCommand() string { return e.actionCommand("complete") }

func (e explainer) snoozeCommand() string { return e.actionCommand("snooze") + " --for 24h" }

func (e explainer) reopenCommand() string {
	return e.pluginCommand("reopen " + e.Item.Name + " --until " + e.Now.Add(24*time.Hour).UTC().Format(time.RFC3339))
}

func (e explainer) timelineCommand() string { return e.pluginCommand("timeline " + e.Item.Name) }

func (e explainer) testProviderCommand(provider string) string {
	return e.pluginCommand("provider test " + provider)
}

// replayAllCommand returns the command that replays all undelivered notifications of a provider.
func (e explainer) replayAllCommand(provider string) string {
	return e.pluginCommand("outbox replay --provider " + provider)
}

// renotifyEffect follows any advice to run renotifyCommand.
const renotifyEffect = " The snooze resolves open incidents. When it ends, the providers in spec.notify get a new message, " +
	"and escalation starts again."

// renotifyCommand returns a short snooze, after which the providers are notified again with the item's current text.
func (e explainer) renotifyCommand() string {
	return e.actionCommand("snooze") + " --for 1m"
}

func (e explainer) describeProviderCommand(name string) string {
	key := apiutil.ProviderKey(e.Item.Namespace, name)
	return "kubectl -n " + key.Namespace + " describe " + providersResource + " " + key.Name
}
