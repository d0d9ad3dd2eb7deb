// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"fmt"
	"strings"
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestExemptKeysAllowActionsBesideAMutatingWebhook(t *testing.T) {
	skipIfShort(t)
	for name, install := range map[string]func(*installation){
		"chart": func(i *installation) {
			i.helm(release, chartDir, "default", "crds.enabled=false,policies.exemptKeys={team,example.com/modified-by},"+withPage)
		},
		"documented overlay": func(i *installation) {
			patches := readDocumentedBlock(i.T, "customizing.md", "## Kyverno and Gatekeeper", "yaml")
			// Only the chart has a schema that rejects the operator's keys, so the policy must ignore them.
			patches = strings.Replace(patches, "'team'", "'team', 'workitem.dev/source'", 1)
			i.apply(buildOverlay(i.T, "resources: [CONFIG/default]\ncomponents: [CONFIG/answers]\n"+patches))
		},
	} {
		t.Run(name, func(t *testing.T) {
			i := &installation{Env: framework.NewPlane(t).New(t)}
			install(i)
			i.awaitPolicies()
			i.MutateUpdates("team", "example.com/modified-by")
			i.Bind("workitem-responder", rbacv1.Subject{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: "ada"})
			responder := i.As("ada")
			item := i.Item("renew", wrappers.DueIn(time.Hour), func(item *v1alpha1.WorkItem) {
				item.Labels = map[string]string{"env": "prod"}
				item.Annotations = map[string]string{"note": ""}
			})
			for metadata, want := range map[string]string{
				`{"labels":{"teams":""}}`:                "the label teams.",
				`{"labels":{"env":"test"}}`:              "the label env.",
				`{"labels":null}`:                        "the label env.",
				`{"annotations":{"note":null}}`:          "the annotation note.",
				`{"labels":{"workitem.dev/source":"a"}}`: "the label workitem.dev/source.",
				`{"finalizers":["example.com/a"]}`:       "finalizers",
			} {
				i.Eventually("the responder is denied "+metadata, framework.Soon, func() error {
					err := dryRunPatch(t.Context(), responder, item, `{"metadata":`+metadata+`}`)
					if err == nil || !strings.Contains(err.Error(), want) {
						return fmt.Errorf("want an error with %q, got: %w", want, err)
					}
					return nil
				})
			}
			tomorrow := time.Now().UTC().AddDate(0, 0, 1).Format(time.RFC3339)
			if err := responder.Patch(t.Context(), item, mergePatch(`{"spec":{"snoozedUntil":"`+tomorrow+`"}}`)); err != nil {
				t.Error("the responder cannot snooze:", err)
			}
			i.checkPlannerAndPage(item)

			// The policies for Leases and outboxes need no exemption.
			i.startManagers()
			i.Provider("ops", deliverytest.Sequence())
			i.Item("due", wrappers.Notify("ops"))
			i.AwaitReported("due", v1alpha1.NotificationSent, 1)
			const decision = `{"metadata":{"annotations":{"workitem.dev/decision":"Replay",` +
				`"workitem.dev/decision-reason":"Lost","workitem.dev/decision-by":"root"}}}`
			if err := dryRunPatch(t.Context(), i.As("root", "system:masters"), i.OutboxOf("due", "ops"), decision); err != nil {
				t.Error("an administrator cannot record a decision:", err)
			}
		})
	}
}
