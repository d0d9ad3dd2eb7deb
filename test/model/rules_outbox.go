// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	providertypes "github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// outboxInfo holds the outbox fields that the model uses.
type outboxInfo struct {
	phase              v1alpha1.OutboxPhase
	reason             string
	finished, arrived  bool // See apiutil.MayHaveArrived.
	attempts, number   uint8
	holder             holderID
	outcome            v1alpha1.AttemptOutcome
	decision           v1alpha1.DecisionAction
	decided, annotated bool
	scheduled          bool // NextAttemptTime is set.
	guarantee          v1alpha1.Guarantee
	first              instant
	// isGroupable is true if the outbox may be sent in a grouped request. ambiguousAttempts is counted only in a space
	// with grouping.
	isGroupable       bool
	ambiguousAttempts uint8
	// payload is the idempotency key and body to send.
	payload id
	event   incidentEvent
	// violation describes the invariant that this version violates by itself.
	violation string
}

func outboxUID(k int) types.UID { return types.UID("outbox-" + strconv.Itoa(k+1)) }

func (r *rules) summarizeOutbox(ob *v1alpha1.NotificationOutbox) outboxInfo {
	st := &ob.Status
	info := outboxInfo{
		phase: st.Phase, finished: apiutil.IsFinished(st), arrived: apiutil.MayHaveArrived(ob), attempts: uint8(st.Attempts), decided: st.Decision != nil, scheduled: st.NextAttemptTime != nil,
		annotated: ob.Annotations[v1alpha1.AnnotationDecision] != "", guarantee: st.Guarantee,
		payload: r.payloads.put(ob.Spec.IdempotencyKey + " " + ob.Spec.Payload.Body), event: r.parseIncidentEvent(ob),
	}
	if st.Decision != nil {
		info.decision = st.Decision.Action
	}
	if st.FirstAttemptTime != nil {
		info.first = toInstant(st.FirstAttemptTime.Time, 0)
	}
	if a := st.LastAttempt; a != nil {
		info.number, info.outcome = uint8(a.Number), a.Outcome
		info.holder = holderID(slices.Index(holderNames[:], a.Holder))
	}
	if r.hasGrouping() {
		info.isGroupable, info.ambiguousAttempts = r.isGroupable(ob), countAmbiguous(st.History)
	}
	for _, c := range st.Conditions {
		info.reason = c.Reason
	}
	switch {
	case info.finished && info.reason == "":
		info.violation = "I9: the outbox is " + string(st.Phase) + " without a reason"
	case st.Guarantee == v1alpha1.GuaranteeEffectivelyOnce && !r.keyed:
		info.violation = "I11: EffectivelyOnce is reported for a provider that does not deduplicate"
	case info.attempts > 0 && st.Guarantee == "":
		info.violation = "I11: no guarantee is reported after an attempt"
	}
	return info
}

// isUntouched mirrors outbox.StateNew.
func (b *outboxInfo) isUntouched() bool {
	return b.attempts == 0 && !b.decided && !b.scheduled && !b.finished
}

// normalizeOutbox removes what no rule reads from an outbox: the times and messages of attempts and decisions. The history
// only records whether the provider rejected every attempt, unless the space has grouping.
func (r *rules) normalizeOutbox(ob *v1alpha1.NotificationOutbox) *v1alpha1.NotificationOutbox {
	st := &ob.Status
	if r.hasGrouping() {
		st.History = reduceHistory(st.History)
	} else {
		st.History = rejectedHistory(st)
	}
	st.SentTime = nil
	normalizeConditions(st.Conditions)
	if a := st.LastAttempt; a != nil {
		a.StartTime, a.FinishTime, a.Message, a.HTTPStatus = nil, nil, "", 0
	}
	if st.Decision != nil && outbox.StateOf(ob) != outbox.StateReplayed {
		st.Decision.Time = nil
	}
	return ob
}

// rejectedHistory returns the history of an outbox if all its finished attempts were rejected, and nil otherwise.
func rejectedHistory(st *v1alpha1.NotificationOutboxStatus) []v1alpha1.Attempt {
	ended := int(st.Attempts)
	if st.LastAttempt != nil && st.LastAttempt.Outcome == "" {
		ended--
	}
	var out []v1alpha1.Attempt
	for _, a := range st.History {
		if a.Outcome == v1alpha1.OutcomeRejected {
			out = append(out, v1alpha1.Attempt{Outcome: a.Outcome})
		}
	}
	if len(out) < ended {
		return nil
	}
	return out
}

// result is the result of a request to the provider.
type result uint8

