// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"cmp"
	"errors"
	"net/url"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

const formMediaType = "application/x-www-form-urlencoded"

// encodeBody encodes the value of an expression. configured is the media type from the spec, if any.
func encodeBody(value any, configured string) (body, contentType string, err error) {
	if text, ok := value.(string); ok {
		return text, cmp.Or(configured, "text/plain; charset=utf-8"), nil
	}
	mediaType, _, _ := strings.Cut(configured, ";")
	if strings.EqualFold(mediaType, formMediaType) {
		body, err = encodeForm(value)
	} else {
		body, err = message.JSON(value)
	}
	return body, cmp.Or(configured, "application/json"), err
}

// encodeForm encodes a map as a form. A list repeats its field, null omits it, and values other than
// strings are written as JSON.
func encodeForm(value any) (string, error) {
	fields, _ := value.(map[string]any)
	form := url.Values{}
	for name, field := range fields {
		values, isList := field.([]any)
		if !isList && field != nil {
			values = []any{field}
		}
		for _, v := range values {
			text, _, err := encodeBody(v, "")
			if err != nil {
				return "", err
			}
			form.Add(name, text)
		}
	}
	if len(form) == 0 {
		return "", errors.New("a form body must be a map with at least one field")
	}
	return form.Encode(), nil
}
