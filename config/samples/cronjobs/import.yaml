# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Imports a spreadsheet into the CronJob's namespace every hour. Replace the provider, the time zone and the image tag, and
# store the file with: kubectl create configmap expiries --from-file=expiries.csv
apiVersion: v1
kind: ServiceAccount
metadata:
  name: workitem-import
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: workitem-import
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: workitem-editor
subjects:
- kind: ServiceAccount
  name: workitem-import
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: workitem-import
spec:
  schedule: "0 * * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        spec:
          serviceAccountName: workitem-import
          restartPolicy: Never
          securityContext:
            runAsNonRoot: true
            fsGroup: 65532
            seccompProfile:
              type: RuntimeDefault
          containers:
          - name: import
            image: ghcr.io/workitem-operator/kubectl-workitem:dev
            args:
            - import
            - /files/expiries.csv
            - --notify=team-chat
            - --remind=30d,7d
            - --repeat=1d
            - --time-zone=Europe/Berlin
            - --yes
            # The file is applied, but the Job fails while it is in doubt which deadline of a row is done. Its log has the remedy.
            - --strict
            securityContext:
              allowPrivilegeEscalation: false
              readOnlyRootFilesystem: true
              capabilities:
                drop: [ALL]
            volumeMounts:
            - name: files
              mountPath: /files
          volumes:
          - name: files
            configMap:
              name: expiries
