---
# Source: workitem-operator/templates/priorityclass.yaml
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: "overdue"
  labels:
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
description: Priority for the WorkItem operator's pods.
value: 1000000

---
# Source: workitem-operator/templates/manager.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: "overdue-workitem"
  namespace: "workitem-system"
  labels:
    app.kubernetes.io/component: workitem
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
  annotations:
    example.com/role: manager
---
# Source: workitem-operator/templates/manager.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: "overdue-dispatcher"
  namespace: "workitem-system"
  labels:
    app.kubernetes.io/component: dispatcher
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
  annotations:
    example.com/role: manager
---
# Source: workitem-operator/templates/manager.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: "overdue-answers"
  namespace: "workitem-system"
  labels:
    app.kubernetes.io/component: answers
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
  annotations:
    example.com/role: manager
---
# Source: workitem-operator/templates/roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
  name: overdue-callers
rules:
- apiGroups:
  - authentication.k8s.io
  resources:
  - tokenreviews
  verbs:
  - create
- apiGroups:
  - authorization.k8s.io
  resources:
  - subjectaccessreviews
  verbs:
  - create
- apiGroups:
  - discovery.k8s.io
  resourceNames:
  - kubernetes
  resources:
  - endpointslices
  verbs:
  - list
  - watch
---
# Source: workitem-operator/templates/bindings.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: overdue-callers
  labels:
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: overdue-callers
subjects:
- kind: ServiceAccount
  name: "overdue-workitem"
  namespace: "workitem-system"
- kind: ServiceAccount
  name: "overdue-dispatcher"
  namespace: "workitem-system"
- kind: ServiceAccount
  name: "overdue-answers"
  namespace: "workitem-system"
---
# Source: workitem-operator/templates/roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
  name: overdue-election
  namespace: workitem-system
rules:
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - create
  - get
  - update
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - create
---
# Source: workitem-operator/templates/roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
  name: overdue-workitem
  namespace: "team-a"
rules:
- apiGroups:
  - events.k8s.io
  resources:
  - events
  verbs:
  - create
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  verbs:
  - create
  - get
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - notificationproviders
  verbs:
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitems/status
  verbs:
  - patch
  - update
---
# Source: workitem-operator/templates/roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
  name: overdue-dispatcher
  namespace: "team-a"
rules:
- apiGroups:
  - ""
  resources:
  - secrets
  verbs:
  - get
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - create
  - get
  - list
  - update
  - watch
- apiGroups:
  - events.k8s.io
  resources:
  - events
  verbs:
  - create
  - patch
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  verbs:
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes/status
  - notificationproviders/status
  verbs:
  - patch
  - update
- apiGroups:
  - workitem.dev
  resources:
  - notificationproviders
  verbs:
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - get
  - list
  - watch
---
# Source: workitem-operator/templates/roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
  name: overdue-answers
  namespace: "team-a"
rules:
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - get
  - patch
---
# Source: workitem-operator/templates/roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
  name: overdue-workitem
  namespace: "team-b"
rules:
- apiGroups:
  - events.k8s.io
  resources:
  - events
  verbs:
  - create
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  verbs:
  - create
  - get
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - notificationproviders
  verbs:
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitems/status
  verbs:
  - patch
  - update
---
# Source: workitem-operator/templates/roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
  name: overdue-dispatcher
  namespace: "team-b"
rules:
- apiGroups:
  - ""
  resources:
  - secrets
  verbs:
  - get
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - create
  - get
  - list
  - update
  - watch
- apiGroups:
  - events.k8s.io
  resources:
  - events
  verbs:
  - create
  - patch
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes
  verbs:
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - notificationoutboxes/status
  - notificationproviders/status
  verbs:
  - patch
  - update
- apiGroups:
  - workitem.dev
  resources:
  - notificationproviders
  verbs:
  - list
  - watch
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - get
  - list
  - watch
---
# Source: workitem-operator/templates/roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
  name: overdue-answers
  namespace: "team-b"
rules:
- apiGroups:
  - workitem.dev
  resources:
  - workitems
  verbs:
  - get
  - patch

---
# Source: workitem-operator/templates/bindings.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: overdue-answers
  namespace: "team-a"
  labels:
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: overdue-answers
subjects:
- kind: ServiceAccount
  name: "overdue-answers"
  namespace: "workitem-system"
---
# Source: workitem-operator/templates/bindings.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: overdue-answers
  namespace: "team-b"
  labels:
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: overdue-answers
subjects:
- kind: ServiceAccount
  name: "overdue-answers"
  namespace: "workitem-system"
---
# Source: workitem-operator/templates/bindings.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: overdue-dispatcher
  namespace: "team-a"
  labels:
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: overdue-dispatcher
subjects:
- kind: ServiceAccount
  name: "overdue-dispatcher"
  namespace: "workitem-system"
