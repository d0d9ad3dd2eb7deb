// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/boarditem"
)

// After adding a deadline, a user can go back in the browser: to correct it, which must not add a second one, or to enter the next.
// The name of an item therefore shows which form has added it.

const (
	// paramForm has the nonce of the form's token, so that Back returns to the same form.
	paramForm = "form"
	// fieldAdded is the number of items of this form about which the preview has warned.
	fieldAdded = "added"
)

func (a *addition) redirectToNewForm(w http.ResponseWriter) {
	query := a.req.URL.Query()
	query.Set(paramForm, rand.Text())
	w.Header().Set("Cache-Control", "no-store")
	http.Redirect(w, a.req, "/"+newPath+"?"+query.Encode(), http.StatusSeeOther)
}

var (
	accentPattern  = regexp.MustCompile(`\p{Mn}`)
	nonWordPattern = regexp.MustCompile(`[^a-z0-9]+`)
)

// deriveName returns a name such as office-lease-3fa85f6457c1, which ends with a hash of the values and one of the form. A repeated
// submission gets the same name on every replica, and so creates nothing.
func (a *addition) deriveName() string {
	const maxSlugLength = 40
	slug := strings.ToLower(norm.NFD.String(a.Values[boarditem.FieldTitle]))
	slug = accentPattern.ReplaceAllString(slug, "")
	slug = nonWordPattern.ReplaceAllString(slug, "-")
	slug = strings.Trim(slug[:min(len(slug), maxSlugLength)], "-")
	values := fmt.Sprintf("%q%q", a.Values, a.offerID) // fmt sorts the keys of a map.
	return cmp.Or(slug, "deadline") + "-" + hashForName(values) + hashForName(a.token)
}

func hashForName(text string) string {
	const hashBytes = 3
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:hashBytes])
}

// listAdded returns the items that this form has already added. It reads the mirror, because the inventory can be a second old.
func (a *addition) listAdded() []*v1alpha1.WorkItem {
	suffix := hashForName(a.token)
	var added []*v1alpha1.WorkItem
	for _, cached := range a.board.items.Objects() {
		item, ok := cached.(*mirroredItem)
		if ok && strings.HasSuffix(item.Name, suffix) && item.Annotations[boarditem.AnnotationAddedBy] == a.User {
			added = append(added, item.WorkItem)
		}
	}
	slices.SortFunc(added, func(a, b *v1alpha1.WorkItem) int { return cmp.Compare(a.Name, b.Name) })
	return added
}

// isUnconfirmedSecond reports whether the form has added another item than this one, and the user has not been warned of that.
func (a *addition) isUnconfirmedSecond(item *v1alpha1.WorkItem) bool {
	added := a.listAdded()
	isRepeat := slices.ContainsFunc(added, func(other *v1alpha1.WorkItem) bool {
		return other.Namespace == item.Namespace && other.Name == item.Name
	})
	warned, _ := strconv.Atoi(a.req.PostFormValue(fieldAdded)) // Anything else counts as no warning.
	return !isRepeat && len(added) > warned
}
