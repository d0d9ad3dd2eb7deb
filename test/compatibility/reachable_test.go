// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package compatibility

import (
	"reflect"
	"testing"

	"github.com/workitem-operator/workitem-operator/controllers"
	"github.com/workitem-operator/workitem-operator/controllers/dispatcher"
	"github.com/workitem-operator/workitem-operator/controllers/workitem"
)

// Other modules cannot name an internal type, but they can use the members of a value that the public API exposes.
// apidiff does not follow a type that has moved.
func TestMembersOfExposedInternalTypesRemain(t *testing.T) {
	for exposed, members := range map[reflect.Type][]string{
		reflect.TypeOf(dispatcher.Options{}.Events):      {"Events", "Pace"},
		reflect.TypeOf(controllers.ManagerOptions).In(0): {"Runs", "Triggers"},
		reflect.TypeOf(workitem.Untold).Out(0):           {"Look"},
	} {
		for _, name := range members {
			_, isField := exposed.FieldByName(name)
			_, isMethod := reflect.PointerTo(exposed).MethodByName(name)
			if !isField && !isMethod {
				t.Errorf("%s has no field or method %s", exposed, name)
			}
		}
	}
}
