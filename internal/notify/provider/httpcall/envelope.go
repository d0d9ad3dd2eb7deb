// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"bytes"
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
	if bytes.HasPrefix(bytes.TrimLeft(rest, " \t\r\n"), []byte("}")) {
		out = bytes.TrimSuffix(out, []byte(","))
	}
	return append(out, rest...), nil
}
