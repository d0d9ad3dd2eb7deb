// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"context"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// attribution is the --note flag of a command that records its user in spec.lastAction.
type attribution struct {
	actionType v1alpha1.ActionType
	note       string
}

func addNoteFlag(cmd *cobra.Command, actionType v1alpha1.ActionType) *attribution {
	a := &attribution{actionType: actionType}
	cmd.Flags().StringVar(&a.note, "note", "", "note to record in the item's history")
	return a
}

// changeItems is resource.ChangeItems, but also records the user and the note in each item that changes.
func (a *attribution) changeItems(
	f *cmdutil.Factory, cmd *cobra.Command, args []string, flags resource.ChangeFlags, change resource.ChangeFunc,
) error {
	by, err := lookUpUser(cmd.Context(), f)
	if err != nil {
		return err
	}
	return resource.ChangeItems(f, cmd, args, flags, func(item *v1alpha1.WorkItem) (resource.ChangeResult, error) {
		before := item.Spec.DeepCopy()
		result, err := change(item)
		isChanged := !equality.Semantic.DeepEqual(before, &item.Spec)
		if isChanged {
			lifecycle.Action{By: by, Note: a.note, Time: f.Clock.Now()}.Attribute(item, a.actionType)
		} else if a.note != "" && result.SkipReason == "" {
			result.SkipReason = "did not need to be " + strings.ToLower(string(a.actionType)) + ", so the note was not recorded"
		}
		return result, err
	})
}

// lookUpUser returns the user name to record. It is optional: a failed request only causes a warning.
func lookUpUser(ctx context.Context, f *cmdutil.Factory) (string, error) {
	c, err := f.Client()
	if err != nil {
		return "", err
	}
	by, err := cmdutil.CurrentUser(ctx, c)
	f.Warn("could not record your user name", err)
	return by, nil
}
