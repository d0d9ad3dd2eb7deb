// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"path"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// editPolicy adds, removes or retimes one escalation step or reminder.
func editPolicy(p oracle.Policy, s step) oracle.Policy {
	r := rand.New(rand.NewPCG(s.seed, 1))
	if s.kind == oracle.EditSteps {
		p.Escalations = editList(r, p.Escalations, oracle.Escalation{Notify: s.policy.Notify}, func(e *oracle.Escalation) *time.Duration { return &e.After })
	} else {
		p.Reminders = editList(r, p.Reminders, 0, func(lead *time.Duration) *time.Duration { return lead })
	}
	return p
}

// editList keeps the times of the entries distinct and in order.
func editList[T any](r *rand.Rand, list []T, added T, timeOf func(*T) *time.Duration) []T {
	at := time.Duration(pick(r, 1, 2, 3, 4, 6, 9, 12, 20)) * time.Minute
	for slices.ContainsFunc(list, func(entry T) bool { return *timeOf(&entry) == at }) {
		at += time.Minute
	}
	switch operation, i := r.IntN(3), r.IntN(max(len(list), 1)); {
	case len(list) == 0 || (operation == 0 && len(list) < 4):
		*timeOf(&added) = at
		list = append(list, added)
	case operation == 1:
		*timeOf(&list[i]) = at
	default:
		list = slices.Delete(list, i, i+1)
	}
	slices.SortFunc(list, func(a, b T) int { return cmp.Compare(*timeOf(&a), *timeOf(&b)) })
	return list
}

func writePolicy(spec *v1alpha1.WorkItemSpec, p oracle.Policy) {
	spec.Notify, spec.Reminders, spec.Escalations = toTargets(p.Notify), nil, nil
	for _, lead := range p.Reminders {
		spec.Reminders = append(spec.Reminders, v1alpha1.Reminder{Before: formatMinutes(lead)})
	}
	for _, e := range p.Escalations {
		spec.Escalations = append(spec.Escalations, v1alpha1.EscalationStep{After: v1alpha1.Duration{Duration: e.After}, Notify: toTargets(e.Notify)})
	}
	if p.RepeatEvery > 0 {
		spec.RepeatEvery = formatMinutes(p.RepeatEvery)
	}
}

func readPolicy(spec *v1alpha1.WorkItemSpec) oracle.Policy {
	p := oracle.Policy{Notify: fromTargets(spec.Notify), RepeatEvery: parseMinutes(spec.RepeatEvery)}
	for _, r := range spec.Reminders {
		p.Reminders = append(p.Reminders, parseMinutes(r.Before))
	}
	for _, e := range spec.Escalations {
		p.Escalations = append(p.Escalations, oracle.Escalation{After: e.After.Duration, Notify: fromTargets(e.Notify)})
	}
	return p
}

func toTargets(providers []string) []v1alpha1.NotifyTarget {
	var out []v1alpha1.NotifyTarget
	for _, name := range providers {
		if name == oracle.Pager {
			name = sharedNamespace + "/" + name
		}
		out = append(out, v1alpha1.NotifyTarget{ProviderName: name})
	}
	return out
}

func fromTargets(targets []v1alpha1.NotifyTarget) []string {
	var out []string
	for _, target := range targets {
		if target.ProviderName != oracle.Tracker {
			out = append(out, path.Base(target.ProviderName))
		}
	}
	return out
}

func formatMinutes(d time.Duration) string { return fmt.Sprintf("%dm", d/time.Minute) }

func parseMinutes(s string) time.Duration {
	d, _ := time.ParseDuration(s) // An empty field is zero.
	return d
}
