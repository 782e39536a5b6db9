// The test program on Sarama.
package main

import (
	"context"
	"errors"
	"log"
	"sync/atomic"
	"time"

	"github.com/IBM/sarama"

	"odradek/clients/program"
)

func config(transactionalID string) *sarama.Config {
	c := sarama.NewConfig()
	c.Version = sarama.MaxVersion
	c.Net.MaxOpenRequests = 1
	c.Metadata.Retry.Max = 100
	c.Producer.Compression = sarama.CompressionLZ4
	c.Producer.Idempotent = true
	c.Producer.RequiredAcks = sarama.WaitForAll
	c.Producer.Retry.Max = 100
	c.Producer.Retry.Backoff = 500 * time.Millisecond
	c.Producer.Return.Successes = true
	c.Producer.Timeout = 25 * time.Second
	c.Producer.Transaction.ID = transactionalID
	c.Producer.Transaction.Retry.Max = 300
	c.Consumer.IsolationLevel = sarama.ReadCommitted
	c.Consumer.Offsets.Initial = sarama.OffsetOldest
	return c
}

type member struct {
	session  atomic.Value
	consumed chan *sarama.ConsumerMessage
}

func (m *member) Setup(session sarama.ConsumerGroupSession) error {
	m.session.Store(session)
	return nil
}

func (m *member) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (m *member) ConsumeClaim(_ sarama.ConsumerGroupSession, c sarama.ConsumerGroupClaim) error {
	for message := range c.Messages() {
		m.consumed <- message
	}
	return nil
}

func (m *member) run(group sarama.ConsumerGroup) {
	for {
		err := group.Consume(context.Background(), []string{program.Topic}, m)
		if errors.Is(err, sarama.ErrClosedConsumerGroup) {
			return
		}
		log.Println("rejoining the group:", err)
		time.Sleep(500 * time.Millisecond)
	}
}

func send(producer sarama.SyncProducer, records []program.Record) {
	var batch []*sarama.ProducerMessage
	for _, r := range records {
		batch = append(batch, &sarama.ProducerMessage{
			Topic: program.Topic, Key: sarama.ByteEncoder(r.Key), Value: sarama.ByteEncoder(r.Value),
			Headers: []sarama.RecordHeader{{Key: []byte(program.Header), Value: r.Header}}})
	}
	var failures sarama.ProducerErrors
	err := producer.SendMessages(batch)
	if errors.As(err, &failures) {
		err = failures[0]
	}
	program.Check(err)
}

func sendOffsets(producer sarama.SyncProducer, offsets map[int32]int64) {
	byTopic := map[string][]*sarama.PartitionOffsetMetadata{}
	for partition, offset := range offsets {
		byTopic[program.Topic] = append(byTopic[program.Topic],
			&sarama.PartitionOffsetMetadata{Partition: partition, Offset: offset, LeaderEpoch: -1})
	}
	program.Check(producer.AddOffsetsToTxn(byTopic, program.Topic))
}

func main() {
	sarama.Logger = log.Default()
	transactional := program.Must(sarama.NewSyncProducer(program.Brokers, config(program.Topic)))
	producer := program.Must(sarama.NewSyncProducer(program.Brokers, config("")))
	group := program.Must(sarama.NewConsumerGroup(program.Brokers, program.Topic, config("")))
	consumer := &member{consumed: make(chan *sarama.ConsumerMessage, 10000)}
	go consumer.run(group)
	for command := range program.Commands {
		switch command.Name {
		case "produce":
			send(producer, command.Records)
		case "transact":
			program.Check(transactional.BeginTxn())
			send(transactional, command.Records)
		case "poll":
			select {
			case r := <-consumer.consumed:
				program.Report(r.Partition, r.Offset, r.Key, r.Value, r.Headers[0].Value)
			case <-time.After(time.Second):
			}
		case "commit-offsets":
			session := consumer.session.Load().(sarama.ConsumerGroupSession)
			for partition, offset := range command.Offsets {
				session.MarkOffset(program.Topic, partition, offset, "")
			}
			session.Commit()
		case "abort":
			sendOffsets(transactional, command.Offsets)
			program.Check(transactional.AbortTxn())
		case "commit":
			sendOffsets(transactional, command.Offsets)
			program.Check(transactional.CommitTxn())
		}
	}
	program.Check(errors.Join(group.Close(), producer.Close(), transactional.Close()))
}
