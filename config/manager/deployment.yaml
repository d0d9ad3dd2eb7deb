# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: apps/v1
kind: Deployment
metadata:
  name: workitem-operator
  namespace: workitem-system
  labels:
    app.kubernetes.io/name: workitem-operator
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: workitem-operator
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/name: workitem-operator
      annotations:
        kubectl.kubernetes.io/default-container: manager
    spec:
      serviceAccountName: workitem-operator
      enableServiceLinks: false
      # Must exceed the graceful shutdown time: 5s for the preStop hook, --grace-period (10s) for in-flight requests, 8s
      # to record their outcomes, and 5s for cleanup. Increase it if you increase --grace-period.
      terminationGracePeriodSeconds: 30
      # The image runs as user 65532, but any non-root user works, for clusters that assign user IDs.
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: workitem-operator
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: workitem-operator
      containers:
      - name: manager
        image: ghcr.io/workitem-operator/manager
        command:
        - /manager
        args:
        - --leader-elect
        - --metrics-bind-address=:8443
        - --metrics-secure
        - --health-probe-bind-address=:8081
        - --trigger-bind-address=:9443
        env:
        # Sets the Go soft memory limit to this fraction of the container's memory limit. GOMEMLIMIT takes precedence.
        - name: AUTOMEMLIMIT
          value: "0.9"
        ports:
        - name: metrics
          containerPort: 8443
        - name: health
          containerPort: 8081
        - name: trigger
          containerPort: 9443
        # The trigger's Service routes new connections here until every node has seen that the pod is terminating.
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        startupProbe:
          httpGet:
            path: /healthz
            port: health
          periodSeconds: 2
          failureThreshold: 60
        livenessProbe:
          httpGet:
            path: /healthz
            port: health
          periodSeconds: 20
          timeoutSeconds: 5
        # A replica is ready when its caches are synced and it has the required RBAC permissions.
        readinessProbe:
          httpGet:
            path: /readyz
            port: health
          periodSeconds: 5
          timeoutSeconds: 5
        # No CPU limit: a throttled manager renews its claims too late.
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
          limits:
            memory: 512Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
