// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package expression_test

import (
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/internal/rules/expression"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

func newEvent() message.Event {
	return message.Event{
		ID: "work-item:1:status:Overdue:1:ops", Type: message.TypeOverdue, Subject: "renew",
		Data: message.Data{
			Name: "renew", Title: `Renew "it" & <b>`, Description: "One.\nTwo.", Priority: "High", Occurrence: 3,
			DueTime: "2026-12-01T09:00:00Z", Links: []message.Link{{Title: "Wiki", URL: "https://wiki.example.com"}},
		},
	}
}

func TestEvaluateReturnsValues(t *testing.T) {
	t.Parallel()
	for source, want := range map[string]any{
		"event.data.title + ' is due'":                             `Renew "it" & <b> is due`,
		"'%s (%d)'.format([event.subject, event.data.occurrence])": "renew (3)",
		"event.data.links.map(l, l.url).join(', ')":                "https://wiki.example.com",
		"has(event.data.assignee) ? 'somebody' : 'nobody'":         "nobody",
		"string(timestamp(event.data.dueTime).getHours('+01:00'))": "10",
		"{'text': event.data.title, 'n': [1, 2.5, true, null]}": map[string]any{
			"text": `Renew "it" & <b>`, "n": []any{1.0, 2.5, true, nil},
		},
		"[event.data.links]":                                     []any{[]any{map[string]any{"title": "Wiki", "url": "https://wiki.example.com"}}},
		"{'chat': -1001234567890}":                               map[string]any{"chat": -1001234567890.0},
		"'aXbX'.replace('X', '-', 1) + 'aXbX'.replace('X', '-')": "a-bXa-b-",
		"'abc'.replace('', '_') + ['a', 'b'].join()":             "_a_b_c_ab",
	} {
		program, err := expression.Compile(source, expression.Document)
		if err != nil {
			t.Errorf("%s: %v", source, err)
			continue
		}
		got, err := program.Evaluate(newEvent())
		if err != nil {
			t.Errorf("%s: %v", source, err)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", source, diff)
		}
	}
}

// The result can contain the whole event, with its JSON field names.
func TestResultCanEmbedTheEvent(t *testing.T) {
	t.Parallel()
	program, err := expression.Compile("{'event': event}", expression.Document)
	if err != nil {
		t.Fatal(err)
	}
	ev := newEvent()
	ev.Text = "not a part of it"
	got, err := program.Evaluate(ev)
	if err != nil {
		t.Fatal(err)
	}
	members, _ := got.(map[string]any)
	inner, _ := members["event"].(map[string]any)
	data, _ := inner["data"].(map[string]any)
	if inner["id"] != ev.ID || data["title"] != ev.Data.Title || data["assignee"] != "" || data["escalationLevel"] != 0.0 || inner["Text"] != nil {
		t.Errorf("got %v", got)
	}
}

// A compile error gives the location and suggests a fix.
func TestCompileErrorsHaveLocationAndHint(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		source string
		result expression.Result
		want   []string
	}{
		"unknown data field":      {"'Due: ' +\n  event.data.titel", expression.Text, []string{"line 2, column 13: undefined field 'titel'", "event.data has the fields namespace, name, uid, title"}},
		"unknown event field":     {"event.title", expression.Text, []string{"line 1, column 6: undefined field 'title'", "event has the fields specversion, id"}},
		"unknown link field":      {"event.data.links[0].href", expression.Text, []string{"undefined field 'href'", "a link has the fields title, url"}},
		"unquoted text":           {"Certificate expires", expression.Text, []string{"line 1, column 13: ", "strings must be quoted"}},
		"unquoted word":           {"Expired", expression.Text, []string{"line 1, column 1: undeclared reference to 'Expired'", "strings must be quoted"}},
		"a template":              {"{{ .Title }}", expression.Document, []string{"line 1, column ", "strings must be quoted"}},
		"unclosed quote":          {"'Due: + event.data.title", expression.Text, []string{"line 1, column 1: ", "close the string with a matching quote"}},
		"line break in a string":  {"event.data.title + \" is\ndue\"", expression.Text, []string{"line 1, column 20: ", `use \n for a line break`}},
		"missing operand":         {"event.data.title +", expression.Text, []string{"line 1, column 19: Syntax error: mismatched input '<EOF>'; strings must be quoted"}},
		"string plus number":      {"'Step ' + event.data.escalationLevel", expression.Text, []string{"line 1, column 9: ", "string(…)"}},
		"unknown function":        {"event.data.title.upper()", expression.Text, []string{"did you mean 'upperAscii'?"}},
		"mismatched branch types": {"event.subject == '' ? {'a': 1} : [1]", expression.Document, []string{"dyn(…)"}},
		"brackets":                {"event.data['title']", expression.Text, []string{"use dot notation"}},
		"a number":                {"event.data.occurrence", expression.Document, []string{"returns int", "string(…)"}},
		"map instead of a string": {"{'text': event.data.title}", expression.Text, []string{"returns map(string, string), but must return a string"}},
		"source too long":         {"'" + strings.Repeat("x", 4096) + "'", expression.Text, []string{"4096"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, err := expression.Compile(tc.source, tc.result)
			if err == nil {
				t.Fatal("want a compile error")
			}
			for _, want := range tc.want {
				if !strings.Contains(err.Error(), want) {
					t.Errorf("got %q, want %q in it", err, want)
				}
			}
			if strings.Contains(err.Error(), "IDENTIFIER") {
				t.Errorf("%q exposes parser internals", err)
			}
		})
	}
}

