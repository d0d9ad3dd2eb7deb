// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
)

// NewCommand returns the "provider" command.
func NewCommand(f *cmdutil.Factory) *cobra.Command {
	providers := resource.Suspendable{Kind: v1alpha1.KindNotificationProvider, New: func() (client.Object, *bool) {
		p := &v1alpha1.NotificationProvider{}
		return p, &p.Spec.Suspend
	}}
	return cmdutil.NewGroup("provider", "List, create, test, suspend and resume notification providers",
		newListCommand(f), newCreateCommand(f), newTestCommand(f),
		resource.NewSuspendCommand(f, providers, true, &cobra.Command{
			Use:   "suspend NAME...",
			Short: "Stop sending notifications to providers",
			Long: `Suspend providers. Their notifications wait until you resume them, including those from the namespaces that a
provider is shared with. A GitOps sync keeps the suspension if the manifest omits spec.suspend.`,
			Example: `  # Suspend a provider
  kubectl workitem provider suspend team-chat

  # Suspend a provider in the namespace platform
  kubectl workitem provider suspend platform/pager`,
		}),
		resource.NewSuspendCommand(f, providers, false, &cobra.Command{
			Use:   "resume NAME...",
			Short: "Resume suspended providers",
			Long:  `Resume suspended providers. The operator sends the waiting notifications that still apply.`,
			Example: `  # Resume a provider
  kubectl workitem provider resume team-chat`,
		}))
}
