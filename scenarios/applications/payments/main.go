// Submits payments, none of which may be made twice. Bug: it sends a slow record again, which the
// idempotent producer cannot recognize as a retry.
package main

import (
	"context"
	"crypto/rand"
	"flag"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

var fixed = flag.Bool("fixed", false, "run without the bug")

func submit(client *kgo.Client, id string) error {
	for {
		done := make(chan error, 1)
		payment := &kgo.Record{Topic: "payments", Key: []byte(id), Value: []byte(`{"cents":995}`)}
		client.Produce(context.Background(), payment, func(_ *kgo.Record, err error) { done <- err })
		if *fixed {
			return <-done // The client retries by itself.
		}
		select {
		case err := <-done:
			return err
		case <-time.After(3 * time.Second):
			log.Printf("payment %s timed out; retrying", id)
		}
	}
}

func main() {
	flag.Parse()
	client, err := kgo.NewClient(
		kgo.SeedBrokers(strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")...))
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()

	for range 150 {
		id := rand.Text()
		fmt.Println("submitting", id)
		if err := submit(client, id); err != nil {
			log.Printf("payment %s failed: %v", id, err)
		}
		time.Sleep(400 * time.Millisecond)
	}
}
