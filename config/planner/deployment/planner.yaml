# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Matches config/manager except for the name, component, arguments and replica count. One replica is enough, because
# items are created in advance and have deterministic names. This is not an overlay of config/manager, because kustomize
# would treat the two ServiceAccounts as the same object.
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: planner
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-planner
  namespace: workitem-system
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: planner
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-metrics-planner
  namespace: workitem-system
spec:
  ports:
  - name: https
    port: 8443
    targetPort: metrics
  selector:
    app.kubernetes.io/component: planner
    app.kubernetes.io/name: workitem-operator
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: planner
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-planner
  namespace: workitem-system
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: planner
      app.kubernetes.io/name: workitem-operator
  # The planner has no leader election, so the old pod is stopped first. With the type Recreate, a server-side apply would be
  # rejected if another field manager owns rollingUpdate.
  strategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
    type: RollingUpdate
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: manager
      labels:
        app.kubernetes.io/component: planner
        app.kubernetes.io/name: workitem-operator
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: planner
                  app.kubernetes.io/name: workitem-operator
              topologyKey: kubernetes.io/hostname
            weight: 100
      containers:
      - args:
        - --controllers=schedule,source
        - --metrics-bind-address=:8443
        - --metrics-secure
        - --health-probe-bind-address=:8081
        command:
        - /manager
        env:
        - name: AUTOMEMLIMIT
          value: "0.9"
        image: ghcr.io/workitem-operator/manager:dev
        livenessProbe:
          httpGet:
            path: /healthz
            port: health
          periodSeconds: 20
          timeoutSeconds: 5
        name: manager
        ports:
        - containerPort: 8443
          name: metrics
        - containerPort: 8081
          name: health
        readinessProbe:
          httpGet:
            path: /readyz
            port: health
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 60
          httpGet:
            path: /healthz
            port: health
          periodSeconds: 2
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: workitem-operator-planner
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: planner
            app.kubernetes.io/name: workitem-operator
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: planner
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-planner
  namespace: workitem-system
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: planner
      app.kubernetes.io/name: workitem-operator
  unhealthyPodEvictionPolicy: AlwaysAllow
