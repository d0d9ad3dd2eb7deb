openapi: 3.1.1
info:
  title: WorkItem operator trigger API
  version: v1
  summary: Processes due WorkItems on demand.
  description: >-
    The controller processes each WorkItem automatically when it is due. This API runs the same reconciliation immediately and
    returns the result. If the controller or another request processes an item concurrently, only one of them commits the
    transition, and a request counts only its own commits. If all due items are already processed, both counts are 0.
  license:
    name: Apache 2.0
    identifier: Apache-2.0
paths:
  /v1/overdue:process:
    post:
      operationId: processOverdue
      summary: Process all due WorkItems now.
      description: >-
        The client needs the RBAC verb "process" on workitems.workitem.dev in every namespace that the request covers. If the client
        disconnects, processing stops. Committed transitions are kept, and the controller processes the remaining items.
      security:
        - bearer: []
      parameters:
        - name: namespace
          in: query
          description: The namespace to process. Defaults to all namespaces that the operator watches.
          schema:
            type: string
            maxLength: 63
            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
        - name: wait
          in: query
          description: >-
            How long to wait for the resulting notifications to be delivered, as a Go duration from 0s to 5m. A notification that is
            still pending after this time is reported as failed, but delivery continues. By default, the server does not wait.
          schema:
            type: string
            examples: [30s]
      responses:
        "200":
          description: Processing completed.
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
          description: The bearer token is missing, or the Kubernetes API server rejected it.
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
          description: The rate limit or the limit on concurrent requests was exceeded.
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
      summary: Get the OpenAPI document.
      security: []
      responses:
        "200":
          description: The OpenAPI document of this API.
          content:
            application/yaml:
              schema:
                type: string
components:
  securitySchemes:
    bearer:
      type: http
      scheme: bearer
      description: A token that the Kubernetes API server accepts, such as a ServiceAccount token.
  responses:
    Problem:
      description: The request was rejected, or processing did not complete. The detail field gives the cause and the remedy.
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
          description: The number of items for which this request committed a transition.
        notificationCount:
          type: integer
          minimum: 0
          description: The number of notifications that these transitions produced.
        failedNotificationWorkItemIds:
          type: array
          description: >-
            A sorted list of the items that could not be processed, or that have a notification that failed, has no outbox yet, or was
            still pending when the wait expired.
          items:
            type: string
            description: namespace/name
    Problem:
      type: object
      description: Problem details as defined in RFC 9457.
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
