// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package diagram lays out the notifications of one WorkItem for a web page: the delivery attempts per provider, the
// replica that made each, and the time between them. The history comes from package timeline, and the current state and
// next step from package explain.
package diagram

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
	"github.com/workitem-operator/workitem-operator/internal/view/timeline"
)

// maxSteps limits the number of transitions shown. An item that repeats hourly has hundreds.
const maxSteps = 10

// colorCount is the number of colors available for processes.
const colorCount = 4

// builder builds the diagram of one item.
type builder struct {
	*snapshot.Snapshot
	intents   map[string]*v1alpha1.Intent
	findings  map[string]*explain.Finding
	processes []Process
}

// strip collects the timeline facts of one notification.
type strip struct {
	label string
	start time.Time
	// claims are the successive holders of the claim.
	claims   []claimPeriod
	attempts []*timeline.Fact
	notes    []string
	// result is the last phase or reason in the timeline.
	result timeline.FactType
	end    time.Time
}

type claimPeriod struct {
	holder string
	from   time.Time
}

// Build builds the diagram of an item. omitted is the number of older transitions that are not shown.
func Build(d *snapshot.Snapshot, explanation *explain.Explanation) (steps []Step, processes []Process, omitted int) {
	m := &builder{Snapshot: d, intents: map[string]*v1alpha1.Intent{}, findings: map[string]*explain.Finding{}}
	for i := range d.Outboxes {
		spec := &d.Outboxes[i].Spec
		m.intents[snapshot.NotificationLabel(spec.IdempotencyKey)] = &v1alpha1.Intent{
			IdempotencyKey: spec.IdempotencyKey, ProviderName: spec.ProviderName, Transition: spec.Transition, Occurrence: spec.Occurrence,
		}
	}
	for i := range d.Item.Status.Notifications {
		in := &d.Item.Status.Notifications[i]
		m.intents[snapshot.NotificationLabel(in.IdempotencyKey)] = in
	}
	for i := range explanation.Findings {
		m.findings[explanation.Findings[i].Notification] = &explanation.Findings[i]
	}
	groups := m.groupByTransition(timeline.Build(d).Facts)
	omitted = max(len(groups)-maxSteps, 0)
	for _, strips := range groups[:len(groups)-omitted] {
		steps = append(steps, m.buildStep(strips))
	}
	return steps, m.processes, omitted
}

// groupByTransition returns the notifications grouped by transition, latest first.
func (m *builder) groupByTransition(facts []timeline.Fact) [][]*strip {
	byLabel := map[string]*strip{}
	var all [][]*strip
	groupIndex := map[string]int{}
	for i := range facts {
		f := &facts[i]
		in := m.intents[f.Notification]
		if in == nil {
			continue // The fact is about the item itself.
		}
		s := byLabel[f.Notification]
		if s == nil {
			s = &strip{label: f.Notification, start: f.Time.Time}
			byLabel[f.Notification] = s
			transition := strings.TrimPrefix(f.Notification, in.ProviderName+"/") // Such as overdue-1.
			at, exists := groupIndex[transition]
			if !exists {
				at = len(all)
				groupIndex[transition] = at
				all = append(all, nil)
			}
			all[at] = append(all[at], s)
		}
		s.addFact(f)
		if len(s.claims) > 0 {
			m.ensureProcess(s.claims[len(s.claims)-1].holder) // Assign letters in order of appearance.
		}
	}
	slices.SortStableFunc(all, func(a, b []*strip) int { return b[0].start.Compare(a[0].start) })
	return all
}

// addFact updates the strip with a fact.
func (s *strip) addFact(f *timeline.Fact) {
	switch f.What {
	case timeline.Claimed, timeline.TakenOver, timeline.Attempt:
		at := f.Time.Time
		if f.What == timeline.TakenOver && f.Until != nil {
			at = f.Until.Time // The latest possible time of the takeover.
		}
		isSameHolder := len(s.claims) > 0 && s.claims[len(s.claims)-1].holder == f.By
		if f.By != "" && !isSameHolder {
			s.claims = append(s.claims, claimPeriod{f.By, at})
		}
		if f.Attempt != nil {
			s.attempts = append(s.attempts, f)
			s.end = cmp.Or(apiutil.TimeOf(f.Attempt.FinishTime), at)
		} else if f.Detail != "" && f.What != timeline.TakenOver {
			s.notes = append(s.notes, apiutil.Capitalize(f.Detail)+".")
		}
	case timeline.Guarantee:
		if f.GuaranteeReason != "" && len(s.attempts) > 1 { // Only a retry can create a duplicate.
			s.notes = append(s.notes, f.GuaranteeReason+".")
		}
	case timeline.Created, timeline.Due, timeline.Snoozed, timeline.SnoozeEnd, timeline.Done, timeline.Dropped,
		timeline.Intent, timeline.Outbox:
	default:
		if f.Source.Kind != snapshot.KindEvent {
			s.result = f.What
		}
	}
}

// ensureProcess returns the legend entry for a holder, assigning a letter and color on first use.
func (m *builder) ensureProcess(holder string) Process {
	name := cmp.Or(snapshot.ShortReplicaName(holder), "unknown replica")
	for _, p := range m.processes {
		if p.Name == name {
			return p
		}
	}
	n := len(m.processes)
	p := Process{Letter: strconv.Itoa(n + 1), Color: n % colorCount, Name: name}
	if n < 26 {
		p.Letter = string(rune('A' + n))
	}
	m.processes = append(m.processes, p)
	return p
}