func TestEvaluationErrorsAreReported(t *testing.T) {
	t.Parallel()
	for source, want := range map[string]string{
		"'To ' + event.data.assignee.split('@')[1]": "line 1, column 39: index out of bounds: 1; check size() first",
		"event.data.title.substring(0, 80)":         "line 1, column 27: index out of range: 80; check size() first",
		"{'Low': 'P4'}[event.data.priority]":        "no such key: High; check for the key first",
		"event.data.assignee":                       "an empty string",
		"dyn(event.data.occurrence)":                "returns int",
		"{1: 'x'}":                                  "cannot be encoded as JSON",
	} {
		program, err := expression.Compile(source, expression.Document)
		if err != nil {
			t.Errorf("%s: %v", source, err)
			continue
		}
		if got, err := program.Evaluate(newEvent()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, %v, want %q", source, got, err, want)
		}
	}
}

// All namespaces share the process, so no expression may block it or exhaust its memory.
func TestEvaluationIsBounded(t *testing.T) {
	t.Parallel()
	ev := newEvent()
	ev.Data.Description = strings.Repeat("😀", 4096)
	double := "event.data.description"
	for range 12 {
		double = "[" + double + "].map(x, x + x)[0]"
	}
	for name, source := range map[string]string{
		"replace":            "'%s'" + strings.Repeat(".replace('', event.data.description)", 3),
		"join":               "event.data.description.split('').join(event.data.description).split('').join(event.data.description)",
		"doubling":           double,
		"loops":              "event.data.description.split('').map(a, event.data.description.split('').map(b, event.data.description.split('').map(c, a + b + c).join()).join()).join()",
		"search in a loop":   "event.data.description.split('').map(a, string(event.data.description.indexOf('x'))).join()",
		"regular expression": "event.data.description.split('').map(a, string(event.data.description.matches('(.*)*(.*)*(.*)*x'))).join()",
		"format":             "event.data.description.split('').map(a, '%.100f'.format([1e300])).join()",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			program, err := expression.Compile(source, expression.Document)
			if err != nil {
				t.Fatal(err)
			}
			began := time.Now() //nolint:forbidigo // Only the elapsed time is used, which no date affects.
			_, err = program.Evaluate(ev)
			took := time.Since(began) //nolint:forbidigo // See above.
			if err == nil || !strings.Contains(err.Error(), "simplify it") {
				t.Errorf("got %v", err)
			}
			t.Logf("%s: %v", took, err)
			if took > 20*time.Second { // Normally milliseconds; allow for the race detector on a busy machine.
				t.Errorf("it took %s", took)
			}
		})
	}
}

// The cache must handle many providers and concurrent events.
func TestProgramsAreCached(t *testing.T) {
	t.Parallel()
	first, err := expression.Compile("event.subject", expression.Text)
	if err != nil {
		t.Fatal(err)
	}
	if again, _ := expression.Compile("event.subject", expression.Text); again != first {
		t.Error("it was compiled again")
	}
	var group sync.WaitGroup
	for i := range 8 {
		group.Go(func() {
			for j := range 100 {
				program, err := expression.Compile("event.subject + '"+strconv.Itoa(100*i+j)+"'", expression.Text)
				if err != nil {
					t.Error(err)
					return
				}
				if got, err := program.Evaluate(newEvent()); err != nil || got != "renew"+strconv.Itoa(100*i+j) {
					t.Errorf("got %v, %v", got, err)
				}
			}
		})
	}
	group.Wait()
}
