// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/test/util/idp"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// cost is what one run of a task took. The times are in seconds.
type cost struct {
	wall, cpu, serverCPU float64
	peakMiB              float64
}

// measureTask runs a task once, and checks its output.
func (c *commandsCase) measureTask(ctx context.Context, binary string, t task) (spent cost, err error) {
	c.runs++
	before, err := c.scrapeServer(ctx)
	if err != nil {
		return spent, err
	}
	var output []byte
	if t.isPage() {
		output, spent, err = c.boards[binary].fetch(ctx, c.expand(t.line))
	} else {
		output, spent, err = c.execute(ctx, binary, strings.Fields(c.expand(t.line)))
	}
	if err != nil {
		return spent, err
	}
	if want := c.expand(t.want); !bytes.Contains(output, []byte(want)) {
		return spent, fmt.Errorf("the output lacks %q: %.1000s", want, output)
	}
	after, err := c.scrapeServer(ctx)
	const used = "process_cpu_seconds_total"
	spent.serverCPU = after.sum(used) - before.sum(used)
	return spent, err
}

// execute runs the plugin or kubectl as an administrator.
func (c *commandsCase) execute(ctx context.Context, binary string, args []string) (output []byte, spent cost, err error) {
	// With a pipe, this process would compete for the CPU while it reads.
	stdout, err := os.Create(filepath.Join(c.dir, "output"))
	if err != nil {
		return nil, spent, err
	}
	defer func() { _ = stdout.Close() }()
	var stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, binary, args...)
	cmd.Dir = c.dir
	cmd.Env = append(os.Environ(), "KUBECONFIG="+c.plane.Kubeconfig(), "KUBECACHEDIR="+filepath.Join(c.dir, "cache"))
	cmd.Stdout = stdout
	cmd.Stderr = &stderr
	start := time.Now()
	if err := cmd.Start(); err != nil {
		return nil, spent, err
	}
	stopSampling := samplePeakMemory(cmd.Process.Pid)
	err = cmd.Wait()
	spent.wall = time.Since(start).Seconds()
	spent.peakMiB = stopSampling()
	if err != nil {
		return nil, spent, fmt.Errorf("running %s %q: %w: %.1000s", binary, args, err, &stderr)
	}
	spent.cpu = (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
	output, err = os.ReadFile(stdout.Name())
	return output, spent, err
}

// samplePeakMemory follows the peak memory of a process until stop is called. The resource usage of a child is of no use,
// because on Linux its peak starts at that of its parent.
func samplePeakMemory(pid int) (stop func() (peakMiB float64)) {
	result := make(chan float64)
	go func() {
		tick := time.NewTicker(10 * time.Millisecond)
		defer tick.Stop()
		peak := 0.0
		for {
			select {
			case <-tick.C:
				peak = max(peak, readPeakMiB(pid))
			case result <- peak:
				return
			}
		}
	}()
	return func() float64 { return <-result }
}

// teamBoard is a team board with a user who has signed in.
type teamBoard struct {
	*launch.Board
	identities *idp.Provider
	url        string
	browser    *http.Client
}

const boardUser = "ada@example.com"

// startBoards starts the team board of each plugin, unless they are running.
func (c *commandsCase) startBoards(ctx context.Context) error {
	if len(c.boards) > 0 {
		return nil
	}
	binding := &rbacv1.RoleBinding{
		Namespace: c.namespace, Name: "board-user",
		RoleRef:  rbacv1.RoleRef{Kind: "ClusterRole", Name: "workitem-editor"},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: "oidc:" + boardUser}},
	}
	if err := c.client.Create(ctx, binding); client.IgnoreAlreadyExists(err) != nil {
		return fmt.Errorf("creating a role binding: %w", err)
	}
	for _, plugin := range c.plugins {
		b, err := c.startBoard(ctx, plugin)
		if err != nil {
			return err
		}
		c.boards[plugin] = b
		// Signing in leads to the list, which warms the board.
		if _, _, err := b.fetch(ctx, "/login"); err != nil {
			return err
		}
	}
	return nil
}

func (c *commandsCase) startBoard(ctx context.Context, plugin string) (*teamBoard, error) {
	address, err := launch.FreeAddress(ctx)
	if err != nil {
		return nil, err
	}
	jar, _ := cookiejar.New(nil) // This cannot fail.
	chooseAccount := func(req *http.Request, _ []*http.Request) error {
		if req.URL.Path == "/authorize" {
			req.URL.RawQuery += "&login_hint=user"
		}
		return nil
	}
	b := &teamBoard{url: "http://" + address, browser: &http.Client{Jar: jar, CheckRedirect: chooseAccount}}
	b.identities, err = idp.Start(map[string]idp.Account{"user": {Claims: map[string]any{"email": boardUser}}})
	if err != nil {
		return nil, err
	}
	b.Board, err = launch.StartBoard(ctx, launch.BoardOptions{
		Plugin: plugin, Dir: c.dir, Kubeconfig: c.plane.Kubeconfig(), URL: b.url, Address: address,
		Issuer: b.identities.URL, ClientID: idp.ClientID, ClientSecret: idp.ClientSecret, SessionKey: strings.Repeat("k", 32),
		Log: func(line string) { c.logf("board: %s", line) },
	})
	if err != nil {
		b.identities.Close()
		return nil, err
	}
	return b, nil
}

func (c *commandsCase) stopBoards() (err error) {
	for _, b := range c.boards {
		err = errors.Join(err, b.Stop())
		b.identities.Close()
	}
	clear(c.boards)
	return err
}

// fetch reads a page or a download. The CPU time and the memory are the board's.
func (b *teamBoard) fetch(ctx context.Context, path string) (body []byte, spent cost, err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, b.url+path, http.NoBody)
	if err != nil {
		return nil, spent, err
	}
	pid := b.Process.Pid
	const resetPeakMemory = "5"
	_ = os.WriteFile(fmt.Sprintf("/proc/%d/clear_refs", pid), []byte(resetPeakMemory), 0o600) // Only Linux has this file.
	cpuBefore := readCPUSeconds(pid)
	start := time.Now()
	resp, err := b.browser.Do(req)
	if err != nil {
		return nil, spent, err
	}
	defer func() { _ = resp.Body.Close() }()
	body, err = io.ReadAll(resp.Body)
	spent = cost{wall: time.Since(start).Seconds(), cpu: readCPUSeconds(pid) - cpuBefore, peakMiB: readPeakMiB(pid)}
	if resp.StatusCode != http.StatusOK {
		return nil, spent, fmt.Errorf("the board responded to %s with %s", path, resp.Status)
	}
	return body, spent, err
}

// readCPUSeconds returns the CPU time of the threads of a running process, or 0 on a system without /proc.
func readCPUSeconds(pid int) float64 {
	paths, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/schedstat", pid))
	var total time.Duration
	for _, path := range paths {
		text, _ := os.ReadFile(path)
		var ofThread time.Duration
		_, _ = fmt.Sscan(string(text), &ofThread)
		total += ofThread
	}
	return total.Seconds()
}