func (m *builder) buildStep(strips []*strip) Step {
	scale := m.buildScale(strips)
	out := Step{Name: describeTransition(m.Item, m.intents[strips[0].label]), At: strips[0].start}
	for _, s := range strips {
		out.Timelines = append(out.Timelines, m.buildStrip(s, scale))
	}
	return out
}

// describeTransition returns the heading for an intent's transition.
func describeTransition(item *v1alpha1.WorkItem, in *v1alpha1.Intent) string {
	name := string(in.Transition)
	switch in.Transition {
	case v1alpha1.TransitionReminder:
		if _, _, ok := intent.ParseReminder(in); ok {
			return "Reminder " + lifecycle.FormatLeadTime(item, in) + " before the due time"
		}
	case v1alpha1.TransitionEscalated:
		// The key contains the step, as in ":Escalated-2:".
		_, level, _ := strings.Cut(in.IdempotencyKey, string(in.Transition)+"-")
		level, _, _ = strings.Cut(level, ":")
		name = "Escalation step " + level
	case v1alpha1.TransitionRepeated:
		name = "Repeat " + strconv.Itoa(intent.SequenceNumber(in))
	case v1alpha1.TransitionCleared:
		name = "Resolution notice"
	case v1alpha1.TransitionAcknowledged:
		name = "Acknowledgement notice"
	case v1alpha1.TransitionOverdue:
	}
	if in.Occurrence > 1 {
		name += " (occurrence " + strconv.Itoa(int(in.Occurrence)) + ")"
	}
	return name
}

func (m *builder) buildStrip(s *strip, scale scale) Timeline {
	in := m.intents[s.label]
	out := Timeline{Provider: in.ProviderName, State: cmp.Or(string(s.result), string(in.Phase), "Pending"), Notes: s.notes}
	finding := m.findings[s.label]
	if finding != nil {
		out.State = string(finding.State)
		if finding.State != explain.State(v1alpha1.OutboxSent) && finding.State != explain.State(v1alpha1.OutboxSuperseded) {
			out.Advice = NewAdvice(finding)
		}
	}
	out.Style = styleForState(out.State)
	if out.Style == "open" && finding != nil && finding.NeedsUserAction() {
		out.Style = "unsure"
	}
	for i, f := range s.attempts {
		p := m.ensureProcess(f.By)
		style, symbol := styleForOutcome(f.Attempt.Outcome)
		if style == "good" && outcome.IsPartial(f.Attempt.Reason) {
			style = "unsure"
			symbol = "!"
		}
		x := scale.position(f.Time.Time, stageAttempted)
		out.Marks = append(out.Marks, Mark{X: formatPercent(x), Style: style, Symbol: symbol})
		out.Attempts = append(out.Attempts, Attempt{
			Process: p, Symbol: symbol, Style: style, At: f.Time.Time, Description: f.AttemptSummary,
		})
		if i > 0 {
			out.Gaps = append(out.Gaps, scale.buildGap(s.attempts[i-1], f)...)
		}
	}
	if len(s.attempts) == 0 && len(s.claims) > 0 && s.result == "" { // The first attempt is recorded only when it ends.
		style, symbol := styleForOutcome("")
		x := scale.position(s.claims[0].from, stageClaimed)
		out.Marks = append(out.Marks, Mark{X: formatPercent(x), Style: style, Symbol: symbol})
	}
	for i, h := range s.claims {
		from := scale.position(h.from, stageClaimed)
		to := scale.position(s.end, stageFinished)
		if i+1 < len(s.claims) {
			to = scale.position(s.claims[i+1].from, stageClaimed)
		}
		width := max(to-from, 0)
		out.Claims = append(out.Claims, Claim{Process: m.ensureProcess(h.holder), X: formatPercent(from), Width: formatPercent(width)})
	}
	out.WasRetried = len(s.attempts) > 1
	out.WasTakenOver = len(s.claims) > 1
	out.AltText = m.summarizeStrip(s)
	return out
}

// summarizeStrip returns a one-line summary of a strip's attempts and holders.
func (m *builder) summarizeStrip(s *strip) string {
	if len(s.claims) == 0 {
		return "no attempts"
	}
	if len(s.attempts) == 0 {
		return m.ensureProcess(s.claims[len(s.claims)-1].holder).Letter + " holds the claim; no attempt is recorded yet"
	}
	first := s.claims[0]
	parts := []string{apiutil.Pluralize(len(s.attempts), "attempt", "attempts"), "first by " + m.ensureProcess(first.holder).Letter}
	for _, h := range s.claims[1:] {
		delay := duration.HumanDuration(h.from.Sub(first.from))
		parts = append(parts, "taken over by "+m.ensureProcess(h.holder).Letter+" after "+delay)
	}
	return strings.Join(parts, ", ")
}

// NewAdvice converts a finding of package explain to its view model.
func NewAdvice(a *explain.Finding) *Advice {
	return &Advice{Why: a.Why, Next: a.Next, Do: a.Do, Command: a.Command}
}

// styleForOutcome returns the style and symbol for an attempt's outcome.
func styleForOutcome(result v1alpha1.AttemptOutcome) (style, symbol string) {
	switch result {
	case v1alpha1.OutcomeAccepted:
		return "good", "✓"
	case v1alpha1.OutcomeRejected:
		return "bad", "✕"
	case v1alpha1.OutcomeAmbiguous:
		return "unsure", "?"
	}
	return "open", "…"
}

func styleForState(state string) string {
	switch v1alpha1.OutboxPhase(state) {
	case v1alpha1.OutboxSent:
		return "good"
	case v1alpha1.OutboxDeadLettered:
		return "bad"
	case v1alpha1.OutboxHeld:
		return "unsure"
	case v1alpha1.OutboxPending, v1alpha1.OutboxSuperseded:
	}
	return "open"
}
