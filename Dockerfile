# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Builds the manager, or with --target plugin the kubectl plugin, which also runs the board. Releases use ko instead.
ARG BUILDER_IMAGE=docker.io/library/golang:1.26
ARG BASE_IMAGE=gcr.io/distroless/static:nonroot

FROM ${BUILDER_IMAGE} AS source
WORKDIR /workspace
# The modules have their own layer, so that a change to the code does not download them again.
COPY go.mod go.sum ./
RUN go mod download
COPY . .
# The version and commit that the programs report. make docker-build passes both.
ARG VERSION
ARG COMMIT
ENV CGO_ENABLED=0
ENV LDFLAGS="-s -w \
  -X github.com/workitem-operator/workitem-operator/internal/telemetry/version.version=${VERSION} \
  -X github.com/workitem-operator/workitem-operator/internal/telemetry/version.commit=${COMMIT}"

# The output goes to /tmp, where a builder image without root can write too.
FROM source AS build-plugin
RUN go build -trimpath -ldflags="${LDFLAGS}" -o /tmp/kubectl-workitem ./cmd/kubectl-workitem

FROM source AS build-manager
RUN go build -trimpath -ldflags="${LDFLAGS}" -o /tmp/manager ./cmd/manager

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
