// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// pool interns values, so that a state consists of a few small integers and the rules run once for each distinct input.
type pool[T any] struct {
	byKey map[string]id
	all   []T
	// added is called for each new value.
	added func(id, T)
}

func newPool[T any](added func(id, T)) *pool[T] {
	var none T
	return &pool[T]{byKey: map[string]id{}, all: []T{none}, added: added}
}

func (p *pool[T]) put(v T) id {
	key, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	n, ok := p.byKey[string(key)]
	if !ok {
		if len(p.all) > 0xffff {
			panic("more than 65,535 values of one kind: reduce the budget")
		}
		n = id(len(p.all))
		p.byKey[string(key)] = n
		p.all = append(p.all, v)
		if p.added != nil {
			p.added(n, v)
		}
	}
	return n
}

func (p *pool[T]) get(n id) T { return p.all[n] }

var (
	itemNames = [maxItems]string{"report", "invoice", "audit"}
	itemUIDs  = [maxItems]types.UID{"item-1", "item-2", "item-3"}
	epoch     = time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
)

const namespace = "ops"

// toWallTime converts t to the wall clock time of a process with the given skew.
func toWallTime(t instant, skew int) time.Time {
	return epoch.Add(time.Duration(int(t)+skew) * time.Second)
}

// toInstant is the inverse of toWallTime, rounded up to whole seconds. It returns 0 for the zero time.
func toInstant(t time.Time, skew int) instant {
	if t.IsZero() {
		return 0
	}
	s := (t.Sub(epoch)+time.Second-1)/time.Second - time.Duration(skew)
	return instant(min(max(s, 1), 0xffff))
}

// rules calls the production rule packages and memoizes the results, which is safe because the functions are pure.
type rules struct {
	*config
	// timeless caches config.isTimeless.
	timeless bool
	// deletionSlot is the slot of the deletion resolve, or -1.
	deletionSlot int
	providers    [maxSlots]*v1alpha1.NotificationProvider

	items    *pool[*v1alpha1.WorkItem]
	boxes    *pool[*v1alpha1.NotificationOutbox]
	leases   *pool[*coordinationv1.Lease]
	payloads *pool[string]
	pauses   *pool[*v1alpha1.ProviderPause]

	itemInfo   []itemInfo
	outboxInfo []outboxInfo
	leaseInfo  []leaseInfo

	plans           map[planKey]plan
	desired         map[desiredKey]id
	edited          map[editKey]id
	outboxDecisions map[decisionKey]decision
	statuses        map[statusKey]id
	claims          map[claimKey]id
	renamed         map[renameKey]id
	endings         map[ending]byte
}

func newRules(c *config) *rules {
	r := &rules{
		config: c, timeless: c.isTimeless(), payloads: newPool[string](nil), pauses: newPool[*v1alpha1.ProviderPause](nil),
		itemInfo: make([]itemInfo, 1), outboxInfo: make([]outboxInfo, 1), leaseInfo: make([]leaseInfo, 1),
		plans: map[planKey]plan{}, desired: map[desiredKey]id{}, edited: map[editKey]id{},
		outboxDecisions: map[decisionKey]decision{}, statuses: map[statusKey]id{}, claims: map[claimKey]id{}, renamed: map[renameKey]id{}, endings: map[ending]byte{},
	}
	r.deletionSlot = slices.IndexFunc(c.slots, func(s slot) bool { return s.isDeletionResolve })
	r.items = newPool(func(_ id, item *v1alpha1.WorkItem) { r.itemInfo = append(r.itemInfo, r.summarizeItem(item)) })
	r.boxes = newPool(func(_ id, ob *v1alpha1.NotificationOutbox) {
		r.outboxInfo = append(r.outboxInfo, r.summarizeOutbox(ob))
	})
	r.leases = newPool(func(_ id, lease *coordinationv1.Lease) { r.leaseInfo = append(r.leaseInfo, summarizeLease(lease)) })
	for k := range c.slots {
		r.providers[k] = c.providerOf(c.slots[k].provider)
	}
	return r
}

// providerOf returns the named provider. All providers of a space have the same policy.
func (c *config) providerOf(name string) *v1alpha1.NotificationProvider {
	seconds := func(n int) time.Duration { return time.Duration(n) * time.Second }
	p := wrappers.MakeProvider(name, namespace).With(wrappers.Timeout(seconds(cmp.Or(c.timeout, leaseFor)))).
		LeaseDuration(seconds(leaseFor)).Retry(seconds(c.deadline), time.Second, time.Second).TTL(seconds(600)).Keyed(seconds(c.window))
	if !c.keyed {
		p.With(func(p *v1alpha1.NotificationProvider) { p.Spec.Idempotency.Mode = v1alpha1.IdempotencyNone })
	}
	if c.hold {
		p.With(wrappers.HoldAmbiguous)
	}
	if c.capabilities.SendsResolved {
		p.With(func(p *v1alpha1.NotificationProvider) { p.Spec.OnEnd = v1alpha1.EndNotify })
	}
	if c.hasGrouping() {
		p.With(func(p *v1alpha1.NotificationProvider) {
			p.Spec.Type, p.Spec.Webhook, p.Spec.Slack = v1alpha1.ProviderSlack, nil, &v1alpha1.SlackProvider{}
			p.Spec.Grouping = &v1alpha1.Grouping{Wait: v1alpha1.Duration{Duration: time.Second}}
		})
	}
	if c.pagerDuty {
		p.With(func(p *v1alpha1.NotificationProvider) {
			p.Spec.Type, p.Spec.Webhook, p.Spec.PagerDuty = v1alpha1.ProviderPagerDuty, nil, &v1alpha1.PagerDutyProvider{}
		})
	}
	return p.Obj()
}

// normalizeConditions resets the transition times, which no rule reads.
func normalizeConditions(cs []metav1.Condition) {
	for i := range cs {
		cs[i].LastTransitionTime = metav1.Time{Time: epoch}
	}
}

func must(ok bool, format string, args ...any) {
	if !ok {
		panic(fmt.Sprintf(format, args...))
	}
}
