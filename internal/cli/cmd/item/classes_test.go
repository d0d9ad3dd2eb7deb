// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"context"
	"errors"
	"maps"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	importInheriting = "import - --import-name stdin --yes"
	taxRow           = "id,title,due,status\ntax,Tax,"
)

var errDenied = apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("denied"))

func makeClass(name, zone string) *v1alpha1.WorkItemClass {
	spec := v1alpha1.WorkItemClassSpec{TimeZone: zone, Notify: makeNotifyTargets("chat"), Reminders: []v1alpha1.Reminder{{Before: "30d"}}}
	return &v1alpha1.WorkItemClass{Name: name, Spec: spec}
}

func makeNamespace(annotation, value string) *corev1.Namespace {
	return &corev1.Namespace{Name: "ops", Annotations: map[string]string{annotation: value}}
}

func newClassShell(t *testing.T, funcs interceptor.Funcs, objects ...client.Object) *clitest.Shell {
	t.Helper()
	return clitest.NewShell(t, funcs, append(objects, wrappers.MakeProvider("chat", "ops").Obj())...)
}

func failClasses(err error) interceptor.Funcs {
	return interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
		if _, isClasses := list.(*v1alpha1.WorkItemClassList); isClasses {
			return err
		}
		return c.List(ctx, list, opts...)
	}}
}

var denyNamespace = interceptor.Funcs{
	Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
		if _, isNamespace := obj.(*corev1.Namespace); isNamespace {
			return errDenied
		}
		return c.Get(ctx, key, obj, opts...)
	},
}

// expectDay checks that the item "tax" has only a dueDate, in a zone of its own or in none.
func expectDay(t *testing.T, s *clitest.Shell, day v1alpha1.Date, zone string) {
	t.Helper()
	spec := s.GetItem("tax").Spec
	if spec.DueDate != day || spec.DueTime != nil || spec.AllDay || spec.TimeZone != zone {
		t.Errorf("got %+v, want only the dueDate %s and the zone %q", spec, day, zone)
	}
	if spec.Renewal != nil && spec.Renewal.TimeZone != zone {
		t.Errorf("got the renewal's zone %q, want %q", spec.Renewal.TimeZone, zone)
	}
}

func TestCreateAndImportLeaveInheritedValuesOutOfTheSpec(t *testing.T) {
	t.Parallel()
	tokyo := func(name string) client.Object { return makeClass(name, "Asia/Tokyo") }
	for name, tc := range map[string]struct {
		objects     []client.Object
		flags, zone string
	}{
		"default class":      {objects: []client.Object{tokyo("default")}},
		"named class":        {objects: []client.Object{tokyo("legal")}, flags: "--class legal"},
		"class with notify":  {objects: []client.Object{tokyo("legal")}, flags: "--class legal --notify chat"},
		"namespace's class":  {objects: []client.Object{tokyo("legal"), makeNamespace(v1alpha1.AnnotationClass, "legal")}},
		"namespace's zone":   {objects: []client.Object{makeNamespace(v1alpha1.AnnotationTimeZone, "Asia/Tokyo")}, flags: "--notify chat"},
		"zone from the user": {objects: []client.Object{tokyo("default")}, flags: "--time-zone Asia/Tokyo", zone: "Asia/Tokyo"},
		"no class":           {flags: "--notify chat --time-zone Asia/Tokyo", zone: "Asia/Tokyo"},
	} {
		for command, want := range map[string]string{
			"create tax --due 2027-03-05": "due 2027-03-05T09:00:00+09:00", importInheriting: "Time zone: Asia/Tokyo",
		} {
			t.Run(name+" "+command, func(t *testing.T) {
				t.Parallel()
				var objects []client.Object
				for _, obj := range tc.objects {
					objects = append(objects, obj.DeepCopyObject().(client.Object))
				}
				s := newClassShell(t, interceptor.Funcs{}, objects...)
				s.Input = taxRow + "2027-03-05,\n"
				out, errOut, code := s.Run(command + " --renew 1y " + tc.flags)
				if code != cmdutil.ExitOK || !strings.Contains(out+errOut, want) || strings.Contains(errOut, "no provider") {
					t.Fatalf("got exit code %d, want %q and no warning\n%s%s", code, want, out, errOut)
				}
				expectDay(t, s, "2027-03-05", tc.zone)
				spec := s.GetItem("tax").Spec
				if (spec.Notify != nil) != strings.Contains(tc.flags, "--notify") || spec.Reminders != nil || spec.Escalations != nil {
					t.Errorf("got %+v, want only the lists of the flags", spec)
				}
				if (spec.ClassName == "legal") != strings.Contains(tc.flags, "--class") {
					t.Errorf("got the className %q, want that of the flags", spec.ClassName)
				}
			})
		}
	}
}

