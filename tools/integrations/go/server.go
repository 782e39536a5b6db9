package odradek

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"time"
)

const (
	fixtureAPI          = 1
	exitInvalidScenario = 65
	exitIOError         = 74
	verdictTime         = 5 * time.Minute

	remedy = "Set ODRADEK_PROGRAM to an odradek program of the same release as this library. " +
		"In a checkout, `tools/odradek --which` builds it and prints its path."
)

// server is the process of "odradek serve --fixture" and the client of its control API.
type server struct {
	command *exec.Cmd
	exited  chan struct{}
	stdout  io.Closer
	log     *os.File
	client  http.Client
	ready   struct {
		FixtureAPI       int
		BootstrapServers string
		Clients          map[string]string
		ControlURL       string
		SchemaRegistry   string
		Security         security
	}
}

func startServer(c config) (*server, error) {
	s := &server{
		command: exec.Command(c.program, c.arguments...),
		exited:  make(chan struct{}),
		// The default transport may use a proxy, and tests often replace it.
		client: http.Client{Transport: &http.Transport{}, Timeout: c.timeout + verdictTime},
	}
	firstLine, err := s.launch()
	if err != nil {
		s.log.Close()
		return nil, fmt.Errorf("cannot start %s: %w. %s", c.program, err, remedy)
	}
	var line []byte
	select {
	case line = <-firstLine:
	case <-time.After(max(time.Minute, c.timeout)):
	}
	if json.Unmarshal(line, &s.ready) == nil && s.ready.FixtureAPI == fixtureAPI {
		return s, nil
	}
	problem := fmt.Sprintf("it printed %.200s", bytes.TrimSpace(line))
	if len(line) == 0 {
		problem = s.state()
	}
	problem += "\n" + s.readLog()
	s.close()
	code := s.command.ProcessState.ExitCode()
	if code != exitInvalidScenario && code != exitIOError {
		problem += remedy
	}
	return nil, fmt.Errorf("%s did not start a cluster: %s", c.program, problem)
}

// launch starts the process. The channel delivers the first line of its stdout.
func (s *server) launch() (<-chan []byte, error) {
	stderr, err := os.CreateTemp("", "odradek-*.log")
	if err != nil {
		return nil, err
	}
	defer os.Remove(stderr.Name())
	defer stderr.Close()
	if s.log, err = os.Open(stderr.Name()); err != nil {
		return nil, err
	}
	s.command.Stderr = stderr
	// The command keeps this pipe open. The server stops when it closes.
	if _, err := s.command.StdinPipe(); err != nil {
		return nil, err
	}
	stdout, err := s.command.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := s.command.Start(); err != nil {
		return nil, err
	}
	s.stdout = stdout
	firstLine := make(chan []byte, 1)
	go func() {
		line, _ := bufio.NewReader(stdout).ReadBytes('\n')
		firstLine <- line
		_ = s.command.Wait() // state reports the exit status.
		close(s.exited)
	}()
	return firstLine, nil
}

func (s *server) state() string {
	select {
	case <-s.exited:
		return "it exited with " +
			strings.TrimPrefix(s.command.ProcessState.String(), "exit status ")
	case <-time.After(5 * time.Second):
		return "it did not respond in time"
	}
}

// readLog returns the part of stderr that is new since the last call.
func (s *server) readLog() string {
	text, err := io.ReadAll(s.log)
	if err != nil {
		return err.Error()
	}
	return string(text)
}

// request sends a POST if there is a body, and otherwise a GET.
func (s *server) request(route string, body Object, document any) error {
	content, err := json.Marshal(body)
	if err != nil {
		return err
	}
	var response *http.Response
	if url := s.ready.ControlURL + route; body == nil {
		response, err = s.client.Get(url)
	} else {
		response, err = s.client.Post(url, "application/json", bytes.NewReader(content))
	}
	if err != nil {
		return fmt.Errorf("the odradek server is unavailable: %s (%w)\n%s",
			s.state(), err, s.readLog())
	}
	defer response.Body.Close()
	if response.StatusCode == http.StatusOK {
		return json.NewDecoder(response.Body).Decode(document)
	}
	var refusal struct {
		Errors [1]struct{ Message, Suggestion string }
	}
	if err := json.NewDecoder(response.Body).Decode(&refusal); err != nil {
		return fmt.Errorf("%s: %s: %w", route, response.Status, err)
	}
	first := refusal.Errors[0]
	return errors.New(strings.TrimSuffix(first.Message+"; "+first.Suggestion, "; "))
}

// close ends the process. Its files are complete once it has responded to /v1/stop.
func (s *server) close() {
	_ = s.command.Process.Kill() // It may have exited already.
	s.stdout.Close()
	<-s.exited
	s.log.Close()
}
