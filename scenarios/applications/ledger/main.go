// Writes exactly one invoice for each order, in transactions. Bug: a separate consumer commits the
// offsets, outside the transaction.
package main

import (
	"context"
	"flag"
	"log"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

var (
	fixed   = flag.Bool("fixed", false, "run without the bug")
	brokers = kgo.SeedBrokers(strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")...)

	consuming = []kgo.Opt{brokers, kgo.ConsumerGroup("ledger"), kgo.ConsumeTopics("orders"),
		kgo.SessionTimeout(10 * time.Second), kgo.FetchMaxWait(time.Second)}
	producing = []kgo.Opt{brokers, kgo.TransactionalID("ledger-" + os.Getenv("ODRADEK_INSTANCE")),
		kgo.TransactionTimeout(20 * time.Second)}
)

// process runs one transaction for each poll, until an error or a shutdown.
func process(running context.Context, consumer, producer *kgo.Client, commit func() error) error {
	for running.Err() == nil {
		fetches := consumer.PollFetches(running)
		fetches.EachError(func(_ string, _ int32, err error) { log.Print(err) })
		var invoices []*kgo.Record
		for _, order := range fetches.Records() {
			invoices = append(invoices,
				&kgo.Record{Topic: "invoices", Key: order.Key, Value: order.Value})
		}
		if len(invoices) == 0 {
			continue
		}
		if err := producer.BeginTransaction(); err != nil {
			return err
		}
		if err := producer.ProduceSync(context.Background(), invoices...).FirstErr(); err != nil {
			return err
		}
		if err := commit(); err != nil {
			return err
		}
	}
	return nil
}

func withOffsetsOutside(running context.Context) error {
	consumer, err := kgo.NewClient(consuming...) // Commits automatically.
	if err != nil {
		return err
	}
	defer consumer.Close()
	producer, err := kgo.NewClient(producing...)
	if err != nil {
		return err
	}
	defer producer.Close()
	return process(running, consumer, producer, func() error {
		return producer.EndTransaction(context.Background(), kgo.TryCommit)
	})
}

func withOffsetsInside(running context.Context) error {
	session, err := kgo.NewGroupTransactSession(slices.Concat(consuming, producing)...)
	if err != nil {
		return err
	}
	defer session.Close()
	return process(running, session.Client(), session.Client(), func() error {
		_, err := session.End(context.Background(), kgo.TryCommit) // Rewinds if it must abort.
		return err
	})
}

func main() {
	flag.Parse()
	running, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	run := withOffsetsOutside
	if *fixed {
		run = withOffsetsInside
	}
	for running.Err() == nil {
		if err := run(running); err != nil {
			log.Printf("restarting from the committed offsets: %v", err)
			time.Sleep(time.Second)
		}
	}
}
