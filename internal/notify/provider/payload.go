// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"cmp"
	"fmt"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/expression"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

const (
	// maxBodyBytes limits the body that an expression produces. It is the size that webhooks are advised to accept.
	maxBodyBytes = 20000
	// maxErrorLength limits expressionError, in characters.
	maxErrorLength = 1024
)

// CustomBodyType is a Type that lets users build the whole request body with an expression. For other types, users can
// customize only the message text, with spec.text or spec.headline.
type CustomBodyType interface {
	Type
	// Body returns the body expression, or "" if the type renders the body.
	Body(p *v1alpha1.NotificationProvider) string
	// BodyField returns the path of that expression in the provider, for error messages.
	BodyField() string
	// ContentType returns the media type of that body, or "" to derive it from the expression's value.
	ContentType(p *v1alpha1.NotificationProvider) string
}

// AnswerURLFilter is a Type that includes the answer link only for some providers.
type AnswerURLFilter interface {
	Type
	// ShouldIncludeAnswerURL reports whether the provider's payloads include the link.
	ShouldIncludeAnswerURL(p *v1alpha1.NotificationProvider) bool
}

// The spec fields that hold an expression for the message text.
const (
	fieldHeadline = "spec.headline"
	fieldText     = "spec.text"
)

// customization is a provider's compiled expression.
type customization struct {
	// field is the path of the field that holds the expression.
	field string
	// program is nil if the provider has no expression.
	program *expression.Program
	// isBody is true if the expression returns the whole request body.
	isBody bool
	// contentType is the configured media type of the body, if any.
	contentType string
}

// compileCustomization compiles the provider's expression, if it has one.
func compileCustomization(t Type, p *v1alpha1.NotificationProvider) (customization, error) {
	c := customization{field: fieldText}
	source := p.Spec.Text
	resultType := expression.Text
	if p.Spec.Headline != "" {
		c.field = fieldHeadline
		source = p.Spec.Headline
	}
	if custom, ok := t.(CustomBodyType); ok {
		c = customization{field: custom.BodyField(), isBody: true, contentType: custom.ContentType(p)}
		source = custom.Body(p)
		resultType = expression.Document
	}
	if source == "" {
		return customization{}, nil
	}
	return c.compile(source, resultType)
}

// compile returns the customization with its program.
func (c customization) compile(source string, resultType expression.Result) (customization, error) {
	program, err := expression.Compile(source, resultType)
	if err != nil {
		return customization{}, fmt.Errorf("%s is invalid: %w", c.field, err)
	}
	c.program = program
	return c, nil
}

// Validate returns an error if no event can be rendered for the provider, because its type is unknown to this version or
// its expression does not compile.
func Validate(p *v1alpha1.NotificationProvider) error {
	t, err := TypeOf(p)
	if err != nil {
		return err
	}
	if _, err := compileCustomization(t, p); err != nil {
		return err
	}
	_, err = compileTicketExpressions(p)
	return err
}

// RenderPayload renders the payload that an outbox stores for an event. It returns the same errors as Validate. If the
// expression fails only for this event, RenderPayload falls back to the type's default rendering and records the failure in
// ExpressionError.
func RenderPayload(p *v1alpha1.NotificationProvider, event message.Event) (v1alpha1.Payload, error) {
	t, err := TypeOf(p)
	if err != nil {
		return v1alpha1.Payload{}, err
	}
	c, err := compileCustomization(t, p)
	if err != nil {
		return v1alpha1.Payload{}, err
	}
	ticket, err := compileTicketExpressions(p)
	if err != nil {
		return v1alpha1.Payload{}, err
	}
	if event.Data.Digest {
		event.Data.AnswerURL = ""
	}
	if filter, ok := t.(AnswerURLFilter); ok && !filter.ShouldIncludeAnswerURL(p) {
		event.Data.AnswerURL = ""
	}
	event = event.In(configuredZone(p))
	event.OmitsCommands = p.Spec.Commands == v1alpha1.CommandsOmit
	payload := v1alpha1.Payload{Format: p.Spec.Type}
	if ticket != nil {
		ticket.addTo(&payload, p, event)
	}
	if c.program != nil {
		text, contentType, err := c.render(event)
		switch {
		case err != nil:
			c.recordFailure(&payload, p, err)
		case c.isBody:
			payload.Body = text
			payload.ContentType = contentType
			return payload, nil
		case event.Data.Digest:
			event = event.WithDigestHeadline(text)
		case c.field == fieldHeadline:
			event.Data.Headline = text
		default:
			event.Text = text
		}
	}
	payload.Body, payload.ContentType = t.Render(p, event)
	// The entry does not depend on spec.grouping, so that enabling it also applies to pending notifications.
	if _, ok := t.(Grouper); ok {
		payload.Entry = renderEntry(event)
	}
	return payload, nil
}

