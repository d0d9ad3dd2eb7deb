// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/boarditem"
	"github.com/workitem-operator/workitem-operator/internal/rules/inheritance"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

const (
	newPath = "new"

	fieldTeam          = "namespace"
	fieldNotifications = "notifications"
	// fieldStep is the button that the user has selected on the preview.
	fieldStep = "step"
	stepAdd   = "add"
	stepBack  = "back"

	noSettingsMessage       = "The team has no way to be notified yet. Ask your administrator to give it a notification provider."
	tooManyRemindersMessage = "These notifications already have 8 reminders, which is the limit. Choose no extra reminder."
)

// addition is a request to add an item. That takes two pages, the fields and the preview, because the choice of notifications
// depends on the team and the date. Each page carries the other's values, so the server stores nothing in between.
type addition struct {
	itemForm

	team, offerID string
	// teams are the namespaces with items or providers in which the user may add an item, sorted.
	teams []string
	// providers are those of the teams in which the user may list providers. providersErr is why they are unknown.
	providers    map[string]boarditem.Providers
	providersErr error
	// defaults are those of teams.
	defaults map[string]inheritance.Defaults
	// offers caches the result of listOffers.
	offers map[string][]boarditem.Offer
}

// serveNewItem returns a page of the form for a new item. After saving, it redirects and returns no page.
func (t *teamBoard) serveNewItem(w http.ResponseWriter, req *http.Request, user *signin.User) (int, ui.Page) {
	ctx, cancel := context.WithTimeout(req.Context(), formTimeout)
	defer cancel()
	a := &addition{itemForm: t.readItemForm(req, user), offers: map[string][]boarditem.Offer{}}
	a.team = req.FormValue(fieldTeam)
	a.offerID = req.PostFormValue(fieldNotifications)
	if !a.isSubmitted() {
		if err := a.open(ctx); err != nil {
			return a.showNotice(err)
		}
		nonce := req.URL.Query().Get(paramForm)
		if nonce == "" {
			a.redirectToNewForm(w)
			return 0, nil
		}
		a.token = a.signToken(nonce)
		return a.showFields(nil)
	}

	if err := a.check(ctx); err != nil {
		return a.showFields(err)
	}
	switch req.PostFormValue(fieldStep) {
	case stepBack:
		return a.showFields(nil)
	case stepAdd:
		item, err := a.create(ctx)
		if err != nil {
			return a.showPreview(err)
		}
		result := ui.ActionResult{Message: ui.Sentence{Before: "Deadline added."}, IsSuccess: true}
		if item.Generation > 1 {
			result = ui.ActionResult{Message: ui.Sentence{Before: "Not added again. This form has already added this deadline, which has changed since."}}
		}
		t.redirectToItem(w, req, client.ObjectKeyFromObject(item), result)
		return 0, nil
	}
	return a.showPreview(nil)
}

// open prepares the empty form, or returns why the user gets none.
func (a *addition) open(ctx context.Context) error {
	if err := a.loadTeams(ctx); err != nil {
		return err
	}
	candidates := a.teams
	if a.team != "" {
		if err := a.board.requireEditor(ctx, a.user, "create", client.ObjectKey{Namespace: a.team}); err != nil {
			return err
		}
		candidates = []string{a.team}
	}
	hasOffers := slices.ContainsFunc(candidates, a.hasOffers)
	if !hasOffers && a.providersErr != nil {
		return a.providersErr
	}
	if len(candidates) == 0 {
		// The board does not know whether the user is the editor of a namespace without items or providers.
		return &formError{
			http.StatusForbidden,
			"Only a team's editors can add a deadline. Ask your administrator for the role, or to give your team a notification provider.",
		}
	}
	if !hasOffers {
		return &formError{http.StatusOK, noSettingsMessage}
	}
	list, _ := url.ParseQuery(a.req.URL.Query().Get(paramList)) // An invalid query preselects nothing.
	if listed := list.Get(paramTeam); slices.Contains(candidates, listed) {
		a.team = listed
	}
	if len(candidates) == 1 {
		a.team = candidates[0]
	}
	return nil
}

func (a *addition) loadTeams(ctx context.Context) error {
	if err := a.board.requireEditing(ctx); err != nil {
		return err
	}
	providers, err := a.board.readProviders(ctx)
	a.providersErr = err
	writable, err := a.board.filterEditable(ctx, a.user, providers.addTeamsTo(a.board.loadInventory().findTeams()))
	if err != nil {
		return err
	}
	a.teams = slices.Sorted(maps.Keys(writable))

	listable, err := a.board.access.filterNamespaces(ctx, a.user, providersResource, writable)
	if err != nil {
		return err
	}
	a.providers = map[string]boarditem.Providers{}
	for team := range listable {
		a.providers[team] = boarditem.Providers{Names: providers[team], AreKnown: a.providersErr == nil}
	}
	if len(a.teams) == 0 {
		return nil // A user without a role must not cause more lists.
	}
	a.defaults, err = a.board.readDefaults(ctx, a.teams)
	return err
}

