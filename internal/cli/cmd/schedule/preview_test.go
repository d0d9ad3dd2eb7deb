// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// newShell returns a shell with the digest schedule weekly, and an overdue item in each of three namespaces.
func newShell(t *testing.T, funcs interceptor.Funcs, change func(*v1alpha1.WorkItemSchedule)) *clitest.Shell {
	t.Helper()
	s := &v1alpha1.WorkItemSchedule{Name: "weekly", Namespace: "ops"}
	s.Spec.Schedule, s.Spec.Digest, s.Spec.Template.Spec.Title = "0 9 * * 1", &v1alpha1.Digest{Within: "30d"}, "Weekly"
	if change != nil {
		change(s)
	}
	objects := []client.Object{s}
	for name, tier := range map[string]string{"ops": "product", "shop": "product", "lab": "test"} {
		objects = append(objects, &corev1.Namespace{Name: name, Labels: map[string]string{"tier": tier}},
			wrappers.MakeWorkItem("renew", name).Title("Renew for "+name).Assignee("ada").Due(clitest.Now.Add(-time.Hour)).Obj())
	}
	return clitest.NewShell(t, funcs, objects...)
}

func selectProducts(s *v1alpha1.WorkItemSchedule) {
	s.Spec.Digest.NamespaceSelector = &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{"tier": "product"}}
}

// denyItemsOutsideOps denies listing work items anywhere but in the namespace ops.
func denyItemsOutsideOps(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
	if _, ok := list.(*v1alpha1.WorkItemList); ok && (&client.ListOptions{}).ApplyOptions(opts).Namespace != "ops" {
		return apierrors.NewForbidden(clitest.WorkItemResource, "", errors.New("denied"))
	}
	return c.List(ctx, list, opts...)
}

func TestPreview(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change        func(*v1alpha1.WorkItemSchedule)
		funcs         interceptor.Funcs
		want          []string
		unwanted, log string
		code          int
	}{
		"own namespace":    {want: []string{"Weekly: 1 overdue", "Renew for ops"}, unwanted: "shop"},
		"other namespaces": {change: selectProducts, want: []string{"2 overdue", "Renew for shop"}, unwanted: "lab", log: "--digest-namespaces"},
		"denied namespace": {
			change: selectProducts, funcs: interceptor.Funcs{List: denyItemsOutsideOps},
			want: []string{"1 overdue", "Renew for ops"}, log: "in 1 of 2 selected namespaces: shop",
		},
		"entries": {
			change: func(s *v1alpha1.WorkItemSchedule) {
				s.Spec.Each = []v1alpha1.ScheduledFor{{Name: "a", Assignee: "ada"}, {Name: "b", Assignee: "bo"}}
			},
			want: []string{"--- Entry a ---\nWeekly (ada): 1 overdue", "\n\n--- Entry b ---\nWeekly (bo): 0 overdue"},
		},
		"control characters": {
			change: func(s *v1alpha1.WorkItemSchedule) { s.Spec.Template.Spec.Description = "a\x1b[2J\u009b\rb" },
			want:   []string{"\na[2J b\n"}, unwanted: "\x1b",
		},
		"stalled": {
			change: func(s *v1alpha1.WorkItemSchedule) {
				s.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionStalled, Status: metav1.ConditionTrue, Message: "the\x1b cause"}}
			},
			want: []string{"1 overdue"}, log: "Stalled, so this digest may not be sent: the cause",
		},
		"suspended": {change: func(s *v1alpha1.WorkItemSchedule) { s.Spec.Suspend = true }, log: "is suspended"},
		"no digest": {
			change: func(s *v1alpha1.WorkItemSchedule) { s.Spec.Digest = nil }, want: []string{"(UTC):\n  Mon "}, unwanted: "overdue",
		},
		"suspended tasks": {
			change: func(s *v1alpha1.WorkItemSchedule) { s.Spec.Digest, s.Spec.Suspend = nil, true },
			log:    "no items are created until you resume it",
		},
		"misleading": {
			change: func(s *v1alpha1.WorkItemSchedule) { s.Spec.Schedule = "0 9 1-7 * 1" },
			want:   []string{"1 overdue", "\n\nNext due times"}, log: "Warning: spec.schedule is due on day 1-7",
		},
		"invalid": {
			change: func(s *v1alpha1.WorkItemSchedule) { s.Spec.Schedule = "0 9 31 2 *" }, log: "never matches", code: cmdutil.ExitFailed,
		},
	} {
		out, errOut, code := newShell(t, c.funcs, c.change).Run("schedule preview weekly")
		if code != c.code || !strings.Contains(errOut, c.log) || (c.unwanted != "" && strings.Contains(out, c.unwanted)) {
			t.Errorf("%s: exit code %d:\n%s%s", name, code, out, errOut)
		}
		for _, want := range c.want {
			if !strings.Contains(out, want) {
				t.Errorf("%s lacks %q:\n%s", name, want, out)
			}
		}
	}
}

