// Writes one order in each transaction. After a failed commit it aborts, and writes the order again.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// write reports whether the transaction was committed.
func write(client *kgo.Client, number int) bool {
	ctx := context.Background()
	if err := client.BeginTransaction(); err != nil {
		log.Fatal(err)
	}
	order := &kgo.Record{Topic: "orders", Value: fmt.Appendf(nil, `{"order":%d}`, number)}
	if err := client.ProduceSync(ctx, order).FirstErr(); err != nil {
		log.Fatal(err)
	}
	for {
		err := client.EndTransaction(ctx, kgo.TryCommit)
		if err == nil {
			return true
		}
		log.Printf("aborting: %v", err)
		if err = client.EndTransaction(ctx, kgo.TryAbort); err == nil {
			return false
		}
		log.Printf("committing again: %v", err)
		time.Sleep(time.Second)
	}
}

func main() {
	client, err := kgo.NewClient(
		kgo.SeedBrokers(strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")...),
		kgo.TransactionalID("writer"),
		kgo.RetryTimeout(5*time.Second))
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()
	for number := range 50 {
		fmt.Println("accepted", number)
		for !write(client, number) {
			time.Sleep(time.Second)
		}
		time.Sleep(200 * time.Millisecond)
	}
}