// responseLost and cancelled are the results of requests without a response. A rejection is firstRejection plus the
// index of its status in config.rejectionStatuses.
const (
	responseLost result = iota + 1
	cancelled
	accepted
	firstRejection
)

// outcome classifies a result: a response with httpcall.FromStatus, and a missing one with outcome.NoResponse.
func (r *rules) outcome(res result) outcome.Result {
	switch {
	case r.off == ambiguousOutcome && (res == responseLost || res == cancelled):
		return outcome.NotSent(outcome.ReasonConnectionLost, "no response")
	case res == responseLost:
		return outcome.NoResponse(outcome.ReasonConnectionLost, "no response")
	case res == cancelled:
		return outcome.NoResponse(outcome.ReasonCancelled, "cancelled")
	case res == accepted:
		return httpcall.FromStatus(200)
	}
	return httpcall.FromStatus(r.rejectionStatuses[res-firstRejection])
}

// decisionKey holds the inputs of a decision about an outbox.
type decisionKey struct {
	box, item           id
	slot                int
	confirmed, provided bool
	pause               id
	now                 instant
	skew                int
	claimed             bool // Count lost first, like decideAgain (controllers/dispatcher/attempt.go).
	lost                lost
	hasUnsentAttempt    bool
}

// decision is the result of outbox.Decide. For outbox.Wait, put is the status to write, or 0 if it is
// unchanged.
type decision struct {
	action outbox.Action
	at     instant
	end    ending
	put    id
	// revived is the outbox with the status that requeues it after it was superseded; 0 if it stays superseded.
	revived id
}

// ending is the terminal phase and reason of an outbox that finishes without a request.
type ending struct {
	phase  v1alpha1.OutboxPhase
	reason string
}

func (r *rules) decide(q decisionKey) decision {
	if v, ok := r.outboxDecisions[q]; ok {
		return v
	}
	f := outbox.Facts{Outbox: r.boxes.get(q.box), Item: r.items.get(q.item), IsItemLive: q.confirmed, Now: toWallTime(q.now, q.skew)}
	if q.slot == r.deletionSlot {
		f.ResolvedIncident = providertypes.ParseResolve(f.Outbox)
	}
	if q.provided {
		f.Provider = r.providers[q.slot]
		if p := r.pauses.get(q.pause); providerhealth.IsPauseInForce(p, f.Provider, f.Now) {
			f.Pause = p
		}
	}
	asked := f
	if q.claimed && !q.hasUnsentAttempt {
		asked.Outbox = f.Outbox.DeepCopy()
		asked.Outbox.Status = outbox.RecordLostAttempt(f.Outbox, q.lost.rule())
	}
	d := outbox.Decide(asked)
	if r.off == activationDelay && d.Cause == outbox.CauseActivation {
		d.At = f.Now
	}
	v := decision{action: d.Action, at: toInstant(d.At, q.skew), end: ending{d.Phase, d.Reason}}
	if r.off == reportFirst && d.Action == outbox.Ignore && apiutil.IsFinished(&f.Outbox.Status) {
		unreported := asked
		unreported.Item = nil
		d = outbox.Decide(unreported)
		v = decision{action: d.Action, at: toInstant(d.At, q.skew)}
	}
	switch d.Action {
	case outbox.Wait:
		st, next := outbox.RecordWait(f, d)
		v.put, v.at = r.withStatusIfChanged(f.Outbox, st), toInstant(next, q.skew)
	case outbox.Ignore, outbox.Attempt, outbox.Finish, outbox.Confirm, outbox.Collect, outbox.ApplyDecision:
	case outbox.Revive:
		at := f.Now
		if r.timeless {
			at = toWallTime(startTime, q.skew)
		}
		v.revived = r.withStatus(f.Outbox, outbox.RecordRevival(f.Outbox, at))
	}
	r.outboxDecisions[q] = v
	return v
}

// withStatusIfChanged returns the outbox with status st, or 0 if it already has that status.
func (r *rules) withStatusIfChanged(ob *v1alpha1.NotificationOutbox, st v1alpha1.NotificationOutboxStatus) id {
	if equality.Semantic.DeepEqual(st, ob.Status) {
		return 0
	}
	return r.withStatus(ob, st)
}

func (r *rules) withStatus(ob *v1alpha1.NotificationOutbox, st v1alpha1.NotificationOutboxStatus) id {
	updated := ob.DeepCopy()
	updated.Status = *st.DeepCopy()
	r.normalizeOutboxTimes(&updated.Status)
	return r.boxes.put(r.normalizeOutbox(updated))
}

