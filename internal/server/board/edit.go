// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/boarditem"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/server/itempage"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

const (
	editSuffix = "/edit"
	// shownPrefix starts the names of the hidden fields with the values from which the user started.
	shownPrefix = "shown-"
	// warnedPrefix starts those with a value about which the form has warned. Submitting it again confirms it.
	warnedPrefix = "warned-"
	// replacedPrefix starts those with a value that a failed submission may have replaced without recording that.
	replacedPrefix = "replaced-"
)

// itemEdit is a request to edit an item. It detects concurrent edits by value, because the resourceVersion also changes with
// every notification.
type itemEdit struct {
	itemForm

	key    client.ObjectKey
	shown  boarditem.Values
	warned boarditem.Values
	// item is the item as last read. It is nil until the user's permission is confirmed.
	item *v1alpha1.WorkItem
	// replaced has the former value of each definition that the user has changed.
	replaced boarditem.Values
	// isHandover is set if the form changes the owner.
	isHandover bool
}

// parseEditPath returns the item that a path of the form items/NAMESPACE/NAME/edit names.
func parseEditPath(path string) (key client.ObjectKey, ok bool) {
	itemPath, ok := strings.CutSuffix(path, editSuffix)
	if !ok {
		return client.ObjectKey{}, false
	}
	return parseItemPath(itemPath)
}

// serveItemEdit returns the form of an existing item. It returns no page if it redirects, as it does after saving.
func (t *teamBoard) serveItemEdit(w http.ResponseWriter, req *http.Request, user *signin.User, key client.ObjectKey) (int, ui.Page) {
	ctx, cancel := context.WithTimeout(req.Context(), formTimeout)
	defer cancel()
	e := &itemEdit{itemForm: t.readItemForm(req, user), key: key}
	if !e.isSubmitted() {
		if err := e.load(ctx); err != nil {
			return e.showNotice(err)
		}
		e.Values = boarditem.ReadValues(e.item, e.Time.Location())
		version := req.URL.Query().Get(paramVersion)
		if version == "" {
			e.redirectToVersion(w)
			return 0, nil
		}
		e.shown = findStartingPoint(e.Values, version)
		return e.showFields(nil)
	}

	e.shown = boarditem.NewValues(func(field string) string { return req.PostFormValue(shownPrefix + field) })
	e.warned = boarditem.NewValues(func(field string) string { return req.PostFormValue(warnedPrefix + field) })
	e.replaced = boarditem.Values{}
	for _, field := range boarditem.DefinitionFields {
		if req.PostForm.Has(replacedPrefix + field) {
			e.replaced[field] = req.PostFormValue(replacedPrefix + field)
		}
	}
	e.ID = action.NewSubmissionID(e.token, fmt.Sprintf("%q", e.Values))
	err := e.save(ctx)
	for apierrors.IsConflict(err) {
		err = e.save(ctx) // This reads the item and decides again, until ctx ends.
	}
	if err != nil {
		return e.showFields(err)
	}
	if !action.HasSubmission(e.item, e.ID) {
		t.redirectToItem(w, req, key, ui.ActionResult{Message: ui.Sentence{Before: "Nothing was saved, because nothing differs from the deadline."}})
		return 0, nil
	}
	message := ui.Sentence{Before: "Changes saved."}
	if e.isHandover {
		message = itempage.DescribeHandover(message.Before, e.item, e.Time, e.Time)
	}
	t.redirectToItem(w, req, key, ui.ActionResult{Message: message, IsSuccess: true})
	return 0, nil
}

// load reads the item, and returns an error unless the user can edit it.
func (e *itemEdit) load(ctx context.Context) error {
	if err := e.board.requireEditing(ctx); err != nil {
		return err
	}
	if err := e.board.requireEditor(ctx, e.user, "update", e.key); err != nil {
		return err
	}
	item := &v1alpha1.WorkItem{}
	err := e.board.Client.Get(ctx, e.key, item)
	if kube.IsObjectNotFound(err) {
		return &formError{http.StatusNotFound, "This deadline does not exist. It may have been deleted."}
	}
	if err != nil {
		return err
	}
	e.item = item
	return e.board.requireEditable(item)
}

func (t *teamBoard) requireEditable(item *v1alpha1.WorkItem) error {
	if boarditem.FindOrigin(item) != boarditem.FromBoard {
		return &formError{http.StatusForbidden, t.describeOrigin(item)}
	}
	if !deadline.Of(item).IsActive() {
		return &formError{http.StatusConflict, "This deadline is completed or cancelled. Reopen it to edit it."}
	}
	return nil
}

func (e *itemEdit) save(ctx context.Context) error {
	if err := e.load(ctx); err != nil {
		return err
	}
	if !e.hasValidToken {
		return errExpiredForm
	}
	if err := e.rebase(); err != nil {
		return err
	}
	if maps.Equal(e.Values, e.shown) && len(e.replaced) == 0 {
		return nil // The user has changed nothing, or has submitted the form twice.
	}
	if err := e.check(); err != nil {
		return err
	}

	e.isHandover = !apiutil.IsSameAssignee(e.shown[boarditem.FieldOwner], e.Values[boarditem.FieldOwner])

	for _, field := range boarditem.DefinitionFields {
		if _, isKnown := e.replaced[field]; !isKnown && e.Values[field] != e.shown[field] {
			e.replaced[field] = e.shown[field]
		}
	}
	changes := boarditem.DescribeChanges(e.replaced, e.Values)

	// A move to Git takes over the definitions and must leave the user actions, so they need different field managers. If only
	// the first patch succeeds, the user gets the form back, and submitting it again writes the rest. The definition comes first,
	// so that a new owner's notification has the new title.
	if err := e.patch(ctx, e.EditDefinition(e.item), definitionManager); err != nil {
		return err
	}
	// If the user has removed the first of two links, a retry must not remove the second.
	e.Values[boarditem.FieldLink] = e.shown[boarditem.FieldLink]
	if err := e.patch(ctx, e.ApplyActions(e.withRecord(changes)), itempage.FieldManager); err != nil {
		if apierrors.IsConflict(err) {
			return err
		}
		status, cause := e.explain(err)
		return &formError{status, cause + " This affects only the due date, the owner and the history."}
	}
	e.board.log.Info("Edited WorkItem", "workItem", klog.KObj(e.item), "by", e.User)
	return nil
}