// check verifies the user's permission and the fields.
func (a *addition) check(ctx context.Context) error {
	if err := a.loadTeams(ctx); err != nil {
		return err
	}
	a.problems = boarditem.Validate(a.Values)
	if a.Values[boarditem.FieldOwner] == "" && a.isOwnerOptional() {
		delete(a.problems, boarditem.FieldOwner)
	}
	if a.team == "" {
		a.problems[fieldTeam] = "Choose a team."
		return errInvalidFields
	}
	if err := a.board.requireEditor(ctx, a.user, "create", client.ObjectKey{Namespace: a.team}); err != nil {
		return err
	}
	if !a.hasValidToken {
		return errExpiredForm
	}
	if !a.hasOffers(a.team) && a.providersErr != nil {
		return a.providersErr
	}
	if !a.hasOffers(a.team) {
		a.problems[fieldTeam] = noSettingsMessage
	}
	if a.hasOffers(a.team) && !slices.ContainsFunc(a.listOffers(a.team), a.hasRoomForReminder) {
		a.problems[boarditem.FieldReminder] = tooManyRemindersMessage
	}
	if len(a.problems) > 0 {
		return errInvalidFields
	}
	return nil
}

func (a *addition) hasOffers(team string) bool { return len(a.listOffers(team)) > 0 }

// isOwnerOptional reports whether the chosen team has a class, or before that choice, whether any of the user's teams has one.
func (a *addition) isOwnerOptional() bool {
	if a.team != "" {
		return a.hasDefaultClass(a.team)
	}
	return slices.ContainsFunc(a.teams, a.hasDefaultClass)
}

func (a *addition) hasDefaultClass(team string) bool {
	return slices.ContainsFunc(a.listOffers(team), boarditem.Offer.IsDefaultClass)
}

func (a *addition) listOffers(team string) []boarditem.Offer {
	if _, isCached := a.offers[team]; !isCached {
		a.offers[team] = a.loadTeam(team).ListOffers()
	}
	return a.offers[team]
}

func (a *addition) loadTeam(name string) boarditem.Team {
	team := boarditem.Team{Providers: a.providers[name], Defaults: a.defaults[name]}
	for _, entry := range a.board.loadInventory().entries {
		if entry.Item.Namespace == name && !entry.IsScheduled() {
			team.Items = append(team.Items, entry.Item)
		}
	}
	return team
}

func (a *addition) hasRoomForReminder(offer boarditem.Offer) bool {
	_, ok := offer.WithReminder(a.Values[boarditem.FieldReminder])
	return ok
}

// findDayZone returns the time zone that the item gets with the offer that comes first.
func (a *addition) findDayZone() *time.Location {
	if offers := a.listOffers(a.team); len(offers) > 0 && offers[0].Inherited != nil {
		if zone, isKnown := v1alpha1.LoadZone(offers[0].Inherited.TimeZone); isKnown {
			return zone
		}
	}
	return a.findTeamZone()
}

// findTeamZone returns the time zone of an item that inherits none.
func (a *addition) findTeamZone() *time.Location {
	var items []*v1alpha1.WorkItem
	for _, entry := range a.board.loadInventory().entries {
		if entry.Item.Namespace == a.team {
			items = append(items, entry.Item)
		}
	}
	return boarditem.FindTeamZone(items, a.Time.Location())
}

func (a *addition) inTeamZone() boarditem.Submission {
	submission := a.Submission
	submission.Time = a.Time.In(a.findTeamZone())
	return submission
}

func (a *addition) buildItem(offer boarditem.Offer) *v1alpha1.WorkItem {
	return a.inTeamZone().NewItem(offer)
}

func (a *addition) isChosen(offer boarditem.Offer) bool { return offer.ID == a.offerID }

// create adds the item, or returns the one that an earlier submission of the same values has added.
func (a *addition) create(ctx context.Context) (*v1alpha1.WorkItem, error) {
	offers := a.listOffers(a.team)
	chosen := slices.IndexFunc(offers, a.isChosen)
	if chosen < 0 {
		return nil, &formError{http.StatusConflict, "Not saved yet. Those notifications are no longer available, so choose again."}
	}
	offer, ok := offers[chosen].WithReminder(a.Values[boarditem.FieldReminder])
	if !ok {
		return nil, &formError{http.StatusBadRequest, "Not saved yet. " + tooManyRemindersMessage}
	}
	item := a.buildItem(offer)
	item.Status = v1alpha1.WorkItemStatus{} // The controller decides what the item inherits.
	item.Namespace = a.team
	item.Name = a.deriveName()
	if a.isUnconfirmedSecond(item) {
		return nil, &formError{http.StatusConflict, "Not saved yet. If you want another deadline, add it again."}
	}
	a.hasSentWrite = true
	err := a.board.Client.Create(ctx, item, client.FieldOwner(definitionManager), kube.Strict)
	if apierrors.IsAlreadyExists(err) {
		return item, a.board.Client.Get(ctx, client.ObjectKeyFromObject(item), item)
	}
	if err != nil {
		return nil, err
	}
	a.board.log.Info("Added WorkItem", "workItem", klog.KObj(item), "by", a.User)
	return item, nil
}
