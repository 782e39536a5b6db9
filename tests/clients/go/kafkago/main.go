// The test program on kafka-go, whose Writer has no transactions.
package main

import (
	"context"
	"errors"
	"log"
	"time"

	"github.com/segmentio/kafka-go"

	"odradek/clients/program"
)

var ctx = context.Background()

func poll(reader *kafka.Reader) {
	limited, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	if r, err := reader.FetchMessage(limited); err == nil {
		program.Report(int32(r.Partition), r.Offset, r.Key, r.Value, r.Headers[0].Value)
	} else if !errors.Is(err, context.DeadlineExceeded) {
		log.Println(err) // The reader reconnects by itself.
	}
}

// A commit fails until the reader has rejoined its group at the new coordinator.
func commit(reader *kafka.Reader, offsets map[int32]int64) {
	for partition, offset := range offsets {
		last := kafka.Message{Topic: program.Topic, Partition: int(partition), Offset: offset - 1}
		for reader.CommitMessages(ctx, last) != nil {
			log.Println("retrying a commit")
			time.Sleep(time.Second)
		}
	}
}

func main() {
	writer := &kafka.Writer{
		Addr: kafka.TCP(program.Brokers...), Topic: program.Topic, Balancer: &kafka.Hash{},
		RequiredAcks: kafka.RequireAll, Compression: kafka.Snappy, MaxAttempts: 100,
		BatchTimeout: 10 * time.Millisecond, WriteTimeout: time.Minute, ErrorLogger: log.Default()}
	reader := kafka.NewReader(kafka.ReaderConfig{
		Brokers: program.Brokers, Topic: program.Topic, GroupID: program.Topic,
		MaxWait: time.Second, SessionTimeout: 10 * time.Second, ErrorLogger: log.Default()})
	for command := range program.Commands {
		switch command.Name {
		case "produce":
			var batch []kafka.Message
			for _, r := range command.Records {
				batch = append(batch, kafka.Message{Key: r.Key, Value: r.Value,
					Headers: []kafka.Header{{Key: program.Header, Value: r.Header}}})
			}
			program.Check(writer.WriteMessages(ctx, batch...))
		case "poll":
			poll(reader)
		case "commit-offsets":
			commit(reader, command.Offsets)
		}
	}
	program.Check(errors.Join(reader.Close(), writer.Close()))
}