func TestCreate_KeepsTheUsersZoneUnlessAnotherIsSupplied(t *testing.T) {
	t.Parallel()
	noKind := &meta.NoKindMatchError{}
	for name, tc := range map[string]struct {
		funcs                  interceptor.Funcs
		classZone, flags, want string
		isInherited            bool
	}{
		"notify ends the default class": {classZone: "Asia/Tokyo", flags: "--notify chat"},
		"class without a zone":          {},
		"misspelled class":              {flags: "--class defaultt", want: "did you mean default?", isInherited: true},
		"unreadable classes":            {funcs: failClasses(errDenied), classZone: "Asia/Tokyo", want: "unless a class supplies them"},
		"unreadable named class":        {funcs: failClasses(errDenied), flags: "--class default", want: "or else UTC", isInherited: true},
		"older cluster":                 {funcs: failClasses(noKind), classZone: "Asia/Tokyo", want: "tax has no providers, so"},
		"unreadable namespace":          {funcs: denyNamespace, want: "cannot read the namespace"},
		"class's zone at least":         {funcs: denyNamespace, classZone: "Asia/Tokyo", want: "cannot read the namespace", isInherited: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newClassShell(t, tc.funcs, makeClass("default", tc.classZone))
			runImport(t, s, "create tax --due 2027-03-05 "+tc.flags, "", cmdutil.ExitOK, tc.want)
			zone := "UTC"
			if tc.isInherited {
				zone = ""
			}
			expectDay(t, s, "2027-03-05", zone)
		})
	}
	s := newClassShell(t, failClasses(clitest.ErrStorage))
	runImport(t, s, "create tax --due 2027-03-05", "", cmdutil.ExitFailed, "storage is unavailable")
}

func TestCreate_LearnsAnUnreadableNamespaceFromItsItems(t *testing.T) {
	t.Parallel()
	other := wrappers.MakeWorkItem("other", "ops").Phase(v1alpha1.PhaseOpen).Obj()
	other.Spec.DueDate = "2027-01-01"
	other.Status.Inherited = &v1alpha1.Inherited{ClassName: "legal", TimeZoneFrom: v1alpha1.ZoneFromNamespace, TimeZone: "Pacific/Pago_Pago"}
	s := newClassShell(t, denyNamespace, other, makeClass("legal", ""))
	// It is still 30 November there.
	out, errOut, _ := s.Run("create tax --due tomorrow")
	if !strings.Contains(out, "due 2026-12-01T09:00:00-11:00") || errOut != "" {
		t.Errorf("want 1 December in the namespace's zone, and no note, got\n%s%s", out, errOut)
	}
	expectDay(t, s, "2026-12-01", "")
}

func TestCreate_KeepsDueTimeForWhatIsNoPlainDay(t *testing.T) {
	t.Parallel()
	for _, due := range []string{"2027-03-05T09:00", "14d", "9999-12-31", "1970-06-01"} {
		s := newClassShell(t, interceptor.Funcs{}, makeClass("default", "Asia/Tokyo"))
		runImport(t, s, "create tax --renew 1y --due "+due, "", cmdutil.ExitOK)
		if spec := s.GetItem("tax").Spec; spec.DueTime == nil || spec.DueDate != "" || spec.Renewal.TimeZone == "" {
			t.Errorf("%s: got %+v, want dueTime, and a zone for the renewal", due, spec)
		}
	}
}

