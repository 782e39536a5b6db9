package odradek

import (
	"fmt"
	"maps"
	"time"
)

// Object is a JSON object in the scenario format.
type Object = map[string]any

// A Step is a timeline step of the scenario format. Without a trigger, it applies at once.
type Step struct {
	Do      string        // The action, such as "pause".
	Target  string        // A selector, such as "leader:orders-0".
	Between []string      // The sides of a network fault.
	For     time.Duration // The time until the action is undone; 0 for the rest of the test.
	With    Object        // The parameters of the action.
	When    Object        // A condition that triggers the step.
	ID      string        // A name for [Cluster.WaitStepFired].
	Fields  Object        // Other fields, such as "every" or "symmetric".
}

func (s Step) object() Object {
	step := Object{"do": s.Do}
	optional := func(key string, value any, isSet bool) {
		if isSet {
			step[key] = value
		}
	}
	optional("target", s.Target, s.Target != "")
	optional("between", s.Between, s.Between != nil)
	optional("for", durationText(s.For), s.For != 0)
	optional("with", s.With, s.With != nil)
	optional("when", s.When, s.When != nil)
	optional("id", s.ID, s.ID != "")
	maps.Copy(step, s.Fields)
	return step
}

func durationText(duration time.Duration) string {
	return fmt.Sprintf("%dns", duration.Nanoseconds())
}
