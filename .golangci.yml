# The project's lint rules. `make lint` runs them with the binary that hack/tools/golangci-lint builds, which
# has kubeapilinter, logcheck and plainheader compiled in; a stock golangci-lint rejects this file for lack of them.
version: "2"

run:
  # A file that only builds with a tag (the cluster and release suites) is linted too.
  build-tags: [e2e, release]
  # Two checks at the same time, an editor's and a person's, wait for each other instead of failing.
  allow-serial-runners: true

linters:
  default: none
  enable:
    # Architecture
    - depguard
    - forbidigo
    - importas
    - kubeapilinter
    # Correctness
    - bodyclose
    - containedctx
    - contextcheck
    - durationcheck
    - errcheck
    - errorlint
    - exhaustive
    - fatcontext
    - gosec
    - govet
    - ineffassign
    - makezero
    - nilerr
    - nilnesserr
    - noctx
    - staticcheck
    - unparam
    - unused
    # Kubernetes
    - ginkgolinter
    - logcheck
    - loggercheck
    - promlinter
    # Style
    - copyloopvar
    - dupword
    - gocognit
    - godoclint
    - godot
    - goheader
    - intrange
    - misspell
    - modernize
    - nakedret
    - nolintlint
    - plainheader
    - revive
    - unconvert
    - usestdlibvars
    # Tests
    - thelper
    - tparallel
    - usetesting

  settings:
    depguard:
      rules:
        # The layers, from top to bottom; docs/development/architecture.md describes them. Each rule denies the layers
        # above its own. internal/rules and api, which are the lowest, have allow lists below.
        layer-controllers:
          list-mode: lax
          files: ["${base-path}/controllers/**", "!$test"]
          deny:
            - &cmd {pkg: github.com/workitem-operator/workitem-operator/cmd, desc: "it is in a higher layer"}
        layer-cli:
          list-mode: lax
          files: ["${base-path}/internal/cli/**", "!$test"]
          deny:
            - *cmd
            - &controllers {pkg: github.com/workitem-operator/workitem-operator/controllers, desc: "it is in a higher layer"}
        layer-options:
          list-mode: lax
          files: ["${base-path}/internal/options/**", "!$test"]
          deny:
            - *cmd
            - *controllers
            - &cli {pkg: github.com/workitem-operator/workitem-operator/internal/cli, desc: "it is in a higher layer"}
        layer-server:
          list-mode: lax
          files: ["${base-path}/internal/server/**", "!$test"]
          deny:
            - *cmd
            - *controllers
            - *cli
            - &options {pkg: github.com/workitem-operator/workitem-operator/internal/options, desc: "it is in a higher layer"}
        layer-notify:
          list-mode: lax
          files: ["${base-path}/internal/notify/**", "!$test"]
          deny:
            - *cmd
            - *controllers
            - *cli
            - *options
            - &server {pkg: github.com/workitem-operator/workitem-operator/internal/server, desc: "it is in a higher layer"}
        layer-kube:
          list-mode: lax
          files: ["${base-path}/internal/kube/**", "!$test"]
          deny:
            - *cmd
            - *controllers
            - *cli
            - *options
            - *server
            - &notify {pkg: github.com/workitem-operator/workitem-operator/internal/notify, desc: "it is in a higher layer"}
        layer-telemetry:
          list-mode: lax
          files: ["${base-path}/internal/telemetry/**", "!$test"]
          deny:
            - *cmd
            - *controllers
            - *cli
            - *options
            - *server
            - *notify
            - &kube {pkg: github.com/workitem-operator/workitem-operator/internal/kube, desc: "it is in a higher layer"}
        layer-view:
          list-mode: lax
          files: ["${base-path}/internal/view/**", "!$test"]
          deny:
            - *cmd
            - *controllers
            - *cli
            - *options
            - *server
            - *notify
            - *kube
            - &telemetry {pkg: github.com/workitem-operator/workitem-operator/internal/telemetry, desc: "it is in a higher layer"}
        layer-missing:
          list-mode: strict
          files:
            - $all
            - "!${base-path}/{api,cmd,config,controllers,hack,test}/**"
            - "!${base-path}/internal/cli/**"
            - "!${base-path}/internal/options/**"
            - "!${base-path}/internal/server/**"
            - "!${base-path}/internal/notify/**"
            - "!${base-path}/internal/kube/**"
            - "!${base-path}/internal/telemetry/**"
            - "!${base-path}/internal/view/**"
            - "!${base-path}/internal/rules/**"
          deny:
            - {pkg: $gostd, desc: &no-layer "this package is in no layer; move it into one"}
            - {pkg: github.com/, desc: *no-layer}
            - {pkg: k8s.io/, desc: *no-layer}
            - {pkg: sigs.k8s.io/, desc: *no-layer}
        # The rule packages are pure: they see API types and the time they are given, nothing else. Two rules
        # express it, because in one strict rule the allowed "net/http" would outweigh the denied "net".
        rules-allow:
          list-mode: strict
          files: &rule-packages
            - ${base-path}/internal/rules/**
            - ${base-path}/internal/view/snapshot/**
            - ${base-path}/internal/view/timeline/**
            - ${base-path}/internal/view/display/**
            - ${base-path}/internal/view/explain/**
            - "!$test"
          allow:
            - $gostd
            - github.com/workitem-operator/workitem-operator/api/
            - github.com/workitem-operator/workitem-operator/internal/rules/
            - github.com/workitem-operator/workitem-operator/internal/view/snapshot$
            - github.com/netresearch/go-cron$
            - golang.org/x/text/unicode/norm$
            # CEL expressions have no access to the clock or to random numbers.
            - cel.dev/cel-go/
            - google.golang.org/protobuf/types/known/structpb$
            - k8s.io/apimachinery/pkg/labels$
            - k8s.io/apimachinery/pkg/api/equality$
            - k8s.io/api/coordination/v1$
            - k8s.io/api/core/v1$
            - k8s.io/apimachinery/pkg/api/meta$
            - k8s.io/apimachinery/pkg/apis/meta/v1$
            - k8s.io/apimachinery/pkg/types$
            - k8s.io/apimachinery/pkg/util/duration$
        # rules-allow also covers the pure views, which import internal/view/snapshot. A rule must not.
        layer-rules:
          list-mode: lax
          files: ["${base-path}/internal/rules/**", "!$test"]
          deny:
            - {pkg: github.com/workitem-operator/workitem-operator/internal/view, desc: "it is in a higher layer"}
            - *cmd
            - *controllers
            - *cli
            - *options
            - *server
            - *notify
            - *kube
            - *telemetry
        rules-deny:
          list-mode: lax
          files: *rule-packages
          deny:
            - {pkg: context, desc: "a rule does not wait, so it has nothing to cancel"}
            - {pkg: net$, desc: "a rule has no network"}
            - {pkg: net/, desc: "a rule has no network"}
            - {pkg: os, desc: "a rule reads nothing but its arguments"}
            - {pkg: io/ioutil, desc: "a rule reads nothing but its arguments"}
            - {pkg: syscall, desc: "a rule reads nothing but its arguments"}
            - {pkg: path/filepath, desc: "a rule reads nothing but its arguments"}
            - {pkg: crypto/tls, desc: "a rule has no network"}
            - {pkg: math/rand, desc: "a rule is deterministic; derive jitter from the idempotency key"}
            - {pkg: crypto/rand, desc: "a rule is deterministic"}
            - {pkg: log, desc: "a rule returns a decision; its caller logs"}
            - {pkg: sigs.k8s.io/controller-runtime, desc: "a rule has no client"}
            - {pkg: k8s.io/client-go, desc: "a rule has no client"}
            - {pkg: k8s.io/utils/clock, desc: "a rule is given the time"}
        # Everyone imports the API types; what they import, everyone gets.
        api:
          list-mode: strict
          files: ["${base-path}/api/**", "!$test"]
          allow:
            - $gostd
            - k8s.io/apimachinery/
            - github.com/workitem-operator/workitem-operator/api/
          deny:
            - *cmd
            - *controllers
            - {pkg: github.com/workitem-operator/workitem-operator/internal, desc: "it is in a higher layer"}
        controllers:
          list-mode: lax
          files: ["${base-path}/controllers/**", "!$test"]
          deny:
            - {pkg: net/http$, desc: "only internal/notify/provider talks to receivers"}
        # Senders are independent of Kubernetes. In a provider's directory only type.go sees its API types.
        delivery:
          list-mode: lax
          files:
            - ${base-path}/internal/notify/delivery/**
            - ${base-path}/internal/notify/provider/*/**
            - "!${base-path}/internal/notify/provider/*/type.go"
            - "!$test"
          deny:
            - {pkg: k8s.io/, desc: "a sender never sees Kubernetes types; translate them in type.go"}
            - {pkg: sigs.k8s.io/, desc: "a sender never sees Kubernetes types; translate them in type.go"}
            - {pkg: github.com/workitem-operator/workitem-operator/api, desc: "a sender never sees Kubernetes types; translate them in type.go"}
        # Whoever handles providers handles those of any type.
        types:
          list-mode: lax
          files: [$all, "!$test", "!${base-path}/internal/notify/provider/**"]
          deny:
            - {pkg: github.com/workitem-operator/workitem-operator/internal/notify/provider/webhook, desc: "ask internal/notify/provider, which knows all types"}
            - {pkg: github.com/workitem-operator/workitem-operator/internal/notify/provider/slack, desc: "ask internal/notify/provider, which knows all types"}
            - {pkg: github.com/workitem-operator/workitem-operator/internal/notify/provider/teams, desc: "ask internal/notify/provider, which knows all types"}
            - {pkg: github.com/workitem-operator/workitem-operator/internal/notify/provider/pagerduty, desc: "ask internal/notify/provider, which knows all types"}
            - {pkg: github.com/workitem-operator/workitem-operator/internal/notify/provider/email, desc: "ask internal/notify/provider, which knows all types"}
            - {pkg: github.com/workitem-operator/workitem-operator/internal/notify/provider/ticket, desc: "ask internal/notify/provider, which knows all types"}
        envtest:
          list-mode: lax
          files: ["$all", "!$test", "!${base-path}/test/**"]
          deny:
            - {pkg: sigs.k8s.io/controller-runtime/pkg/envtest, desc: "use test/controlplane"}
        control-plane:
          list-mode: lax
          files:
            - $all
            - "!$test"
            - "!${base-path}/cmd/devplane/**"
            - "!${base-path}/cmd/demo/**"
            - "!${base-path}/hack/pictures/**"
            - "!${base-path}/test/**"
          deny:
            - {pkg: github.com/workitem-operator/workitem-operator/test, desc: "not for production code"}
        gitops:
          list-mode: lax
          files: [$all, "!$test", "!${base-path}/test/**"]
          deny:
            - {pkg: github.com/fluxcd, desc: "for tests only"}
            - {pkg: github.com/yuin/gopher-lua, desc: "for tests only"}
        # What only a person's tool needs stays out of the manager.
        plugin:
          list-mode: lax
          files:
            - $all
            - "!$test"
            - "!${base-path}/internal/cli/**"
            - "!${base-path}/cmd/kubectl-workitem/**"
            - "!${base-path}/test/simulation/**"
            - "!${base-path}/test/util/clitest/**"
            - "!${base-path}/test/util/stage/**"
          deny:
            - {pkg: github.com/spf13/cobra, desc: "for the kubectl plugin only"}
            - {pkg: k8s.io/cli-runtime, desc: "for the kubectl plugin only"}
            - {pkg: github.com/workitem-operator/workitem-operator/internal/cli, desc: "for the kubectl plugin only"}
        everywhere:
          list-mode: lax
          deny:
            - {pkg: sort$, desc: "use slices"}
            - {pkg: github.com/pkg/errors, desc: "use errors and fmt.Errorf with %w"}

    errcheck:
      # Where a command's output cannot be written there is nobody to tell.
      exclude-functions: [fmt.Fprint, fmt.Fprintf, fmt.Fprintln]

    exhaustive:
      # A default case would swallow the next constant; without one, this linter finds every switch to extend.
      default-signifies-exhaustive: false

    forbidigo:
      analyze-types: true
      forbid:
        - pattern: ^time\.(Now|Since|Until|Sleep|After|Tick)$
          msg: take the time from the injected clock
        - pattern: ^v1\.Now(Micro)?$
          pkg: ^k8s\.io/apimachinery/pkg/apis/meta/v1$
          msg: take the time from the injected clock
        - pattern: ^wrappers\.DueIn$
          msg: take the time from the injected clock
        - pattern: ^retry\.RetryOnConflict$
          pkg: ^k8s\.io/client-go/util/retry$
          msg: a conflict means that the facts have changed; return it and decide again
        - pattern: ^client\.MergeFrom$
          pkg: ^sigs\.k8s\.io/controller-runtime/pkg/client$
          msg: update the status with the resourceVersion that was read, and decide again on a conflict
        - pattern: ^time\.Time\.ZoneBounds$
          msg: it is wrong on the last day of a leap year; use datetime.NextOffsetChange
        - pattern: ^v1alpha1\.WorkItemSpec\.(Rescheduled|SnoozedUntil|Completion)$
          msg: read and write a deadline through package deadline
        - pattern: ^os\.Exit$
          msg: return an error; only main ends the process
        - pattern: ^fmt\.Print(f|ln)?$
          msg: log, or write to the writer that was passed in

    ginkgolinter:
      forbid-focus-container: true

    gocognit:
      # Each early return counts, so a lower limit would reward chains of conditions. This one catches deep nesting.
      min-complexity: 40

    godoclint:
      default: basic

    goheader:
      template: |-
        SPDX-FileCopyrightText: The WorkItem Operator Authors
        SPDX-License-Identifier: Apache-2.0

    govet:
      enable-all: true
      disable:
        # The order of fields is for the reader.
        - fieldalignment
        # Shadowing err in an inner scope is the idiom, and hides nothing that errcheck would not find.
        - shadow

    importas:
      no-unaliased: true
      alias:
        - pkg: k8s.io/api/(coordination|core|rbac|authentication|authorization)/(v\w+)
          alias: $1$2
        - pkg: k8s.io/apimachinery/pkg/apis/meta/v1
          alias: metav1
        - pkg: k8s.io/apimachinery/pkg/api/errors
          alias: apierrors
        - pkg: sigs.k8s.io/controller-runtime
          alias: ctrl

    nolintlint:
      require-explanation: true
      require-specific: true

    revive:
      rules:
        - name: blank-imports
        - name: context-as-argument
        - name: context-keys-type
        - name: dot-imports
        - name: empty-block
        - name: error-naming
        - name: error-return
        - name: error-strings
        - name: errorf
        - name: exported
          arguments: [checkPrivateReceivers, sayRepetitiveInsteadOfStutters]
        - name: increment-decrement
        - name: indent-error-flow
        - name: package-comments
        - name: range
        - name: receiver-naming
        - name: redefines-builtin-id
        - name: superfluous-else
        - name: time-naming
        - name: unexported-return
        - name: unreachable-code
        - name: unused-parameter
        - name: var-declaration
        - name: var-naming

    staticcheck:
      # ST1000 is revive's package-comments.
      checks: [all, -ST1000]

    custom:
      plainheader:
        type: module
        description: The header of an if or switch statement only declares variables.
      logcheck:
        type: module
        description: Structured and contextual logging, as Kubernetes does it.
        original-url: sigs.k8s.io/logtools/logcheck
        settings:
          check:
            contextual: true
      kubeapilinter:
        type: module
        description: The Kubernetes API conventions, as far as a linter can check them.
        original-url: sigs.k8s.io/kube-api-linter
        settings:
          linters:
            # These in addition to the default set.
            enable:
              - conflictingmarkers
              - maxlength
              - nobools
              - statusoptional
              - statussubresource
          lintersConfig:
            conditions:
              isFirstField: Warn
              # Both tags belong to built-in types, which have protobuf and strategic merge.
              usePatchStrategy: Forbid
              useProtobuf: Forbid
            defaults:
              # controller-gen reads both; one spelling is enough.
              preferredDefaultMarker: kubebuilder:default
            optionalfields:
              pointers:
                # A pointer only where the zero value means something else than a missing field.
                preference: WhenRequired
            conflictingmarkers:
              conflicts:
                - name: default_or_required
                  description: a field with a default is never missing, so requiring it says nothing
                  sets:
                    - [default, "kubebuilder:default"]
                    - [required, "kubebuilder:validation:Required"]

  exclusions:
    generated: strict
    rules:
      # --- Where a rule does not apply.
      - path-except: ^api/
        linters: [kubeapilinter]
      # The tests of internal/rules are not exempt. They have fixed dates, which the real clock would pass one day.
      - path: ^(cmd|test)/|^(api|controllers|hack|internal/(cli|kube|notify|options|server|telemetry|view))/.*_test\.go$
        text: take the time from the injected clock
        linters: [forbidigo]
      - path: ^(api|internal/rules/deadline|test)/|_test\.go$
        text: read and write a deadline through package deadline
        linters: [forbidigo]
      - path: ^(cmd|hack)/
        text: only main ends the process|write to the writer that was passed in
        linters: [forbidigo]

      # --- Tests.
      # A table of cases is long and simple; cutting it into functions would hide it.
      - path: _test\.go$|^test/
        linters: [gocognit]
      # Tests write fixtures, run helpers and use fixed keys: what gosec finds in them is their subject.
      - path: _test\.go$|^test/
        linters: [gosec]
      # The cases of the conformance suite are tests, only not in a file that is named so.
      - path: ^test/util/providertest/
        text: should start from t.Helper
        linters: [thelper]
      # A test's client for its own httptest server needs no context of its own.
      - path: _test\.go$|^test/
        linters: [noctx]

      # --- What the project's API fixes against the linter's advice. Every exception says why.
      # The phases are the interface of dashboards and of kubectl's columns; conditions carry the same facts.
      - path: ^api/
        text: "^nophase:"
        linters: [kubeapilinter]
      # People write "2h"; seconds as integers would be correct and unreadable at this length.
      - path: ^api/
        text: "^nodurations:"
        linters: [kubeapilinter]
      # suspend is the name and the type that Jobs, CronJobs and Flux taught everyone.
      - path: ^api/
        text: "^nobools:.*[Ss]uspend"
        linters: [kubeapilinter]
      # allDay is the name and the type that calendar APIs use.
      - path: ^api/
        text: "^nobools:.*AllDay"
        linters: [kubeapilinter]
      # In these types a missing field and a zero value mean the same, so most fields are plain values; the
      # pointers that exist mark a part, such as the last attempt, that may not have come to be.
      - path: ^api/
        text: "^optionalfields:.*pointer"
        linters: [kubeapilinter]
      - path: ^api/
        text: "^optionalfields:.*must have the omitzero tag"
        source: '\*\w'
        linters: [kubeapilinter]
      # A Duration is a string in JSON and a struct in Go: omitzero leaves it out, omitempty would not.
      - path: ^api/
        text: omitempty
        source: omitzero
        linters: [kubeapilinter]
      # "0s" escalates at once: the zero value is written, and the field is required.
      - path: ^api/
        text: "^(nonpointerstructs|requiredfields): field EscalationStep.After "
        linters: [kubeapilinter]
      # What a template has to have depends on who uses it: their own rules say so.
      - path: ^api/
        text: "^(nonpointerstructs|requiredfields): field WorkItemTemplate.Spec "
        linters: [kubeapilinter]
      # Every spec has a required field, so an empty one never leaves a client.
      - path: ^api/
        text: "^requiredfields: field \\w+\\.Spec .*omitzero"
        linters: [kubeapilinter]

issues:
  max-issues-per-linter: 0
  max-same-issues: 0
  # Findings of several API rules on one field must not hide each other.
  uniq-by-line: false

formatters:
  enable: [gci, gofumpt]
  settings:
    gci:
      sections:
        - standard
        - default
        - localmodule
    gofumpt:
      extra-rules: false
