// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/KimMachineGun/automemlimit/memlimit"
	"github.com/go-logr/logr/funcr"
	"github.com/spf13/cobra"
	"k8s.io/client-go/rest"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/kube/auth"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/server/board"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
)

// teamOptions are the flags of "team-board".
type teamOptions struct {
	signin.Options
	address, secretDir, clusterName string
	acknowledgeFor                  time.Duration
	metrics                         metricsFlags
}

// NewTeamCommand returns the "team-board" command.
func NewTeamCommand(f *cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "team-board",
		Short: "Serve the board to a team, with single sign-on",
		Long: `Serve the board of all namespaces to users who sign in with OpenID Connect. Kubernetes RBAC decides which
items each user can see and act on.

The board's Deployment runs this command. It serves plain HTTP, so put it behind an Ingress or Gateway with TLS.`,
		Example: `  # Serve the board with the secrets in a directory
  kubectl workitem team-board --url https://board.example.com \
    --oidc-issuer https://login.example.com --oidc-client-id board \
    --secret-dir /etc/workitem/board`,
		Args: cobra.NoArgs,
	}
	o := &teamOptions{}
	flags := cmd.Flags()
	flags.StringVar(&o.URL, "url", "", "external `URL` of the board; the redirect URI is URL/callback")
	flags.StringVar(&o.address, "bind-address", ":8080", "`address` to listen on")
	flags.StringVar(&o.clusterName, "cluster-name", "", "cluster `name` that the pages show")
	addOIDCFlags(flags, &o.Options)
	flags.StringVar(&o.secretDir, "secret-dir", "", "`directory` with the files client-secret, session-key and, optionally, ca.crt")
	flags.Var(datetime.NewDurationFlag(&o.acknowledgeFor, 24*time.Hour), "acknowledge-for", "`duration` of an acknowledgement, in whole minutes")
	o.metrics.addTo(flags)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		required := []string{o.URL, o.Issuer, o.ClientID, o.secretDir}
		if slices.Contains(required, "") {
			return cmdutil.UsageErrorf("the board requires sign-in: specify --url, --oidc-issuer, --oidc-client-id and --secret-dir")
		}
		if o.acknowledgeFor <= 0 || o.acknowledgeFor%time.Minute != 0 {
			return cmdutil.UsageErrorf("invalid --acknowledge-for %s: use a positive number of whole minutes, such as 30m or 72h",
				o.acknowledgeFor)
		}
		if err := o.metrics.validate(); err != nil {
			return err
		}
		// Go silently uses UTC instead of an unknown time zone.
		zone := os.Getenv("TZ")
		isOtherThanUTC := zone != "" && zone != "UTC"
		if isOtherThanUTC && time.Local.String() == "UTC" {
			return cmdutil.UsageErrorf("unknown time zone %q in TZ: use a name such as Europe/Berlin", zone)
		}
		if err := o.readSecrets(); err != nil {
			return err
		}
		return o.run(cmd.Context(), f)
	}
	return cmd
}

// readSecrets reads the files in --secret-dir, and reports the problems of all of them at once.
func (o *teamOptions) readSecrets() error {
	read := func(name string) ([]byte, error) {
		content, err := os.ReadFile(filepath.Join(o.secretDir, name)) //nolint:gosec // The user chose the directory.
		content = bytes.TrimPrefix(content, []byte("\ufeff"))         // A byte order mark.
		return bytes.TrimSpace(content), err
	}
	secret, secretErr := read("client-secret")
	if secretErr == nil && len(secret) == 0 {
		secretErr = fmt.Errorf("the file client-secret in %s is empty", o.secretDir)
	}
	key, keyErr := read("session-key")
	ca, caErr := read("ca.crt")
	if errors.Is(caErr, fs.ErrNotExist) {
		caErr = nil // The file is optional.
	}
	o.ClientSecret = string(secret)
	o.SessionKey = key
	o.CA = ca
	return errors.Join(secretErr, keyErr, caErr)
}

func (o *teamOptions) run(ctx context.Context, f *cmdutil.Factory) error {
	o.Clock = f.Clock
	o.Log = funcr.NewJSON(func(line string) { fmt.Fprintln(f.ErrOut, line) }, funcr.Options{LogTimestamp: true})
	f.IsBulk = true // A user's first page can take an access review for each namespace.
	c, namespace, err := f.ClientAndNamespace()
	if err != nil {
		return err
	}
	o.Client = c
	o.Namespace = namespace
	sessions, err := signin.New(o.Options)
	if err != nil {
		return cmdutil.UsageErrorf("%w", err)
	}
	options.LimitMemory(o.Log, memlimit.FromCgroup)

	config, err := f.RESTConfig()
	if err != nil {
		return err
	}
	httpClient, err := rest.HTTPClientFor(config)
	if err != nil {
		return fmt.Errorf("connecting to the API server: %w", err)
	}
	reviewer, err := auth.NewForConfig(config, httpClient)
	if err != nil {
		return err
	}
	metrics, err := o.metrics.newServer(config, httpClient)
	if err != nil {
		return err
	}
	return board.ServeTeam(ctx, board.TeamOptions{
		Options:        newOptions(f, c),
		Address:        o.address,
		ClusterName:    o.clusterName,
		AcknowledgeFor: o.acknowledgeFor,
		Metrics:        metrics,
		Sessions:       sessions,
		SessionKey:     o.SessionKey,
		Reviewer:       reviewer,
		Log:            o.Log,
	})
}