func (c customization) recordFailure(payload *v1alpha1.Payload, p *v1alpha1.NotificationProvider, err error) {
	payload.ExpressionError = apiutil.Shorten(c.field+" failed: "+err.Error(), maxErrorLength)
	payload.ProviderGeneration = p.Generation
}

// render evaluates the expression, truncating the event's description until the result fits.
func (c customization) render(event message.Event) (text, contentType string, err error) {
	// Fit may evaluate several versions of the event. contentType and err are those of the last evaluation.
	text = message.Fit(event, maxBodyBytes, func(e message.Event) string {
		text, contentType, err = c.evaluate(e)
		return text
	})
	if err == nil && len(text) > maxBodyBytes {
		err = fmt.Errorf("the result has %d bytes, which exceeds the limit of %d", len(text), maxBodyBytes)
	}
	return text, contentType, err
}

func (c customization) evaluate(event message.Event) (text, contentType string, err error) {
	value, err := c.program.Evaluate(event)
	if err != nil {
		return "", "", err
	}
	return encodeBody(value, c.contentType)
}

// TimeZone returns the time zone for the provider's messages: spec.timeZone, that of its quiet hours, or UTC. ok is false
// if spec.timeZone is unknown. The zone is then the default, because a typo must not block notifications.
func TimeZone(p *v1alpha1.NotificationProvider) (zone *time.Location, ok bool) {
	_, isKnown := v1alpha1.LoadZone(p.Spec.TimeZone)
	return cmp.Or(configuredZone(p), time.UTC), isKnown || p.Spec.TimeZone == ""
}

// configuredZone is like TimeZone, but returns nil in place of the default, so that an item's own zone can apply.
func configuredZone(p *v1alpha1.NotificationProvider) *time.Location {
	zone, isKnown := v1alpha1.LoadZone(p.Spec.TimeZone)
	if !isKnown && p.Spec.Quiet != nil {
		zone, _ = v1alpha1.LoadZone(p.Spec.Quiet.TimeZone)
	}
	return zone
}

// RenderResolve returns the payload that resolves an incident. ok is false if the type has no incidents.
func RenderResolve(format v1alpha1.ProviderType, incidentKey string) (payload v1alpha1.Payload, ok bool) {
	opener, ok := types[format].(IncidentOpener)
	if !ok {
		return payload, false
	}
	payload.Format = format
	payload.Body, payload.ContentType = opener.RenderResolve(incidentKey)
	return payload, true
}

// ParseResolve returns the key of the incident or ticket that an outbox resolves, or "" if its payload does anything else.
func ParseResolve(ob *v1alpha1.NotificationOutbox) string {
	if apiutil.TraitsOf(ob.Spec.Payload.Format).HasTickets {
		return parseTicketClosing(ob).Ticket
	}
	key := apiutil.ReadDedupKey(ob)
	if resolve, _ := RenderResolve(ob.Spec.Payload.Format, key); resolve.Body != ob.Spec.Payload.Body {
		return ""
	}
	return key
}
