// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	team = "shop"
	// renewal is the item whose delivery timeline is captured.
	renewal = "renew-ingress-certificate"
	// boardTimeout is the overall timeout.
	boardTimeout = 5 * time.Minute
)

// environment holds an API server with items, and the receivers of their notifications.
type environment struct {
	dir      string
	plane    *launch.Plane
	client   client.WithWatch
	receiver *deliverytest.Server
	pager    *deliverytest.Endpoint
	// board is the command that serves the page.
	board *exec.Cmd
}

// drawBoard takes screenshots of the local board and the team board. One item is delivered by two managers, because the
// first is killed during its request. The processes are real, so this takes a minute or two.
func drawBoard(tab context.Context) (err error) {
	ctx, stop := context.WithTimeout(tab, boardTimeout)
	defer stop()
	s := &environment{}
	s.dir, err = os.MkdirTemp("", "pictures")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	if err := s.start(ctx); err != nil {
		return err
	}
	if err := s.runFailover(ctx); err != nil {
		return err
	}
	address, err := s.serve(ctx)
	if err != nil {
		return err
	}
	list, err := captureViews(ctx, address, "board")
	if err != nil {
		return err
	}
	item, err := captureViews(ctx, address+"items/"+team+"/"+renewal, "delivery")
	if err != nil {
		return err
	}
	listErr := save(list["desktop-light"], "board.png")
	itemErr := save(item["desktop-light"], "delivery.png")
	return errors.Join(listErr, itemErr, s.drawTeamBoard(ctx))
}

// start starts everything but the operator.
func (s *environment) start(ctx context.Context) (err error) {
	s.plane, err = launch.StartPlane(ctx, launch.PlaneOptions{Source: ".", Kubeconfig: filepath.Join(s.dir, "kubeconfig")})
	if err != nil {
		return err
	}
	all := scheme.Scheme
	if err := v1alpha1.AddToScheme(all); err != nil {
		return err
	}
	s.client, err = client.NewWithWatch(s.plane.Config(), client.Options{Scheme: all})
	if err != nil {
		return fmt.Errorf("creating a client: %w", err)
	}
	s.receiver, err = deliverytest.NewServer(deliverytest.ServerOptions{}) //nolint:contextcheck // Close ends it.
	if err != nil {
		return err
	}
	s.pager = s.receiver.Endpoint("/pager", deliverytest.IETF, nil)
	s.receiver.Endpoint("/chat", deliverytest.IETF, nil)
	for _, command := range []string{"manager", "kubectl-workitem"} {
		build := exec.CommandContext(ctx, "go", "build", "-o", s.dir, "./cmd/"+command) //nolint:gosec // It is one of the two.
		out, err := build.CombinedOutput()
		if err != nil {
			return fmt.Errorf("building %s: %w\n%s", command, err, out)
		}
	}
	return nil
}

// objects returns the team's providers, items and schedule.
func (s *environment) objects(now time.Time) []client.Object {
	out := []client.Object{&corev1.Namespace{Name: team}}
	for _, name := range []string{"pager", "chat"} {
		provider := wrappers.DraftProvider(name, team, s.receiver.URL()+"/"+name,
			wrappers.KeyedIdempotency(v1alpha1.DialectIETF), wrappers.LeaseDuration(5*time.Second))
		out = append(out, provider)
	}
	item := func(
		name, title, assignee string, due time.Duration, priority v1alpha1.WorkItemPriority, changes ...wrappers.ItemChange,
	) {
		it := wrappers.DraftWorkItem(name, team, append(changes, wrappers.Due(now.Add(due)))...)
		it.Spec.Title = title
		it.Spec.Assignee = assignee
		it.Spec.Priority = priority
		out = append(out, it)
	}
	item(renewal, "Renew the ingress certificate", "ada", -3*time.Minute, v1alpha1.PriorityCritical,
		wrappers.Notify("chat", "pager"), wrappers.Escalate(30*time.Minute, "pager"))
	acknowledge := func(it *v1alpha1.WorkItem) {
		it.Spec.Acknowledgement = &v1alpha1.Acknowledgement{
			By: "ben", Time: wrappers.DueTime(now), Occurrence: 1, Phase: v1alpha1.PhaseOverdue,
		}
	}
	item("approve-release-4-2", "Approve release 4.2 of the shop", "ben", -50*time.Minute, v1alpha1.PriorityHigh,
		wrappers.Notify("chat"), acknowledge)
	item("rotate-database-password", "Rotate the password of the order database", "chris", 2*time.Hour, v1alpha1.PriorityNormal,
		wrappers.Notify("chat"))
	item("test-restore", "Restore last night's backup to the test system", "", 27*time.Hour, v1alpha1.PriorityNormal,
		wrappers.Notify("chat"))
	review := &v1alpha1.WorkItemSchedule{Name: "access-review", Namespace: team}
	review.Spec.Schedule = "0 9 1 */3 *"
	review.Spec.TimeZone = "Europe/Berlin"
	review.Spec.Template.Spec.Title = "Review who has access"
	review.Spec.Template.Spec.Assignee = "ada"
	return append(out, review)
}

