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
