// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/provider/email"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
)

func TestEncodedWordsInTheSubjectStayLiteral(t *testing.T) {
	t.Parallel()
	for _, subject := range []string{
		"=?utf-8?q?hello?= x", "a=?UTF-8?B?aGk=?=b", "ü =?utf-8?q?hello?=", strings.Repeat("=?utf-8?q?a?= ", 18) + "end",
	} {
		server, msg := startServer(t, email.None), overdueMessage()
		msg.Body = fmt.Appendf(nil, `{"subject":%q,"text":"x","html":"x"}`, subject)
		newSender(t, configFor(t, server.Target())).Send(t.Context(), msg)
		if got, _, _ := channels.ReadMail(readSingleMessage(t, server)); got != subject {
			t.Errorf("the subject is displayed as %q, want %q", got, subject)
		}
	}
}

// longSubjects do not fit into one line of a header.
var longSubjects = []string{
	strings.Repeat("a", 1500), "Overdue: " + strings.Repeat("a", 998), strings.Repeat("証", 1500), "ü" + strings.Repeat("a", 1500),
	strings.Repeat("word ", 300) + "end", "a" + strings.Repeat(" ", 1500) + "b",
}

func TestHeaderLinesAreWithinTheLimit(t *testing.T) {
	t.Parallel()
	for _, subject := range longSubjects {
		server, msg := startServer(t, email.None), overdueMessage()
		cfg := configFor(t, server.Target())
		cfg.From = strings.Repeat("🎉", 300) + " <work@example.com>"
		for i := range 49 {
			cfg.To = append(cfg.To, fmt.Sprintf("%s <%d@example.com>", strings.Repeat([]string{"a", "証", `\`}[i%3], 300), i))
		}
		msg.Body = fmt.Appendf(nil, `{"subject":%q,"text":"x","html":"x"}`, subject)
		newSender(t, cfg).Send(t.Context(), msg)
		if got, _, _ := channels.ReadMail(readSingleMessage(t, server)); got != subject {
			t.Errorf("the subject is displayed as %.40q, want %.40q", got, subject)
		}
		for line := range strings.SplitSeq(string(server.Mails()[0]), "\n") {
			if len(line) > 998 {
				t.Errorf("a line has %d octets: %.40q", len(line), line)
			}
		}
	}
}
