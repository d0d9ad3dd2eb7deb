// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"bytes"
	"encoding/json"
	"errors"

	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// Member is one member of a JSON object.
type Member struct {
	Name  string
	Value any
}

// PrependMembers prepends members to a JSON object and leaves the object's bytes unchanged. Senders use it to add a
// credential or an address to the body, because those are not stored in the outbox.
func PrependMembers(object []byte, members ...Member) ([]byte, error) {
	rest, isObject := bytes.CutPrefix(bytes.TrimLeft(object, " \t\r\n"), []byte("{"))
	if !isObject {
		return nil, errors.New("the body is not a JSON object")
	}
	out := []byte("{")
	for _, member := range members {
		value, err := message.JSON(member.Value)
		if err != nil {
			return nil, err
		}
		out = append(out, message.MustJSON(member.Name)+":"+value+","...)
	}
	isEmptyObject := bytes.HasPrefix(bytes.TrimLeft(rest, " \t\r\n"), []byte("}"))
	if isEmptyObject {
		out = bytes.TrimSuffix(out, []byte(","))
	}
	return append(out, rest...), nil
}

// ParseMembers returns the complete members of a possibly truncated JSON object. Numbers have the type json.Number.
func ParseMembers(object []byte) map[any]any {
	members := map[any]any{}
	decoder := json.NewDecoder(bytes.NewReader(object))
	decoder.UseNumber()
	if start, err := decoder.Token(); err != nil || start != json.Delim('{') {
		return members
	}
	for decoder.More() {
		name, err := decoder.Token()
		if err != nil {
			break
		}
		var value any
		if err := decoder.Decode(&value); err != nil {
			break
		}
		if _, isNumber := value.(json.Number); isNumber && decoder.InputOffset() == int64(len(object)) {
			break // It may have lost digits: {"id":12 can be the start of {"id":123}.
		}
		members[name] = value
	}
	return members
}