func TestPreview_ReadsAManifest(t *testing.T) {
	t.Parallel()
	const schedule = "kind: WorkItemSchedule\nspec: {digest: {within: 1w}, template: {spec: {title: Draft}}}\n"
	for manifest, want := range map[string]string{
		"kind: NotificationProvider\n---\n" + schedule:   "Draft: 1 overdue, 0 due within 7 days",
		schedule + "metadata: {namespace: shop}":         "Renew for shop",
		schedule + "---\n" + schedule:                    "but contains 2",
		"kind: WorkItem":                                 "but contains 0",
		strings.Replace(schedule, "within", "whitin", 1): `unknown field "whitin"`,
		strings.Replace(schedule, "1w", "soon", 1):       "digest.within is invalid",
	} {
		s := newShell(t, interceptor.Funcs{}, nil)
		s.Input = manifest
		if out, errOut, _ := s.Run("schedule preview -f -"); !strings.Contains(out+errOut, want) {
			t.Errorf("the output for %q lacks %q:\n%s%s", manifest, want, out, errOut)
		}
	}
}

func useInterval(s *v1alpha1.WorkItemSchedule) {
	s.Spec.Schedule, s.Spec.Digest, s.Spec.TimeZone = "", nil, "Europe/Berlin"
	s.Spec.Recurrence = &v1alpha1.Recurrence{Every: "2w", Start: "2040-12-10T09:00", Exclude: []v1alpha1.ExcludedDate{"12-24/01-01"}}
}

func TestPreview_ShowsSkippedDays(t *testing.T) {
	t.Parallel()
	const want = `Next due times (Europe/Berlin):
  Mon 2040-12-10 09:00
  Mon 2040-12-24 09:00  skipped (excluded by 12-24/01-01)
  Mon 2041-01-07 09:00
`
	s := newShell(t, interceptor.Funcs{}, useInterval)
	if out, errOut, _ := s.Run("schedule preview weekly --count 2"); out != want || errOut != "" {
		t.Errorf("got\n%s%s", out, errOut)
	}
	if _, errOut, code := s.Run("schedule preview weekly --count 0"); code != cmdutil.ExitUsage {
		t.Errorf("exit code %d: %s", code, errOut)
	}
	s = newShell(t, interceptor.Funcs{}, func(s *v1alpha1.WorkItemSchedule) {
		useInterval(s)
		s.Spec.Recurrence.Every, s.Spec.Recurrence.Exclude = "1d", []v1alpha1.ExcludedDate{"2040-12-11/2040-12-30"}
	})
	if out, errOut, _ := s.Run("schedule preview weekly"); !strings.Contains(out, "  ... and 6 more skipped\n  Mon 2040-12-31 09:00\n") {
		t.Errorf("got\n%s%s", out, errOut)
	}
}

func TestList_ShowsTheRecurrence(t *testing.T) {
	t.Parallel()
	out, errOut, _ := newShell(t, interceptor.Funcs{}, useInterval).Run("schedule list -o wide")
	for _, want := range []string{"every 2w with exclusions", "2040-12-10T09:00", "12-24/01-01"} {
		if !strings.Contains(out, want) {
			t.Errorf("the output lacks %q:\n%s%s", want, out, errOut)
		}
	}
}

func TestRunNow_PrintsNoPreviewForScripts(t *testing.T) {
	t.Parallel()
	out, errOut, code := newShell(t, interceptor.Funcs{}, nil).Run("schedule run-now weekly -o name")
	if out != "" || code != cmdutil.ExitOK || !strings.Contains(errOut, "nothing was created or sent") {
		t.Errorf("exit code %d:\n%s%s", code, out, errOut)
	}
}

func TestRunNow_WarnsThatACancelledItemStaysCancelled(t *testing.T) {
	t.Parallel()
	s := newShell(t, interceptor.Funcs{Create: func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.CreateOption) error {
		if item, ok := obj.DeepCopyObject().(*v1alpha1.WorkItem); ok {
			item.Spec.State = v1alpha1.StateCancelled
			if err := c.Create(ctx, item); err != nil {
				return err
			}
		}
		return c.Create(ctx, obj, opts...)
	}}, func(s *v1alpha1.WorkItemSchedule) { s.Spec.Digest = nil })
	out, errOut, code := s.Run("schedule run-now weekly")
	if code != cmdutil.ExitOK || !strings.Contains(out, "unchanged") || !strings.Contains(errOut, "is Cancelled") || !strings.Contains(errOut, "reopen weekly-") {
		t.Errorf("exit code %d:\n%s%s", code, out, errOut)
	}
}

func TestRunNow_DoesNotMistakeAnotherSchedulesItemForItsOwn(t *testing.T) {
	t.Parallel()
	review := &v1alpha1.WorkItemSchedule{Name: "review", Namespace: "ops"}
	review.Spec.Schedule = "0 9 * * 1"
	other := review.DeepCopy()
	other.Name, review.Spec.Each = "review-billing", []v1alpha1.ScheduledFor{{Name: "billing"}}
	s := clitest.NewShell(t, interceptor.Funcs{}, review, other)
	for _, want := range []string{"created", "unchanged"} {
		for _, name := range []string{review.Name, other.Name} {
			if out, errOut, _ := s.Run("schedule run-now " + name); !strings.Contains(out, want) {
				t.Errorf("the item of %s is not %s:\n%s%s", name, want, out, errOut)
			}
		}
	}
}
