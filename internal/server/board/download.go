// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"io"
	"maps"
	"mime"
	"net/http"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube/lister"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
	"github.com/workitem-operator/workitem-operator/internal/view/workbook"
)

// download is a file format in which the team board exports the items that match the filters.
type download struct {
	path, label, hint, contentType string
	write                          func(*report.Report, io.Writer) error
}

const (
	// exportTimeout limits the time to wait for other exports and to read the items.
	exportTimeout = 3 * time.Minute
	// downloadTimeout replaces the server's write timeout. It leaves time to send the file or an error page.
	downloadTimeout = exportTimeout + 2*time.Minute
)

// maxListsByNamespace is the most namespaces that an export lists one by one. For more, it lists the whole cluster.
const maxListsByNamespace = 10

const calendarPath = "calendar.ics"

var downloads = []download{
	{"report.html", "Report", "To read or print", "text/html; charset=utf-8", (*report.Report).WriteHTML},
	{"report.xlsx", "Spreadsheet", "For Excel or LibreOffice", workbook.ContentType, workbook.Write},
	{"report.csv", "CSV file", "For other programs", "text/csv; charset=utf-8", writeCSV},
	{calendarPath, "Calendar", "One event for each deadline", "text/calendar; charset=utf-8", (*report.Report).WriteCalendar},
}

func writeCSV(r *report.Report, w io.Writer) error { return r.WriteCSV(w, ',') }

func findDownload(path string) (download, bool) {
	for _, d := range downloads {
		if d.path == path {
			return d, true
		}
	}
	return download{}, false
}

// sendDownload responds with an exported file. If the export fails, it sends nothing, so that the caller can send an error page.
func (t *teamBoard) sendDownload(
	ctx context.Context, w http.ResponseWriter, file download, inv *inventory, viewer *viewer, v *view,
) error {
	// Connections use the real clock. If this fails, the shorter timeout of the server applies.
	_ = http.NewResponseController(w).SetWriteDeadline(clock.RealClock{}.Now().Add(downloadTimeout))
	content, err := t.export(ctx, file, inv, viewer, v)
	if err != nil {
		return err
	}
	w.Header().Set("Content-Type", file.contentType)
	w.Header().Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": nameFile(file, &v.query)}))
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	_, _ = io.Copy(w, content) // An error means that the client has disconnected.
	return nil
}

// export returns the content of a download: the deadlines that the viewer may see and that match the filters of v. An export
// holds the histories of its items in memory, so it first waits until no other export is running.
func (t *teamBoard) export(ctx context.Context, file download, inv *inventory, viewer *viewer, v *view) (io.Reader, error) {
	ctx, stop := context.WithTimeout(ctx, exportTimeout)
	defer stop()
	select {
	case t.exporting <- struct{}{}:
		defer func() { <-t.exporting }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}

	var limit scheduledLimit
	out := report.New(report.Options{
		Query:      v.query,
		TimeZone:   report.FindZoneName(inv.now),
		IsCalendar: file.path == calendarPath,
		Selector:   labels.Everything(),
		Scope:      t.describeSelection(viewer, v),
		UserPrefix: t.userPrefix,
		Filter:     func(e itemquery.Entry) bool { return viewer.isListed(e) && limit.admit(e) },
	})

	// The items come from the API server, because the mirror omits their histories.
	namespaces := maps.Clone(viewer.itemNamespaces)
	maps.DeleteFunc(namespaces, func(namespace string, _ bool) bool { return !v.query.HasNamespace(namespace) })
	if len(namespaces) > maxListsByNamespace {
		// List the whole cluster once instead of each namespace. The Filter above drops the items that the viewer may not see.
		namespaces = map[string]bool{metav1.NamespaceAll: true}
	}
	for namespace := range namespaces {
		if err := lister.ForEach(ctx, t.Client, &v1alpha1.WorkItemList{}, out.AddItem, client.InNamespace(namespace)); err != nil {
			return nil, err
		}
	}

	// If the cached schedules are out of date, the calendar warns that scheduled work may be missing.
	if _, cause := t.schedules.StaleSince(); cause != nil {
		out.MarkUpcomingIncomplete()
	}
	for _, f := range inv.schedules {
		if !v.query.HasNamespace(f.schedule.Namespace) {
			continue
		}
		out.CheckRetention(f.schedule) // Adds a warning if the schedule's keepFinished may have deleted items.
		if file.path != calendarPath {
			continue // Only the calendar includes scheduled work.
		}
		if f.idle != nil {
			if f.idle.HasProblem {
				out.MarkUpcomingIncomplete()
			}
			continue // The list omits its work too.
		}
		// An error means that some of this schedule's items are missing. The rest of the calendar is still exported.
		if err := out.AddSchedule(f.schedule); err != nil {
			out.MarkUpcomingIncomplete()
		}
	}
	if limit.isExceeded() {
		out.MarkUpcomingIncomplete()
	}

	return spool(func(w io.Writer) error { return file.write(out, w) })
}
