// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestLinkWithAFragmentRightAfterItsHostIsSaved(t *testing.T) {
	s := newEditingSite(t)
	name := s.previewDeadline(s.startAsEditor(), "link", "https://docs.example.com:8443#lease").confirm()
	if got := s.GetItem(name).Spec.Links[0].URL; got != "https://docs.example.com:8443/#lease" {
		t.Errorf("got the link %s, want the same address with a slash", got)
	}
}

// awaitListed waits until the board has cached a deadline.
func (s *site) awaitListed(v visitor, title string) {
	s.T.Helper()
	s.Eventually("the list has "+title, framework.Soon, func() error {
		if list := v.openForm(s.url + "/?mine=false"); !strings.Contains(list.body, title) {
			return errors.New("the list lacks it")
		}
		return nil
	})
}

func TestFormThatHasAddedADeadlineWarnsBeforeTheNext(t *testing.T) {
	s := newEditingSite(t)
	editor := s.startAsEditor()
	preview := s.previewDeadline(editor, "title", "Laese")
	name := preview.confirm()
	s.awaitListed(editor, "Laese")
	const warning = "This form has already added “Laese”"
	preview.submit("step", "add", "title", "Lease").want(http.StatusConflict, "Not saved yet", warning)
	corrected := editor.openForm(preview.address) // Back fetches the form again, and the browser restores its visible fields.
	corrected = corrected.submit("title", "Lease", "date", formatDayIn(100), "owner", "ada@example.com").want(http.StatusOK, warning)
	if got := len(s.Items()); got != 2 {
		t.Fatalf("got %d items, want the example and one more", got)
	}
	corrected.confirm()

	editor.expect(s.itemURL(name), editor.fillForm(s.itemURL(name), "cancel"), http.StatusOK, "Cancelled.")
	if again := preview.submit("step", "add").want(http.StatusOK, "Not added again"); strings.Contains(again.body, "news good") {
		t.Errorf("want no green message above a cancelled deadline:\n%s", again.body)
	}
}
