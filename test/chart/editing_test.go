// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/boarditem"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestEditingIsOffByDefault(t *testing.T) {
	for _, values := range []string{boardValues, "board.editing=true"} {
		if strings.Contains(render(t, "--set", values), "board-editing") {
			t.Errorf("with %s, the chart has the role for editing", values)
		}
	}
}

func TestExemptKeysCoverTheBoardsCreations(t *testing.T) {
	skipIfShort(t)
	for account, install := range map[string]func(*installation){
		"default:deadlines-board": func(i *installation) {
			values := ",board.editing=true,fullnameOverride=deadlines,crds.enabled=false,policies.exemptKeys={team,example.com/modified-by}"
			i.helm(release, chartDir, "default", boardValues+values)
		},
		"workitem-system:workitem-operator-board": func(i *installation) {
			patches := readDocumentedBlock(i.T, "customizing.md", "## Kyverno and Gatekeeper", "yaml")
			i.apply(buildOverlay(i.T, "resources: [CONFIG/default]\ncomponents: [CONFIG/board, CONFIG/board-editing]\n"+patches))
		},
	} {
		t.Run(account, func(t *testing.T) {
			i := &installation{Env: framework.NewPlane(t).New(t)}
			install(i)
			board := i.As("system:serviceaccount:" + account)
			// Validation runs after mutation, so it sees these keys as it would those of a mutating policy.
			createWithLabel := func(key string) error {
				item := i.NewItem("lease", func(item *v1alpha1.WorkItem) {
					item.Labels = map[string]string{boarditem.Label: "true", key: "a"}
					item.Annotations = map[string]string{boarditem.AnnotationAddedBy: "oidc:ada", "example.com/modified-by": "a"}
				})
				return board.Create(t.Context(), item, client.DryRunAll)
			}
			i.Eventually("another label is denied", framework.Soon, func() error { return wantDenied("answers", createWithLabel("env")) })
			if err := createWithLabel("team"); err != nil {
				t.Error("an exempt label is denied:", err)
			}
		})
	}
}
