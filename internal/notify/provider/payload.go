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
	// maxBody is the longest body in bytes that an expression may make: what webhooks are advised
	// to take at least.
	maxBody = 20000
	// maxError is the longest expressionError in characters.
	maxError = 1024
)

// Custom is a Type that sends whatever body its users make of an event. With any other type, they
// may choose the words, in spec.text.
type Custom interface {
	Type
	// Body is the expression that makes the body; empty if the type makes it.
	Body(p *v1alpha1.NotificationProvider) string
	// ContentType is the media type of that body; empty if it follows from the value.
	ContentType(p *v1alpha1.NotificationProvider) string
}

// Discreet is a Type that does not tell every provider by which link people can answer.
type Discreet interface {
	Type
	// TakesAnswerURL tells whether a provider is told.
	TakesAnswerURL(p *v1alpha1.NotificationProvider) bool
}

// wish is how the users of a provider want its events to be told.
type wish struct {
	// field has the expression; empty if they leave that to the type.
	field   string
	program *expression.Program
	// whole tells that it makes the body, and not the words.
	whole bool
	// contentType is the configured media type of the body, if any.
	contentType string
}

// wishOf reads the expression of a provider. The error says what is wrong with it.
func wishOf(t Type, p *v1alpha1.NotificationProvider) (wish, error) {
	w, source, gives := wish{field: "spec.text"}, p.Spec.Text, expression.Text
	if custom, ok := t.(Custom); ok {
		w, source, gives = wish{field: "spec.webhook.body", whole: true, contentType: custom.ContentType(p)}, custom.Body(p), expression.Document
	}
	if source == "" {
		return wish{}, nil
	}
	program, err := expression.Compile(source, gives)
	if err != nil {
		return wish{}, fmt.Errorf("%s cannot be used: %w", w.field, err)
	}
	w.program = program
	return w, nil
}

// Check returns an error if nothing can be rendered for a provider, whatever the event: this
// version does not know its type, or its expression does not compile.
func Check(p *v1alpha1.NotificationProvider) error {
	t, err := Of(p)
	if err == nil {
		_, err = wishOf(t, p)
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
	w, err := wishOf(t, p)
	if err != nil {
		return v1alpha1.Payload{}, err
	}
	if discreet, ok := t.(Discreet); ok && !discreet.TakesAnswerURL(p) {
		event.Data.AnswerURL = ""
	}
	payload := v1alpha1.Payload{Format: p.Spec.Type}
	if w.field != "" {
		text, contentType, err := w.render(event)
		switch {
		case err != nil:
			payload.ExpressionError = clip(w.field + " failed: " + err.Error())
			payload.ProviderGeneration = p.Generation
		case w.whole:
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
func (w wish) render(event message.Event) (text, contentType string, err error) {
	text = message.Fit(event, maxBody, func(e message.Event) string {
		text, contentType, err = w.evaluate(e)
		return text
	})
	if err == nil && len(text) > maxBody {
		err = fmt.Errorf("it gives %d bytes, and at most %d can be sent; make it shorter", len(text), maxBody)
	}
	return text, contentType, err
}

func (w wish) evaluate(event message.Event) (text, contentType string, err error) {
	value, err := w.program.Evaluate(event)
	if err != nil {
		return "", "", err
	}
	return encodeBody(value, w.contentType)
}

// clip shortens the words of an error to what an outbox has room for.
func clip(words string) string {
	if letters := []rune(strings.ToValidUTF8(words, "\uFFFD")); len(letters) > maxError {
		return string(letters[:maxError-1]) + "…"
	}
	return words
}
