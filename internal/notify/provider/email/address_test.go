// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email_test

import (
	"net/mail"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/provider/email"
)

func TestAdmittedSenderAddressesWork(t *testing.T) {
	t.Parallel()
	for text, name := range map[string]string{
		"Work items [prod] <w@x.test>": "Work items [prod]",
		"Work (prod) <w@x.test.>":      "Work (prod)",
		"Zoë (EU <w@x.test>":           "Zoë (EU",
		`CORP\work<w@x.test>`:          `CORP\work`,
		`"A <b>, (c)" <w@x.test>`:      "A <b>, (c)",
		"w@x.test.":                    "",
	} {
		server := startServer(t, email.None)
		cfg := configFor(t, server.Target())
		cfg.From = text
		newSender(t, cfg).Send(t.Context(), overdueMessage())
		if got, err := mail.ParseAddress(readSingleMessage(t, server).Header.Get("From")); err != nil || got.Name != name || got.Address != "w@x.test" {
			t.Errorf("%s: got %v, %v", text, got, err)
		}
	}
	if _, err := email.New(email.Config{From: "w..x@x.test"}); err == nil || !strings.HasPrefix(err.Error(), "spec.email.from: ") {
		t.Errorf("the error does not name the field: %v", err)
	}
}
