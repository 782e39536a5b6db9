// Runs three kfake brokers on free loopback ports until SIGTERM, for tools/bench/serve.py.
package main

import (
	"fmt"
	"os"
	"os/signal"
	"strings"
	"syscall"

	"github.com/twmb/franz-go/pkg/kfake"
)

func main() {
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM)
	cluster := kfake.MustCluster(kfake.NumBrokers(3))
	defer cluster.Close()
	fmt.Printf("{\"bootstrapServers\": %q}\n", strings.Join(cluster.ListenAddrs(), ","))
	<-stop
}
