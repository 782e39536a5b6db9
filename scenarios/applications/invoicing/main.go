// Writes an invoice for each order. Bug: it ignores send errors.
package main

import (
	"context"
	"flag"
	"log"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

var fixed = flag.Bool("fixed", false, "run without the bug")

func sendInvoice(client *kgo.Client, order *kgo.Record) error {
	invoice := &kgo.Record{Topic: "invoices", Key: order.Key, Value: order.Value}
	return client.ProduceSync(context.Background(), invoice).FirstErr()
}

func main() {
	flag.Parse()
	running, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	client, err := kgo.NewClient(
		kgo.SeedBrokers(strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")...),
		kgo.ConsumerGroup("invoicing"),
		kgo.ConsumeTopics("orders"),
		kgo.SessionTimeout(10*time.Second),
		kgo.FetchMaxWait(time.Second),
		kgo.AutoCommitMarks(),
		kgo.DisableIdempotentWrite(), // Otherwise a record in flight cannot time out.
		kgo.RecordDeliveryTimeout(3*time.Second))
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()

	for running.Err() == nil {
		fetches := client.PollFetches(running)
		fetches.EachError(func(_ string, _ int32, err error) { log.Print(err) })
		for _, order := range fetches.Records() {
			err := sendInvoice(client, order)
			for *fixed && err != nil {
				log.Print(err)
				time.Sleep(time.Second)
				err = sendInvoice(client, order)
			}
			client.MarkCommitRecords(order)
		}
	}
}
