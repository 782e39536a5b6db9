// Accepts orders over HTTP, and relays them to Kafka through an outbox.
// Bug: it marks an order as sent before Kafka has acknowledged it.
package main

import (
	"context"
	"encoding/json"
	"flag"
	"log"
	"net/http"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/twmb/franz-go/pkg/kgo"
)

var fixed = flag.Bool("fixed", false, "run without the bug")

func relay(ctx context.Context, db *pgxpool.Pool, kafka *kgo.Client) error {
	query := "UPDATE orders SET sent = true WHERE NOT sent RETURNING id"
	if *fixed {
		query = "SELECT id FROM orders WHERE NOT sent"
	}
	rows, _ := db.Query(ctx, query) // CollectRows returns its error.
	orders, err := pgx.CollectRows(rows, pgx.RowTo[int64])
	if err != nil || len(orders) == 0 {
		return err
	}
	var records []*kgo.Record
	for _, order := range orders {
		records = append(records, kgo.KeyStringRecord(strconv.FormatInt(order, 10), ""))
	}
	if err := kafka.ProduceSync(ctx, records...).FirstErr(); err != nil {
		return err
	}
	_, err = db.Exec(ctx, "UPDATE orders SET sent = true WHERE id = ANY($1)", orders)
	return err
}

func main() {
	flag.Parse()
	ctx := context.Background()
	db, err := pgxpool.New(ctx, os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	kafka, err := kgo.NewClient(kgo.DefaultProduceTopic("orders"),
		kgo.SeedBrokers(strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")...))
	if err != nil {
		log.Fatal(err)
	}
	go func() {
		for range time.Tick(time.Second) {
			if err := relay(ctx, db, kafka); err != nil {
				log.Print(err)
			}
		}
	}()
	http.HandleFunc("POST /orders", func(response http.ResponseWriter, request *http.Request) {
		var body struct{ Order int64 }
		err := json.NewDecoder(request.Body).Decode(&body)
		if err == nil {
			_, err = db.Exec(request.Context(), "INSERT INTO orders (id) VALUES ($1)", body.Order)
		}
		if err != nil {
			http.Error(response, err.Error(), http.StatusServiceUnavailable)
			return
		}
		response.WriteHeader(http.StatusCreated)
	})
	log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), nil))
}
