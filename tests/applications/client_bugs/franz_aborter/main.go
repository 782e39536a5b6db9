// Copies orders to invoices in a GroupTransactSession, and aborts every second transaction.
package main

import (
	"context"
	"log"
	"os"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	ctx := context.Background()
	session, err := kgo.NewGroupTransactSession(
		kgo.SeedBrokers(strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")...),
		kgo.TransactionalID("relay"),
		kgo.ConsumerGroup("relay"),
		kgo.ConsumeTopics("orders"),
		kgo.SessionTimeout(10*time.Second),
		kgo.FetchMaxWait(time.Second),
		kgo.MetadataMinAge(100*time.Millisecond),
		kgo.MetadataMaxAge(300*time.Millisecond))
	if err != nil {
		log.Fatal(err)
	}
	for commit := kgo.TryCommit; ; commit = !commit {
		var invoices []*kgo.Record
		for len(invoices) == 0 {
			session.PollFetches(ctx).EachRecord(func(order *kgo.Record) {
				invoices = append(invoices, &kgo.Record{Topic: "invoices", Value: order.Value})
			})
		}
		if err := session.Begin(); err != nil {
			log.Fatal(err)
		}
		if err := session.ProduceSync(ctx, invoices...).FirstErr(); err != nil {
			log.Fatal(err)
		}
		if _, err := session.End(ctx, commit); err != nil {
			log.Fatal(err)
		}
	}
}
