# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# The mechanisms of the delivery protocol, and for each the change that takes it out and the test that has to
# notice. `old` occurs exactly once in `file`, and is as short as it can be; the mutated tree compiles. A test
# checks both. The order is that of a delivery.
mutations:

  # --- The transition and its intents.

  - name: loser-overwrites
    protects: [I1, W1]
    mechanism: the status write of a WorkItem carries the version that was read
    change: who loses the race for a transition reads again and writes all the same
    file: controllers/workitem/commit.go
    old: |-
      if err := p.client.Status().Update(ctx, item); err != nil {
      		return err
      	}
    new: |-
      err := p.client.Status().Update(ctx, item)
      	if apierrors.IsConflict(err) {
      		live := &v1alpha1.WorkItem{}
      		if err := p.api.Get(ctx, client.ObjectKeyFromObject(item), live); err != nil {
      			return err
      		}
      		item.ResourceVersion = live.ResourceVersion
      		item.Status = plan.Status
      		err = p.client.Status().Update(ctx, item)
      	}
      	if err != nil {
      		return err
      	}
    package: ./test/integration/delivery
    tests: ^TestI1_ConcurrentReconcilesCommitOneTransition$

  - name: intents-in-a-second-write
    protects: [I2, W2]
    mechanism: the transition and its intents are one write
    change: the phase is written first, and the intents by a second write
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

  - name: repair-trusts-an-old-item
    protects: [I9, I10]
    mechanism: a missing outbox is made from the item that the API server has
    change: a pass makes a missing outbox from the cached item
    file: controllers/workitem/commit.go
    old: if p.committed {
    new: if p.item != nil {
    package: ./test/integration/delivery
    tests: ^TestI10_StaleItemDoesNotRecreateAReportedOutbox$

  - name: old-outbox-opens-the-intent-again
    protects: [I9, I10]
    mechanism: an end that was reported is not taken back because of a cached outbox
    change: what the cache shows of an outbox opens an intent again whose end was reported
    file: controllers/workitem/facts.go
    old: if !lifecycle.IsReopened(in, p.facts.Outboxes[in.OutboxName]) {
    new: if !lifecycle.IsReopened(in, nil) {
    package: ./test/integration/delivery
    tests: ^TestI9_StaleOutboxDoesNotReopenAReportedNotification$

  - name: every-pass-writes
    protects: [I10]
    mechanism: the status of a WorkItem is written only if it differs
    change: every pass over an item writes its status
    file: controllers/workitem/reconciler.go
    old: if plan.ShouldWrite {
    new: if plan.ShouldWrite || p.requeueAt.IsZero() {
    package: ./test/integration/delivery
    tests: ^TestI10_SecondReconcileSendsAndWritesNothing$

  - name: every-pass-is-an-occurrence
    protects: [I1, I10]
    mechanism: an occurrence begins once for each time the item becomes overdue
    change: an item that is overdue becomes overdue again with each pass
    file: internal/rules/lifecycle/evaluate.go
    old: if item.Status.Phase != v1alpha1.PhaseOverdue ||
    new: if item.Status.Phase != "" ||
    package: ./internal/rules/lifecycle
    tests: ^TestI10_SecondEvaluationWritesNothing$

  - name: what-holds-up-is-dated-anew
    protects: [I10]
    mechanism: what holds an outbox up is recorded once
    change: every look at a held up outbox excuses it anew, which is a write
    file: internal/rules/outbox/record.go
    old: 'case pausesDeadline(d.Reason) && st.ExcusedSince == nil:'
    new: 'case pausesDeadline(d.Reason):'
    package: ./internal/rules/outbox
    tests: ^TestI10_WaitingIsRecordedOnce$

  - name: idle-item-is-polled
    protects: [I10]
    mechanism: an idle provider is left alone
    change: every look at a provider writes its status and comes back a second later
    file: controllers/provider/reconciler.go
    old: |-
      r.pauses.MarkWritten(provider, learned)
      		return nil
      	}
    new: |-
      r.pauses.MarkWritten(provider, learned)
      		r.pauses.Enqueue(provider)
      	}
    package: ./test/integration/delivery
    tests: ^TestIdleItemsCauseNoAPIRequests$

  # --- The identity of a notification, and its request.

  - name: name-from-the-clock
    protects: [I3]
    mechanism: the name of an outbox follows from its intent
    change: the name of an outbox depends on the time too
    file: internal/rules/intent/identity.go
    old: sum := sha256.Sum256([]byte(id.Key()))
    new: sum := sha256.Sum256([]byte(id.Key() + time.Now().String()))
    package: ./internal/rules/intent
    tests: ^TestI3_NameAndKeyAreDerived$

  - name: squatter-of-another-owner
    protects: [I3]
    mechanism: the owner of an outbox is compared
    change: an outbox may be owned by another item
    file: internal/rules/outbox/object.go
    old: owner.UID == ob.Spec.WorkItemRef.UID &&
    new: owner.UID != "" &&
    package: ./internal/rules/outbox
    tests: ^TestI3_MatchesIntent$

  - name: squatter-of-another-uid
    protects: [I3]
    mechanism: the UID of the item is compared
    change: an outbox may be that of an item of the same name
    file: internal/rules/outbox/object.go
    old: ob.Spec.WorkItemRef.UID == item.UID &&
    new: ob.Spec.WorkItemRef.UID != "" &&
    package: ./internal/rules/outbox
    tests: ^TestI3_MatchesIntent$

  - name: squatter-with-another-key
    protects: [I3]
    mechanism: the key of an outbox is compared with that of the intent
    change: an outbox may have another key than its intent
    file: internal/rules/outbox/object.go
    old: ob.Spec.IdempotencyKey == in.IdempotencyKey
    new: ob.Spec.IdempotencyKey != ""
    package: ./internal/rules/outbox
    tests: ^TestI3_MatchesIntent$

  - name: squatter-with-other-bytes
    protects: [I3, I4]
    mechanism: the bytes of an outbox are compared with their digest
    change: the digest of an outbox is not looked at
    file: internal/rules/outbox/object.go
    old: apiutil.Digest(ob.Spec.Payload.Body) == ob.Spec.PayloadDigest
    new: ob.Spec.PayloadDigest != ""
    package: ./internal/rules/outbox
    tests: ^TestI3_MatchesIntent$

  - name: squatter-is-adopted
    protects: [I3]
    mechanism: an object that has the name of an outbox is told from the outbox
    change: whatever has the name is taken for the outbox of the intent
    file: controllers/workitem/facts.go
    old: if outbox.MatchesIntent(ob, p.item, in) {
    new: if outbox.MatchesIntent(ob, p.item, in) || ob.Name == in.OutboxName {
    package: ./test/integration/delivery
    tests: ^TestI3_ForeignOutboxIsReportedAndNeverSent$

  - name: outbox-without-an-intent
    protects: [I2]
    mechanism: an outbox is sent only if its item has an intent for it
    change: an outbox that nobody asked for is sent
    file: internal/rules/outbox/decide.go
    old: in != nil && MatchesIntent(f.Outbox, f.Item, in) {
    new: in == nil || MatchesIntent(f.Outbox, f.Item, in) {
    package: ./internal/rules/outbox
    tests: ^TestDecide$

  - name: body-rendered-for-each-attempt
    protects: [I4]
    mechanism: the body is rendered once, when the outbox is made
    change: the body of every attempt has something of the item as it is then
    file: controllers/dispatcher/attempt.go
    old: 'r.signBody(f.Outbox),'
    new: 'append(r.signBody(f.Outbox), f.Item.Spec.Title...),'
    package: ./test/integration/delivery
    tests: ^TestEveryAttemptSendsTheSameBytes$

  - name: spec-may-change
    protects: [I4]
    mechanism: admission refuses every change of the spec of an outbox
    change: the spec of an outbox may be changed
    file: config/crd/bases/workitem.dev_notificationoutboxes.yaml
    old: 'rule: self == oldSelf'
    new: 'rule: self == self || self == oldSelf'
    package: ./test/integration/api
    tests: ^TestI4_OutboxSpecIsImmutable$

  - name: key-of-the-attempt
    protects: [I4, W4]
    mechanism: the key is the same in every attempt
    change: every attempt has a key of its own
    file: controllers/dispatcher/attempt.go
    old: 'Key: f.Outbox.Spec.IdempotencyKey,'
    new: 'Key: fmt.Sprintf("%s-%d", f.Outbox.Spec.IdempotencyKey, start.Number),'
    package: ./test/integration/delivery
    tests: ^TestW4_LostResponseIsRetriedWithTheSameKey$/^IETF$

  - name: replay-with-a-new-key
    protects: [I4]
    mechanism: a replay keeps the key
    change: what a person asked to send again gets a new key
    file: controllers/dispatcher/attempt.go
    old: 'Key: f.Outbox.Spec.IdempotencyKey,'
    new: |-
      Key: func() string {
      				if f.Outbox.Status.Decision != nil {
      					return f.Outbox.Spec.IdempotencyKey + "-again"
      				}
      				return f.Outbox.Spec.IdempotencyKey
      			}(),
    package: ./test/integration/delivery
    tests: ^TestReplayAfterAnEffectIsDeduplicatedByTheReceiver$

  - name: bare-key-on-the-wire
    protects: [I4, W4]
    mechanism: the dialect IETF sends the key in quotes
    change: the key is sent as it is, whatever the dialect
    file: internal/notify/provider/webhook/sender.go
    old: if s.dialect == IETF {
    new: if s.dialect == "" {
    package: ./internal/notify/provider/webhook
    tests: ^TestHeaders$

  # --- The claim.

  - name: no-claim
    protects: [I5, W3]
    mechanism: a call is made only after the Lease was created
    change: no Lease is created, and everybody believes to hold the claim
    file: controllers/dispatcher/lease.go
    old: err := c.client.Create(ctx, lease)
    new: var err error
    package: ./test/integration/delivery
    tests: ^TestI12_ADefiniteRejectionIsRetriedByItsHolderAtOnce$

  - name: lost-claim-taken-for-won
    protects: [I5, W3]
    mechanism: of several that create the Lease, one holds the claim
    change: a Lease that exists already is taken for one that was created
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
    change: after a takeover the cached outbox is believed
    file: controllers/dispatcher/attempt.go
    old: return held.created && isUntouched(f.Outbox)
    new: return isUntouched(f.Outbox)
    package: ./test/integration/delivery
    tests: ^TestI5_StaleOutboxCacheCausesNoDelivery$

  - name: late-cache-is-trusted
    protects: [I5]
    mechanism: a cache that is late by more than a moment is not believed
    change: a cache of outboxes is trusted for minutes
    file: controllers/dispatcher/freshness.go
    old: const trustCacheFor = 2 * time.Second
    new: const trustCacheFor = 150 * time.Second
    package: ./test/integration/delivery
    tests: ^TestI5_DeletedOutboxInAStaleCacheCausesNoDelivery$

  - name: silent-cache-is-trusted
    protects: [I5]
    mechanism: a cache that has shown nothing for long is not believed
    change: a cache of outboxes is trusted for ever
    file: controllers/dispatcher/freshness.go
    old: return ok && max(now.Sub(at), now.Round(0).Sub(at.Round(0))) < trustCacheFor
    new: return ok && !now.Before(at)
    package: ./controllers/dispatcher
    tests: ^TestI5_StaleCacheIsNotTrusted$

  - name: expiry-compared
    protects: [I7]
    mechanism: a claim has run out when it was watched unchanged for its duration
    change: a claim has run out when its renewTime is old
    file: internal/rules/claim/claim.go
    old: if left := DurationOf(f.Lease, f.Duration) - f.Now.Sub(f.ObservedAt); left > 0 {
    new: |-
      since := f.ObservedAt
      	if t := f.Lease.Spec.RenewTime; t != nil {
      		since = t.Time
      	}
      	if left := DurationOf(f.Lease, f.Duration) - f.Now.Sub(since); left > 0 {
    package: ./internal/rules/claim
    tests: ^TestDecide$

  - name: no-renewal
    protects: [I6, W3]
    mechanism: a claim is renewed while its call is in flight
    change: no claim is ever renewed
    file: controllers/dispatcher/deliver.go
    old: err := r.claims.renew(bounded, j.held, j.outbox)
    new: err := bounded.Err()
    package: ./test/integration/delivery
    tests: ^TestW5_SIGTERMLetsARequestFinishWithinTheGracePeriod$

  - name: no-cancellation
    protects: [I6]
    mechanism: a call is cancelled before a claim runs out that cannot be renewed
    change: a call goes on although its claim has run out
    file: controllers/dispatcher/deliver.go
    old: |-
      cancel(errClaimLost)
      			return
    new: |-
      return
    package: ./test/integration/delivery
    tests: ^TestRequestEndsBeforeAnUnrenewableClaimExpires$/^renewals_fail$

  - name: no-margin
    protects: [I6]
    mechanism: a holder stops a fifth of the duration before its claim runs out
    change: a holder trusts its claim to the last moment
    file: internal/rules/claim/term.go
    old: t.Duration / 5
    new: t.Duration * 0
    package: ./internal/rules/claim
    tests: ^TestTerm$

  - name: claim-of-another-life
    protects: [I7]
    mechanism: a Lease of another outbox of the same name is no claim on this one
    change: the UID of a Lease's owner is not looked at
    file: internal/rules/claim/claim.go
    old: ref.UID == outbox {
    new: ref.UID != "" && outbox != "" {
    package: ./internal/rules/claim
    tests: ^TestHeldBy$

  - name: same-host-same-process
    protects: [I5, W5]
    mechanism: the identity of a process is unique per start
    change: a process that starts again on the same host has the same identity
    file: cmd/manager/main.go
    old: uuid.NewString()
    new: uuid.Nil.String()
    package: ./test/integration/delivery
    tests: ^TestRestartOnTheSameHostGetsANewIdentity$

  - name: own-claim-taken-for-anothers
    protects: [I8, I9]
    mechanism: a claim whose answer was lost is known to be one's own
    change: the own Lease without a call is taken for the attempt of another process
    file: controllers/dispatcher/lease.go
    old: if claim.IsHeldBy(lease, c.self, ob.UID) && !own.hasSent {
    new: if claim.IsHeldBy(lease, c.self, ob.UID) && own.hasSent {
    package: ./test/integration/delivery
    tests: ^TestI9_LostResponseToAnyWriteCausesNoLossOrDuplicate$/^claim_

  # --- The attempt.

  - name: attempt-not-counted
    protects: [I8]
    mechanism: a further attempt is written to the outbox before its call
    change: a further attempt is counted by its outcome only
    file: controllers/dispatcher/attempt.go
    old: updated, err := r.updateStatus(ctx, f.Outbox, st)
    new: updated, err := f.Outbox.DeepCopy(), ctx.Err(); updated.Status = st
    package: ./test/integration/delivery
    tests: ^TestI8_CrashDuringARequestCountsAsAnAttempt$

  - name: claim-without-a-call-unsaid
    protects: [I8, W5]
    mechanism: before a claim is handed over of which no call came, the outbox says so
    change: it is handed over as it is, and the next holder counts a lost attempt
    file: controllers/dispatcher/lease.go
    old: ok && r.recordUnsentAttempt(ctx, ob, start) != nil {
    new: ok && start.Number == 0 {
    package: ./controllers/dispatcher
    tests: ^TestI8_ClaimWithoutARequestIsNotALostAttempt$

  - name: slot-counts-as-attempt
    protects: [I8]
    mechanism: what gets no slot, or meets an open breaker, is no attempt
    change: an attempt is counted although no call could be made
    file: controllers/dispatcher/attempt.go
    old: |-
      if slot == nil {
      		d := outbox.WaitUntil
    new: |-
      if slot == nil {
      		counted := f.Outbox.Status
      		counted.Attempts++
      		if _, err := r.updateStatus(ctx, f.Outbox, counted); err != nil {
      			return err
      		}
      		d := outbox.WaitUntil
    package: ./test/integration/delivery
    tests: ^TestAnOpenBreakerUsesUpNoAttempts$

  - name: unused-slot-is-a-verdict
    protects: [I8]
    mechanism: a call that was not made says nothing to the breaker
    change: a slot that was given back without a call counts as a success
    file: controllers/dispatcher/deliver.go
    old: j.slot.Cancel()
    new: 'r.observeResult(j, outcome.Result{Class: outcome.Accepted}, r.Clock.Now()); j.slot.Cancel()'
    package: ./controllers/dispatcher
    tests: ^TestUnusedSlotDoesNotAffectTheBreaker$

  - name: transport-repeats
    protects: [I8, W4]
    mechanism: the HTTP transport makes one request for one call
    change: the transport may send the body again by itself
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
    change: a redirect leads to a second request at another address
    file: internal/notify/provider/httpcall/client.go
    old: c.transport.RoundTrip(req)
    new: '(&http.Client{Transport: c.transport}).Do(req)'
    package: ./internal/notify/provider/webhook
    tests: ^TestSenderConformance$

  - name: secrets-in-messages
    protects: [I9]
    mechanism: secrets are taken out of everything that is recorded or logged
    change: an answer is recorded with the secrets that it repeats
    file: internal/notify/delivery/redactor.go
    old: return bound(r.redact(text))
    new: return bound(text)
    package: ./internal/notify/delivery
    tests: ^TestRedactor

  # --- What comes of it.

  - name: fence-passed
    protects: [I6]
    mechanism: an outcome is written with the version of the outbox that was read
    change: an outcome is written on top of whatever the outbox has become
    file: controllers/dispatcher/deliver.go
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
    mechanism: the outcome of an attempt that was overtaken is not recorded
    change: a late outcome is recorded whoever has the outbox now
    file: internal/rules/outbox/attempt.go
    old: |-
      return StillRunning
      	}
      	return TooLate
    new: |-
      return StillRunning
      	}
      	return StillRunning
    package: ./internal/rules/outbox
    tests: ^TestI6_StateOfAttempt$

  - name: early-release
    protects: [I12]
    mechanism: a claim is not given up after an ambiguous outcome
    change: the Lease is deleted once an ambiguous outcome is recorded
    file: controllers/dispatcher/deliver.go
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

  - name: sends-before-the-claim-runs-out
    protects: [I12]
    mechanism: after an ambiguous outcome the next attempt waits for the end of the claim
    change: the next attempt is due after the backoff alone
    file: internal/rules/outbox/retry.go
    old: if res.Class == outcome.Ambiguous && at.Before(claimEnds) {
    new: if res.Class == outcome.Accepted && at.Before(claimEnds) {
    package: ./internal/rules/outbox
    tests: ^TestI12_AmbiguousWaitsForTheClaim$

  - name: stop-releases-the-claim
    protects: [I12, W5]
    mechanism: an orderly stop does not give up the claims of calls that it cancels
    change: the Leases of calls that a stop cancels are deleted
    file: controllers/dispatcher/deliver.go
    old: |-
      r.recordOutcome(context.WithoutCancel(ctx), j, recorded, now)
    new: |-
      r.recordOutcome(context.WithoutCancel(ctx), j, recorded, now)
      	if context.Cause(ctx) == errStopping {
      		_ = r.Client.Delete(context.WithoutCancel(ctx), j.held.lease)
      	}
    package: ./test/integration/delivery
    tests: ^TestSIGTERMDuringARequestKeepsTheClaimAndIsAmbiguous$

  - name: stop-hands-over-what-is-in-doubt
    protects: [I12, W5]
    mechanism: an orderly stop hands a claim over only if no call under it may have had an effect
    change: it hands over every claim on an outbox that is not finished
    file: controllers/dispatcher/lease.go
    old: return !apiutil.IsFinished(&ob.Status) && r.tracker.get(ob).lastSentAttempt <= ob.Status.Attempts && r.getOwnRequests(ob).areSettled
    new: return !apiutil.IsFinished(&ob.Status)
    package: ./test/integration/delivery
    tests: ^TestSIGTERMDuringARequestKeepsTheClaimAndIsAmbiguous$

  - name: lost-answer-is-a-no
    protects: [I12, W4]
    mechanism: a call without an answer may have had its effect
    change: a call that was begun and not answered counts as rejected
    file: internal/rules/outcome/outcome.go
    old: 'return Result{Class: Ambiguous, Follow: FollowRetry, Reason: reason, Message: message}'
    new: 'return Result{Class: Rejected, Follow: FollowRetry, Reason: reason, Message: message}'
    package: ./internal/rules/outcome
    tests: ^TestResultsWithoutAResponse$

  - name: conflict-of-keys-retried
    protects: [I12, W4]
    mechanism: a key that is known with another body (422) is not tried again
    change: 422 is retried
    file: internal/notify/provider/httpcall/status.go
    old: '422: {Class: outcome.Rejected, Follow: outcome.FollowDeadLetter,'
    new: '422: {Class: outcome.Rejected, Follow: outcome.FollowRetry,'
    package: ./internal/notify/provider/httpcall
    tests: ^TestFromStatus$

  - name: key-in-progress-refused
    protects: [I12]
    mechanism: a key that is in progress (409) leaves the outcome open
    change: 409 is a refusal for good
    file: internal/notify/provider/httpcall/status.go
    old: '409: {Class: outcome.Ambiguous, Follow: outcome.FollowRetry,'
    new: '409: {Class: outcome.Rejected, Follow: outcome.FollowDeadLetter,'
    package: ./internal/notify/provider/httpcall
    tests: ^TestFromStatus$

  - name: hold-ignored
    protects: [I12]
    mechanism: with onAmbiguous Hold nothing is sent until a person decides
    change: an ambiguous outcome is retried whatever the policy
    file: internal/rules/outbox/attempt.go
    old: 'case res.Class == outcome.Ambiguous && provider.Spec.OnAmbiguous == v1alpha1.AmbiguousHold:'
    new: 'case res.Class == outcome.Ambiguous && provider.Spec.OnAmbiguous == "":'
    package: ./internal/rules/outbox
    tests: ^TestRecordOutcome$

  - name: window-without-end
    protects: [I11]
    mechanism: EffectivelyOnce ends with the window for which the provider keeps the key
    change: a Keyed provider is EffectivelyOnce for ever
    file: internal/rules/outbox/guarantee.go
    old: ok && !now.Before(end) {
    new: ok && now.IsZero() && !now.Before(end) {
    package: ./internal/rules/outbox
    tests: ^TestI11_GuaranteeHoldsWithinTheWindow$

  - name: guarantee-of-the-beginning
    protects: [I11]
    mechanism: only an answer within the window shows that the key was still known
    change: what is recorded with an outcome is the guarantee that held when the attempt was begun
    file: internal/rules/outbox/attempt.go
    old: |-
      st.Guarantee = GuaranteeNow(&st, provider, now)
      	appendHistory(
    new: |-
      st.Guarantee = GuaranteeNow(&st, provider, start.At)
      	appendHistory(
    package: ./internal/rules/outbox
    tests: ^TestI11_ResponseAfterWindowIsNotEffectivelyOnce$

  - name: made-too-late-stays
    protects: [I9]
    mechanism: an outbox that was made after its intent was reported and gone ends
    change: such an outbox is held up for ever
    file: internal/rules/outbox/decide.go
    old: f.Outbox.Spec.Occurrence < f.Item.Status.Occurrence {
    new: f.Outbox.Spec.Occurrence < 0 {
    package: ./internal/rules/outbox
    tests: ^TestDecide$

  - name: no-deadline
    protects: [I9]
    mechanism: retries end at the deadline
    change: a notification is retried for ever
    file: internal/rules/outbox/decide.go
    old: counting && !f.Now.Before(at) {
    new: counting && f.Now.IsZero() && !f.Now.Before(at) {
    package: ./internal/rules/outbox
    tests: ^TestDecide$

  - name: outage-counts-towards-the-deadline
    protects: [I9]
    mechanism: time in which the provider cannot be called does not count
    change: time that is excused counts towards the retry deadline
    file: internal/rules/outbox/retry.go
    old: policy.Deadline.Duration + excused
    new: policy.Deadline.Duration + excused*0
    package: ./internal/rules/outbox
    tests: ^TestDeadlineExcludesPausedTime$

  - name: waits-for-a-probe-in-writing
    protects: [I10]
    mechanism: who waits for another notification's probe goes on being excused, and writes nothing
    change: the time of each counts again while one probes
    file: controllers/dispatcher/attempt.go
    old: d.CountsTowardsDeadline = !admission.NeedsFix
    new: d.CountsTowardsDeadline = true
    package: ./controllers/dispatcher
    tests: ^TestI10_WaitingForAProbeWritesNothing$

  - name: leaves-the-probe-in-writing
    protects: [I10]
    mechanism: who leaves the probe of a parked provider to another notification writes nothing
    change: the time of each counts again once another one is chosen
    file: controllers/dispatcher/attempt.go
    old: "outbox.Decision{Action: outbox.Wait, At: f.Now.Add(wait)}"
    new: "outbox.Decision{Action: outbox.Wait, At: f.Now.Add(wait), CountsTowardsDeadline: true}"
    package: ./test/integration/delivery
    tests: ^TestProvider_PauseDoesNotCountTowardsTheRetryDeadline$

  - name: retry-after-ignored
    protects: [I9]
    mechanism: Retry-After is obeyed
    change: a provider's wish to be left alone is dropped
    file: internal/rules/ratelimit/adaptive.go
    old: return min(max(requested, 0), policy.MaxBackoff.Duration)
    new: return min(max(requested, 0), policy.MaxBackoff.Duration, 0)
    package: ./internal/rules/outbox
    tests: ^TestRetryAfterIsObeyedWithinReason$

  - name: completed-item-is-told-of
    protects: [I9]
    mechanism: a notification of an item that was completed is Superseded
    change: the notification of a completed item is sent
    file: internal/rules/intent/evaluate.go
    old: 'return v1alpha1.ReasonWorkItemCompleted'
    new: 'return ""'
    package: ./internal/rules/outbox
    tests: ^TestDecide$

  - name: snoozed-item-is-told-of
    protects: [I9]
    mechanism: nothing is said of an item that was put off after it had become overdue
    change: a snooze silences nothing
    file: internal/rules/intent/item.go
    old: return until != nil && began != nil && until.After(began.Time)
    new: return until != nil && began != nil && until.After(began.Time) && false
    package: ./internal/rules/lifecycle
    tests: ^TestSnoozeSuppressesNotifications$

  - name: tried-notification-comes-back
    protects: [I10]
    mechanism: what was superseded comes back only if no attempt may have arrived
    change: it comes back in any case
    file: internal/rules/outbox/revive.go
    old: st.Phase != v1alpha1.OutboxSuperseded || apiutil.MayHaveArrived(f.Outbox) || f.Item == nil
    new: st.Phase != v1alpha1.OutboxSuperseded || f.Item == nil
    package: ./internal/rules/lifecycle
    tests: ^TestPossiblyDeliveredOutboxStaysSupersededBeforeItemReconciles$

  - name: collected-before-reported
    protects: [I9, I10]
    mechanism: an outbox is collected only after its end was reported
    change: an outbox is collected when its time is up
    file: internal/rules/outbox/collect.go
    old: if f.Item != nil && !isReported(f.Item, f.Outbox) {
    new: if f.Item != nil && f.Now.IsZero() && !isReported(f.Item, f.Outbox) {
    package: ./internal/rules/outbox
    tests: ^TestDecide$

  - name: collected-when-reported
    protects: [I9, I10]
    mechanism: an outbox is collected when nobody can still act on an item from before the report
    change: an outbox is collected as soon as its end is reported
    file: controllers/dispatcher/reconciler.go
    old: collectAfter = 2 * kube.ReconcileTimeout
    new: collectAfter = 0 * kube.ReconcileTimeout
    package: ./controllers/dispatcher
    tests: ^TestI10_CollectionWaitsUntilAllReplicasSawTheReport$

  - name: kept-from-the-answer-on
    protects: [I10]
    mechanism: an outbox is kept from when its end can be seen
    change: the time to live begins with the provider's answer, however late that is recorded
    file: internal/rules/outbox/record.go
    old: |-
      if apiutil.IsFinished(&st) {
      		st.FinishedTime = apiutil.Timestamp(now)
    new: |-
      if apiutil.IsFinished(&st) && now.IsZero() {
      		st.FinishedTime = apiutil.Timestamp(now)
    package: ./internal/rules/outbox
    tests: ^TestI10_TTLStartsWhenResultIsRecorded$

  - name: lost-attempt-promises-nothing
    protects: [I11]
    mechanism: an outbox shows a guarantee from its first attempt on, also if that one was lost
    change: an outbox that ends after a lost attempt shows no guarantee
    file: internal/rules/outbox/record.go
    old: if st.Attempts > 0 && st.Guarantee == "" {
    new: if st.Attempts < 0 {
    package: ./internal/rules/outbox
    tests: ^TestI9_FinishRecordsReason$

  # --- What is said before the due time, again, and afterwards.

  - name: moved-date-is-announced-late
    protects: [I10]
    mechanism: when a due time was moved, reminders whose time lies behind are not sent
    change: they are sent at once
    file: internal/rules/lifecycle/reminders.go
    old: 'case d.ReminderStartTime != nil && !at.After(d.ReminderStartTime.Time):'
    new: 'case d.ReminderStartTime != nil && now.IsZero():'
    package: ./internal/rules/lifecycle
    tests: ^TestReminder_NotRepeatedWhenDueTimeIsRestored$

  - name: returning-date-is-announced-twice
    protects: [I10]
    mechanism: a reminder stays in the status as long as its due time may come back
    change: it leaves the status as soon as it does not hold
    file: internal/rules/lifecycle/prune.go
    old: 'i.desired == resolved && slices.ContainsFunc('
    new: 'i.desired == resolved || slices.ContainsFunc('
    package: ./internal/rules/lifecycle
    tests: ^TestReminder_NotRepeatedWhenDueTimeIsRestored$

  - name: reminder-of-any-date
    protects: [I3, I10]
    mechanism: a reminder belongs to its due time
    change: its key has the length alone
    file: internal/rules/intent/identity.go
    old: strconv.FormatInt(due.Unix(), 10)
    new: strconv.FormatInt(due.Unix()*0, 10)
    package: ./internal/rules/lifecycle
    tests: ^TestReminder_NotRepeatedWhenDueTimeIsRestored$

  - name: key-without-its-detail
    protects: [I3]
    mechanism: notifications of one transition that may come several times have a key each
    change: they have the same key
    file: internal/rules/intent/identity.go
    old: return string(id.Transition) + "-" + id.Detail
    new: return string(id.Transition)
    package: ./internal/rules/intent
    tests: ^TestI3_RemindersAndRepeatsHaveDistinctKeys$

  - name: all-reminders-wait
    protects: [I10]
    mechanism: at most one reminder or repetition waits for a provider that is away
    change: it hears them all when it is back
    file: internal/rules/intent/evaluate.go
    old: 'later.Phase != v1alpha1.NotificationSuperseded'
    new: 'later.Phase == ""'
    package: ./internal/rules/lifecycle
    tests: ^TestReminder_OnlyTheNewestWaits$

  - name: missed-repetitions-one-by-one
    protects: [I10]
    mechanism: missed repetitions are one
    change: each of them is sent
    file: internal/rules/lifecycle/repeats.go
    old: 'if now.Before(nextMultiple(due, every, since)) {'
    new: 'if now.Before(due.Add(time.Duration(number+1)*every)) || since.IsZero() {'
    package: ./internal/rules/lifecycle
    tests: ^TestRepeated_MissedRepeatsAreCombined$

  - name: acknowledgement-of-any-occurrence
    protects: [I9]
    mechanism: an acknowledgement holds in the occurrence that it names
    change: it holds in every occurrence, and nobody hears of the later ones
    file: internal/rules/lifecycle/acknowledgement.go
    old: '!intent.IsSameOverduePeriod(item, ack.Occurrence, occurrence) ||'
    new: '!intent.IsSameOverduePeriod(item, occurrence, occurrence) || (ack.Occurrence == 0 && occurrence > 0) ||'
    package: ./internal/rules/lifecycle
    tests: ^TestAcknowledgement_AppliesToItsOccurrenceAndPhase$

  - name: acknowledgement-of-any-phase
    protects: [I9]
    mechanism: an acknowledgement holds in the phase in which the person saw the item
    change: who has an item before it is due silences it when it is overdue
    file: internal/rules/lifecycle/acknowledgement.go
    old: if cmp.Or(ack.Phase, d.AcknowledgedPhase) != d.Phase {
    new: if cmp.Or(ack.Phase, d.AcknowledgedPhase) == "" {
    package: ./internal/rules/lifecycle
    tests: ^TestAcknowledgement_AppliesToItsOccurrenceAndPhase$

  - name: acknowledgement-takes-an-older-ones-phase
    protects: [I9]
    mechanism: the phase that the status keeps belongs to one acknowledgement
    change: whoever answers after somebody who had the item before it was due is ignored
    file: internal/rules/lifecycle/compat.go
    old: 'st.AcknowledgementDigest == "" || st.AcknowledgementDigest == digest'
    new: 'digest != ""'
    package: ./internal/rules/lifecycle
    tests: ^TestAcknowledgement_WithoutPhaseBindsToCurrentPhase$

  - name: step-ignores-the-acknowledgement
    protects: [I9]
    mechanism: a step that waits is not sent while somebody has the item
    change: it is sent all the same
    file: internal/rules/intent/evaluate.go
    old: 'f.IsAcknowledged && in.Occurrence == f.Item.Status.Occurrence'
    new: 'f.IsAcknowledged && in.Occurrence == 0'
    package: ./internal/rules/lifecycle
    tests: ^TestAcknowledgement_SuppressesPendingEscalation$

  - name: resolved-incident-is-acknowledged
    protects: [I10]
    mechanism: an acknowledgement leaves alone what is cleared
    change: it goes to incidents that are resolved
    file: internal/rules/lifecycle/incident.go
    old: 'case i.has(v1alpha1.TransitionCleared):'
    new: 'case i.has(""):'
    package: ./internal/rules/lifecycle
    tests: ^TestAcknowledged_SentOncePerOpenIncident$

  - name: sent-after-its-cleared
    protects: [I9]
    mechanism: a reminder that was cleared is not sent any more
    change: it is sent when its due time comes back, and nothing clears it again
    file: internal/rules/intent/evaluate.go
    old: 'case isCleared, !isReminderOfDueTime'
    new: 'case !isReminderOfDueTime'
    package: ./internal/rules/lifecycle
    tests: ^TestReminder_NotSentAfterItsCleared$

  - name: cleared-too-early
    protects: [I9]
    mechanism: a Cleared waits until what it clears has ended
    change: it may come first, and the incident stays open
    file: internal/rules/lifecycle/followups.go
    old: 'return !mayHaveArrived || !isFinished'
    new: 'return !mayHaveArrived && isFinished'
    package: ./internal/rules/lifecycle
    tests: ^TestCleared_WaitsForItsTrigger$

  - name: cleared-while-it-holds
    protects: [I9]
    mechanism: a reminder whose due time came back is cleared when that goes again
    change: its incident is resolved as soon as it is open
    file: internal/rules/lifecycle/followups.go
    old: 'case isDormant && mayHaveArrived && isDesired:'
    new: 'case isDormant && mayHaveArrived && (isDesired || in.Phase != ""):'
    package: ./internal/rules/lifecycle
    tests: ^TestReminder_RevivedWhenDueTimeIsRestored$

  - name: number-used-twice
    protects: [I3, I9]
    mechanism: each Cleared of an occurrence has a number of its own
    change: a later one has the key of the first, and its incident stays open
    file: internal/rules/lifecycle/followups.go
    old: 'number = max(number, intent.SequenceNumber(other)+1)'
    new: 'number = max(number, 1)'
    package: ./internal/rules/lifecycle
    tests: ^TestCleared_SequenceContinuesIntoNextOccurrence$

  - name: open-notification-is-forgotten
    protects: [I9]
    mechanism: an intent leaves the status only after its end was reported
    change: it leaves it while its notification waits
    file: internal/rules/lifecycle/prune.go
    old: '!isReported(f, in) || isNeeded[in]'
    new: 'isNeeded[in]'
    package: ./internal/rules/lifecycle
    tests: ^TestNotificationsStayBounded$

  # --- Recipients and rate limits.

  - name: partial-acceptance-is-sent
    protects: [I9]
    mechanism: an e-mail is Sent only when every recipient was accepted
    change: one accepted recipient is enough
    file: internal/rules/outbox/attempt.go
    old: 'case res.IsComplete():'
    new: 'case res.Class == outcome.Accepted:'
    package: ./internal/rules/outbox
    tests: ^TestProgressSurvivesATakeoverAndEndsAsPartiallyDelivered$

  - name: reservation-is-not-awaited
    protects: [I9]
    mechanism: a replica sends only after the watch has delivered its rate limit reservation
    change: it ignores reservations that it has not seen yet
    file: internal/notify/flowcontrol/reservation.go
    old: l.sleep(ctx, watchTimeout, r.confirmed)
    new: l.sleep(ctx, 0, r.confirmed)
    package: ./internal/notify/flowcontrol
    tests: ^TestOnlyTheFirstOfTwoRacingReservationsIsGranted$

  # --- Who commits on the schedule.

  - name: leadership-ends-the-process
    protects: [I9]
    mechanism: a replica that loses its leadership lives on
    change: the election ends with the first term, and the process with it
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
    mechanism: a replica that begins to lead looks at every item
    change: it looks at those that change from then on
    file: internal/kube/leaderelection/controller.go
    old: if isLeader {
    new: if isLeader && ctx.Err() != nil {
    package: ./internal/kube/leaderelection
    tests: ^TestEachTermEnqueuesAllObjects$
