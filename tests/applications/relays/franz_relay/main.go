// Copies orders to invoices at least once, with franz-go.
package main

import (
	"context"
	"log"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	running, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	client, err := kgo.NewClient(
		kgo.SeedBrokers(strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")...),
		kgo.ConsumerGroup("relay"),
		kgo.ConsumeTopics("orders"),
		kgo.SessionTimeout(10*time.Second),
		kgo.FetchMaxWait(time.Second),
		kgo.AutoCommitMarks(),
		kgo.UnknownTopicRetries(-1))
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()

	for running.Err() == nil {
		fetches := client.PollFetches(running)
		fetches.EachError(func(_ string, _ int32, err error) { log.Print(err) })
		orders := fetches.Records()
		var invoices []*kgo.Record
		for _, order := range orders {
			invoices = append(invoices,
				&kgo.Record{Topic: "invoices", Key: order.Key, Value: order.Value})
		}
		if err := client.ProduceSync(context.Background(), invoices...).FirstErr(); err != nil {
			log.Fatal(err)
		}
		client.MarkCommitRecords(orders...)
	}
}