func (l lost) rule() *outbox.LostAttempt {
	if l.holder == noHolder {
		return nil
	}
	return &outbox.LostAttempt{Holder: holderNames[l.holder], Since: &metav1.Time{Time: toWallTime(l.since, 0)}}
}

// outboxWrite is one of the status writes of an outbox.
type outboxWrite uint8

const (
	opBeginAttempt outboxWrite = iota + 1
	opRecordOutcome
	opFinish
	opApplyDecision
	opAnnotate
	opUnannotate
)

// statusKey holds the inputs of a status write.
type statusKey struct {
	op     outboxWrite
	box    id
	slot   int
	holder holderID
	lost   lost
	end    ending
	num    uint8
	res    result
	at     instant // When the attempt began, for opRecordOutcome.
	ends   instant // When the claim ends, for opRecordOutcome.
	wrote  instant // When the outcome is written, for opRecordOutcome.
	now    instant
	skew   int
	asked  v1alpha1.DecisionAction
	absent bool // There is no provider.
	// isGrouped is true if res is the result of a grouped request.
	isGrouped bool
}

// status returns the outbox with the status that the production code would write.
func (r *rules) status(q statusKey) id {
	if n, ok := r.statuses[q]; ok {
		return n
	}
	ob, now, provider := r.boxes.get(q.box), toWallTime(q.now, q.skew), r.providers[q.slot]
	if q.absent {
		provider = nil
	}
	var n id
	switch q.op {
	case opBeginAttempt:
		st, _ := outbox.BeginAttempt(ob, provider, q.lost.rule(), holderNames[q.holder], now)
		n = r.withStatus(ob, st)
	case opRecordOutcome:
		start := outbox.RunningAttempt{Number: int32(q.num), Holder: holderNames[q.holder], At: toWallTime(q.at, q.skew)}
		res := r.outcome(q.res)
		if q.isGrouped {
			res = outbox.MemberResult(outbox.GroupResult(res), ob)
		}
		st := outbox.RecordOutcome(ob, provider, start, res, now, toWallTime(q.ends, q.skew))
		n = r.withStatus(ob, outbox.RestampFinish(st, toWallTime(q.wrote, q.skew)))
	case opFinish:
		n = r.withStatus(ob, outbox.RecordFinish(ob, provider, q.lost.rule(), outbox.Decision{Action: outbox.Finish, Phase: q.end.phase, Reason: q.end.reason}, now))
	case opApplyDecision:
		n = r.withStatus(ob, outbox.RecordDecision(ob, provider, q.lost.rule(), outbox.ReadDecision(ob), now))
	case opAnnotate:
		updated := ob.DeepCopy()
		updated.Annotations = map[string]string{
			v1alpha1.AnnotationDecision: string(q.asked), v1alpha1.AnnotationDecisionReason: "seen to", v1alpha1.AnnotationDecisionBy: "ops",
		}
		n = r.boxes.put(updated)
	case opUnannotate:
		updated := ob.DeepCopy()
		updated.Annotations = nil
		n = r.boxes.put(updated)
	}
	r.statuses[q] = n
	return n
}

// validateDecision wraps outbox.ValidateDecision.
func (r *rules) validateDecision(box id) outbox.DecisionValidity {
	ob := r.boxes.get(box)
	v, _ := outbox.ValidateDecision(ob, outbox.ReadDecision(ob))
	return v
}

// needsClaim wraps outbox.NeedsClaim.
func (r *rules) needsClaim(box id) bool {
	ob := r.boxes.get(box)
	return outbox.NeedsClaim(ob, outbox.ReadDecision(ob))
}

// stateOfAttempt wraps outbox.StateOfAttempt.
func (r *rules) stateOfAttempt(box id, num uint8, holder holderID) outbox.AttemptState {
	return outbox.StateOfAttempt(r.boxes.get(box), outbox.RunningAttempt{Number: int32(num), Holder: holderNames[holder]})
}

// pauseAfter returns the provider's pause as a process knows it after a request.
func (r *rules) pauseAfter(known id, res result, k int, start, now instant, skew int) id {
	out, t := r.outcome(res), toWallTime(now, skew)
	before := r.pauses.get(known)
	if !providerhealth.IsPauseInForce(before, r.providers[k], t) {
		before = nil
	}
	pause := before
	if after := wrappers.PauseAfter(out, r.providers[k], "", t); after != nil {
		pause = providerhealth.StrongerPause(before, after)
	} else if out.Class == outcome.Accepted && providerhealth.ClearsPause(before, toWallTime(start, skew)) {
		pause = nil
	}
	if pause == nil {
		return 0
	}
	return r.pauses.put(pause)
}
