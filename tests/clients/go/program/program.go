// Package program implements the program's side of the protocol in ../../README.md.
package program

import (
	"bufio"
	"fmt"
	"os"
	"strconv"
	"strings"
)

// The command-line arguments.
var (
	Brokers = strings.Split(os.Args[1], ",")
	Topic   = os.Args[2]
)

// Header is the name of each record's only header.
const Header = "origin"

// Record is a record to produce.
type Record struct{ Key, Value, Header []byte }

// Command is one line of input.
type Command struct {
	Name    string
	Records []Record
	Offsets map[int32]int64
}

// Commands yields each command, and acknowledges it afterwards.
func Commands(yield func(Command) bool) {
	lines := bufio.NewScanner(os.Stdin)
	for lines.Scan() && yield(parse(strings.Fields(lines.Text()))) {
		fmt.Println("done")
	}
	Check(lines.Err())
}

func parse(words []string) Command {
	command := Command{Name: words[0], Offsets: map[int32]int64{}}
	for _, word := range words[1:] {
		left, right, isPair := strings.Cut(word, ":")
		if command.Name != "produce" && command.Name != "transact" {
			command.Offsets[int32(Must(strconv.Atoi(left)))] = int64(Must(strconv.Atoi(right)))
		} else if isPair {
			record := Record{[]byte(left), []byte(right), []byte(words[1])}
			command.Records = append(command.Records, record)
		}
	}
	return command
}

// Report prints a consumed record.
func Report(partition int32, offset int64, key, value, header []byte) {
	fmt.Printf("%d %d %s %s %s\n", partition, offset, key, value, header)
}

// Check ends the program if there is an error.
func Check(err error) {
	if err != nil {
		panic(err)
	}
}

// Must is Check for calls that also return a value.
func Must[T any](value T, err error) T {
	Check(err)
	return value
}
