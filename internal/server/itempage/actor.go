// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"cmp"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
)

// actor is who uses the form: the recipient of a link, or a signed-in user.
type actor struct {
	// Exactly one of link and user is set.
	link *signedlink.Grant
	user *User
	// key and uid identify the item on which the actor may act.
	key types.NamespacedName
	uid types.UID
	// keys sign the seal of the form; see sealState.
	keys signedlink.Keys
}

func (who actor) isUser() bool { return who.user != nil }

func (who actor) isLink() bool { return who.link != nil }

// sign returns a signature that is valid only for this actor and this item.
func (who actor) sign(data string) string {
	if who.isUser() {
		return signForUser(who, data)
	}
	return who.link.Seal(data, who.keys)
}

// isAllowed reports whether the actor may take this kind of action.
func (who actor) isAllowed(kind string) bool {
	isResponder := who.isUser() && who.user.CanAct
	switch kind {
	case actionAssign:
		return who.isUser() && who.user.CanEdit // As for Edit, which also changes the owner.
	case actionCancel:
		return isResponder && who.user.CanEdit
	case actionReschedule:
		return isResponder
	default:
		return isResponder || who.isLink()
	}
}

// identify returns the actor as the rules know it.
func (who actor) identify() action.Actor {
	if who.isUser() {
		return action.User{Name: who.user.Name}
	}
	return action.Link{Provider: who.link.Provider}
}

// recordedName returns the name under which an item records the actor, for example in spec.completion.by.
func (who actor) recordedName() string { return who.identify().RecordedName() }

// newRequest returns a request without an action. It names the item's current due time, because that is what a page shows.
// findScope decides whether a link may act on that due time.
func (who actor) newRequest(item *v1alpha1.WorkItem, now time.Time) action.Request {
	return action.Request{Actor: who.identify(), SeenDue: deadline.CurrentDueTime(item), Time: now}
}

// try returns what an action would do, so that a page offers only actions that work.
func (who actor) try(item *v1alpha1.WorkItem, a action.Action, now time.Time) action.Result {
	request := who.newRequest(item, now)
	request.Action = a
	return action.Apply(item, request)
}

// hasGrantFor reports whether item is the object on which the actor may act. A copy that was restored from a backup with
// its status counts as the same object. The result is false if the item is nil, is being deleted, or is a new object with
// the same name.
func (who actor) hasGrantFor(item *v1alpha1.WorkItem) bool {
	if item == nil || item.DeletionTimestamp != nil {
		return false
	}
	return intent.HasUID(item, who.uid)
}

// describeAuthor returns the text that the actor sees for a name that an item records, such as spec.completion.by.
func (who actor) describeAuthor(by string, linkUser *v1alpha1.LinkUser) string {
	return cmp.Or(apiutil.DescribeUser(who.omitSignInPrefix(by), linkUser), "an unknown user")
}

// omitSignInPrefix returns a user name as the board shows it. The server of links does not know the board's prefix, so it
// omits the default one, and any before an email address. A name such as "system:admin" stays.
func (who actor) omitSignInPrefix(name string) string {
	if who.isUser() {
		return strings.TrimPrefix(name, who.user.Prefix)
	}
	_, rest, _ := strings.Cut(name, ":")
	isAddress := strings.Contains(rest, "@") && !strings.ContainsAny(rest, ":/")
	if isAddress {
		return rest
	}
	return strings.TrimPrefix(name, apiutil.DefaultSignInPrefix)
}

// describeInvalidSeal explains why a form was rejected whose seal was not issued to this actor.
func (who actor) describeInvalidSeal() string {
	if who.isUser() {
		return "The form was opened by another user or for another deadline."
	}
	return "The form does not belong to this link."
}

// describeRestart tells the actor how to get a new form.
func (who actor) describeRestart() string {
	if who.isUser() {
		return "Open the deadline on the board and try again."
	}
	return "Open the link in your notification and try again."
}

// canViewFinished reports whether the actor gets the full page even if the item is completed or cancelled. A signed-in
// user does, whereas a link gets only a notice. item may be nil.
func (who actor) canViewFinished(item *v1alpha1.WorkItem) bool {
	return who.isUser() && who.hasGrantFor(item)
}

// signForUser signs a user's form. It encodes the user in the format of a link, which forms that are still open rely on.
func signForUser(who actor, data string) string {
	subject := signedlink.Grant{Namespace: who.key.Namespace, Name: who.key.Name, UID: string(who.uid), Provider: who.user.Name}
	return subject.Seal(data, who.keys)
}
