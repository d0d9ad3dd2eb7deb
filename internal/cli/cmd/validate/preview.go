// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package validate

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/cli-runtime/pkg/printers"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/digest"
	"github.com/workitem-operator/workitem-operator/internal/rules/inheritance"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// preview lists the earliest notifications that the objects send if they are applied now and no user responds.
type preview struct {
	Notifications []notification `json:"notifications"`
	// Omitted counts the notifications beyond the limit.
	Omitted int `json:"omitted"`
}

type notification struct {
	Time            time.Time           `json:"time"`
	Namespace       string              `json:"namespace,omitempty"`
	Item            string              `json:"item"`
	DueTime         time.Time           `json:"dueTime"`
	Transition      v1alpha1.Transition `json:"transition"`
	EscalationLevel int32               `json:"escalationLevel,omitempty"`
	Provider        string              `json:"provider"`
	IsDigest        bool                `json:"digest,omitempty"`
	// RepeatEvery is set on the first repeat, which stands for all of them.
	RepeatEvery string `json:"repeatEvery,omitempty"`
	Note        string `json:"note,omitempty"`
}

func (v *validator) buildPreview(limit, dueTimes int) *preview {
	p := &preview{Notifications: []notification{}}
	add := func(item *v1alpha1.WorkItem, created time.Time) {
		if !lifecycle.KeepsInherited(item) {
			item = inheritance.Preview(item, v.defaultsOf(item))
		}
		if !deadline.Of(item).IsActive() {
			return
		}
		p.Notifications = append(p.Notifications, v.forecastItem(item, created)...)
		// Trimming at twice the limit bounds the memory, without sorting after every item.
		if len(p.Notifications)/2 > limit {
			p.keepEarliest(limit)
		}
	}
	for _, item := range v.items {
		add(item, v.now)
	}
	for _, s := range v.schedules {
		s = v.withInherited(s)
		rule, _ := recurrence.ParseSpec(&s.Spec) // checkSchedule has reported the errors.
		previous := v.now
		for range dueTimes {
			due := rule.Next(previous)
			if due.IsZero() {
				break // The schedule has no more due times.
			}
			created := datetime.Later(v.now, recurrence.CreationTime(s, previous, due))
			for _, entry := range recurrence.Entries(s) {
				item := newScheduledItem(s, entry, due)
				if _, isInInput := v.definitions[objectID{v1alpha1.KindWorkItem, item.Namespace, item.Name}]; !isInInput {
					add(asCreated(item, created), created)
				}
			}
			previous = due
		}
	}
	p.keepEarliest(limit)
	return p
}

func newScheduledItem(s *v1alpha1.WorkItemSchedule, entry v1alpha1.ScheduledFor, due time.Time) *v1alpha1.WorkItem {
	item := recurrence.NewItem(s, entry, due)
	if s.Spec.Digest != nil {
		recurrence.FillDigest(item, digest.Summary{}, due)
	}
	return item
}

// withInherited returns a schedule with what the planner would record about its class.
func (v *validator) withInherited(s *v1alpha1.WorkItemSchedule) *v1alpha1.WorkItemSchedule {
	s = s.DeepCopy()
	s.Status.Inherited, _ = itemfields.Inherit(&s.Spec.Template.Spec, v.defaultsOf(&v1alpha1.WorkItem{Namespace: s.Namespace}))
	return s
}

func (p *preview) keepEarliest(limit int) {
	slices.SortStableFunc(p.Notifications, func(a, b notification) int { return a.Time.Compare(b.Time) })
	if excess := len(p.Notifications) - limit; excess > 0 {
		p.Notifications = p.Notifications[:limit]
		p.Omitted += excess
	}
}

// withClusterState returns a copy of an item for the preview. If the document was read from a cluster, the copy has its status, so
// that what was already sent is not listed again.
func withClusterState(o object, item *v1alpha1.WorkItem) *v1alpha1.WorkItem {
	kept := *item
	status, _ := o.Object.Object["status"].(map[string]any)
	err := runtime.DefaultUnstructuredConverter.FromUnstructured(status, &kept.Status)
	if err != nil || kept.Status.Phase == "" {
		kept.Status = v1alpha1.WorkItemStatus{}
		return asCreated(&kept, item.CreationTimestamp.Time)
	}
	kept.UID = o.Object.GetUID()
	kept.Generation = o.Object.GetGeneration()
	kept.CreationTimestamp = o.Object.GetCreationTimestamp()
	return &kept
}

