//go:build upstream

// Package clients keeps the dependencies of kafka-go's tests in go.mod, despite `go mod tidy`.
package clients

import (
	_ "github.com/segmentio/kafka-go/sasl/scram"
	_ "github.com/stretchr/testify/require"
	_ "golang.org/x/net/nettest"
)
