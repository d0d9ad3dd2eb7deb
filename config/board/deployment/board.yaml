# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: board
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-board
  namespace: workitem-system
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: board
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-board
  namespace: workitem-system
spec:
  ports:
  - name: http
    port: 80
    targetPort: http
  selector:
    app.kubernetes.io/component: board
    app.kubernetes.io/name: workitem-operator
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: board
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-metrics-board
  namespace: workitem-system
spec:
  ports:
  - name: https
    port: 8443
    targetPort: metrics
  selector:
    app.kubernetes.io/component: board
    app.kubernetes.io/name: workitem-operator
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: board
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-board
  namespace: workitem-system
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/component: board
      app.kubernetes.io/name: workitem-operator
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: board
        app.kubernetes.io/name: workitem-operator
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: board
                  app.kubernetes.io/name: workitem-operator
              topologyKey: kubernetes.io/hostname
            weight: 100
      containers:
      - args:
        - team-board
        - --url=$(BOARD_URL)
        - --oidc-issuer=$(OIDC_ISSUER)
        - --oidc-client-id=$(OIDC_CLIENT_ID)
        - --secret-dir=/etc/workitem/board
        - --metrics-bind-address=:8443
        - --metrics-secure
        env:
        - name: BOARD_URL
          valueFrom:
            configMapKeyRef:
              key: url
              name: workitem-operator-board
        - name: OIDC_ISSUER
          valueFrom:
            configMapKeyRef:
              key: issuer
              name: workitem-operator-board
        - name: OIDC_CLIENT_ID
          valueFrom:
            configMapKeyRef:
              key: clientID
              name: workitem-operator-board
        # For the optional key TZ. An entry in env with valueFrom would conflict with an overlay that gives TZ a value.
        envFrom:
        - configMapRef:
            name: workitem-operator-board
        image: ghcr.io/workitem-operator/kubectl-workitem:dev
        # New connections keep arriving until every node has observed that the pod is terminating.
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          httpGet:
            path: /healthz
            port: http
          periodSeconds: 20
          timeoutSeconds: 5
        name: board
        ports:
        - containerPort: 8080
          name: http
        - containerPort: 8443
          name: metrics
        readinessProbe:
          httpGet:
            path: /readyz
            port: http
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
        volumeMounts:
        - mountPath: /etc/workitem/board
          name: secrets
          readOnly: true
        # A large workbook is written here instead of into memory.
        - mountPath: /tmp
          name: scratch
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: workitem-operator-board
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: board
            app.kubernetes.io/name: workitem-operator
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: secrets
        secret:
          secretName: workitem-operator-board
      - name: scratch
        emptyDir: {}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: board
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-board
  namespace: workitem-system
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: board
      app.kubernetes.io/name: workitem-operator
  unhealthyPodEvictionPolicy: AlwaysAllow
