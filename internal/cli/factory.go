// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"context"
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
)

// fieldOwner is who writes, in metadata.managedFields. Flux takes over what a manager wrote
// whose name begins with kubectl, and would undo it.
const fieldOwner = "workitem-cli"

// connector makes a client for what the flags and the kubeconfig say.
type connector func(f *factory) (client.WithWatch, error)

// factory gives the commands what they work with.
type factory struct {
	genericiooptions.IOStreams
	clock   clock.Clock
	flags   *genericclioptions.ConfigFlags
	connect connector
	// columns is how many characters a line of a stream has room for; 0 is any number, as in a file.
	columns  func(stream io.Writer) int
	warnings warnings
}

func newFactory(streams genericiooptions.IOStreams) *factory {
	f := &factory{IOStreams: streams, clock: clock.RealClock{}, connect: connect, columns: columns}
	// It would write in bright yellow on a terminal.
	f.flags = genericclioptions.NewConfigFlags(true).WithWarningPrinter(genericiooptions.IOStreams{ErrOut: f.messages()})
	return f
}

// addFlags adds kubectl's connection flags. The help shows those that people use every day.
func (f *factory) addFlags(root *cobra.Command) {
	flags := root.PersistentFlags()
	f.flags.AddFlags(flags)
	flags.VisitAll(func(flag *pflag.Flag) {
		flag.Hidden = !slices.Contains([]string{"namespace", "context", "kubeconfig"}, flag.Name)
	})
}

// client returns a client with the user's credentials. It can also watch.
func (f *factory) client() (client.WithWatch, error) { return f.connect(f) }

// restConfig says how to reach the API server as the user.
func (f *factory) restConfig() (*rest.Config, error) {
	config, err := f.flags.ToRESTConfig()
	if err != nil {
		return nil, fmt.Errorf("reading the kubeconfig: %w", err)
	}
	config = rest.CopyConfig(config)
	// A command is a short burst of requests. The API server has its own limits.
	config.QPS, config.Burst = 50, 300
	config.WarningHandler = rest.NewWarningWriter(f.messages(), rest.WarningWriterOptions{Deduplicate: true})
	return config, nil
}

// namespace is what -n says, else the kubeconfig, else "default".
func (f *factory) namespace() (string, error) {
	namespace, _, err := f.flags.ToRawKubeConfigLoader().Namespace()
	if err != nil {
		return "", fmt.Errorf("reading the kubeconfig: %w", err)
	}
	return namespace, nil
}

// here is a client, and the namespace that the command is about.
func (f *factory) here() (client.WithWatch, string, error) {
	namespace, err := f.namespace()
	if err != nil {
		return nil, "", err
	}
	c, err := f.client()
	return c, namespace, err
}

// getObject reads the object of a kind that the arguments name, and returns the client.
func getObject(ctx context.Context, f *factory, kind string, args []string, obj client.Object) (client.WithWatch, error) {
	arg := namesOf(kind, args)[0]
	owner, name, shared := sharedName(kind, arg)
	var err error
	if !shared {
		if name, err = objectName(kind, arg); err != nil {
			return nil, err
		}
	}
	c, namespace, err := f.here()
	if err != nil {
		return nil, err
	}
	return c, c.Get(ctx, client.ObjectKey{Namespace: cmp.Or(owner, namespace), Name: name}, obj)
}

// scheme has the kinds that commands read and write.
func scheme() *runtime.Scheme {
	s := runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(s))
	utilruntime.Must(v1alpha1.AddToScheme(s))
	return s
}

// connect makes a client for the API server. What it serves is remembered where kubectl
// does it too.
func connect(f *factory) (client.WithWatch, error) {
	config, err := f.restConfig()
	if err != nil {
		return nil, err
	}
	mapper, err := f.flags.ToRESTMapper()
	if err != nil {
		return nil, fmt.Errorf("asking what the API server serves: %w", err)
	}
	c, err := client.NewWithWatch(config, client.Options{Scheme: scheme(), Mapper: mapper, FieldOwner: fieldOwner})
	if err != nil {
		return nil, fmt.Errorf("connecting to the API server: %w", err)
	}
	return strictClient{c}, nil
}
