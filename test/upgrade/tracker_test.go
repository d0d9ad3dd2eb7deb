// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"encoding/json"
	"fmt"
	"net/http"
	"path"
	"slices"
	"strconv"
	"sync"

	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// issue is a ticket in the issueTracker.
type issue struct {
	Title    string   `json:"title"`
	State    string   `json:"state"`
	Comments []string `json:"comments,omitempty"`
}

// issueTracker is a mock tracker that numbers its issues from 1, as GitHub does.
type issueTracker struct {
	mu     sync.Mutex
	issues []issue
}

func (tr *issueTracker) create(call deliverytest.Call) deliverytest.Response {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	created := issue{State: "open"}
	if err := json.Unmarshal(call.Body, &created); err != nil {
		return deliverytest.Response{Status: http.StatusBadRequest}
	}
	tr.issues = append(tr.issues, created)
	return deliverytest.Response{Status: http.StatusCreated, Body: describeIssue(len(tr.issues))}
}

// describeIssue returns the JSON of an issue. The operator identifies it by its id.
func describeIssue(number int) string {
	return fmt.Sprintf(`{"number":%d,"id":%d}`, number, 1000+number)
}

func (tr *issueTracker) update(call deliverytest.Call) deliverytest.Response {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	number, err := strconv.Atoi(path.Base(call.Path))
	if err != nil {
		return deliverytest.Response{Status: http.StatusNotFound}
	}
	if number < 1 || number > len(tr.issues) {
		return deliverytest.Response{Status: http.StatusNotFound}
	}
	if isRead(call) {
		return deliverytest.Response{Body: describeIssue(number)}
	}
	if err := json.Unmarshal(call.Body, &tr.issues[number-1]); err != nil {
		return deliverytest.Response{Status: http.StatusBadRequest}
	}
	return deliverytest.Response{}
}

func isRead(call deliverytest.Call) bool { return call.Method == http.MethodGet }

// serveComments adds the comment endpoints of more issues than any test creates.
func (tr *issueTracker) serveComments(server *deliverytest.Server, issuesPath string) {
	for number := 1; number <= 20; number++ {
		server.Endpoint(fmt.Sprintf("%s/%d/comments", issuesPath, number), deliverytest.None, func(call deliverytest.Call) deliverytest.Response {
			return tr.addComment(number, call)
		})
	}
}

func (tr *issueTracker) addComment(number int, call deliverytest.Call) deliverytest.Response {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	if number > len(tr.issues) {
		return deliverytest.Response{Status: http.StatusNotFound}
	}
	var comment struct{ Body string }
	if err := json.Unmarshal(call.Body, &comment); err != nil {
		return deliverytest.Response{Status: http.StatusBadRequest}
	}
	commented := &tr.issues[number-1]
	commented.Comments = append(commented.Comments, comment.Body)
	return deliverytest.Response{Status: http.StatusCreated, Body: "{}"}
}

func (tr *issueTracker) list() []issue {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	return slices.Clone(tr.issues)
}

func (tr *issueTracker) restore(issues []issue) {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	tr.issues = issues
}