---
# Source: workitem-operator/templates/bindings.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: overdue-dispatcher
  namespace: "team-b"
  labels:
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: overdue-dispatcher
subjects:
- kind: ServiceAccount
  name: "overdue-dispatcher"
  namespace: "workitem-system"
---
# Source: workitem-operator/templates/bindings.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: overdue-workitem
  namespace: "team-a"
  labels:
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: overdue-workitem
subjects:
- kind: ServiceAccount
  name: "overdue-workitem"
  namespace: "workitem-system"
---
# Source: workitem-operator/templates/bindings.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: overdue-workitem
  namespace: "team-b"
  labels:
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: overdue-workitem
subjects:
- kind: ServiceAccount
  name: "overdue-workitem"
  namespace: "workitem-system"
---
# Source: workitem-operator/templates/bindings.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: overdue-election
  namespace: "workitem-system"
  labels:
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: overdue-election
subjects:
- kind: ServiceAccount
  name: "overdue-workitem"
  namespace: "workitem-system"

---
# Source: workitem-operator/templates/manager.yaml
apiVersion: v1
kind: Service
metadata:
  name: "overdue-trigger-workitem"
  namespace: "workitem-system"
  labels:
    app.kubernetes.io/component: workitem
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
spec:
  selector:
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/component: workitem
  ports:
  - name: https
    port: 443
    targetPort: trigger
---
# Source: workitem-operator/templates/manager.yaml
apiVersion: v1
kind: Service
metadata:
  name: "overdue-answers"
  namespace: "workitem-system"
  labels:
    app.kubernetes.io/component: answers
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
spec:
  selector:
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/component: answers
  ports:
  - name: http
    port: 80
    targetPort: answers

---
# Source: workitem-operator/templates/manager.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: "overdue-workitem"
  namespace: "workitem-system"
  labels:
    app.kubernetes.io/component: workitem
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: workitem-operator
      app.kubernetes.io/component: workitem
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/component: workitem
        app.kubernetes.io/instance: workitem
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: workitem-operator
        app.kubernetes.io/part-of: workitem-operator
        app.kubernetes.io/version: v1.2.3
        cost-center: "4711"
        helm.sh/chart: workitem-operator-0.0.0-dev
        team: platform
      annotations:
        example.com/note: "yes"
        kubectl.kubernetes.io/default-container: manager
    spec:
      serviceAccountName: "overdue-workitem"
      enableServiceLinks: false
      terminationGracePeriodSeconds: 65
      imagePullSecrets:
      - name: "registry"
      priorityClassName: "overdue"
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
      - key: dedicated
        operator: Exists
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: kubernetes.io/arch
                operator: In
                values:
                - amd64
                - arm64
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: workitem-operator
        maxSkew: 2
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
      containers:
      - name: manager
        image: registry.example.com/workitem/manager@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
        imagePullPolicy: Always
        command:
        - /manager
        args:
        - --controllers=workitem
        - --watch-namespaces=team-a,team-b
        - "--cluster-name=123456789012"
        - --leader-elect
        - --metrics-bind-address=0
        - --health-probe-bind-address=:8081
        - --trigger-bind-address=:9443
        - --trigger-cert-dir=/etc/workitem/tls
        - --allow-provider-cidr=10.0.0.0/8
        - --allow-provider-cidr=fd00::/8
        - --grace-period=45s
        - --answer-url=https://workitems.example.com
        - --answer-key-dir=/etc/workitem/answers
        - "--zap-log-level=debug"
        env:
        - name: "HTTPS_PROXY"
          value: "http://proxy.example.com:3128"
        - name: "NODE_NAME"
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        - name: AUTOMEMLIMIT
          value: "0.9"
        ports:
        - name: health
          containerPort: 8081
        - name: trigger
          containerPort: 9443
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
        readinessProbe:
          httpGet:
            path: /readyz
            port: health
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 200m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
          runAsGroup: 65532
        volumeMounts:
        - name: certificate
          mountPath: /etc/workitem/tls
          readOnly: true
        - name: answer-keys
          mountPath: /etc/workitem/answers
          readOnly: true
        - mountPath: /etc/ssl/certs
          name: authorities
          readOnly: true
      volumes:
      - name: certificate
        secret:
          secretName: "workitem-tls"
      - name: answer-keys
        secret:
          secretName: "link-keys"
          optional: true
      - configMap:
          name: authorities
        name: authorities
