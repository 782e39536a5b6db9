// Writes orders for 20 s with an asynchronous idempotent producer, and fails on a send error.
package main

import (
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	"github.com/IBM/sarama"
)

func main() {
	config := sarama.NewConfig()
	config.Version = sarama.V2_8_0_0
	config.Net.MaxOpenRequests = 1
	config.Producer.Idempotent = true
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Producer.Retry.Max = 50
	brokers := strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")
	producer, err := sarama.NewAsyncProducer(brokers, config)
	for attempt := 1; err != nil && attempt < 5; attempt++ { // Sarama does not retry InitProducerId.
		time.Sleep(time.Second)
		producer, err = sarama.NewAsyncProducer(brokers, config)
	}
	if err != nil {
		log.Fatal(err)
	}
	go func() {
		for number := range 2000 {
			fmt.Println("accepted", number)
			value := sarama.StringEncoder(fmt.Sprintf(`{"order":%d}`, number))
			producer.Input() <- &sarama.ProducerMessage{Topic: "orders", Value: value}
			time.Sleep(10 * time.Millisecond)
		}
		producer.AsyncClose()
	}()
	for err := range producer.Errors() {
		log.Fatal(err)
	}
}
