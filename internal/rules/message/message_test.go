// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package message_test

import (
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var update = flag.Bool("update", false, "update the golden files")

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// maxBody is the payload size limit in these tests.
const maxBody = 20000

// newOverdueItem returns an item that is overdue for the second time, and its intent.
func newOverdueItem() (*v1alpha1.WorkItem, *v1alpha1.Intent) {
	item := wrappers.MakeWorkItem("renew", "ops").Due(noon.Add(-time.Hour)).Notify("hook").
		Phase(v1alpha1.PhaseOverdue).Occurrence(2).OverdueTime(noon.Add(-time.Hour)).Obj()
	in := intent.New(intent.Identity{
		WorkItemName: item.Name, WorkItemUID: item.UID, Transition: v1alpha1.TransitionOverdue, Occurrence: 2, Provider: "hook",
	}, noon)
	return item, &in
}

func render(item *v1alpha1.WorkItem, in *v1alpha1.Intent) string {
	return message.Fit(message.NewEvent(item, in), maxBody, message.Event.JSON)
}

// body is the payload as a receiver decodes it.
type body struct {
	SpecVersion, ID, Source, Type, Subject, Time, DataContentType string
	Data                                                          struct {
		Namespace, Name, UID, Title, Description, Assignee, Priority, DueTime, Transition string
		Occurrence, EscalationLevel                                                       int32
	}
}

func renderAndDecode(t interface {
	Helper()
	Fatalf(string, ...any)
}, item *v1alpha1.WorkItem, in *v1alpha1.Intent,
) (string, body) {
	t.Helper()
	raw := render(item, in)
	var b body
	if err := json.Unmarshal([]byte(raw), &b); err != nil {
		t.Fatalf("invalid JSON: %v\n%s", err, raw)
	}
	if !utf8.ValidString(raw) {
		t.Fatalf("invalid UTF-8: %q", raw)
	}
	if strings.ContainsAny(raw, "\n\r\x00") {
		t.Fatalf("a raw control character in %q", raw)
	}
	return raw, b
}

func TestRenderGolden(t *testing.T) {
	t.Parallel()
	item, in := newOverdueItem()
	item.UID = "5d0c3a52-8f0e-4f3b-9a53-0d6f3a1c9e10"
	item.Spec.Title = `Renew "ingress" <certificate> & {{ .Values }}`
	item.Spec.Description = "It expires.\nSee \\wiki\t– 😀 שלום\u2028end"
	item.Spec.Assignee = "sre-oncall"
	item.Spec.Priority = v1alpha1.PriorityCritical
	in.IdempotencyKey = "work-item:5d0c3a52-8f0e-4f3b-9a53-0d6f3a1c9e10:status:Escalated-1:2:hook"
	in.Transition, in.EscalationLevel = v1alpha1.TransitionEscalated, 1
	got, _ := renderAndDecode(t, item, in)
	path := filepath.Join("testdata", "escalated.json")
	if *update {
		if err := os.WriteFile(path, []byte(got+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(strings.TrimSuffix(string(want), "\n"), got); diff != "" {
		t.Errorf("body (-want +got):\n%s", diff)
	}
}

func TestRenderFields(t *testing.T) {
	t.Parallel()
	item, in := newOverdueItem()
	_, b := renderAndDecode(t, item, in)
	for what, pair := range map[string][2]string{
		"specversion": {b.SpecVersion, "1.0"}, "id": {b.ID, in.IdempotencyKey},
		"source": {b.Source, "/namespaces/ops/workitems/renew"}, "subject": {b.Subject, "renew"},
		"type": {b.Type, "dev.workitem.overdue.v1"}, "time": {b.Time, "2026-12-01T12:00:00Z"},
		"dueTime": {b.Data.DueTime, "2026-12-01T11:00:00Z"}, "uid": {b.Data.UID, string(item.UID)},
		"datacontenttype": {b.DataContentType, "application/json"},
	} {
		if pair[0] != pair[1] {
			t.Errorf("%s is %q, want %q", what, pair[0], pair[1])
		}
	}
	// The event keeps the missed due time when the user changes dueTime.
	item.Spec.DueTime = &metav1.Time{Time: noon.Add(48 * time.Hour)}
	if _, b := renderAndDecode(t, item, in); b.Data.DueTime != "2026-12-01T11:00:00Z" {
		t.Errorf("dueTime is %s once the user has moved it", b.Data.DueTime)
	}
	item.Spec.DueTime = nil
	if _, b := renderAndDecode(t, item, in); b.Data.DueTime != "2026-12-01T11:00:00Z" {
		t.Errorf("dueTime is %s once the user has removed it", b.Data.DueTime)
	}
}

// After a snooze, the event reports the missed due time as well as the end of the snooze.
func TestRender_KeepsDueTimeAfterSnooze(t *testing.T) {
	t.Parallel()
	item, in := newOverdueItem()
	item.Spec.DueTime = &metav1.Time{Time: noon.Add(-48 * time.Hour)}
	item.Spec.SnoozedUntil = item.Status.OverdueTime
	if data := message.NewEvent(item, in).Data; data.DueTime != "2026-11-29T12:00:00Z" || data.SnoozedUntil != "2026-12-01T11:00:00Z" {
		t.Errorf("the due time is %s, snoozed until %q", data.DueTime, data.SnoozedUntil)
	}
}

func TestRender_KeepsTheMissedDueTimeAfterAMove(t *testing.T) {
	t.Parallel()
	at := func(hours int) *metav1.Time { return &metav1.Time{Time: noon.Add(time.Duration(hours) * time.Hour)} }
	for name, tc := range map[string]struct {
		// The item has been overdue since 11:00. A user moved it from former at the time recorded.
		former, recorded  *metav1.Time
		due, snoozedUntil string
	}{
		"overdue after a snooze":     {at(-48), at(0), "2026-11-29T12:00:00Z", "2026-12-01T11:00:00Z"},
		"overdue at its due time":    {at(-1), at(0), "2026-12-01T11:00:00Z", ""},
		"moved before it was missed": {at(-48), at(-2), "2026-12-01T11:00:00Z", ""},
		"overdue through the move":   {at(-48), at(-1), "2026-12-01T11:00:00Z", ""},
	} {
		item, in := newOverdueItem()
		item.Spec.DueTime = at(24)
		item.Status.OccurrenceTime = at(-1)
		move := v1alpha1.ActionRecord{Type: v1alpha1.ActionRescheduled, DueTime: tc.former, RecordedTime: tc.recorded}
		item.Status.History = &v1alpha1.History{Actions: []v1alpha1.ActionRecord{move}}
		if data := message.NewEvent(item, in).Data; data.DueTime != tc.due || data.SnoozedUntil != tc.snoozedUntil {
			t.Errorf("%s: due at %s and snoozed until %q, want %s and %q", name, data.DueTime, data.SnoozedUntil, tc.due, tc.snoozedUntil)
		}
	}
}

// Any user input survives a JSON round trip.
func TestAnyTextIsValidJSON(t *testing.T) {
	t.Parallel()
	texts := map[string]string{
		"quotes":               `say "hello" and \"goodbye\"`,
		"braces":               `{{ .Title }} {{`,
		"lines and tabs":       "one\ntwo\tthree\r\n",
		"script":               `</script><!--&amp;`,
		"emoji":                "👩‍👩‍👧 🏴‍☠️",
		"right to left":        "\u202eשלום \u200fمرحبا",
		"line separators":      "a\u2028b\u2029c",
		"byte order mark":      "\ufefftext",
		"backslashes":          `\\\u0041\`,
		"a lone surrogate":     "\\ud800 and text",
		"4096 four-byte runes": strings.Repeat("😀", 4096),
	}
	for name, text := range texts {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			item, in := newOverdueItem()
			item.Spec.Title = string([]rune(text)[:min(256, len([]rune(text)))])
			item.Spec.Description, item.Spec.Assignee = text, item.Spec.Title
			raw, b := renderAndDecode(t, item, in)
			if b.Data.Title != item.Spec.Title || b.Data.Description != text || b.Data.Assignee != item.Spec.Assignee {
				t.Errorf("the text changed:\n%s", cmp.Diff(text, b.Data.Description))
			}
			if len(raw) > maxBody {
				t.Errorf("%d bytes", len(raw))
			}
		})
	}
}

// Only the description is truncated, as little as possible and at a rune boundary.
func TestRenderShortensTheDescription(t *testing.T) {
	t.Parallel()
	for name, text := range map[string]string{
		"six bytes for a rune":  strings.Repeat("\u2028", 4096),
		"two bytes for a tab":   strings.Repeat("\t", 4096) + strings.Repeat("\u2029", 3000),
		"longer than admission": strings.Repeat("é😀", 9000),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			item, in := newOverdueItem()
			item.Spec.Title, item.Spec.Description = strings.Repeat("\u2028", 256), text
			raw, b := renderAndDecode(t, item, in)
			if len(raw) > maxBody || len(raw) < maxBody-16 {
				t.Errorf("%d bytes, want as many of %d as fit", len(raw), maxBody)
			}
			if b.Data.Title != item.Spec.Title || b.ID != in.IdempotencyKey {
				t.Error("the title or the key was shortened")
			}
			kept, ok := strings.CutSuffix(b.Data.Description, "…")
			if !ok || !strings.HasPrefix(text, kept) {
				t.Errorf("the truncated description is not a prefix of the original")
			}
		})
	}
}

// A title longer than admission allows cannot be made to fit, but must not cause a panic.
func TestHugeTitleDoesNotPanic(t *testing.T) {
	t.Parallel()
	for name, description := range map[string]string{"without a description": "", "with one": "short"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			defer func() {
				if p := recover(); p != nil {
					t.Errorf("Render panics: %v", p)
				}
			}()
			item, in := newOverdueItem()
			item.Spec.Title, item.Spec.Description = strings.Repeat("x", 1<<20), description
			if _, b := renderAndDecode(t, item, in); b.Data.Title != item.Spec.Title {
				t.Error("the title was shortened")
			}
		})
	}
}

// Rendering the same occurrence twice yields the same bytes and digest.
func TestSameInputSameBytes(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		item, in := newOverdueItem()
		item.Spec.Title = rapid.StringN(1, 256, -1).Draw(t, "title")
		item.Spec.Description = rapid.StringN(0, 4096, -1).Draw(t, "description")
		first, b := renderAndDecode(t, item, in)
		second, _ := renderAndDecode(t, item.DeepCopy(), in.DeepCopy())
		if first != second || apiutil.Hash(first) != apiutil.Hash(second) {
			t.Fatal("two renders differ")
		}
		if len(first) > maxBody {
			t.Fatalf("%d bytes", len(first))
		}
		if want := strings.ToValidUTF8(item.Spec.Title, "\uFFFD"); b.Data.Title != want {
			t.Fatalf("title %q, want %q", b.Data.Title, want)
		}
	})
}

func FuzzRender(f *testing.F) {
	f.Add("title", "description", "someone", int32(1), int32(0))
	f.Add(`"{{`, "\x00\x1f\u2028", "\xff", int32(2147483647), int32(8))
	f.Add(strings.Repeat("😀", 256), strings.Repeat("\u2028", 4096), "\u202e", int32(0), int32(-1))
	f.Fuzz(func(t *testing.T, title, description, assignee string, occurrence, level int32) {
		// Admission rejects longer values.
		title, assignee = firstRunes(title, 256), firstRunes(assignee, 253)
		item := wrappers.MakeWorkItem("renew", "ops").Title(title).Description(description).Assignee(assignee).Due(noon).Obj()
		in := intent.New(intent.Identity{
			WorkItemName: item.Name, WorkItemUID: item.UID, Transition: v1alpha1.TransitionEscalated, Level: level, Occurrence: occurrence, Provider: "p",
		}, noon)
		raw, b := renderAndDecode(t, item, &in)
		if len(raw) > maxBody {
			t.Errorf("%d bytes", len(raw))
		}
		if b.ID != in.IdempotencyKey || b.Data.Occurrence != occurrence {
			t.Errorf("id %q, occurrence %d", b.ID, b.Data.Occurrence)
		}
		if utf8.ValidString(title) && b.Data.Title != title {
			t.Errorf("title %q, want %q", b.Data.Title, title)
		}
		if again := render(item, &in); again != raw {
			t.Error("a second render differs")
		}
	})
}

func firstRunes(s string, n int) string {
	for i := range s {
		if n == 0 {
			return s[:i]
		}
		n--
	}
	return s
}

// Custom text replaces everything but the links.
func TestCustomTextReplacesGeneratedMessage(t *testing.T) {
	t.Parallel()
	item, in := newOverdueItem()
	event := message.NewEvent(item, in)
	event.Data.Links = []message.Link{{URL: "https://wiki.example.com"}}
	event.Text = "\n Renew is\tdue \r\n\r\nAsk Ada.\nSoon.\n"
	want := message.Notice{
		Headline: "Renew is due", Title: "Renew is due", Description: "Ask Ada.\nSoon.",
		Links: []message.Link{{Title: "https://wiki.example.com", URL: "https://wiki.example.com"}},
	}
	if diff := cmp.Diff(want, event.Notice()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if strings.Contains(event.JSON(), "Soon") {
		t.Errorf("the text is in %s", event.JSON())
	}
	event.Text = "Renew\n" + strings.Repeat("😀", 100)
	got := message.Fit(event, 100, func(e message.Event) string { n := e.Notice(); return n.Headline + "\n" + n.Description })
	if len(got) > 100 || len(got) < 96 || !strings.HasPrefix(got, "Renew\n😀") || !strings.HasSuffix(got, "😀…") {
		t.Errorf("got %d bytes, %s", len(got), got)
	}
}
