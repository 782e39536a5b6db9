// The test program on franz-go, which tracks the offsets to commit itself.
package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"os"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/scram"

	"odradek/clients/program"
)

var ctx = context.Background()

func options(more ...kgo.Opt) []kgo.Opt {
	if os.Getenv("SASL_MECHANISM") == "SCRAM-SHA-512" {
		user := scram.Auth{User: os.Getenv("SASL_USER"), Pass: os.Getenv("SASL_PASSWORD")}
		roots := x509.NewCertPool()
		roots.AppendCertsFromPEM(program.Must(os.ReadFile(os.Getenv("TLS_CA"))))
		own := program.Must(tls.LoadX509KeyPair(os.Getenv("TLS_CLIENT"), os.Getenv("TLS_CLIENT")))
		more = append(more, kgo.SASL(user.AsSha512Mechanism()),
			kgo.DialTLSConfig(&tls.Config{RootCAs: roots, Certificates: []tls.Certificate{own}}))
	}
	return append(more, kgo.SeedBrokers(program.Brokers...), kgo.DefaultProduceTopic(program.Topic),
		kgo.ProducerBatchCompression(kgo.SnappyCompression()), kgo.MetadataMinAge(time.Second),
		kgo.WithLogger(kgo.BasicLogger(os.Stderr, kgo.LogLevelInfo, nil)))
}

func send(client *kgo.Client, records []program.Record) {
	var batch []*kgo.Record
	for _, r := range records {
		batch = append(batch, &kgo.Record{Key: r.Key, Value: r.Value,
			Headers: []kgo.RecordHeader{{Key: program.Header, Value: r.Header}}})
	}
	program.Check(client.ProduceSync(ctx, batch...).FirstErr())
}

func poll(session *kgo.GroupTransactSession) {
	limited, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	fetches := session.PollFetches(limited)
	if !errors.Is(fetches.Err(), context.DeadlineExceeded) {
		program.Check(fetches.Err())
	}
	for _, r := range fetches.Records() {
		program.Report(r.Partition, r.Offset, r.Key, r.Value, r.Headers[0].Value)
	}
}

func main() {
	producer := program.Must(kgo.NewClient(options()...))
	session := program.Must(kgo.NewGroupTransactSession(options(
		kgo.TransactionalID(program.Topic), kgo.ConsumerGroup(program.Topic),
		kgo.ConsumeTopics(program.Topic), kgo.FetchIsolationLevel(kgo.ReadCommitted()))...))
	for command := range program.Commands {
		switch command.Name {
		case "produce":
			send(producer, command.Records)
		case "transact":
			program.Check(session.Begin())
			send(session.Client(), command.Records)
		case "poll":
			poll(session)
		case "commit-offsets":
			program.Check(session.Client().CommitUncommittedOffsets(ctx))
		case "abort":
			program.Must(session.End(ctx, kgo.TryAbort))
		case "commit":
			if !program.Must(session.End(ctx, kgo.TryCommit)) {
				panic("the transaction was aborted")
			}
		}
	}
	session.Close()
	producer.Close()
}
