// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	certutil "k8s.io/client-go/util/cert"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/server/trigger"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestProcess(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	cert, key, err := certutil.GenerateSelfSignedCertKey("localhost", []net.IP{net.IPv4(127, 0, 0, 1)}, nil)
	if err != nil {
		t.Fatal(err)
	}
	for name, content := range map[string][]byte{"tls.crt": cert, "tls.key": key, "ca.crt": cert} {
		if err := os.WriteFile(filepath.Join(term.dir, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	// A leader would process the item before the command does.
	m := term.StartTriggerOnlyManager(framework.TriggerCertificate(term.dir))
	term.Provider("ops-webhook", nil)
	term.Item("renew-ingress-certificate", wrappers.Notify("ops-webhook"))
	m.AwaitCached(&v1alpha1.WorkItem{}, "renew-ingress-certificate")
	m.AwaitCached(&v1alpha1.NotificationProvider{}, "ops-webhook") // No leader would create the outbox later.
	term.placeholders["https://workitem-operator.example:9443"] = strings.TrimSuffix(m.TriggerURL(), trigger.Path)
	term.Token("importer")

	// The administrator authenticates with a client certificate, so the request uses a ServiceAccount token.
	command := "kubectl workitem process --url https://workitem-operator.example:9443 --url-ca ca.crt"
	term.record(command)
	term.record(command + " --service-account importer")
	term.GrantTrigger("importer")
	term.record(command + " --service-account importer --wait 30s")
	term.checkGolden("process")

	term.transcript.Reset()
	term.login(term.Account(term.Namespace, "importer"))
	for _, format := range []string{"json", "yaml", "name"} {
		term.record(command + " -o " + format)
	}
	term.checkGolden("formats/process")
}
