{{- if include "workitem.board" . }}
{{- if .Values.watchNamespaces }}
{{- fail "board.enabled cannot be combined with watchNamespaces, because the board reads all namespaces" }}
{{- end }}
{{- $board := .Values.board }}
{{- $name := printf "%s-board" (include "workitem.fullname" .) }}
{{- $selector := include "workitem.selectorLabels" "board" }}
{{- $measures := include "workitem.on" (list . "metrics") }}
{{- $tls := and $measures (include "workitem.text" .Values.tlsSecretName) }}
{{- /* On the answer page, a flag in extraArgs overrides the value, so it does here too. */}}
{{- $acknowledgeFor := .Values.acknowledgeFor }}
{{- range .Values.extraArgs | default list }}
{{- if hasPrefix "--answer-acknowledge-for=" . }}
{{- $acknowledgeFor = trimPrefix "--answer-acknowledge-for=" . }}
{{- end }}
{{- end }}
{{- $image := index .Chart.Annotations "workitem.dev/plugin-image" | default (print "ghcr.io/workitem-operator/kubectl-workitem:" .Chart.AppVersion) }}
{{ include "workitem.generated" (list . "files/board-rbac.yaml") }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ quote $name }}
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- include "workitem.labels" (list $ "board") | nindent 4 }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ quote $name }}
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- include "workitem.labels" (list $ "board") | nindent 4 }}
spec:
  selector:
    {{- $selector | nindent 4 }}
  ports:
  - name: http
    port: 80
    targetPort: http
{{- if $measures }}
---
apiVersion: v1
kind: Service
metadata:
  name: "{{ include "workitem.fullname" . }}-metrics-board"
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- include "workitem.labels" (list $ "board") | nindent 4 }}
spec:
  selector:
    {{- $selector | nindent 4 }}
  ports:
  - name: https
    port: 8443
    targetPort: metrics
{{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ quote $name }}
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- include "workitem.labels" (list $ "board") | nindent 4 }}
spec:
  {{- if not (kindIs "invalid" .Values.replicas) }}
  replicas: {{ int .Values.replicas }}
  {{- end }}
  selector:
    matchLabels:
      {{- $selector | nindent 6 }}
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  template:
    metadata:
      labels:
        {{- include "workitem.mergeLabels" (list $ (fromYaml $selector) .Values.podLabels) | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations:
        {{- include "workitem.strings" (list .) | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ quote $name }}
      enableServiceLinks: false
      {{- include "workitem.podSettings" (list . "board") | trim | nindent 6 }}
      containers:
      - name: board
        image: {{ $board.image | default $image | quote }}
        {{- with (.Values.image | default dict).pullPolicy }}
        imagePullPolicy: {{ . }}
        {{- end }}
        args:
        - team-board
        {{- range list (list "url" "url") (list "issuer" "oidc-issuer") (list "clientID" "oidc-client-id") }}
        - {{ get $board (first .) | required (printf "board.%s is required when board.enabled is true" (first .)) | printf "--%s=%s" (last .) | quote }}
        {{- end }}
        - --secret-dir=/etc/workitem/board
        - {{ $board.usernameClaim | default "email" | print "--oidc-username-claim=" | quote }}
        - {{ $board.groupsClaim | default "groups" | print "--oidc-groups-claim=" | quote }}
        - {{ include "workitem.userPrefix" . | print "--oidc-prefix=" | quote }}
        {{- with $board.groupsPrefix }}
        - {{ print "--oidc-groups-prefix=" . | quote }}
        {{- end }}
        {{- with $board.scopes }}
        - {{ join "," . | print "--oidc-scopes=" | quote }}
        {{- end }}
        {{- with include "workitem.text" .Values.clusterName }}
        - {{ print "--cluster-name=" . | quote }}
        {{- end }}
        {{- with $acknowledgeFor }}
        - {{ print "--acknowledge-for=" . | quote }}
        {{- end }}
        {{- if $measures }}
        - --metrics-bind-address=:8443
        - --metrics-secure
        {{- end }}
        {{- if $tls }}
        - --metrics-cert-dir=/etc/workitem/tls
        {{- end }}
        env:
        {{- include "workitem.env" . | trim | nindent 8 }}
        {{- with $board.timeZone }}
        - name: TZ
          value: {{ quote . }}
        {{- end }}
        ports:
        - name: http
          containerPort: 8080
        {{- if $measures }}
        - name: metrics
          containerPort: 8443
        {{- end }}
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
        readinessProbe:
          httpGet:
            path: /readyz
            port: http
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          {{- toYaml (.Values.resources | default dict) | nindent 10 }}
        securityContext:
          {{- include "workitem.securityContext" $ | nindent 10 }}
        volumeMounts:
        - name: secrets
          mountPath: /etc/workitem/board
          readOnly: true
        - name: scratch
          mountPath: /tmp
        {{- if $tls }}
        - name: certificate
          mountPath: /etc/workitem/tls
          readOnly: true
        {{- end }}
      volumes:
      - name: secrets
        secret:
          secretName: {{ include "workitem.text" $board.secretName | default $name | quote }}
      - name: scratch
        emptyDir: {}
      {{- if $tls }}
      - name: certificate
        secret:
          secretName: {{ quote $tls }}
      {{- end }}
{{- if include "workitem.on" (list . "podDisruptionBudget") }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ quote $name }}
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- include "workitem.labels" (list $ "board") | nindent 4 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- $selector | nindent 6 }}
{{- end }}
{{- if include "workitem.on" (list . "networkPolicy") }}
---
{{ include "workitem.networkPolicy" (list . "files/board-network.yaml") }}
{{- end }}
{{- end }}