// runFailover delivers the notification with one manager that is killed during its request and another that takes over.
func (s *environment) runFailover(ctx context.Context) error {
	held := make(chan struct{})
	s.pager.SetScript(deliverytest.Sequence(deliverytest.Response{Hold: held}))
	for _, obj := range s.objects(time.Now()) { //nolint:forbidigo // The API server has this time, too.
		if err := s.client.Create(ctx, obj); err != nil {
			return fmt.Errorf("creating %s: %w", obj.GetName(), err)
		}
	}
	first, err := s.startManager(ctx)
	if err != nil {
		return err
	}
	err = s.pager.WaitForCalls(ctx, 1)
	first.Kill()
	close(held)
	if err != nil {
		return err
	}
	second, err := s.startManager(ctx)
	if err != nil {
		return err
	}
	return errors.Join(s.waitForDelivery(ctx), second.Stop())
}

// waitForDelivery waits until the notifications of all overdue items are sent.
func (s *environment) waitForDelivery(ctx context.Context) error {
	return wait.PollUntilContextCancel(ctx, time.Second, true, func(ctx context.Context) (bool, error) {
		list := &v1alpha1.NotificationOutboxList{}
		err := s.client.List(ctx, list, client.InNamespace(team))
		isUnsent := func(ob v1alpha1.NotificationOutbox) bool { return ob.Status.Phase != v1alpha1.OutboxSent }
		return len(list.Items) > 0 && !slices.ContainsFunc(list.Items, isUnsent), err
	})
}

// startManager starts a manager process and waits until it is ready.
func (s *environment) startManager(ctx context.Context) (*launch.Manager, error) {
	m, err := launch.Start(launch.Options{
		Name: "the manager", Binary: filepath.Join(s.dir, "manager"), Kubeconfig: s.plane.Kubeconfig(),
		Flags: []string{"--controllers=workitem,dispatcher,schedule"}, Controllers: 4,
	})
	if err != nil {
		return nil, err
	}
	return m, m.AwaitReady(ctx)
}

// serve runs the board, and returns its address.
func (s *environment) serve(ctx context.Context) (string, error) {
	plugin := filepath.Join(s.dir, "kubectl-workitem")
	//nolint:gosec // The arguments are this program's own.
	s.board = exec.CommandContext(ctx, plugin, "board", "-n", team, "--kubeconfig", s.plane.Kubeconfig())
	out, err := s.board.StdoutPipe()
	if err != nil {
		return "", err
	}
	if err := s.board.Start(); err != nil {
		return "", fmt.Errorf("starting the board: %w", err)
	}
	address, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		return "", fmt.Errorf("reading the address of the board: %w", err)
	}
	return strings.TrimSpace(address), nil
}

func (s *environment) close() error {
	var err error
	if s.board != nil && s.board.Process != nil {
		_ = s.board.Process.Kill()
		_ = s.board.Wait() // It was killed.
	}
	if s.receiver != nil {
		s.receiver.Close()
	}
	if s.plane != nil {
		err = s.plane.Stop()
	}
	return errors.Join(err, os.RemoveAll(s.dir))
}
