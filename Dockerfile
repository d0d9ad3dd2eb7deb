# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Builds the manager, or with --target plugin the kubectl plugin, which also runs the board. Releases use ko instead.
ARG BUILDER_IMAGE=docker.io/library/golang:1.27
ARG BASE_IMAGE=gcr.io/distroless/static:nonroot
# The version and commit that the programs report. make docker-build passes both.
ARG VERSION
ARG COMMIT
# The Go module proxy. The default is the builder image's.
ARG GOPROXY=""

# Inside a stage, a variable of the builder image can hide an argument of the same name: Red Hat's sets VERSION to the
# version of Go. So the stages read the arguments under other names.
ARG WORKITEM_LDFLAGS="-s -w \
  -X github.com/workitem-operator/workitem-operator/internal/telemetry/version.version=${VERSION} \
  -X github.com/workitem-operator/workitem-operator/internal/telemetry/version.commit=${COMMIT}"
ARG WORKITEM_GOPROXY=${GOPROXY}

FROM ${BUILDER_IMAGE} AS source
WORKDIR /workspace
# The modules have their own layer, so that a change to the code does not download them again.
COPY go.mod go.sum ./
ARG WORKITEM_GOPROXY
RUN GOPROXY="${WORKITEM_GOPROXY:-$GOPROXY}" go mod download
COPY . .
ENV CGO_ENABLED=0

# The output goes to /tmp, where a builder image without root can write too.
# The flags are not in an ENV, which Buildah takes from its cache even if the version has changed.
FROM source AS build-plugin
ARG WORKITEM_LDFLAGS
RUN go build -trimpath -ldflags="${WORKITEM_LDFLAGS}" -o /tmp/kubectl-workitem ./cmd/kubectl-workitem

FROM source AS build-manager
ARG WORKITEM_LDFLAGS
RUN go build -trimpath -ldflags="${WORKITEM_LDFLAGS}" -o /tmp/manager ./cmd/manager

FROM ${BASE_IMAGE} AS base
COPY LICENSE /licenses/LICENSE
WORKDIR /
# The user is numeric so that runAsNonRoot can verify it.
USER 65532:65532

FROM base AS plugin
COPY --from=build-plugin /tmp/kubectl-workitem /kubectl-workitem
ENTRYPOINT ["/kubectl-workitem"]

# The last stage is the default target.
FROM base AS manager
COPY --from=build-manager /tmp/manager /manager
ENTRYPOINT ["/manager"]
