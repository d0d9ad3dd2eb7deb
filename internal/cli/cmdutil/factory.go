// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/term"
)

// fieldOwner is who writes, in metadata.managedFields. Flux takes over what a manager wrote
// whose name begins with kubectl, and would undo it.
const fieldOwner = "workitem-cli"

// ClientFunc makes a client for what the flags and the kubeconfig say.
type ClientFunc func(f *Factory) (client.WithWatch, error)

// Factory gives the commands what they work with.
type Factory struct {
	genericiooptions.IOStreams
	Clock       clock.Clock
	ConfigFlags *genericclioptions.ConfigFlags
	NewClient   ClientFunc
	// TerminalWidth is how many characters a line of a stream has room for; 0 is any number, as in a file.
	TerminalWidth func(stream io.Writer) int
	warnings      warnings
}

func NewFactory(streams genericiooptions.IOStreams) *Factory {
	f := &Factory{IOStreams: streams, Clock: clock.RealClock{}, NewClient: newClient, TerminalWidth: term.Width}
	// It would write in bright yellow on a terminal.
	f.ConfigFlags = genericclioptions.NewConfigFlags(true).WithWarningPrinter(genericiooptions.IOStreams{ErrOut: f.MessageWriter()})
	return f
}

// AddFlags adds kubectl's connection flags. The help shows those that people use every day.
func (f *Factory) AddFlags(root *cobra.Command) {
	flags := root.PersistentFlags()
	f.ConfigFlags.AddFlags(flags)
	flags.VisitAll(func(flag *pflag.Flag) {
		flag.Hidden = !slices.Contains([]string{"namespace", "context", "kubeconfig"}, flag.Name)
	})
}

// Client returns a client with the user's credentials. It can also watch.
func (f *Factory) Client() (client.WithWatch, error) { return f.NewClient(f) }

// RESTConfig says how to reach the API server as the user.
func (f *Factory) RESTConfig() (*rest.Config, error) {
	config, err := f.ConfigFlags.ToRESTConfig()
	if err != nil {
		return nil, fmt.Errorf("reading the kubeconfig: %w", err)
	}
	config = rest.CopyConfig(config)
	// A command is a short burst of requests. The API server has its own limits.
	config.QPS, config.Burst = 50, 300
	config.WarningHandler = rest.NewWarningWriter(f.MessageWriter(), rest.WarningWriterOptions{Deduplicate: true})
	return config, nil
}

// Namespace is what -n says, else the kubeconfig, else "default".
func (f *Factory) Namespace() (string, error) {
	namespace, _, err := f.ConfigFlags.ToRawKubeConfigLoader().Namespace()
	if err != nil {
		return "", fmt.Errorf("reading the kubeconfig: %w", err)
	}
	return namespace, nil
}

// ClientAndNamespace is a client, and the namespace that the command is about.
func (f *Factory) ClientAndNamespace() (client.WithWatch, string, error) {
	namespace, err := f.Namespace()
	if err != nil {
		return nil, "", err
	}
	c, err := f.Client()
	return c, namespace, err
}

// NewScheme has the kinds that commands read and write.
func NewScheme() *runtime.Scheme {
	s := runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(s))
	utilruntime.Must(v1alpha1.AddToScheme(s))
	return s
}

// newClient makes a client for the API server. What it serves is remembered where kubectl
// does it too.
func newClient(f *Factory) (client.WithWatch, error) {
	config, err := f.RESTConfig()
	if err != nil {
		return nil, err
	}
	mapper, err := f.ConfigFlags.ToRESTMapper()
	if err != nil {
		return nil, fmt.Errorf("asking what the API server serves: %w", err)
	}
	c, err := client.NewWithWatch(config, client.Options{Scheme: NewScheme(), Mapper: mapper, FieldOwner: fieldOwner})
	if err != nil {
		return nil, fmt.Errorf("connecting to the API server: %w", err)
	}
	return strictClient{c}, nil
}