func asCreated(item *v1alpha1.WorkItem, created time.Time) *v1alpha1.WorkItem {
	item.CreationTimestamp = metav1.NewTime(created)
	item.Generation = 1
	item.UID = ""
	return item
}

// forecastItem returns the notifications of an item from the given time on. It modifies the item.
func (v *validator) forecastItem(item *v1alpha1.WorkItem, start time.Time) (out []notification) {
	find := func(name string) *v1alpha1.NotificationProvider {
		p, _ := v.providers.find(apiutil.ProviderKey(item.Namespace, name))
		return p
	}
	capabilities := lifecycle.NewProviders(lifecycle.ProviderNames(item), find)
	quiet := map[string]*v1alpha1.QuietHours{}
	for name := range capabilities {
		quiet[name] = capabilities[name].Quiet
	}
	all := forecastIntents(item, capabilities, start)
	item.Status.Notifications = all
	for i := range all {
		in := &all[i]
		at, isSent := outbox.ForecastSendTime(item, in, quiet)
		if !isSent {
			continue
		}
		committed := slices.DeleteFunc(slices.Clone(all), func(other v1alpha1.Intent) bool { return other.TransitionTime.After(at) })
		isDelayed := at.After(in.TransitionTime.Time)
		if isDelayed && intent.IsReplaced(committed, in) {
			continue // A later notification supersedes this one while it waits for the end of quiet hours.
		}
		n := notification{
			Time:            at.In(v.now.Location()),
			Namespace:       item.Namespace,
			Item:            cmp.Or(item.Name, item.GenerateName),
			DueTime:         deadline.CurrentDueTime(item).In(v.now.Location()),
			Transition:      in.Transition,
			EscalationLevel: in.EscalationLevel,
			Provider:        in.ProviderName,
			IsDigest:        apiutil.IsDigest(item),
		}
		if in.Transition == v1alpha1.TransitionRepeated {
			n.RepeatEvery = item.Settings().RepeatEvery
		}
		switch p := find(in.ProviderName); {
		case p != nil && p.Spec.Suspend:
			n.Note = "provider suspended"
		case isDelayed:
			n.Note = "after quiet hours"
		case at.Equal(v.now):
			n.Note = "when applied"
		}
		out = append(out, n)
	}
	return out
}

// forecastIntents returns the intents that the controller commits from start on, in order.
func forecastIntents(item *v1alpha1.WorkItem, providers lifecycle.Providers, start time.Time) (all []v1alpha1.Intent) {
	add := func(firing lifecycle.Firing, at time.Time) {
		for _, target := range firing.Notify {
			all = append(all, v1alpha1.Intent{
				OutboxName:      strconv.Itoa(len(all)),
				Transition:      firing.Transition,
				EscalationLevel: firing.Level,
				Occurrence:      1,
				ProviderName:    target.ProviderName,
				TransitionTime:  &metav1.Time{Time: at},
			})
		}
	}
	due := lifecycle.Evaluate(item, providers, start) // Forecast omits what is due already.
	for _, firing := range slices.Concat(due.Added, due.Fired) {
		isDeferred := due.IsAcknowledged && firing.Transition == v1alpha1.TransitionEscalated
		if !isDeferred {
			add(firing, start)
		}
	}
	for next := range lifecycle.Forecast(item, providers, start) {
		add(next.Firing, next.At)
	}
	return all
}

func (p *preview) printText(f *cmdutil.Factory) error {
	if len(p.Notifications) == 0 {
		fmt.Fprintln(f.ResultWriter(), "\nThe valid items and schedules send no notifications.")
		return nil
	}
	fmt.Fprintln(f.Out)
	w := printers.GetNewTabWriter(f.Out)
	fmt.Fprintln(w, "TIME\tITEM\tNOTIFICATION\tPROVIDER")
	for _, n := range p.Notifications {
		what := string(n.Transition)
		if n.IsDigest {
			what = "Digest"
		}
		if n.EscalationLevel > 0 {
			what += fmt.Sprintf(" (step %d)", n.EscalationLevel)
		}
		if n.RepeatEvery != "" {
			what += " (every " + n.RepeatEvery + ")"
		}
		to := n.Provider
		if n.Note != "" {
			to += " (" + n.Note + ")"
		}
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\n", n.Time.Format(time.RFC3339), qualifyName(n.Namespace, n.Item), what, to)
	}
	if err := w.Flush(); err != nil {
		return err
	}
	if p.Omitted > 0 {
		omitted := apiutil.Pluralize(p.Omitted, "later notification", "later notifications")
		f.Notef("the preview omits %s; raise --preview-limit to see more", omitted)
	}
	return nil
}