// withRecord returns a copy of the item that has the record of the changed definitions.
func (e *itemEdit) withRecord(changes string) *v1alpha1.WorkItem {
	item := e.item.DeepCopy()
	if changes != "" && !action.HasSubmission(item, e.ID) {
		action.RecordEdit(item, action.Request{Actor: action.User{Name: e.User}, Note: changes, Submission: e.ID, Time: e.Time})
	}
	return item
}

// rebase applies the user's changes to the item's current values, which become the form's starting point. A conflict is thus
// reported once, and the user can then overwrite the other value.
func (e *itemEdit) rebase() error {
	current := boarditem.ReadValues(e.item, e.Time.Location())
	merged, conflicts := boarditem.Merge(e.shown, e.Values, current)
	e.Values = merged
	e.shown = current
	if len(conflicts) == 0 {
		return nil
	}
	e.problems = boarditem.Problems{}
	for _, field := range conflicts {
		value := current[field]
		if field == boarditem.FieldRenewal {
			value = boarditem.DescribeRenewal(value)
		}
		e.problems[field] = "Changed in the meantime to “" + value + "”."
		if field == boarditem.FieldDate && deadline.Of(e.item).Origin == deadline.Renewed {
			e.problems[field] += " The deadline was renewed, so another date replaces its next one."
		}
	}
	return &formError{http.StatusConflict, "Not saved yet. The marked fields have changed since you opened this form. Save again to overwrite them."}
}

func (e *itemEdit) check() error {
	e.problems = boarditem.ValidateEdit(e.item, e.Values, e.Time.Location())
	if len(e.problems) > 0 {
		return errInvalidFields
	}
	if e.isUnconfirmed(boarditem.FieldDate) {
		e.warn(boarditem.FieldDate, describeDoubtfulDate(e.ApplyActions(e.item), e.Time))
	}
	if e.isUnconfirmed(boarditem.FieldOwner) {
		e.warn(boarditem.FieldOwner, e.describeDoubtfulOwner(e.key.Namespace))
	}
	if len(e.problems) > 0 {
		return &formError{http.StatusOK, "Not saved yet. If the marked fields are right, save again."}
	}
	return nil
}

// isUnconfirmed reports whether the user has changed a field to a value about which the form has not warned.
func (e *itemEdit) isUnconfirmed(field string) bool {
	return e.Values[field] != e.shown[field] && e.Values[field] != e.warned[field]
}

// warn marks a field, unless warning is empty.
func (e *itemEdit) warn(field, warning string) {
	if warning != "" {
		e.problems[field] = warning
		e.warned[field] = e.Values[field]
	}
}

// patch writes the difference from e.item, and fails with a conflict if that is outdated.
func (e *itemEdit) patch(ctx context.Context, updated *v1alpha1.WorkItem, manager string) error {
	if equality.Semantic.DeepEqual(e.item, updated) {
		return nil
	}
	e.hasSentWrite = true
	patch := client.MergeFromWithOptions(e.item, client.MergeFromWithOptimisticLock{})
	if err := e.board.Client.Patch(ctx, updated, patch, client.FieldOwner(manager), kube.Strict); err != nil {
		return err
	}
	e.item = updated
	e.shown = boarditem.ReadValues(updated, e.Time.Location())
	return nil
}

func (e *itemEdit) showNotice(err error) (int, ui.Page) {
	status, message := e.explain(err)
	notice := ui.Notice{Title: "Cannot edit this deadline", Message: ui.Sentence{Before: message}, IsNeutral: true, BoardURL: findListURL(e.req)}
	if e.item != nil {
		notice.Link = &ui.Link{Title: "Back to the deadline", URL: keepList(e.req, formatItemPath(e.key))}
	}
	return status, notice
}

// showFields returns the form. err may be nil.
func (e *itemEdit) showFields(err error) (int, ui.Page) {
	status, message := e.explain(err)
	page := e.buildFields()
	page.Heading = "Edit deadline"
	page.Button = "Save"
	page.BackURL = keepList(e.req, formatItemPath(e.key))
	page.Failure = message
	for field, value := range e.warned {
		page.Hidden[warnedPrefix+field] = value
	}
	for field, value := range e.shown {
		page.Hidden[shownPrefix+field] = value
	}
	for field, value := range e.replaced {
		page.Hidden[replacedPrefix+field] = value
	}
	if e.item == nil {
		return status, page
	}
	page.Owners = e.board.listOwners(e.key.Namespace, e.user)
	page.Notifications = boarditem.ReadSettings(e.item).Describe()
	page.DateHint = boarditem.DescribeDateField(e.item, e.Time.Location())
	if e.item.Spec.Renewal != nil {
		page.DateHint += " A new date also moves later renewals."
	}
	if deadline.Of(e.item).IsSnoozedAt(e.Time) {
		page.DateHint += " Changing the date ends the snooze, and so can a new owner."
	}
	return status, page
}
