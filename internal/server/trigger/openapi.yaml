openapi: 3.1.1
info:
  title: WorkItem operator trigger
  version: v1
  summary: Makes a pass over the work items that are due now.
  description: >-
    The operator makes the same pass on schedule. If the schedule or another caller processes an item at the same time, only one
    of them commits its transition and counts it. If everything is already processed, the answer has 0 and 0.
  license:
    name: Apache 2.0
    identifier: Apache-2.0
paths:
  /v1/overdue:process:
    post:
      operationId: processOverdue
      summary: Make a pass now.
      description: >-
        The caller needs the right to "process" workitems.workitem.dev, in the namespace that it names, or in all namespaces. If the
        caller closes the connection, the pass stops. What it has committed stays, and the schedule does the rest.
      security:
        - bearer: []
      parameters:
        - name: namespace
          in: query
          description: The namespace to process. By default all that the operator watches.
          schema:
            type: string
            maxLength: 63
            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
        - name: wait
          in: query
          description: >-
            How long to wait for the notifications of this pass to end, as a Go duration from 0s to 5m. A notification that has not
            ended by then counts as failed, but is still sent. By default the answer does not wait for notifications.
          schema:
            type: string
            examples: [30s]
      responses:
        "200":
          description: The pass is made.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Result"
              example:
                processedCount: 2
                notificationCount: 2
                failedNotificationWorkItemIds: []
        "400":
          $ref: "#/components/responses/Problem"
        "401":
          description: There is no bearer token, or the API server does not know it.
          headers:
            WWW-Authenticate:
              required: true
              schema:
                const: Bearer
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "403":
          $ref: "#/components/responses/Problem"
        "405":
          description: The method is not POST.
          headers:
            Allow:
              required: true
              schema:
                type: string
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          $ref: "#/components/responses/Problem"
        "429":
          description: Too many requests.
          headers:
            Retry-After:
              required: true
              description: The time to wait before the next request, in seconds.
              schema:
                type: integer
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "503":
          $ref: "#/components/responses/Problem"
  /openapi.yaml:
    get:
      operationId: contract
      summary: This document.
      security: []
      responses:
        "200":
          description: This document.
          content:
            application/yaml:
              schema:
                type: string
components:
  securitySchemes:
    bearer:
      type: http
      scheme: bearer
      description: A token that the cluster's API server accepts, such as that of a ServiceAccount.
  responses:
    Problem:
      description: The request is refused, or the pass was not finished. The detail says what to do.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
  schemas:
    Result:
      type: object
      required: [processedCount, notificationCount, failedNotificationWorkItemIds]
      additionalProperties: false
      properties:
        processedCount:
          type: integer
          minimum: 0
          description: The number of items whose transition this pass has committed.
        notificationCount:
          type: integer
          minimum: 0
          description: The number of notifications that follow from these transitions.
        failedNotificationWorkItemIds:
          type: array
          description: >-
            The items, sorted, that could not be processed, or that have a notification that failed, could not be recorded yet, or was
            still on its way when the wait was over.
          items:
            type: string
            description: namespace/name
    Problem:
      type: object
      description: Problem details after RFC 9457.
      required: [type, title, status, detail]
      properties:
        type:
          type: string
          const: about:blank
        title:
          type: string
        status:
          type: integer
        detail:
          type: string