func TestImport_ForecastsAndKeepsItemsThatInherit(t *testing.T) {
	t.Parallel()
	class := makeClass("default", "Pacific/Kiritimati")
	s := newClassShell(t, interceptor.Funcs{}, class)
	const file = "id,title,due,status,completed at\ntax,Tax,2026-12-05,,\nlate,Late,2026-12-01,,\nold,Old,2026-11-05,done,2026-11-05\n"
	runImport(t, s, importInheriting, file, cmdutil.ExitOK, "Notifications sent immediately: 2 (1 Overdue, 1 Reminder)")
	completion := s.GetItem("old").Spec.Completion
	if want := time.Date(2026, 11, 4, 19, 0, 0, 0, time.UTC); completion.DueDate != "2026-11-05" || !completion.Time.Time.Equal(want) {
		t.Errorf("got %+v, want the day completed at %s", completion, want)
	}

	before := listItemVersions(t, s)
	for _, zone := range []string{"Pacific/Kiritimati", "Pacific/Pago_Pago", ""} {
		class.Spec.TimeZone = zone
		if err := s.Client.Update(t.Context(), class); err != nil {
			t.Fatal(err)
		}
		_, errOut, _ := s.Run(importInheriting)
		if !maps.Equal(before, listItemVersions(t, s)) || strings.Contains(errOut, "kept the changes") {
			t.Errorf("with the class's zone %q, want no change, got\n%s", zone, errOut)
		}
	}
}

func TestImport_KeepsTheZoneOfAnItemThatStopsInheriting(t *testing.T) {
	t.Parallel()
	start := func() *clitest.Shell {
		s := newClassShell(t, interceptor.Funcs{}, makeClass("default", "Australia/Sydney"))
		runImport(t, s, importInheriting, taxRow+"2027-03-04,\n", cmdutil.ExitOK)
		runImport(t, s, importInheriting+" --renew 1y", taxRow+"2027-03-05,\n", cmdutil.ExitOK)
		expectDay(t, s, "2027-03-05", "")
		return s
	}
	s := start()
	runImport(t, s, importInheriting+" --notify chat", taxRow+"2027-03-05,\n", cmdutil.ExitOK, "no longer inherits")
	if spec := s.GetItem("tax").Spec; spec.DueDate != "2027-03-05" || spec.TimeZone != "Australia/Sydney" {
		t.Errorf("got %+v, want the same day in Sydney", spec)
	}

	s = start()
	runImport(t, s, importInheriting+" --time-zone Australia/Sydney", taxRow+"2027-03-05,\n", cmdutil.ExitOK)
	if zone := s.GetItem("tax").Spec.TimeZone; zone != "Australia/Sydney" {
		t.Errorf("got the zone %q, want that of the flag", zone)
	}

	// In UTC, the new time is on the completed day.
	s = start()
	runImport(t, s, importInheriting, taxRow+"2027-03-05,done\n", cmdutil.ExitOK)
	runImport(t, s, importInheriting, taxRow+"2027-03-06 08:00 +11:00,done\n", cmdutil.ExitOK)
	if item := s.GetItem("tax"); !deadline.Of(item).IsActive() || deadline.IsAllDay(item) {
		t.Errorf("got %+v, want an active item with a time of day", item.Spec)
	}
}

func TestImport_ChoosesTheZoneOfARenewalWithTheFirstDate(t *testing.T) {
	t.Parallel()
	for due, want := range map[string]string{"2027-03-05": "", "2027-03-05 14:00 Europe/Berlin": "Europe/Berlin"} {
		s := newClassShell(t, interceptor.Funcs{}, makeClass("default", "Asia/Tokyo"))
		for _, cell := range []string{"TBD", due} {
			runImport(t, s, importInheriting+" --renew 1y", taxRow+cell+",\n", cmdutil.ExitOK)
		}
		if spec := s.GetItem("tax").Spec; spec.TimeZone != want || spec.Renewal.TimeZone != want {
			t.Errorf("%s: got the zones %q and %q, want %q for both", due, spec.TimeZone, spec.Renewal.TimeZone, want)
		}
	}
}

