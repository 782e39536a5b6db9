// Package odradek gives a test a simulated Kafka cluster for real clients, with faults and waits.
// The test fails if the run violates an invariant.
package odradek

import (
	"cmp"
	"crypto/tls"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"
	"testing"
	"time"
)

// A Cluster is a running "odradek serve". Its methods fail the given test with Fatal, so call them
// from that test's goroutine. Parallel subtests can share a Cluster.
type Cluster struct {
	BootstrapServers  string            // The brokers' addresses, separated by commas.
	Brokers           []string          // The same addresses as a list.
	Clients           map[string]string // The bootstrap servers of each external client.
	ControlURL        string            // The address for "odradek ctl --url".
	SASLMechanisms    []string          // The enabled mechanisms, or nil without SASL.
	TLSConfig         *tls.Config       // The CA and any client certificate, or nil without TLS.
	SchemaRegistryURL string            // The registry's address, or "" without one.

	server   *server
	timeout  time.Duration
	checking sync.Mutex // The server limits concurrent verdicts.
	reported bool       // A check has failed a test, with a report.
}

// Start starts a cluster on free loopback ports. The test's cleanup stops and checks it.
func Start(t testing.TB, options ...Option) *Cluster {
	t.Helper()
	c := config{
		program: cmp.Or(os.Getenv("ODRADEK_PROGRAM"), "odradek"),
		arguments: []string{"serve", "--port=0", fmt.Sprintf("--fixture=%.1000s", t.Name()),
			"--out=" + cmp.Or(os.Getenv("ODRADEK_OUT"), "odradek-runs")},
		timeout: time.Minute,
	}
	for _, option := range options {
		if err := option(&c); err != nil {
			t.Fatal(err)
		}
	}
	server, err := startServer(c)
	if err != nil {
		t.Fatal(err)
	}
	cluster := &Cluster{
		BootstrapServers:  server.ready.BootstrapServers,
		Brokers:           strings.Split(server.ready.BootstrapServers, ","),
		Clients:           server.ready.Clients,
		ControlURL:        server.ready.ControlURL,
		SASLMechanisms:    server.ready.Security.Mechanisms,
		SchemaRegistryURL: server.ready.SchemaRegistry,
		server:            server,
		timeout:           c.timeout,
	}
	t.Cleanup(func() {
		t.Helper()
		defer server.close()
		// Fatal would hide a panic of the test.
		if err := cluster.verdict(t, "/v1/stop"); err != nil {
			t.Error(err)
		}
	})
	if cluster.TLSConfig, err = server.ready.Security.tlsConfig(); err != nil {
		t.Fatal(err)
	}
	return cluster
}

// CreateTopic creates a topic and waits for the controller's response.
func (c *Cluster) CreateTopic(t testing.TB, topic string, partitions, replicationFactor int) {
	t.Helper()
	c.Step(t, Step{Do: "create-topic", With: Object{
		"topic": topic, "partitions": partitions, "replicationFactor": replicationFactor}})
}

// Crash crashes a target, such as "leader:orders-0", for the rest of the test.
func (c *Cluster) Crash(t testing.TB, target string) {
	t.Helper()
	c.Step(t, Step{Do: "crash", Target: target})
}

// CrashFor crashes a target and restarts it after the duration.
func (c *Cluster) CrashFor(t testing.TB, target string, duration time.Duration) {
	t.Helper()
	c.Step(t, Step{Do: "crash", Target: target, Fields: Object{"for": durationText(duration)}})
}

// Step adds a timeline step. The test fails if the step matches nothing or is refused.
func (c *Cluster) Step(t testing.TB, step Step) {
	t.Helper()
	var added struct {
		Steps    [1]struct{ Index int }
		Warnings []string
	}
	c.request(t, "/v1/steps", step.object(), &added)
	for _, warning := range added.Warnings {
		t.Log("odradek: warning:", warning)
	}
	description := fmt.Sprint("step ", step.object())
	if step.Do == "change-password" {
		description = "step " + step.Do // Hides the password.
	}
	c.wait(t, description, Object{"until": "step-accepted", "step": added.Steps[0].Index})
}

// WaitHealthy waits until all servers run and all ISRs are full.
func (c *Cluster) WaitHealthy(t testing.TB) {
	t.Helper()
	c.wait(t, "waiting for a healthy cluster", Object{"until": "healthy"})
}

// WaitGroupStable waits until the group is stable with this number of members.
func (c *Cluster) WaitGroupStable(t testing.TB, group string, members int) {
	t.Helper()
	c.wait(t, "waiting for group "+group,
		Object{"until": "group-stable", "group": group, "members": members})
}

// WaitStepFired waits until the step with this ID has fired.
func (c *Cluster) WaitStepFired(t testing.TB, id string) {
	t.Helper()
	c.wait(t, "waiting for step "+id, Object{"until": "step-fired", "step": id})
}

// WaitUntil waits for a condition such as {"event": "LeaderElected"}. Earlier events do not count.
func (c *Cluster) WaitUntil(t testing.TB, condition Object) {
	t.Helper()
	c.wait(t, fmt.Sprint("waiting for ", condition), Object{"until": condition})
}

// Leader returns the broker ID of a partition's leader, or -1 if it has none.
func (c *Cluster) Leader(t testing.TB, topic string, partition int) int {
	t.Helper()
	var status struct {
		Topics []struct {
			Name       string
			Partitions []struct{ Leader int }
		}
	}
	c.request(t, "/v1/cluster", nil, &status)
	for _, one := range status.Topics {
		if one.Name == topic && 0 <= partition && partition < len(one.Partitions) {
			return one.Partitions[partition].Leader
		}
	}
	t.Fatalf("partition %s-%d does not exist", topic, partition)
	return -1
}

// Check fails the test unless the run has passed since the previous check. It accepts the allowed
// violations and causes, such as "lost-write". The cluster keeps running.
func (c *Cluster) Check(t testing.TB, allowed ...string) {
	t.Helper()
	if err := c.verdict(t, "/v1/check", allowed...); err != nil {
		t.Fatal(err)
	}
}

func (c *Cluster) request(t testing.TB, route string, body Object, response any) {
	t.Helper()
	if err := c.server.request(route, body, response); err != nil {
		t.Fatal(err)
	}
}

func (c *Cluster) wait(t testing.TB, description string, body Object) {
	t.Helper()
	var wait struct {
		Met    bool
		Reason string
	}
	body["timeout"] = durationText(c.timeout)
	c.request(t, "/v1/wait", body, &wait)
	if !wait.Met {
		t.Fatalf("%s failed: %s", description, wait.Reason)
	}
}

func (c *Cluster) verdict(t testing.TB, route string, allowed ...string) error {
	t.Helper()
	c.checking.Lock()
	defer c.checking.Unlock()
	var result struct {
		Test struct {
			Passed  bool
			Message string
		}
	}
	body := Object{"report": "on-failure", "allow": append([]string{}, allowed...), "endOfTest": true}
	// The failure of a subtest also fails its parent, which needs no second report.
	explains := t.Failed() && (route != "/v1/stop" || !c.reported)
	if explains {
		body["report"] = "always"
	}
	if err := c.server.request(route, body, &result); err != nil {
		return err
	}
	if log := c.server.readLog(); log != "" {
		t.Log(log)
	}
	if !result.Test.Passed {
		c.reported = true
		return errors.New(result.Test.Message)
	}
	if explains {
		t.Log(result.Test.Message)
	}
	return nil
}
