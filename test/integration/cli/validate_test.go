// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"os"
	"path/filepath"
	"testing"
)

func TestValidate_NeedsNoCluster(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	const manifests = "deadlines/"
	if err := os.CopyFS(filepath.Join(term.dir, manifests), os.DirFS("testdata/manifests")); err != nil {
		t.Fatal(err)
	}
	term.record("kubectl workitem validate -f " + manifests + "access-review.yaml")
	term.record("kubectl workitem validate -f " + manifests + "renew-domain.yaml --known-provider mail,pager --preview")
	term.record("kubectl workitem validate -f " + manifests + " --known-provider mail,pager")
	term.checkGolden("validate")
	term.expect("KUBECONFIG=absent HOME=absent kubectl workitem validate -f - <"+manifests+"renew-domain.yaml", 0, "Checked 1 object")
}