func TestImport_RespellsAStoredDayOnlyWhenItChanges(t *testing.T) {
	t.Parallel()
	s := newClassShell(t, interceptor.Funcs{}, makeNamespace(v1alpha1.AnnotationTimeZone, "America/Lima"))
	const command = importInheriting + " --notify chat --time-zone Asia/Tokyo"
	runImport(t, s, command, taxRow+"2027-03-05,\n", cmdutil.ExitOK)
	editItem(t, s, "tax", func(spec *v1alpha1.WorkItemSpec) {
		spec.DueTime = clitest.MetaTime(time.Date(2027, 3, 5, 0, 0, 0, 0, time.UTC))
		spec.DueDate = ""
		spec.AllDay = true
	})
	runImport(t, s, command, taxRow+"2027-03-05,\n", cmdutil.ExitOK, "1 unchanged")
	runImport(t, s, command+" --priority High", taxRow+"2027-03-05,done\n", cmdutil.ExitOK, "1 to update")
	if spec := s.GetItem("tax").Spec; spec.DueDate != "" {
		t.Errorf("got %+v, want dueTime as before", spec)
	}
	runImport(t, s, command, taxRow+"2028-03-05,done\n", cmdutil.ExitOK, "1 to update")
	expectDay(t, s, "2028-03-05", "Asia/Tokyo")
	if d := deadline.Of(s.GetItem("tax")); !d.IsActive() || d.Previous == nil {
		t.Errorf("got %+v, want an active item with its previous completion", d)
	}
}

func TestEmptyListsAreWrittenOnlyOnRequestAndSurvive(t *testing.T) {
	t.Parallel()
	for _, command := range []string{"create tax --due 2027-03-05", importInheriting} {
		s := newClassShell(t, clitest.FakeOperator(nil), makeClass("default", ""))
		runImport(t, s, command+" --no-notify --notify chat", taxRow+"2027-03-05,\n", cmdutil.ExitUsage, "no-notify")
		if _, errOut, _ := s.Run(command + " --no-notify"); strings.Contains(errOut, "no provider") {
			t.Errorf("%s: want no warning about intended silence, got\n%s", command, errOut)
		}
		editItem(t, s, "tax", func(spec *v1alpha1.WorkItemSpec) {
			spec.Reminders = []v1alpha1.Reminder{}
			spec.Escalations = []v1alpha1.EscalationStep{}
		})
		for _, next := range []string{
			importInheriting + " --adopt", "assign tax --to bob", "snooze tax 1d", "reschedule tax --to 2027-05-01", "complete tax", "reopen tax",
		} {
			runImport(t, s, next, taxRow+"2027-04-05,\n", cmdutil.ExitOK)
			spec := s.GetItem("tax").Spec
			if spec.Notify == nil || len(spec.Notify) > 0 || spec.Reminders == nil || spec.Escalations == nil {
				t.Fatalf("after %s, got %#v, want three empty lists", next, spec)
			}
		}
	}
}

func TestClientDryRunDoesNotGuessTheClass(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{})
	s.Client = nil
	s.Input = taxRow + "2027-03-05,\n"
	for _, command := range []string{"create tax --due 2027-03-05", "import -"} {
		out, errOut, _ := s.Run(command + " --class legal --renew 1y --dry-run=client -o yaml")
		_, spec, _ := strings.Cut(out, "\nspec:\n")
		const want = "  className: legal\n  dueDate: \"2027-03-05\"\n  renewal:\n    every: 1y\n  title: Tax\n"
		if spec != want || strings.Contains(errOut, "no provider") || !strings.Contains(errOut, "or else UTC") {
			t.Errorf("%s: want\n%sand a note about the zone, got\n%s%s", command, want, out, errOut)
		}
	}
	runImport(t, s, "import - --dry-run=client", s.Input, cmdutil.ExitOK, "unless a class supplies them", "0, without those of a class")
	runImport(t, s, "create tax --class Legal --dry-run=client", "", cmdutil.ExitUsage, "invalid --class")
}

func TestList_ShowsTheProblemsOfClasses(t *testing.T) {
	t.Parallel()
	for _, reason := range []string{v1alpha1.ReasonClassNotFound, v1alpha1.ReasonNobodyToNotify} {
		item := wrappers.MakeWorkItem("tax", "ops").Due(clitest.Now.Add(time.Hour)).Phase(v1alpha1.PhaseOpen).Obj()
		item.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionDegraded, Status: metav1.ConditionTrue, Reason: reason}}
		runImport(t, clitest.NewShell(t, interceptor.Funcs{}, item), "list", "", cmdutil.ExitOK, reason, "Nobody ")
	}
}
