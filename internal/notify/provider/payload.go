// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"fmt"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/expression"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

const (
	// maxBodyBytes is the longest body in bytes that an expression may make: what webhooks are advised
	// to take at least.
	maxBodyBytes = 20000
	// maxErrorLength is the longest expressionError in characters.
	maxErrorLength = 1024
)

// CustomBodyType is a Type that sends whatever body its users make of an event. With any other type, they
// may choose the words, in spec.text.
type CustomBodyType interface {
	Type
	// Body is the expression that makes the body; empty if the type makes it.
	Body(p *v1alpha1.NotificationProvider) string
	// ContentType is the media type of that body; empty if it follows from the value.
	ContentType(p *v1alpha1.NotificationProvider) string
}

// AnswerURLFilter is a Type that does not tell every provider by which link people can answer.
type AnswerURLFilter interface {
	Type
	// ShouldIncludeAnswerURL tells whether a provider is told.
	ShouldIncludeAnswerURL(p *v1alpha1.NotificationProvider) bool
}

// customization is how the users of a provider want its events to be told.
type customization struct {
	// field has the expression; empty if they leave that to the type.
	field   string
	program *expression.Program
	// isBody tells that it makes the body, and not the words.
	isBody bool
	// contentType is the configured media type of the body, if any.
	contentType string
}

// compileCustomization reads the expression of a provider. The error says what is wrong with it.
func compileCustomization(t Type, p *v1alpha1.NotificationProvider) (customization, error) {
	c, source, resultType := customization{field: "spec.text"}, p.Spec.Text, expression.Text
	if custom, ok := t.(CustomBodyType); ok {
		c, source, resultType = customization{field: "spec.webhook.body", isBody: true, contentType: custom.ContentType(p)}, custom.Body(p), expression.Document
	}
	if source == "" {
		return customization{}, nil
	}
	program, err := expression.Compile(source, resultType)
	if err != nil {
		return customization{}, fmt.Errorf("%s cannot be used: %w", c.field, err)
	}
	c.program = program
	return c, nil
}

// Check returns an error if nothing can be rendered for a provider, whatever the event: this
// version does not know its type, or its expression does not compile.
func Check(p *v1alpha1.NotificationProvider) error {
	t, err := Of(p)
	if err == nil {
		_, err = compileCustomization(t, p)
	}
	return err
}

// Payload is what a provider is sent of an event, as an outbox freezes it. The errors are those
// of Check. An expression that fails for this event alone is none: the event is told as the type
// tells it, and the payload says so.
func Payload(p *v1alpha1.NotificationProvider, event message.Event) (v1alpha1.Payload, error) {
	t, err := Of(p)
	if err != nil {
		return v1alpha1.Payload{}, err
	}
	c, err := compileCustomization(t, p)
	if err != nil {
		return v1alpha1.Payload{}, err
	}
	if filter, ok := t.(AnswerURLFilter); ok && !filter.ShouldIncludeAnswerURL(p) {
		event.Data.AnswerURL = ""
	}
	payload := v1alpha1.Payload{Format: p.Spec.Type}
	if c.field != "" {
		text, contentType, err := c.render(event)
		switch {
		case err != nil:
			payload.ExpressionError = truncateError(c.field + " failed: " + err.Error())
			payload.ProviderGeneration = p.Generation
		case c.isBody:
			payload.Body, payload.ContentType = text, contentType
			return payload, nil
		default:
			event.Text = text
		}
	}
	payload.Body, payload.ContentType = t.Render(p, event)
	return payload, nil
}

// render is the text or the body for an event, with as much of its description as fits.
func (c customization) render(event message.Event) (text, contentType string, err error) {
	text = message.Fit(event, maxBodyBytes, func(e message.Event) string {
		text, contentType, err = c.evaluate(e)
		return text
	})
	if err == nil && len(text) > maxBodyBytes {
		err = fmt.Errorf("it gives %d bytes, and at most %d can be sent; make it shorter", len(text), maxBodyBytes)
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

// truncateError shortens the words of an error to what an outbox has room for.
func truncateError(text string) string {
	if runes := []rune(strings.ToValidUTF8(text, "\uFFFD")); len(runes) > maxErrorLength {
		return string(runes[:maxErrorLength-1]) + "…"
	}
	return text
}
