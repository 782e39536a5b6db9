// Writes orders with a delivery timeout, and prints the acknowledged ones.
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

func main() {
	client, err := kgo.NewClient(
		kgo.SeedBrokers(strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")...),
		kgo.ProduceRequestTimeout(time.Second),
		kgo.RecordDeliveryTimeout(2*time.Second))
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()
	for number := range 100 {
		order := &kgo.Record{Topic: "orders", Value: fmt.Appendf(nil, `{"order":%d}`, number)}
		if err := client.ProduceSync(context.Background(), order).FirstErr(); err != nil {
			log.Print(err)
		} else {
			fmt.Println("accepted", number)
		}
		time.Sleep(200 * time.Millisecond)
	}
}
