// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"fmt"
	"io"
	"slices"
	"sync"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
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

// ClientFunc creates a client from the flags and the kubeconfig.
type ClientFunc func(f *Factory) (client.WithWatch, error)

// Factory provides the dependencies of all commands: the streams, the clock and the cluster connection. Tests replace
// Clock, NewClient and TerminalWidth.
type Factory struct {
	genericiooptions.IOStreams
	Clock       clock.Clock
	ConfigFlags *genericclioptions.ConfigFlags
	NewClient   ClientFunc
	// Args has the command line without the name of the program.
	Args []string
	// TerminalWidth returns the width of a stream in columns; 0 means unlimited, as for a file.
	TerminalWidth func(stream io.Writer) int
	// IsBulk turns off the client's rate limit, for a command that limits its concurrent requests instead.
	IsBulk           bool
	warnings         warnings
	slowResponseNote sync.Once
}

// NewFactory returns a Factory that uses the real clock, terminal and kubeconfig.
func NewFactory(streams genericiooptions.IOStreams) *Factory {
	f := &Factory{IOStreams: streams, Clock: clock.RealClock{}, NewClient: newClient, TerminalWidth: term.Width}
	// The default warning printer uses bright yellow on a terminal.
	warningStreams := genericiooptions.IOStreams{ErrOut: f.MessageWriter()}
	f.ConfigFlags = genericclioptions.NewConfigFlags(true).WithWarningPrinter(warningStreams).WithWrapConfigFn(f.reportSlowResponses)
	return f
}

// AddFlags adds kubectl's connection flags. Only the most common ones are shown in the help.
func (f *Factory) AddFlags(root *cobra.Command) {
	flags := root.PersistentFlags()
	f.ConfigFlags.AddFlags(flags)
	flags.VisitAll(func(flag *pflag.Flag) {
		flag.Hidden = !slices.Contains([]string{"namespace", "context", "kubeconfig"}, flag.Name)
	})
}

// Client returns a client with the user's credentials.
func (f *Factory) Client() (client.WithWatch, error) { return f.NewClient(f) }

// RESTConfig returns the configuration for connecting to the API server as the user.
func (f *Factory) RESTConfig() (*rest.Config, error) {
	config, err := f.ConfigFlags.ToRESTConfig()
	if err != nil {
		return nil, fmt.Errorf("reading the kubeconfig: %w", err)
	}
	config = rest.CopyConfig(config)
	// A command sends a short burst of requests, and the API server has its own rate limits.
	config.QPS = 50
	config.Burst = 300
	if f.IsBulk {
		config.QPS = -1 // No limit.
	}
	config.WarningHandler = rest.NewWarningWriter(f.MessageWriter(), rest.WarningWriterOptions{Deduplicate: true})
	return config, nil
}

// newRESTClient returns a client for the operator's API group, for the requests that controller-runtime's cannot make.
func (f *Factory) newRESTClient() (*rest.RESTClient, error) {
	config, err := f.RESTConfig()
	if err != nil {
		return nil, err
	}
	config.APIPath = "/apis"
	config.GroupVersion = &v1alpha1.GroupVersion
	config.NegotiatedSerializer = serializer.NewCodecFactory(Scheme()).WithoutConversion()
	c, err := rest.RESTClientFor(config)
	if err != nil {
		return nil, fmt.Errorf("connecting to the API server: %w", err)
	}
	return c, nil
}

// Namespace returns the namespace from -n or the kubeconfig, or "default".
func (f *Factory) Namespace() (string, error) {
	namespace, _, err := f.ConfigFlags.ToRawKubeConfigLoader().Namespace()
	if err != nil {
		return "", fmt.Errorf("reading the kubeconfig: %w", err)
	}
	return namespace, nil
}

// ClientAndNamespace combines Client and Namespace.
func (f *Factory) ClientAndNamespace() (client.WithWatch, string, error) {
	namespace, err := f.Namespace()
	if err != nil {
		return nil, "", err
	}
	c, err := f.Client()
	return c, namespace, err
}

// Scheme returns the scheme with all kinds that the commands use. It is built once, because every command that prints
// objects needs it to define its flags.
var Scheme = sync.OnceValue(func() *runtime.Scheme {
	s := runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(s))
	utilruntime.Must(v1alpha1.AddToScheme(s))
	return s
})

// newClient creates a client for the API server. It shares kubectl's discovery cache.
func newClient(f *Factory) (client.WithWatch, error) {
	config, err := f.RESTConfig()
	if err != nil {
		return nil, err
	}
	mapper, err := f.ConfigFlags.ToRESTMapper()
	if err != nil {
		return nil, fmt.Errorf("discovering API resources: %w", err)
	}
	c, err := client.NewWithWatch(config, client.Options{Scheme: Scheme(), Mapper: mapper, FieldOwner: ActionManager})
	if err != nil {
		return nil, fmt.Errorf("connecting to the API server: %w", err)
	}
	restClient, err := f.newRESTClient()
	if err != nil {
		return nil, err
	}
	return strictClient{itemListClient{WithWatch: c, rest: restClient}}, nil
}