---
# Source: workitem-operator/templates/manager.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: "overdue-dispatcher"
  namespace: "workitem-system"
  labels:
    app.kubernetes.io/component: dispatcher
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: workitem-operator
      app.kubernetes.io/component: dispatcher
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/component: dispatcher
        app.kubernetes.io/instance: workitem
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: workitem-operator
        app.kubernetes.io/part-of: workitem-operator
        app.kubernetes.io/version: v1.2.3
        cost-center: "4711"
        helm.sh/chart: workitem-operator-0.0.0-dev
        team: platform
      annotations:
        example.com/note: "yes"
        kubectl.kubernetes.io/default-container: manager
    spec:
      serviceAccountName: "overdue-dispatcher"
      enableServiceLinks: false
      terminationGracePeriodSeconds: 65
      imagePullSecrets:
      - name: "registry"
      priorityClassName: "overdue"
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
      - key: dedicated
        operator: Exists
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: kubernetes.io/arch
                operator: In
                values:
                - amd64
                - arm64
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: workitem-operator
        maxSkew: 2
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
      containers:
      - name: manager
        image: registry.example.com/workitem/manager@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
        imagePullPolicy: Always
        command:
        - /manager
        args:
        - --controllers=dispatcher
        - --watch-namespaces=team-a,team-b
        - --metrics-bind-address=0
        - --health-probe-bind-address=:8081
        - --allow-provider-cidr=10.0.0.0/8
        - --allow-provider-cidr=fd00::/8
        - --grace-period=45s
        - --answer-url=https://workitems.example.com
        - --answer-key-dir=/etc/workitem/answers
        - "--zap-log-level=debug"
        env:
        - name: "HTTPS_PROXY"
          value: "http://proxy.example.com:3128"
        - name: "NODE_NAME"
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        - name: AUTOMEMLIMIT
          value: "0.9"
        ports:
        - name: health
          containerPort: 8081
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
        readinessProbe:
          httpGet:
            path: /readyz
            port: health
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 200m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
          runAsGroup: 65532
        volumeMounts:
        - name: certificate
          mountPath: /etc/workitem/tls
          readOnly: true
        - name: answer-keys
          mountPath: /etc/workitem/answers
          readOnly: true
        - mountPath: /etc/ssl/certs
          name: authorities
          readOnly: true
      volumes:
      - name: certificate
        secret:
          secretName: "workitem-tls"
      - name: answer-keys
        secret:
          secretName: "link-keys"
          optional: true
      - configMap:
          name: authorities
        name: authorities
---
# Source: workitem-operator/templates/manager.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: "overdue-answers"
  namespace: "workitem-system"
  labels:
    app.kubernetes.io/component: answers
    app.kubernetes.io/instance: workitem
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: workitem-operator
    app.kubernetes.io/part-of: workitem-operator
    app.kubernetes.io/version: v1.2.3
    cost-center: "4711"
    helm.sh/chart: workitem-operator-0.0.0-dev
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: workitem-operator
      app.kubernetes.io/component: answers
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/component: answers
        app.kubernetes.io/instance: workitem
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: workitem-operator
        app.kubernetes.io/part-of: workitem-operator
        app.kubernetes.io/version: v1.2.3
        cost-center: "4711"
        helm.sh/chart: workitem-operator-0.0.0-dev
        team: platform
      annotations:
        example.com/note: "yes"
        kubectl.kubernetes.io/default-container: manager
    spec:
      serviceAccountName: "overdue-answers"
      enableServiceLinks: false
      terminationGracePeriodSeconds: 65
      imagePullSecrets:
      - name: "registry"
      priorityClassName: "overdue"
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
      - key: dedicated
        operator: Exists
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: kubernetes.io/arch
                operator: In
                values:
                - amd64
                - arm64
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: workitem-operator
        maxSkew: 2
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
      containers:
      - name: manager
        image: registry.example.com/workitem/manager@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
        imagePullPolicy: Always
        command:
        - /manager
        args:
        - --controllers=answers
        - --watch-namespaces=team-a,team-b
        - "--cluster-name=123456789012"
        - --metrics-bind-address=0
        - --health-probe-bind-address=:8081
        - --allow-provider-cidr=10.0.0.0/8
        - --allow-provider-cidr=fd00::/8
        - --grace-period=45s
        - --answer-key-dir=/etc/workitem/answers
        - "--zap-log-level=debug"
        env:
        - name: "HTTPS_PROXY"
          value: "http://proxy.example.com:3128"
        - name: "NODE_NAME"
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        - name: AUTOMEMLIMIT
          value: "0.9"
        - name: TZ
          value: "Europe/Berlin"
        ports:
        - name: health
          containerPort: 8081
        - name: answers
          containerPort: 8082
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
        readinessProbe:
          httpGet:
            path: /readyz
            port: health
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 200m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
          runAsGroup: 65532
        volumeMounts:
        - name: certificate
          mountPath: /etc/workitem/tls
          readOnly: true
        - name: answer-keys
          mountPath: /etc/workitem/answers
          readOnly: true
        - mountPath: /etc/ssl/certs
          name: authorities
          readOnly: true
      volumes:
      - name: certificate
        secret:
          secretName: "workitem-tls"
      - name: answer-keys
        secret:
          secretName: "link-keys"
          optional: true
      - configMap:
          name: authorities
        name: authorities
