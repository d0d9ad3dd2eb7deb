// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/server/answers"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

// views is what users see of one item.
type views struct {
	// list is the item's row, and explanation is JSON.
	list, explanation, timeline, itemPage string
	// answerPage is empty if no link is valid.
	answerPage string
}

// renderViews fails the test if a view reports an error.
func renderViews(t *testing.T, s state) views {
	t.Helper()
	all := []client.Object{&corev1.Namespace{Name: itemNamespace, Labels: map[string]string{"paged": "true"}}}
	for _, kind := range watchedKinds {
		for _, obj := range s.objects.list(kind) {
			all = append(all, copyObject(obj))
		}
	}
	sh := clitest.NewShell(t, interceptor.Funcs{Get: s.get, List: s.list}, all...)
	sh.Clock.SetTime(s.now)
	run := func(command string) string {
		out, errOut, code := sh.Run(command + " -n " + itemNamespace)
		if code != 0 {
			t.Fatalf("%s exits with %d: %s", command, code, errOut)
		}
		return out
	}
	name := s.item.Name
	run("explain " + name)
	v := views{
		explanation: run("explain -o json " + name), timeline: run("timeline " + name),
		itemPage: renderItemPage(t, sh, name), answerPage: renderAnswerPage(t, sh, s.item),
	}
	rows := strings.Split(run("list"), "\n")
	i := slices.IndexFunc(rows, func(row string) bool { return strings.HasPrefix(row, name+" ") })
	if i < 0 {
		t.Fatalf("list omits %s: %q", name, rows)
	}
	v.list = rows[i]
	return v
}

func (s state) get(ctx context.Context, c client.WithWatch, key client.ObjectKey, obj client.Object, _ ...client.GetOption) error {
	if s.isTenant && key.Namespace != itemNamespace {
		return apierrors.NewForbidden(schema.GroupResource{}, key.Name, errors.New("the user is a tenant"))
	}
	if err := c.Get(ctx, key, obj); err != nil {
		return err
	}
	return s.restoreManagedFields(obj)
}

// restoreManagedFields adds what the fake client omits from its responses.
func (s state) restoreManagedFields(read runtime.Object) error {
	obj, err := meta.Accessor(read)
	if err != nil {
		return err
	}
	if stored := s.objects[kindOf(obj)][client.ObjectKey{Namespace: obj.GetNamespace(), Name: obj.GetName()}]; stored != nil {
		obj.SetManagedFields(stored.GetManagedFields())
	}
	return nil
}

// list drops the selectors that the fake client lacks. They only reduce the size of a response.
func (s state) list(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
	o := (&client.ListOptions{}).ApplyOptions(options)
	o.FieldSelector = nil
	if err := c.List(ctx, list, o); err != nil {
		return err
	}
	return meta.EachListItem(list, s.restoreManagedFields)
}

// renderItemPage runs the board for one request.
func renderItemPage(t *testing.T, sh *clitest.Shell, name string) string {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	defer running.Wait()
	defer cancel()
	var errOut strings.Builder
	printed, out := io.Pipe()
	f := cmdutil.NewFactory(genericiooptions.IOStreams{Out: out, ErrOut: &errOut})
	f.Clock, f.NewClient = sh.Clock, func(*cmdutil.Factory) (client.WithWatch, error) { return sh.Client, nil }
	running.Go(func() {
		cli.RunWithFactory(ctx, f, []string{"board", "-n", itemNamespace})
		_ = out.Close() // Closing a pipe cannot fail.
	})
	address, err := bufio.NewReader(printed).ReadString('\n')
	if err != nil {
		t.Fatalf("The board did not start: %s", &errOut)
	}
	browser := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	response, err := browser.Get(strings.TrimSpace(address) + "items/" + itemNamespace + "/" + name)
	if err != nil {
		t.Fatalf("The board did not respond: %v", err)
	}
	defer func() { _ = response.Body.Close() }()
	page, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != http.StatusOK {
		t.Fatalf("The board responds with %s (%v):\n%s", response.Status, err, page)
	}
	return string(page)
}

// renderAnswerPage opens the link of each notification, and returns the last page that offers actions.
func renderAnswerPage(t *testing.T, sh *clitest.Shell, item *v1alpha1.WorkItem) (page string) {
	t.Helper()
	server := answers.Server{Keys: readLinkKeys, Reader: sh.Client, Clock: sh.Clock}
	for _, in := range item.Status.Notifications {
		grant, _ := signedlink.GrantForIntent(item, &in)
		response := httptest.NewRecorder()
		link := grant.Sign([]byte(grant.UnsignedURL("http://answers.invalid")), linkKeys)
		server.Handler().ServeHTTP(response, httptest.NewRequest(http.MethodGet, string(link), http.NoBody))
		if response.Code == http.StatusOK {
			page = response.Body.String()
		} else if response.Code != http.StatusGone {
			t.Fatalf("The answer page responds with %d:\n%s", response.Code, response.Body)
		}
	}
	return page
}
