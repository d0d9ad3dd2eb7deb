# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Mutation tests for the delivery protocol, in the order of a delivery. Each entry describes a mechanism, the code
# change that disables it and the tests that must then fail. Keep `old` as short as possible. It must occur exactly
# once in `file`, and the mutated tree must compile; a test checks both.
mutations:

  # --- Transitions and intents.

  - name: status-conflict-overwritten
    protects: [I1, W1]
    mechanism: a WorkItem status update uses the resourceVersion that was read
    change: a conflicting status update is retried with the latest resourceVersion and overwrites the other write
    file: controllers/workitem/commit.go
    old: |-
      if err := p.Client.Status().Update(ctx, item); err != nil {
      		p.rejectedWrites.Report(p.Events, before, err)
      		return err
      	}
    new: |-
      err := p.Client.Status().Update(ctx, item)
      	if apierrors.IsConflict(err) {
      		live := &v1alpha1.WorkItem{}
      		if err := p.API.Get(ctx, client.ObjectKeyFromObject(item), live); err != nil {
      			return err
      		}
      		item.ResourceVersion = live.ResourceVersion
      		item.Status = plan.Status
      		err = p.Client.Status().Update(ctx, item)
      	}
      	if err != nil {
      		return err
      	}
    package: ./test/integration/delivery
    tests: ^TestI1_ConcurrentReconcilesCommitOneTransition$

  - name: plain-404-ignored
    protects: [I9, W2]
    mechanism: the creation of an outbox is retried after a 404
    change: a 404 counts as the deletion of the namespace, so the intent gets no outbox
    file: controllers/workitem/commit.go
    old: 'return fmt.Errorf("creating outbox %s: %w", key.Name, err)'
    new: return client.IgnoreNotFound(err)
    package: ./controllers/workitem
    tests: ^TestOutboxCreationIsRetriedAfterAPlain404$

  - name: intents-in-a-second-write
    protects: [I2, W2]
    mechanism: a transition and its intents are committed in one status update
    change: the phase is written first and the intents in a second update
    file: controllers/workitem/reconciler.go
    old: |-
      if err := p.commitStatus(ctx, plan); err != nil {
    new: |-
      half := plan
      			half.Status.Notifications = p.item.Status.Notifications
      			if err := p.commitStatus(ctx, half); err != nil {
      				return ctrl.Result{}, err
      			}
      			if err := p.commitStatus(ctx, plan); err != nil {
    package: ./test/integration/delivery
    tests: ^TestI2_TheTransitionCommitsWithItsIntents$

  - name: outbox-recreated-from-stale-item
    protects: [I9, I10]
    mechanism: a missing outbox is created only from the live WorkItem
    change: the controller creates a missing outbox from the cached WorkItem
    file: controllers/workitem/commit.go
    old: if p.committed {
    new: if p.item != nil {
    package: ./test/integration/delivery
    tests: ^TestI10_StaleItemDoesNotRecreateAReportedOutbox$

  - name: stale-outbox-reopens-intent
    protects: [I9, I10]
    mechanism: a finished intent is reopened only after its outbox is read from the API server
    change: a stale cached outbox reopens a finished intent
    file: controllers/workitem/facts.go
    old: lifecycle.IsReopened(in, cached)
    new: lifecycle.IsReopened(in, nil)
    package: ./test/integration/delivery
    tests: ^TestI9_StaleOutboxDoesNotReopenAReportedNotification$

  - name: every-reconcile-writes
    protects: [I10]
    mechanism: the WorkItem status is updated only if it has changed
    change: a reconcile that schedules no requeue writes the status even if it is unchanged
    file: controllers/workitem/reconciler.go
    old: if plan.ShouldWrite {
    new: if plan.ShouldWrite || p.requeueAt.IsZero() {
    package: ./test/integration/delivery
    tests: ^TestI10_SecondReconcileSendsAndWritesNothing$

  - name: every-reconcile-starts-occurrence
    protects: [I1, I10]
    mechanism: one occurrence starts each time the item becomes overdue
    change: every reconcile of an overdue item starts a new occurrence
    file: internal/rules/lifecycle/evaluate.go
    old: hasOngoingOccurrence := item.Status.Phase == v1alpha1.PhaseOverdue &&
    new: hasOngoingOccurrence := item.Status.Phase == "" &&
    package: ./internal/rules/lifecycle
    tests: ^TestI10_SecondEvaluationWritesNothing$

  - name: deadline-pause-restamped
    protects: [I10]
    mechanism: the start of a retry deadline pause is recorded once
    change: every reconcile of a blocked outbox resets excusedSince, which causes a write
    file: internal/rules/outbox/wait.go
    old: cmp.Or(st.ExcusedSince, apiutil.Timestamp(now))
    new: cmp.Or(apiutil.Timestamp(now))
    package: ./internal/rules/outbox
    tests: ^TestI10_WaitingIsRecordedOnce$

  - name: idle-provider-is-rewritten
    protects: [I10]
    mechanism: an unchanged provider status is neither written nor requeued
    change: every reconcile of a provider writes its status and enqueues it again
    file: controllers/provider/reconciler.go
    old: |-
      r.health.MarkWritten(provider, lastPause)
      		return nil
      	}
    new: |-
      r.health.MarkWritten(provider, lastPause)
      		r.health.Enqueue(provider)
      	}
    package: ./test/integration/delivery
    tests: ^TestIdleItemsCauseNoAPIRequests$

  # --- Notification identity and request content.

  - name: outbox-name-depends-on-time
    protects: [I3]
    mechanism: the outbox name is derived from its intent alone
    change: the outbox name also depends on the current time
    file: internal/rules/intent/identity.go
    old: sum := sha256.Sum256([]byte(id.Key()))
    new: sum := sha256.Sum256([]byte(id.Key() + time.Now().String()))
    package: ./internal/rules/intent
    tests: ^TestI3_NameAndKeyAreDerived$

  - name: outbox-owner-not-checked
    protects: [I3]
    mechanism: the owner reference of an outbox must match its workItemRef
    change: an outbox owned by another item matches the intent
    file: internal/rules/outbox/object.go
    old: owner.UID != ob.Spec.WorkItemRef.UID {
    new: owner.UID == "" {
    package: ./internal/rules/outbox
    tests: ^TestI3_MatchesIntent$

  - name: outbox-item-uid-not-checked
    protects: [I3]
    mechanism: an outbox must reference the UID of its item
    change: an outbox of another item with the same name matches the intent
    file: internal/rules/outbox/object.go
    old: ob.Spec.WorkItemRef.UID == item.UID &&
    new: ob.Spec.WorkItemRef.UID != "" &&
    package: ./internal/rules/outbox
    tests: ^TestI3_MatchesIntent$

  - name: outbox-key-not-checked
    protects: [I3]
    mechanism: an outbox must have the idempotency key of its intent
    change: an outbox with a different idempotency key matches the intent
    file: internal/rules/outbox/object.go
    old: ob.Spec.IdempotencyKey == notification.IdempotencyKey
    new: ob.Spec.IdempotencyKey != ""
    package: ./internal/rules/outbox
    tests: ^TestI3_MatchesIntent$

  - name: payload-digest-not-checked
    protects: [I3, I4]
    mechanism: the payload of an outbox must match its digest
    change: any non-empty payload digest is accepted
    file: internal/rules/outbox/object.go
    old: hashPayload(&ob.Spec.Payload) == ob.Spec.PayloadDigest
    new: ob.Spec.PayloadDigest != ""
    package: ./internal/rules/outbox
    tests: ^TestI3_MatchesIntent$

  - name: foreign-outbox-adopted
    protects: [I3]
    mechanism: a foreign outbox with the expected name is not adopted
    change: any outbox with the expected name is adopted for the intent
    file: controllers/workitem/facts.go
    old: if outbox.MatchesIntent(ob, p.item, in) {
    new: if outbox.MatchesIntent(ob, p.item, in) || ob.Name == in.OutboxName {
    package: ./test/integration/delivery
    tests: ^TestI3_ForeignOutboxIsReportedAndNeverSent$

  - name: outbox-without-an-intent
    protects: [I2]
    mechanism: an outbox is sent only if its item has a matching intent
    change: an outbox without an intent is sent
    file: internal/rules/outbox/decide.go
    old: notification != nil && MatchesIntent(f.Outbox, f.Item, notification) {
    new: notification == nil || MatchesIntent(f.Outbox, f.Item, notification) {
    package: ./internal/rules/outbox
    tests: ^TestDecide$

  - name: body-rendered-for-each-attempt
    protects: [I4]
    mechanism: the body is rendered once, when the outbox is created
    change: each attempt appends the current title of the item to the body
    file: controllers/dispatcher/attempt.go
    old: 'r.signBody(f.Outbox),'
    new: 'append(r.signBody(f.Outbox), f.Item.Spec.Title...),'
    package: ./test/integration/delivery
    tests: ^TestEveryAttemptSendsTheSameBytes$

  - name: outbox-spec-is-mutable
    protects: [I4]
    mechanism: CRD validation makes the outbox spec immutable
    change: the outbox spec can be updated
    file: config/crd/bases/workitem.dev_notificationoutboxes.yaml
    old: 'rule: self == oldSelf'
    new: 'rule: self == self || self == oldSelf'
    package: ./test/integration/api
    tests: ^TestI4_OutboxSpecIsImmutable$

  - name: new-key-per-attempt
    protects: [I4, W4]
    mechanism: every attempt uses the same idempotency key
    change: each attempt uses a different idempotency key
    file: controllers/dispatcher/attempt.go
    old: f.Outbox.Spec.IdempotencyKey,
    new: fmt.Sprintf("%s-%d", f.Outbox.Spec.IdempotencyKey, start.Number),
    package: ./test/integration/delivery
    tests: ^TestW4_LostResponseIsRetriedWithTheSameKey$/^IETF$

  - name: replay-with-a-new-key
    protects: [I4]
    mechanism: a manual replay keeps the idempotency key
    change: a manual replay uses a new idempotency key
    file: controllers/dispatcher/attempt.go
    old: f.Outbox.Spec.IdempotencyKey,
    new: |-
      func() string {
      				if f.Outbox.Status.Decision != nil {
      					return f.Outbox.Spec.IdempotencyKey + "-again"
      				}
      				return f.Outbox.Spec.IdempotencyKey
      			}(),
    package: ./test/integration/delivery
    tests: ^TestReplayAfterAnEffectIsDeduplicatedByTheReceiver$

  - name: ietf-key-not-quoted
    protects: [I4, W4]
    mechanism: the IETF dialect quotes the idempotency key
    change: the IETF dialect sends the idempotency key unquoted
    file: internal/notify/provider/webhook/sender.go
    old: if s.dialect == IETF {
    new: if s.dialect == "" {
    package: ./internal/notify/provider/webhook
    tests: ^TestHeaders$

  # --- Claims.

  - name: no-claim
    protects: [I5, W3]
    mechanism: a request is sent only after the Lease is created
    change: no Lease is created, and every replica assumes that it holds the claim
    file: controllers/dispatcher/lease.go
    old: err := c.client.Create(ctx, lease)
    new: var err error
    package: ./test/integration/delivery
    tests: ^TestI12_ADefiniteRejectionIsRetriedByItsHolderAtOnce$

  - name: existing-lease-treated-as-acquired
    protects: [I5, W3]
    mechanism: only the replica that creates the Lease holds the claim
    change: a replica holds the claim even if the Lease already exists
    file: controllers/dispatcher/lease.go
    old: |-
      metrics.RecordClaim("lost")
      		c.tracker.update(
    new: |-
      if start.After(now.Add(-1)) {
      			return h, nil
      		}
      		c.tracker.update(
    package: ./controllers/dispatcher
    tests: ^TestI5_ExistingLeaseIsNotAcquired$

  - name: takeover-reads-the-cache
    protects: [I5]
    mechanism: after a takeover the outbox is read from the API server
    change: after a takeover the cached outbox is used
    file: controllers/dispatcher/attempt.go
    old: if !held.created {
    new: if !held.created && false {
    package: ./test/integration/delivery
    tests: ^TestI5_StaleOutboxCacheCausesNoDelivery$

  - name: cache-trusted-too-long
    protects: [I5]
    mechanism: the outbox cache is trusted for only 2 seconds after its last event
    change: the outbox cache is trusted for 150 seconds after its last event
    file: controllers/dispatcher/tracker.go
    old: const trustCacheFor = 2 * time.Second
    new: const trustCacheFor = 150 * time.Second
    package: ./test/integration/delivery
    tests: ^TestI5_DeletedOutboxInAStaleCacheCausesNoDelivery$

  - name: cache-trusted-indefinitely
    protects: [I5]
    mechanism: an outbox cache without a recent event is not trusted
    change: the outbox cache is trusted indefinitely after its first event
    file: controllers/dispatcher/tracker.go
    old: return max(monotonicAge, wallAge) < trustCacheFor
    new: |-
      _ = wallAge
      	return monotonicAge >= 0
    package: ./controllers/dispatcher
    tests: ^TestI5_StaleCacheIsNotTrusted$

  - name: expiry-uses-renew-time
    protects: [I7]
    mechanism: a claim expires once its Lease has been observed unchanged for its duration
    change: expiry is computed from renewTime, which depends on the clock of the holder
    file: internal/rules/claim/claim.go
    old: unchangedFor := f.Now.Sub(f.ObservedAt)
    new: |-
      since := f.ObservedAt
      	if t := f.Lease.Spec.RenewTime; t != nil {
      		since = t.Time
      	}
      	unchangedFor := f.Now.Sub(since)
    package: ./internal/rules/claim
    tests: ^TestDecide$

  - name: no-renewal
    protects: [I6, W3]
    mechanism: a claim is renewed while its request is in flight
    change: a claim is not renewed during its request
    file: controllers/dispatcher/job.go
    old: err := r.claims.renew(bounded, j.held, j.outbox)
    new: err := bounded.Err()
    package: ./test/integration/delivery
    tests: ^TestW5_SIGTERMLetsARequestFinishWithinTheGracePeriod$

  - name: no-cancellation
    protects: [I6]
    mechanism: a request is cancelled before its claim expires if renewal fails
    change: a request continues after its claim has expired
    file: controllers/dispatcher/job.go
    old: |-
      cancel(errClaimLost)
      			return
    new: |-
      return
    package: ./test/integration/delivery
    tests: ^TestRequestEndsBeforeAnUnrenewableClaimExpires$/^renewals_fail$

  - name: no-margin
    protects: [I6]
    mechanism: a holder stops a fifth of the Lease duration before its claim expires
    change: a holder uses its claim until it expires
    file: internal/rules/claim/term.go
    old: t.Duration / 5
    new: t.Duration * 0
    package: ./internal/rules/claim
    tests: ^TestTerm$

  - name: lease-owner-uid-not-checked
    protects: [I7]
    mechanism: the Lease of an earlier outbox with the same name is not a claim on the current one
    change: the owner UID of a Lease is not compared with the outbox UID
    file: internal/rules/claim/claim.go
    old: ref.UID == outbox {
    new: ref.UID != "" && outbox != "" {
    package: ./internal/rules/claim
    tests: ^TestHeldBy$

  - name: identity-reused-after-restart
    protects: [I5, W5]
    mechanism: a process gets a unique identity at each start
    change: a process that restarts on the same host reuses its identity
    file: cmd/manager/main.go
    old: uuid.NewString()
    new: uuid.Nil.String()
    package: ./test/integration/delivery
    tests: ^TestRestartOnTheSameHostGetsANewIdentity$

  - name: own-lease-not-recognized
    protects: [I8, I9]
    mechanism: a process recognizes its own Lease after the create response was lost
    change: a process counts its own Lease as a lost attempt even if it sent no request
    file: controllers/dispatcher/lease.go
    old: if claim.IsHeldBy(lease, c.self, ob.UID) && !own.hasSent {
    new: if claim.IsHeldBy(lease, c.self, ob.UID) && own.hasSent {
    package: ./test/integration/delivery
    tests: ^TestI9_LostResponseToAnyWriteCausesNoLossOrDuplicate$/^claim_

  # --- Delivery attempts.

  - name: attempt-not-counted
    protects: [I8]
    mechanism: a retry is recorded in the outbox before its request is sent
    change: a retry is recorded only with its outcome
    file: controllers/dispatcher/attempt.go
    old: updated, err := r.updateStatus(ctx, f.Outbox, st)
    new: updated, err := f.Outbox.DeepCopy(), ctx.Err(); updated.Status = st
    package: ./test/integration/delivery
    tests: ^TestI8_CrashDuringARequestCountsAsAnAttempt$

  - name: unsent-attempt-not-recorded
    protects: [I8, W5]
    mechanism: an unsent attempt is recorded in the outbox before its claim is handed over
    change: the claim is handed over without that record, so the next holder counts a lost attempt
    file: controllers/dispatcher/lease.go
    old: if err := r.recordUnsentAttempt(ctx, ob, start); err != nil {
    new: if start.Number == 0 {
    package: ./controllers/dispatcher
    tests: ^TestI8_ClaimWithoutARequestIsNotALostAttempt$

  - name: waiting-counts-as-attempt
    protects: [I8]
    mechanism: waiting for a limiter slot or an open circuit breaker does not count as an attempt
    change: an attempt is counted when the limiter grants no slot
    file: controllers/dispatcher/attempt.go
    old: |-
      cause := outbox.CauseSlot
    new: |-
      counted := f.Outbox.Status
      		counted.Attempts++
      		if _, err := r.updateStatus(ctx, f.Outbox, counted); err != nil {
      			return nil, err
      		}
      		cause := outbox.CauseSlot
    package: ./test/integration/delivery
    tests: ^TestAnOpenBreakerUsesUpNoAttempts$

  - name: unused-slot-counts-as-success
    protects: [I8]
    mechanism: an unsent request does not affect the circuit breaker
    change: a slot released without a request counts as a success
    file: controllers/dispatcher/request.go
    old: req.slot.Cancel()
    new: 'r.observeResult(req, jobs[0], outcome.Result{Class: outcome.Accepted}, r.Clock.Now()); req.slot.Cancel()'
    package: ./controllers/dispatcher
    tests: ^TestUnusedSlotDoesNotAffectTheBreaker$

  - name: transport-retries
    protects: [I8, W4]
    mechanism: the HTTP transport sends one request per attempt
    change: the transport can resend the request automatically
    file: internal/notify/provider/httpcall/client.go
    old: |-
      ContentLength: int64(len(r.Body)),
    new: |-
      ContentLength: int64(len(r.Body)),
      		GetBody:       func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(r.Body)), nil },
    package: ./internal/notify/provider/httpcall
    tests: ^TestNoRetryOnReusedConnection$

  - name: redirects-followed
    protects: [I12]
    mechanism: redirects are not followed
    change: a redirect causes a second request to another URL
    file: internal/notify/provider/httpcall/client.go
    old: c.transport.RoundTrip(req)
    new: '(&http.Client{Transport: c.transport}).Do(req)'
    package: ./internal/notify/provider/webhook
    tests: ^TestSenderConformance$

  - name: secrets-in-messages
    protects: [I9]
    mechanism: secrets are redacted from recorded and logged messages
    change: secrets echoed in a response are recorded unredacted
    file: internal/notify/delivery/redactor.go
    old: return bound(r.redact(text))
    new: return bound(text)
    package: ./internal/notify/delivery
    tests: ^TestRedactor

  # --- Outcomes, retries and garbage collection.

  - name: outcome-write-not-fenced
    protects: [I6]
    mechanism: an outcome is written with the outbox resourceVersion that the holder last read
    change: an outcome is written with the latest resourceVersion and overwrites newer status
    file: controllers/dispatcher/request.go
    old: |-
      updated, err := r.updateStatus(ctx, base, st)
    new: |-
      live := &v1alpha1.NotificationOutbox{}
      	if err := r.API.Get(ctx, client.ObjectKeyFromObject(base), live); err != nil {
      		return base, nil
      	}
      	updated, err := r.updateStatus(ctx, live, st)
    package: ./test/integration/delivery
    tests: ^TestI6_LateSuccessOfAFencedHolderChangesNothing$

  - name: late-outcome-recorded
    protects: [I6]
    mechanism: the outcome of a fenced attempt is discarded
    change: a late outcome is recorded after another replica has taken over the outbox
    file: internal/rules/outbox/attempt.go
    old: |-
      ob.Status.Attempts == 0 {
      		return StillRunning
      	}
      	return TooLate
    new: |-
      ob.Status.Attempts == 0 {
      		return StillRunning
      	}
      	return StillRunning
    package: ./internal/rules/outbox
    tests: ^TestI6_StateOfAttempt$

  - name: early-release
    protects: [I12]
    mechanism: a claim is not released after an ambiguous outcome
    change: the Lease is deleted as soon as an ambiguous outcome is recorded
    file: controllers/dispatcher/request.go
    old: |-
      if err == nil {
      		r.reportOutcome(j, updated, res)
    new: |-
      if err == nil {
      		if res.Class == outcome.Ambiguous {
      			_ = r.Client.Delete(ctx, j.held.lease)
      		}
      		r.reportOutcome(j, updated, res)
    package: ./test/integration/delivery
    tests: ^TestI12_AmbiguousOutcomeIsNotRetriedBeforeTheClaimExpires$/^500$

  - name: retry-before-claim-expires
    protects: [I12]
    mechanism: after an ambiguous outcome the next attempt waits for the claim to expire
    change: the next attempt waits only for the backoff
    file: internal/rules/outbox/retry.go
    old: if res.Class == outcome.Ambiguous && at.Before(claimEnds) {
    new: if res.Class == outcome.Accepted && at.Before(claimEnds) {
    package: ./internal/rules/outbox
    tests: ^TestI12_AmbiguousWaitsForTheClaim$

  - name: shutdown-releases-claim
    protects: [I12, W5]
    mechanism: graceful shutdown keeps the claims of the requests that it cancels
    change: shutdown deletes the Leases of the requests that it cancels
    file: controllers/dispatcher/request.go
    old: |-
      r.recordOutcome(context.WithoutCancel(ctx), j, recorded, now)
    new: |-
      r.recordOutcome(context.WithoutCancel(ctx), j, recorded, now)
      	if context.Cause(ctx) == errStopping {
      		_ = r.Client.Delete(context.WithoutCancel(ctx), j.held.lease)
      	}
    package: ./test/integration/delivery
    tests: ^TestSIGTERMDuringARequestKeepsTheClaimAndIsAmbiguous$

  - name: shutdown-hands-over-ambiguous-claim
    protects: [I12, W5]
    mechanism: graceful shutdown hands over a claim only if none of its requests can still take effect
    change: shutdown hands over the claim on every unfinished outbox
    file: controllers/dispatcher/lease.go
    old: return cacheShowsLastRequest && r.getOwnRequests(ob).areSettled
    new: return cacheShowsLastRequest || true
    package: ./test/integration/delivery
    tests: ^TestSIGTERMDuringARequestKeepsTheClaimAndIsAmbiguous$

  - name: lost-response-is-rejection
    protects: [I12, W4]
    mechanism: a request without a response is Ambiguous
    change: a request that was sent but got no response is Rejected
    file: internal/rules/outcome/outcome.go
    old: 'return Result{Class: Ambiguous, Follow: FollowRetry, Reason: reason, Message: message}'
    new: 'return Result{Class: Rejected, Follow: FollowRetry, Reason: reason, Message: message}'
    package: ./internal/rules/outcome
    tests: ^TestResultsWithoutAResponse$

  - name: key-conflict-retried
    protects: [I12, W4]
    mechanism: a 422 response (idempotency key reused with a different body) is not retried
    change: a 422 response is retried
    file: internal/notify/provider/httpcall/status.go
    old: '422: {Class: outcome.Rejected, Follow: outcome.FollowDeadLetter,'
    new: '422: {Class: outcome.Rejected, Follow: outcome.FollowRetry,'
    package: ./internal/notify/provider/httpcall
    tests: ^TestFromStatus$

  - name: key-in-progress-rejected
    protects: [I12]
    mechanism: a 409 response (request with this idempotency key in progress) is Ambiguous
    change: a 409 response is a permanent rejection
    file: internal/notify/provider/httpcall/status.go
    old: '409: {Class: outcome.Ambiguous, Follow: outcome.FollowRetry,'
    new: '409: {Class: outcome.Rejected, Follow: outcome.FollowDeadLetter,'
    package: ./internal/notify/provider/httpcall
    tests: ^TestFromStatus$

  - name: hold-ignored
    protects: [I12]
    mechanism: with onAmbiguous set to Hold, an ambiguous outcome waits for a manual decision
    change: an ambiguous outcome is retried despite the Hold policy
    file: internal/rules/outbox/attempt.go
    old: 'case mayBeDuplicated && !res.IsComment && provider.Spec.OnAmbiguous == v1alpha1.AmbiguousHold:'
    new: 'case mayBeDuplicated && provider.Spec.OnAmbiguous == "":'
    package: ./internal/rules/outbox
    tests: ^TestRecordOutcome$

  - name: deduplication-window-never-expires
    protects: [I11]
    mechanism: EffectivelyOnce applies only within the deduplication window of the provider
    change: a Keyed provider remains EffectivelyOnce after the window expires
    file: internal/rules/outbox/guarantee.go
    old: ok && !now.Before(end) {
    new: ok && now.IsZero() && !now.Before(end) {
    package: ./internal/rules/outbox
    tests: ^TestI11_GuaranteeHoldsWithinTheWindow$

  - name: guarantee-from-attempt-start
    protects: [I11]
    mechanism: EffectivelyOnce requires a response within the deduplication window
    change: an outcome records the guarantee that applied when the attempt started
    file: internal/rules/outbox/attempt.go
    old: |-
      st.Guarantee = GuaranteeNow(&ob.Spec, &st, provider, now)
      	appendHistory(
    new: |-
      st.Guarantee = GuaranteeNow(&ob.Spec, &st, provider, start.At)
      	appendHistory(
    package: ./internal/rules/outbox
    tests: ^TestI11_ResponseAfterWindowIsNotEffectivelyOnce$

  - name: late-outbox-not-superseded
    protects: [I9]
    mechanism: an outbox of an earlier occurrence whose intent was already pruned is superseded
    change: an outbox created after its intent was pruned stays blocked indefinitely
    file: internal/rules/outbox/decide.go
    old: f.Outbox.Spec.Occurrence < f.Item.Status.Occurrence {
    new: f.Outbox.Spec.Occurrence < 0 {
    package: ./internal/rules/outbox
    tests: ^TestDecide$

  - name: no-deadline
    protects: [I9]
    mechanism: retries stop at the retry deadline
    change: a notification is retried indefinitely
    file: internal/rules/outbox/decide.go
    old: expires && !f.Now.Before(expiry) {
    new: expires && f.Now.IsZero() && !f.Now.Before(expiry) {
    package: ./internal/rules/outbox
    tests: ^TestDecide$

  - name: server-errors-cause-endless-copies
    protects: [I9]
    mechanism: after a day of server errors, a provider without idempotency keys gets one attempt a day
    change: a receiver that posts and then fails gets a copy every few minutes for a year
    file: internal/rules/outbox/retry.go
    old: delay = max(delay, longOutage)
    new: delay = max(delay, 0)
    package: ./internal/rules/outbox
    tests: ^TestDayOfServerErrorsIsRetriedDaily$

  - name: escalation-waits-for-a-daily-retry
    protects: [I9]
    mechanism: a newer notification does not wait for a daily retry
    change: an escalation is delayed by up to a day
    file: internal/rules/outbox/order.go
    old: '!isNewer && awaitsDailyRetry(f, ahead)'
    new: isNewer && awaitsDailyRetry(f, ahead)
    package: ./internal/rules/outbox
    tests: ^TestLaterNotificationDoesNotWaitForADailyRetry$

  - name: obsolete-event-after-an-outage
    protects: [I9]
    mechanism: a webhook event that has failed for a day is sent only while its occurrence lasts
    change: a webhook is told that an item is overdue long after the item was rescheduled
    file: internal/rules/outbox/decide.go
    old: '|| hasFailedForADay(&f.Outbox.Status)'
    new: '|| false'
    package: ./internal/rules/outbox
    tests: ^TestWebhookGetsNoObsoleteEventAfterADayOfFailures$

  - name: downtime-dead-letters
    protects: [I9, W5]
    mechanism: a retry that was due before the retry deadline is made, however late
    change: an outage of the operator dead-letters a notification without another attempt
    file: internal/rules/outbox/expiry.go
    old: '!hasStarted || hasRetryLeft(f.Outbox, deadline)'
    new: '!hasStarted'
    package: ./internal/rules/outbox
    tests: ^TestDowntimeDoesNotEndANotification$

  - name: outage-counts-towards-the-deadline
    protects: [I9]
    mechanism: the retry deadline is paused while no request can be sent to the provider
    change: paused time counts towards the retry deadline
    file: internal/rules/outbox/retry.go
    old: policy.Deadline.Duration + excused
    new: policy.Deadline.Duration + excused*0
    package: ./internal/rules/outbox
    tests: ^TestDeadlineExcludesPausedTime$

  - name: waiting-for-probe-writes-status
    protects: [I10]
    mechanism: an outbox that waits for a probe in flight keeps its retry deadline paused and writes nothing
    change: the retry deadline of each waiting outbox resumes during a probe, which causes a write
    file: controllers/dispatcher/attempt.go
    old: cause = outbox.CauseProbe
    new: cause = outbox.CauseSlot
    package: ./controllers/dispatcher
    tests: ^TestI10_WaitingForAProbeWritesNothing$

  - name: yielding-probe-writes-status
    protects: [I10]
    mechanism: an outbox that yields the probe of a paused provider to another outbox writes nothing
    change: the retry deadline of an outbox resumes when another is chosen as the probe, which causes a write
    file: controllers/dispatcher/reconciler.go
    old: outbox.WaitFor(outbox.CauseProbe,
    new: outbox.WaitFor(outbox.CauseSlot,
    package: ./test/integration/delivery
    tests: ^TestProvider_PauseDoesNotCountTowardsTheRetryDeadline$

  - name: retry-after-ignored
    protects: [I9]
    mechanism: the Retry-After header is honored
    change: the Retry-After delay is always zero
    file: internal/rules/ratelimit/adaptive.go
    old: return min(max(requested, 0), policy.MaxBackoff.Duration)
    new: return min(max(requested, 0), policy.MaxBackoff.Duration, 0)
    package: ./internal/rules/outbox
    tests: ^TestRetryAfterIsClamped$

  - name: completed-item-notifies
    protects: [I9]
    mechanism: a pending notification for a completed item is superseded
    change: a pending notification for a completed item is sent
    file: internal/rules/intent/evaluate.go
    old: |-
      case v1alpha1.StateCompleted:
      		return v1alpha1.ReasonWorkItemCompleted
    new: |-
      case v1alpha1.StateCompleted:
      		return ""
    package: ./internal/rules/outbox
    tests: ^TestDecide$

  - name: ended-deadline-notifies
    protects: [I9]
    mechanism: a pending notification is superseded when the next deadline begins
    change: an overdue notification is sent after a renewal
    file: internal/rules/intent/evaluate.go
    old: 'if f.IsReplayedEvent || !HasDeadlineEnded(f.Item, f.Deadline, in) {'
    new: 'if true {'
    package: ./internal/rules/lifecycle
    tests: ^TestEndedDeadlineSendsNoWaitingNotification$

  - name: deadlines-share-a-thread
    protects: [I13]
    mechanism: each deadline has its own thread
    change: next year's reminder joins last year's thread
    file: internal/rules/intent/thread.go
    old: ' && a.Deadline == b.Deadline'
    new: ''
    package: ./internal/rules/lifecycle
    tests: ^TestEachDeadlineHasItsOwnThread$

  - name: early-snooze-keeps-the-incident
    protects: [I14]
    mechanism: a snooze before the due time resolves the incident of a reminder
    change: the incident stays triggered during the snooze
    file: internal/rules/lifecycle/incident.go
    old: ' || inc.isWithdrawnBySnooze(f, d)'
    new: ''
    package: ./internal/rules/lifecycle
    tests: ^TestSnoozeBeforeTheDueTimeResolvesTheIncident$

  - name: snoozed-item-notifies
    protects: [I9]
    mechanism: snoozing an overdue item suppresses its notifications
    change: a snooze suppresses no notifications
    file: internal/rules/intent/item.go
    old: return item.Status.OccurrenceTime.Before(deadline.Of(item).SnoozeEnd)
    new: return item.Status.OccurrenceTime.Before(deadline.Of(item).SnoozeEnd) && false
    package: ./internal/rules/lifecycle
    tests: ^TestSnoozeSuppressesNotifications$

  - name: possibly-delivered-outbox-requeued
    protects: [I10]
    mechanism: a superseded outbox is requeued only if no attempt may have been delivered
    change: a superseded outbox is requeued even if it may have been delivered
    file: internal/rules/outbox/revive.go
    old: if apiutil.MayHaveArrived(f.Outbox) {
    new: if false {
    package: ./internal/rules/lifecycle
    tests: ^TestPossiblyDeliveredOutboxStaysSupersededBeforeItemReconciles$

  - name: collected-before-reported
    protects: [I9, I10]
    mechanism: an outbox is garbage collected only after the item status reports its result
    change: an outbox is deleted when its TTL expires, even if its result is unreported
    file: internal/rules/outbox/collect.go
    old: if f.Item != nil && !isReported(f.Item, f.Outbox) {
    new: if f.Item != nil && f.Now.IsZero() && !isReported(f.Item, f.Outbox) {
    package: ./internal/rules/outbox
    tests: ^TestDecide$

  - name: collected-when-reported
    protects: [I9, I10]
    mechanism: garbage collection waits for reconciles that read the item before the result was reported
    change: an outbox can be deleted as soon as its result is reported
    file: controllers/dispatcher/reconciler.go
    old: collectAfter = 2 * kube.ReconcileTimeout
    new: collectAfter = 0 * kube.ReconcileTimeout
    package: ./controllers/dispatcher
    tests: ^TestI10_CollectionWaitsUntilAllReplicasSawTheReport$

  - name: ttl-starts-at-response
    protects: [I10]
    mechanism: the TTL of an outbox starts when its result is written
    change: the TTL starts at the provider response, even if the result is written much later
    file: internal/rules/outbox/record.go
    old: |-
      if apiutil.IsFinished(&st) {
      		st.FinishedTime = apiutil.Timestamp(now)
    new: |-
      if apiutil.IsFinished(&st) && now.IsZero() {
      		st.FinishedTime = apiutil.Timestamp(now)
    package: ./internal/rules/outbox
    tests: ^TestI10_TTLStartsWhenResultIsRecorded$

  - name: lost-attempt-has-no-guarantee
    protects: [I11]
    mechanism: an outbox reports a guarantee from its first attempt, even if that attempt was lost
    change: an outbox that finishes after a lost attempt reports no guarantee
    file: internal/rules/outbox/record.go
    old: if st.Attempts > 0 && st.Guarantee == "" {
    new: if st.Attempts < 0 {
    package: ./internal/rules/outbox
    tests: ^TestI9_FinishRecordsReason$

  # --- Reminders, repeats, acknowledgements and Cleared notifications.

  - name: past-reminder-sent-after-reschedule
    protects: [I10]
    mechanism: after a due time change, reminders whose time has already passed are skipped
    change: a reminder whose time has already passed is sent immediately after a due time change
    file: internal/rules/lifecycle/reminders.go
    old: 'if moved.IsZero() || at.After(moved) {'
    new: 'if moved.IsZero() || !at.IsZero() {'
    package: ./internal/rules/lifecycle
    tests: ^TestReminder_NotRepeatedWhenDueTimeIsRestored$

  - name: postponement-drops-unsent-reminder
    protects: [I9]
    mechanism: a reminder that has not arrived is replaced when the due time moves later
    change: a later due time skips the passed reminder for every provider
    file: internal/rules/lifecycle/reminders.go
    old: 'return !isAwaitingReminder(item, d, provider)'
    new: 'return true'
    package: ./internal/rules/lifecycle
    tests: ^TestWaitingReminderIsSentForALaterTime$

  - name: restored-due-time-repeats-reminder
    protects: [I10]
    mechanism: a reminder stays in the status while its due time may be restored
    change: a reminder is pruned as soon as it no longer applies, and is sent again if its due time is restored
    file: internal/rules/lifecycle/prune.go
    old: noLongerApplies && canForgetReminder(
    new: noLongerApplies || canForgetReminder(
    package: ./internal/rules/lifecycle
    tests: ^TestReminder_NotRepeatedWhenDueTimeIsRestored$

  - name: reminder-key-without-due-time
    protects: [I3, I10]
    mechanism: the idempotency key of a reminder includes its due time
    change: reminders with the same lead time share a key across due times
    file: internal/rules/intent/identity.go
    old: strconv.FormatInt(due.Unix(), 10)
    new: strconv.FormatInt(due.Unix()*0, 10)
    package: ./internal/rules/lifecycle
    tests: ^TestReminder_NotRepeatedWhenDueTimeIsRestored$

  - name: key-without-detail
    protects: [I3]
    mechanism: each notification of a repeatable transition has its own idempotency key
    change: all notifications of a repeatable transition share one idempotency key
    file: internal/rules/intent/identity.go
    old: return string(id.Transition) + "-" + id.Detail
    new: return string(id.Transition)
    package: ./internal/rules/intent
    tests: ^TestI3_RemindersAndRepeatsHaveDistinctKeys$

  - name: outdated-reminders-not-superseded
    protects: [I10]
    mechanism: at most one reminder or repeat is pending for an unavailable provider
    change: all pending reminders and repeats are sent when the provider recovers
    file: internal/rules/intent/evaluate.go
    old: 'later.Phase != v1alpha1.NotificationSuperseded'
    new: 'later.Phase == ""'
    package: ./internal/rules/lifecycle
    tests: ^TestReminder_OnlyTheNewestWaits$

  - name: missed-repeats-not-combined
    protects: [I10]
    mechanism: missed repeats are combined into one
    change: each missed repeat is sent separately
    file: internal/rules/lifecycle/repeats.go
    old: |-
      !now.Before(nextMultiple(due, every, lastNotified))
    new: |-
      !now.Before(due.Add(time.Duration(intent.SequenceNumber(&item.Status.Notifications[len(item.Status.Notifications)-1])+1)*every))
    package: ./internal/rules/lifecycle
    tests: ^TestRepeated_MissedRepeatsAreCombined$

  - name: acknowledgement-of-any-occurrence
    protects: [I9]
    mechanism: an acknowledgement applies only to the overdue period of the occurrence that it specifies
    change: an acknowledgement also suppresses the notifications of later overdue periods
    file: internal/rules/lifecycle/acknowledgement.go
    old: if !intent.IsSameOverduePeriod(item, ack.Occurrence, occurrence) {
    new: if !intent.IsSameOverduePeriod(item, occurrence, occurrence) || (ack.Occurrence == 0 && occurrence > 0) {
    package: ./internal/rules/lifecycle
    tests: ^TestAcknowledgement_AppliesToItsOccurrenceAndPhase$

  - name: acknowledgement-of-any-phase
    protects: [I9]
    mechanism: an acknowledgement applies only to the phase in which the user acknowledged the item
    change: an acknowledgement made before the due time suppresses overdue notifications
    file: internal/rules/lifecycle/acknowledgement.go
    old: if cmp.Or(ack.Phase, d.AcknowledgedPhase) != d.Phase {
    new: if cmp.Or(ack.Phase, d.AcknowledgedPhase) == "" {
    package: ./internal/rules/lifecycle
    tests: ^TestAcknowledgement_AppliesToItsOccurrenceAndPhase$

  - name: acknowledgement-inherits-old-phase
    protects: [I9]
    mechanism: the acknowledged phase in the status is tied to one acknowledgement by its digest
    change: a new acknowledgement inherits the phase of one made before the due time and is ignored
    file: internal/rules/lifecycle/stored.go
    old: 'st.AcknowledgementDigest == "" || st.AcknowledgementDigest == hash'
    new: 'hash != ""'
    package: ./internal/rules/lifecycle
    tests: ^TestAcknowledgement_WithoutPhaseBindsToCurrentPhase$

  - name: escalation-ignores-acknowledgement
    protects: [I9]
    mechanism: a pending escalation is suppressed while the item is acknowledged
    change: a pending escalation is sent for an acknowledged item
    file: internal/rules/intent/evaluate.go
    old: 'f.IsAcknowledged && in.Occurrence == f.Item.Status.Occurrence'
    new: 'f.IsAcknowledged && in.Occurrence == 0'
    package: ./internal/rules/lifecycle
    tests: ^TestAcknowledgement_SuppressesPendingEscalation$

  - name: resolved-incident-is-acknowledged
    protects: [I10]
    mechanism: no Acknowledged notification is sent for a resolved incident
    change: an Acknowledged notification is sent for a resolved incident
    file: internal/rules/lifecycle/incident.go
    old: |-
      case inc.has(v1alpha1.TransitionCleared):
    new: |-
      case inc.has(""):
    package: ./internal/rules/lifecycle
    tests: ^TestAcknowledged_SentOncePerOpenIncident$

  - name: reminder-sent-after-cleared
    protects: [I9]
    mechanism: a reminder is not sent after its Cleared notification
    change: a cleared reminder is sent when its due time is restored, and its incident is never resolved
    file: internal/rules/intent/evaluate.go
    old: if isCleared {
    new: if isCleared && false {
    package: ./internal/rules/lifecycle
    tests: ^TestReminder_NotSentAfterItsCleared$

  - name: cleared-too-early
    protects: [I9]
    mechanism: a Cleared notification waits until its triggers have finished
    change: a Cleared notification can be sent before its trigger, which leaves the incident open
    file: internal/rules/lifecycle/followups.go
    old: "if !triggers.isFinished {\n\t\treturn true"
    new: "if !triggers.isFinished {\n\t\treturn false"
    package: ./internal/rules/lifecycle
    tests: ^TestCleared_WaitsForItsTrigger$

  - name: cleared-while-reminder-applies
    protects: [I9]
    mechanism: a superseded Cleared notification is requeued only when its reminder no longer applies
    change: the incident of a reminder that still applies is resolved as soon as it is triggered
    file: internal/rules/lifecycle/followups.go
    old: if slices.ContainsFunc(referenced, needsOtherState) {
    new: if slices.ContainsFunc(referenced, needsOtherState) && followUp.Phase == "" {
    package: ./internal/rules/lifecycle
    tests: ^TestReminder_RevivedWhenDueTimeIsRestored$

  - name: cleared-sequence-number-reused
    protects: [I3, I9]
    mechanism: each Cleared notification of an occurrence has its own sequence number
    change: a later Cleared notification reuses the key of the first, which leaves its incident open
    file: internal/rules/lifecycle/followups.go
    old: 'number = max(number, intent.SequenceNumber(other)+1)'
    new: 'number = max(number, 1)'
    package: ./internal/rules/lifecycle
    tests: ^TestCleared_SequenceContinuesIntoNextOccurrence$

  - name: pending-intent-pruned
    protects: [I9]
    mechanism: an intent is pruned from the status only after its result is reported
    change: an intent is pruned while its notification is pending
    file: internal/rules/lifecycle/prune.go
    old: if intent.IsPending(in.Phase) || committed.Phase != in.Phase {
    new: |-
      if committed != nil {
      		return true
      	}
      	if intent.IsPending(in.Phase) || committed.Phase != in.Phase {
    package: ./internal/rules/lifecycle
    tests: ^TestNotificationsStayBounded$

  # --- Recipients and rate limits.

  - name: partial-acceptance-is-sent
    protects: [I9]
    mechanism: an email is Sent only when every recipient has been accepted
    change: an email is Sent as soon as one recipient is accepted
    file: internal/rules/outbox/attempt.go
    old: if res.IsComplete() {
    new: if res.Class == outcome.Accepted {
    package: ./internal/rules/outbox
    tests: ^TestProgressSurvivesATakeoverAndEndsAsPartiallyDelivered$

  - name: reservation-is-not-awaited
    protects: [I9]
    mechanism: a replica sends only after the watch has delivered its rate limit reservation
    change: a replica does not wait for the watch and misses competing reservations
    file: internal/notify/flowcontrol/reservation.go
    old: l.sleep(ctx, watchTimeout, r.confirmed)
    new: l.sleep(ctx, 0, r.confirmed)
    package: ./internal/notify/flowcontrol
    tests: ^TestOnlyTheFirstOfTwoRacingReservationsIsGranted$

  # --- Grouped requests.

  - name: outbox-not-locked
    protects: [I5]
    mechanism: only one goroutine of a process claims an outbox at a time
    change: an outbox and its group can both use the process's claim
    file: controllers/dispatcher/workers.go
    old: return !wasLocked
    new: return !wasLocked || true
    package: ./controllers/dispatcher
    tests: ^TestI5_OutboxHasOneJobPerProcess$

  - name: member-listed-without-claim
    protects: [I5, W3]
    mechanism: the claim of each member is checked before a grouped request
    change: only the claim of the first member is checked
    file: controllers/dispatcher/request.go
    old: j.hasClaim(r.Clock.Now())
    new: jobs[0].hasClaim(r.Clock.Now())
    package: ./controllers/dispatcher
    tests: ^TestI5_MemberThatLostItsClaimIsNotListed$

  - name: group-outlives-a-claim
    protects: [I6]
    mechanism: a grouped request is cancelled if any member loses its claim
    change: a grouped request continues until all members have lost their claims
    file: controllers/dispatcher/request.go
    old: cancelOnLostClaims(ctx, jobs, 1)
    new: cancelOnLostClaims(ctx, jobs, len(jobs))
    package: ./controllers/dispatcher
    tests: ^TestI6_LostClaimOfOneMemberCancelsTheRequest$

  - name: outcome-on-one-member
    protects: [I9, I12]
    mechanism: each member records the outcome of a grouped request
    change: only the first member records the outcome
    file: controllers/dispatcher/request.go
    old: r.recordOutcome(context.WithoutCancel(ctx), j, recorded, now)
    new: if j == sent[0] { r.recordOutcome(context.WithoutCancel(ctx), j, recorded, now) }
    package: ./controllers/dispatcher
    tests: ^TestI12_EveryMemberRecordsTheOutcome$

  - name: group-response-recorded
    protects: [I4]
    mechanism: the response to a grouped request is neither stored nor logged
    change: each member stores the receiver's text, which may quote the answer links of the others
    file: controllers/dispatcher/group.go
    old: return outbox.GroupResult(send(ctx, req.sender, msg))
    new: raw := send(ctx, req.sender, msg); res := outbox.GroupResult(raw); res.Message = raw.Message; return res
    package: ./test/integration/delivery
    tests: ^TestGrouping_ResponsesAreNeitherStoredNorLogged$/^Slack

  - name: group-dead-lettered
    protects: [I9]
    mechanism: the members of a rejected group are retried
    change: a rejection of the content dead-letters all members
    file: internal/rules/outbox/group.go
    old: res.Follow = outcome.FollowRetry
    new: res.Follow = outcome.FollowDeadLetter
    package: ./internal/rules/outbox
    tests: ^TestGroupingAfterFailures$

  - name: rejected-group-regrouped
    protects: [I9]
    mechanism: the members of a rejected group are sent individually
    change: they form the same group again, until their retry deadline
    file: internal/rules/outbox/group.go
    old: |-
      attempt.Reason == outcome.ReasonGroupRefused || 
    new: ""
    package: ./internal/rules/outbox
    tests: ^TestGroupingAfterFailures$

  - name: partial-email-grouped
    protects: [I12]
    mechanism: a partly delivered email is resumed individually
    change: it is grouped again, so the recipients who have it get a duplicate
    file: internal/rules/outbox/group.go
    old: if HasPartialDelivery(&f.Outbox.Status) {
    new: if false {
    package: ./internal/rules/outbox
    tests: ^TestGroupingAfterFailures$

  - name: health-counts-members
    protects: [I9]
    mechanism: a grouped request counts once towards the provider's health
    change: it counts once per member, so one rejection pauses the provider
    file: controllers/dispatcher/request.go
    old: req.slot.Release(res)
    new: for _, j := range sent[1:] { r.observeResult(req, j, res, now) }; req.slot.Release(res)
    package: ./test/integration/delivery
    tests: ^TestGrouping_OneRejectionDoesNotPauseTheProvider$/^403,_shared$

  - name: message-id-from-one-key
    protects: [I9]
    mechanism: the key of a grouped message is derived from all its members
    change: the key is derived from the first member, so a mailbox may discard a different list
    file: controllers/dispatcher/group.go
    old: outbox.GroupID(keys)
    new: outbox.GroupID(keys[:1])
    package: ./test/integration/delivery
    tests: ^TestGrouping_DifferentListsHaveDifferentMessageIDs$

  # --- User actions, incidents and restores.

  - name: acknowledgement-ends-silently
    protects: [I13]
    mechanism: the end of an acknowledgement causes a notification
    change: an item stays silent after its acknowledgement has expired or was removed
    file: internal/rules/lifecycle/repeats.go
    old: 'fireRepeat(d, item, v1alpha1.RepeatAcknowledgementEnded, addSilencedTargets(d, item, providers, listAnswerable(d, item)))'
    new: 'fireRepeat(d, item, v1alpha1.RepeatAcknowledgementEnded, nil)'
    package: ./test/integration/delivery
    tests: ^TestI13_EndOfAnAcknowledgementNotifiesOnce$

  - name: action-silences-next-deadline
    protects: [I13]
    mechanism: an action lapses when its item gets another deadline
    change: an item that was cancelled or snoozed stays silent for next year's date
    file: internal/rules/deadline/moved.go
    old: state = v1alpha1.MovedActionLapsed
    new: state = v1alpha1.MovedActionHolding
    package: ./internal/cli/cmd/item
    tests: ^Test(Finishing|Silencing)_HoldsForItsDate$

  - name: acknowledgement-survives-reassignment
    protects: [I13]
    mechanism: a reassignment ends the acknowledgement
    change: the acknowledgement of the previous assignee silences the new one
    file: internal/rules/lifecycle/reassignment.go
    old: |-
      if !isReassigned(item) {
      		return ""
    new: |-
      if true {
      		return ""
    package: ./internal/rules/lifecycle
    tests: ^TestReassignment_EndsAcknowledgement$

  - name: given-up-step-ends-acknowledgement
    protects: [I13]
    mechanism: a deferred step that is not sent after all is replaced with a repeat
    change: an acknowledgement ends silently if the dispatcher is superseding its deferred step
    file: internal/rules/lifecycle/repeats.go
    old: 'case d.RepeatTime != nil:'
    new: 'case false:'
    package: ./internal/rules/lifecycle
    tests: ^TestAcknowledgementEnd_RepeatsIfTheDeferredStepIsGivenUp$

  - name: no-deletion-resolve
    protects: [I14]
    mechanism: each incident has a dormant outbox that resolves it after a deletion
    change: the incident of a deleted item stays open
    file: controllers/workitem/reconciler.go
    old: 'p.createDeletionResolves(ctx)'
    new: '_ = p.createDeletionResolves'
    package: ./test/integration/delivery
    tests: ^TestI14_ItemDeletedWhileNoManagerRanIsResolved$

  - name: deletion-resolve-overtakes-trigger
    protects: [I14]
    mechanism: a deletion resolve waits until any request about its item has ended
    change: the resolve is sent immediately, and a trigger in flight opens the incident again
    file: internal/rules/outbox/deletion.go
    old: 'return f.Now.Add(timeout + f.Provider.Spec.LeaseDuration.Duration)'
    new: 'return f.Now.Add(0 * timeout)'
    package: ./test/integration/delivery
    tests: ^TestDeletion_ResolvesOnlyTheIncidentsOfTheDeletedItem$

  - name: incident-resolved-before-its-replacement
    protects: [I14]
    mechanism: an acknowledged incident is resolved only after its replacement is sent
    change: an overdue item has no open incident while the replacement is pending
    file: internal/rules/lifecycle/incident.go
    old: if !inc.isSent {
    new: if false {
    package: ./internal/rules/lifecycle
    tests: ^TestRepeated_KeepsAcknowledgedIncidentUntilItsReplacementIsSent$

  - name: restore-repeats-sent-notifications
    protects: [I15]
    mechanism: only unfinished notifications get a new key in a restore
    change: every notification in the backup is sent again
    file: internal/rules/lifecycle/restore.go
    old: 'needsOutbox := intent.IsPending(in.Phase) ||'
    new: 'needsOutbox := in.Phase == v1alpha1.NotificationSent || intent.IsPending(in.Phase) ||'
    package: ./test/integration/delivery
    tests: ^TestI15_RestoredItemContinuesWhereTheBackupEnded$

  - name: restore-loses-acknowledgement
    protects: [I15]
    mechanism: an acknowledgement may name the UID that the item had before a restore
    change: a restored item is no longer acknowledged
    file: internal/rules/lifecycle/acknowledgement.go
    old: '!intent.HasUID(item, ack.UID)'
    new: 'ack.UID != item.UID'
    package: ./internal/rules/lifecycle
    tests: ^TestRestore_RepeatsNothingAndKeepsAcknowledgement$

  - name: restore-loses-pending-notifications
    protects: [I15]
    mechanism: unfinished notifications get a key with the new UID
    change: a notification that was pending in the backup never gets an outbox
    file: internal/rules/lifecycle/restore.go
    old: 'needsOutbox := intent.IsPending(in.Phase) ||'
    new: 'needsOutbox :='
    package: ./internal/rules/lifecycle
    tests: ^TestRestore_RekeysUnfinishedNotifications$

  - name: copy-adopts-incidents
    protects: [I15]
    mechanism: a restored item leaves the incidents to an original that still exists
    change: completing a copy resolves the incident of its original
    file: internal/rules/lifecycle/intents.go
    old: 'if f.IsCopy && intent.IsRestored(f.Item) {'
    new: 'if f.IsCopy && !intent.IsRestored(f.Item) {'
    package: ./internal/rules/lifecycle
    tests: ^TestCopy_FollowsUpOnNothingThatItsOriginalSent$

  - name: copy-trusts-partial-cache
    protects: [I15]
    mechanism: a manager that watches only some namespaces asks the API server for the original
    change: an original in another namespace is overlooked
    file: controllers/workitem/originals.go
    old: 'if len(p.WatchNamespaces) > 0 {'
    new: 'if len(p.WatchNamespaces) > 1 {'
    package: ./test/integration/delivery
    tests: ^TestI15_CopyLeavesTheIncidentOfItsOriginalAlone$

  - name: restore-not-awaited
    protects: [I15]
    mechanism: an item that a restore has created waits for its status
    change: the controller writes the first status, and notifies again
    file: controllers/workitem/reconciler.go
    old: 'p.now); wait > 0 {'
    new: 'p.now); wait < 0 {'
    package: ./test/integration/delivery
    tests: ^TestI15_MarkedItemWaitsForItsStatus$

  - name: restore-awaited-forever
    protects: [I9]
    mechanism: an item is requeued for the end of its wait for a restored status
    change: an item whose status never arrives does not notify
    file: controllers/workitem/reconciler.go
    old: 'return ctrl.Result{RequeueAfter: wait}, nil'
    new: 'return ctrl.Result{}, nil'
    package: ./test/integration/delivery
    tests: ^TestI9_MarkedItemNotifiesIfItsStatusNeverArrives$

  - name: restored-schedule-not-awaited
    protects: [I15]
    mechanism: a schedule that a restore has created waits for its status
    change: the controller writes the first status, and skips the due times since the backup
    file: controllers/schedule/reconciler.go
    old: 'r.Clock.Now()); wait > 0 {'
    new: 'r.Clock.Now()); wait < 0 {'
    package: ./test/integration/dates
    tests: ^TestSchedule_MarkedScheduleWaitsForItsStatus$

  # --- The demo, which must fail without the claim or the idempotency key.

  - name: demo-without-a-lease
    protects: [I5, W3]
    mechanism: a request is sent only after the Lease is created
    change: no Lease is created, and every replica assumes that it holds the claim
    file: controllers/dispatcher/lease.go
    old: 'err := c.client.Create(ctx, lease)'
    new: 'var err error'
    package: ./test/mutations
    tests: ^TestMakeDemo$

  - name: demo-lease-conflict-ignored
    protects: [I5, W3]
    mechanism: only the replica that creates the Lease holds the claim
    change: a replica holds the claim even if the Lease already exists
    file: controllers/dispatcher/lease.go
    old: 'err := c.client.Create(ctx, lease)'
    new: 'err := client.IgnoreAlreadyExists(c.client.Create(ctx, lease))'
    package: ./test/mutations
    tests: ^TestMakeDemo$

  - name: demo-claim-always-succeeds
    protects: [I5, W3]
    mechanism: a replica waits until the claim of another one expires
    change: a replica takes over a claim at once
    file: internal/rules/claim/claim.go
    old: 'left > 0 {'
    new: 'left > 0 && false {'
    package: ./test/mutations
    tests: ^TestMakeDemo$

  - name: demo-without-a-key
    protects: [I4, W4]
    mechanism: a webhook request carries the idempotency key
    change: the Idempotency-Key header is not sent
    file: internal/notify/provider/webhook/sender.go
    old: 'header.Set("Idempotency-Key", key)'
    new: '_ = key'
    package: ./test/mutations
    tests: ^TestMakeDemo$

  - name: demo-new-key-per-attempt
    protects: [I4, W4]
    mechanism: every attempt uses the same idempotency key
    change: each attempt uses a different idempotency key
    file: controllers/dispatcher/attempt.go
    old: f.Outbox.Spec.IdempotencyKey,
    new: fmt.Sprintf("%s-%d", f.Outbox.Spec.IdempotencyKey, start.Number),
    package: ./test/mutations
    tests: ^TestMakeDemo$

  # --- Leader election.

  - name: lost-leadership-exits-process
    protects: [I9]
    mechanism: a replica keeps running after it loses leadership
    change: the process exits when its first term as leader ends
    file: internal/kube/leaderelection/election.go
    old: |-
      wait.UntilWithContext(logr.NewContext(ctx, e.log), e.elector.Run, retryPeriod)
      	return nil
    new: |-
      e.elector.Run(logr.NewContext(ctx, e.log))
      	return wait.ErrorInterrupted(nil)
    package: ./test/integration/delivery
    tests: ^TestI9_ALostLeadershipLosesNoOutcome$

  - name: leader-waits-for-events
    protects: [I9]
    mechanism: a new leader enqueues every item
    change: a new leader reconciles only the items that change after its election
    file: internal/kube/leaderelection/controller.go
    old: if isLeader {
    new: if isLeader && ctx.Err() != nil {
    package: ./internal/kube/leaderelection
    tests: ^TestEachTermEnqueuesAllObjects$

  # --- Certificates.

  - name: private-key-cached
    protects: [Security]
    mechanism: only certificates reach the cache of a source with spec.certificates
    change: tls.crt is cached as it is, with a key that it contains
    file: controllers/source/certificates.go
    old: EncodeToString(filterData(data))
    new: EncodeToString(data)
    package: ./controllers/source
    tests: ^TestCacheHasOnlyCertificates$

  - name: secret-data-read-without-flag
    protects: [Security]
    mechanism: the planner reads TLS Secrets only with --read-tls-secrets
    change: the field of a source is enough
    file: controllers/source/reconciler.go
    old: '&& !r.CanReadTLSSecrets'
    new: '&& false'
    package: ./controllers/source
    tests: ^TestSecretDataIsReadOnlyWithTheFlag$

  # --- Tickets.

  - name: ticket-creation-unordered
    protects: [I12]
    mechanism: one notification at a time may create the ticket of a deadline
    change: the ordinary order applies before the ticket exists
    file: internal/rules/outbox/order.go
    old: 'FindTicket(f) == "" {'
    new: 'FindTicket(f) == "never" {'
    package: ./internal/rules/outbox
    tests: ^TestOneNotificationAtATimeMayCreateTheTicket$

  - name: ticket-at-old-url
    protects: [I12]
    mechanism: a receipt counts only at the URL that issued it
    change: the creation at a new URL is taken for an update
    file: internal/rules/outbox/ticket.go
    old: 'f.CanUpdate(receipt))'
    new: 'true)'
    package: ./internal/rules/outbox
    tests: ^TestReceiptFromAnotherURLIsIgnored$

  - name: ticket-closing-superseded
    protects: [I9]
    mechanism: the notifications of different deadlines do not replace each other in a tracker
    change: the next deadline's ticket supersedes the closing of the last one
    file: internal/rules/outbox/order.go
    old: isOtherTicket := HasTicket(ob) &&
    new: isOtherTicket := !HasTicket(ob) &&
    package: ./internal/rules/outbox
    tests: ^TestNextDeadlineDoesNotReplaceTheClosingOfATicket$

  - name: ticket-overwritten
    protects: [I9]
    mechanism: a replay or follow-up is superseded once a later notification has updated its ticket
    change: a retried snooze reopens a closed ticket
    file: internal/rules/outbox/ticket.go
    old: if s.hasWrittenTicket() ||
    new: if false ||
    package: ./internal/rules/outbox
    tests: ^TestRetriedFollowUpDoesNotUndoAnUpdateWhoseCommentFailed$

  - name: ticket-state-pruned
    protects: [I15]
    mechanism: pruning keeps the receipt and the state of a ticket across occurrences
    change: an item that becomes overdue again gets a second ticket
    file: internal/rules/lifecycle/prune.go
    old: append(replayable, t.findStateRecords()...)
    new: replayable
    package: ./internal/rules/lifecycle
    tests: ^TestProviderWithoutCommentsReopensTheSameTicket$

  - name: ticket-receipt-pruned
    protects: [I15]
    mechanism: pruning keeps the last intent that identifies a ticket
    change: that intent is pruned like any other
    file: internal/rules/lifecycle/prune.go
    old: |2-
       || (canContinue && inc.hasLastReceipt(later))
    new: |2-
       || (canContinue && false)
    package: ./internal/rules/lifecycle
    tests: ^TestPruningKeepsTheLastReceiptOfATicket$

  # --- After an outage.

  - name: replay-skips-the-checks
    protects: [I9]
    mechanism: a replay to a user is checked like a pending notification
    change: a replayed reminder is sent although a later notification has replaced it
    file: internal/rules/outbox/decide.go
    old: isEvent && isReplayed(f.Outbox)
    new: isReplayed(f.Outbox)
    package: ./internal/rules/outbox
    tests: ^TestReplayIsCheckedLikeAPendingNotification$

  - name: replayed-follow-up-is-false
    protects: [I9]
    mechanism: a replayed follow-up to a user is superseded once the item has contradicted it
    change: a user is told that a reopened item is completed
    file: internal/rules/outbox/contradiction.go
    old: listed != nil && !isContradicted(f.Item, listed)
    new: listed != nil
    package: ./internal/rules/outbox
    tests: ^TestReplayedFollowUpReachesAUserOnlyIfItIsStillTrue$

  - name: rejection-outlasts-a-pause
    protects: [I9]
    mechanism: the rejection of an assignee counts only for the attempt that follows at once
    change: the default recipient gets the owner's mail after a pause
    file: internal/rules/outbox/recipient.go
    old: apiutil.DeliveredCondition(st).Reason == outcome.ReasonRecipientRefused
    new: apiutil.LastAttemptReason(st) == outcome.ReasonRecipientRefused
    package: ./internal/rules/outbox
    tests: ^TestRejectionCountsOnlyForTheAttemptThatFollowsAtOnce$

  - name: stall-not-kept
    protects: [I10]
    mechanism: an item reports a waiting notification until that is delivered or ends
    change: a replica that has not observed the wait removes the problem
    file: internal/rules/lifecycle/undelivered.go
    old: if !isRaised && len(f.StalledProviders) == 0 {
    new: if len(f.StalledProviders) == 0 {
    package: ./internal/rules/lifecycle
    tests: ^TestStallYieldsToTransitionsAndLastsUntilItsNotificationEnds$

  # --- Due time changes.

  - name: next-year-keeps-the-deadline
    protects: [I14]
    mechanism: a manifest's date far ahead begins the next deadline
    change: it is a move, so the ticket and the thread stay open until next year
    file: internal/rules/deadline/change.go
    old: return d.Due.Sub(now) > MaxPostponement &&
    new: return false &&
    package: ./internal/rules/lifecycle
    tests: ^TestDueTimeChangesAreAsTheManualSays$

  - name: earlier-day-not-announced
    protects: [I9]
    mechanism: a move to an earlier day sends the passed reminder at once
    change: the owner's last message keeps the old, later date
    file: internal/rules/deadline/catchup.go
    old: if due.Before(datetime.StartOfDay(former.In(zone), zone)) {
    new: if false {
    package: ./internal/rules/lifecycle
    tests: ^TestDueTimeChangesAreAsTheManualSays$
