package odradek

import (
	"encoding/json"
	"fmt"
	"time"
)

type config struct {
	program   string
	arguments []string
	timeout   time.Duration
}

// An Option configures [Start].
type Option func(*config) error

// Scenario serves a scenario file or a built-in example instead of three default brokers.
func Scenario(file string) Option { return Arguments(file) }

// Set overrides the scenario field at a JSON pointer, such as "/cluster/brokers/count".
func Set(pointer string, value any) Option {
	return func(c *config) error {
		text, err := json.Marshal(value)
		if err != nil {
			return fmt.Errorf("%s: %w", pointer, err)
		}
		return Arguments("--set", pointer+"="+string(text))(c)
	}
}

// Seed replaces the scenario's seed.
func Seed(seed uint64) Option { return Arguments(fmt.Sprintf("--seed=%d", seed)) }

// Allow names a violation that does not fail the test, such as "lost-write".
func Allow(violation string) Option { return Arguments("--allow=" + violation) }

// User adds a user, which makes the brokers require SASL.
func User(name, password string) Option { return Arguments("--user=" + name + ":" + password) }

// TLS makes the brokers require TLS, with a certificate from a generated CA.
func TLS() Option { return Arguments("--tls") }

// SchemaRegistry serves a schema registry.
func SchemaRegistry() Option { return Arguments("--schema-registry") }

// Timeout limits each step and wait. The default is one minute.
func Timeout(timeout time.Duration) Option {
	return func(c *config) error {
		c.timeout = timeout
		return nil
	}
}

// Arguments passes further options to "odradek serve".
func Arguments(arguments ...string) Option {
	return func(c *config) error {
		c.arguments = append(c.arguments, arguments...)
		return nil
	}
}

// Program selects the odradek program. The default is ODRADEK_PROGRAM, or the one on PATH.
func Program(path string) Option {
	return func(c *config) error {
		c.program = path
		return nil
	}
}
