// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube/lister"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
)

// download is an export of the items that a filter selects.
type download struct {
	path, label, contentType string
	write                    func(*report.Report, io.Writer) error
}

// exportTimeout leaves time to send a page about the failure.
const exportTimeout = 20 * time.Second

// maxListsByNamespace is the most namespaces that an export lists one by one. For more, it lists the whole cluster.
const maxListsByNamespace = 10

const calendarPath = "calendar.ics"

var downloads = []download{
	{"report.html", "report", "text/html", (*report.Report).WriteHTML},
	{"report.csv", "spreadsheet", "text/csv", func(r *report.Report, w io.Writer) error { return r.WriteCSV(w, ',') }},
	{calendarPath, "calendar", "text/calendar", (*report.Report).WriteCalendar},
}

func findDownload(path string) (download, bool) {
	for _, d := range downloads {
		if d.path == path {
			return d, true
		}
	}
	return download{}, false
}

// sendDownload lists the items again, because the cache omits their histories. It sends nothing if it fails.
func (t *teamBoard) sendDownload(
	ctx context.Context, w http.ResponseWriter, d download, inv *inventory, v *viewer, view *view,
) error {
	content, err := t.export(ctx, d, inv, v, view)
	if err != nil {
		return err
	}
	w.Header().Set("Content-Type", d.contentType+"; charset=utf-8")
	w.Header().Set("Content-Disposition", `attachment; filename="`+d.path+`"`)
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	_, _ = content.WriteTo(w) // An error means that the client has disconnected.
	return nil
}

// export returns the content of a download. It waits until no other export is running.
func (t *teamBoard) export(ctx context.Context, d download, inv *inventory, v *viewer, view *view) (*bytes.Buffer, error) {
	ctx, stop := context.WithTimeout(ctx, exportTimeout)
	defer stop()
	select {
	case t.exporting <- struct{}{}:
		defer func() { <-t.exporting }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	r := report.New(report.Options{
		Now:      inv.now,
		TimeZone: report.FindZoneName(inv.now),
		Selector: labels.Everything(),
		Scope:    describeSelection(v, view),
		Filter: func(item *v1alpha1.WorkItem) bool {
			entry := itemquery.NewEntry(item, inv.now)
			return v.isListed(entry) && view.query.IsMatch(entry)
		},
	})
	namespaces := v.items
	if len(namespaces) > maxListsByNamespace {
		namespaces = map[string]bool{metav1.NamespaceAll: true} // The filter drops what the user may not see.
	}
	for namespace := range namespaces {
		if err := lister.ForEach(ctx, t.Client, &v1alpha1.WorkItemList{}, r.AddItem, client.InNamespace(namespace)); err != nil {
			return nil, err
		}
	}
	if _, cause := t.schedules.StaleSince(); cause != nil {
		r.MarkUpcomingIncomplete()
	}
	for _, f := range inv.schedules {
		r.CheckRetention(f.schedule)
		if d.path != calendarPath {
			continue
		}
		if err := r.AddSchedule(f.schedule); err != nil {
			r.MarkUpcomingIncomplete()
		}
	}
	var content bytes.Buffer
	err := d.write(r, &content)
	return &content, err
}

// describeSelection names the filters of a download, so that its reader knows what it omits.
func describeSelection(v *viewer, view *view) string {
	status := cmp.Or(view.params.Get(itemquery.ParamPhase), "unfinished")
	parts := []string{"items visible to " + v.Name, "status " + status}
	if v.isMineOnly {
		parts = append(parts, "assigned to that user")
	}
	for _, name := range slices.Sorted(maps.Keys(view.params)) {
		if name != itemquery.ParamPhase && slices.Contains(itemquery.FilterParams, name) {
			parts = append(parts, name+" "+view.params.Get(name))
		}
	}
	return strings.Join(parts, ", ")
}
