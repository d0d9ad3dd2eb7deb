// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package launch

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
)

// BoardOptions configures StartBoard.
type BoardOptions struct {
	// Plugin is the path of the kubectl plugin. Dir is a directory for the board's secrets.
	Plugin, Dir, Kubeconfig string
	// URL is the external one, and Address the one to listen on.
	URL, Address                               string
	Issuer, ClientID, ClientSecret, SessionKey string
	// Args are additional flags.
	Args []string
	// Log gets each line that the board prints.
	Log func(line string)
}

// Board is a running "kubectl workitem team-board".
type Board struct {
	*exec.Cmd
	logged chan struct{}
}

// StartBoard starts the team board and waits until it listens. ctx limits only that wait.
func StartBoard(ctx context.Context, o BoardOptions) (*Board, error) {
	for name, content := range map[string]string{"client-secret": o.ClientSecret, "session-key": o.SessionKey} {
		if err := os.WriteFile(filepath.Join(o.Dir, name), []byte(content+"\n"), 0o600); err != nil {
			return nil, err
		}
	}
	cmd := exec.CommandContext(context.WithoutCancel(ctx), o.Plugin, "team-board", "--kubeconfig", o.Kubeconfig, "--cache-dir", o.Dir,
		"--url", o.URL, "--bind-address", o.Address, "--oidc-issuer", o.Issuer, "--oidc-client-id", o.ClientID, "--secret-dir", o.Dir)
	cmd.Args = append(cmd.Args, o.Args...)
	output, err := cmd.StderrPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return nil, err
	}
	b, listening := &Board{Cmd: cmd, logged: make(chan struct{})}, make(chan struct{})
	go b.follow(output, o.Log, listening)
	select {
	case <-listening:
		return b, nil
	case <-b.logged:
		return nil, fmt.Errorf("the board exited: %w", cmd.Wait())
	case <-ctx.Done():
		_ = b.Stop()
		return nil, fmt.Errorf("waiting for the board: %w", ctx.Err())
	}
}

func (b *Board) follow(output io.Reader, log func(string), listening chan<- struct{}) {
	defer close(b.logged)
	for lines := bufio.NewScanner(output); lines.Scan(); {
		log(lines.Text())
		if strings.Contains(lines.Text(), `"Serving the board"`) {
			close(listening)
		}
	}
}

// Stop shuts the board down gracefully.
func (b *Board) Stop() error {
	_ = b.Process.Signal(syscall.SIGTERM) // Ctrl-C may have ended it already.
	<-b.logged
	return b.Wait()
}
