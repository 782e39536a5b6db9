// Forwards each address in the arguments to the same port of 127.0.0.1, until stdin closes.
// While a broker is down, its clients' connections are accepted and closed instead of refused.
package main

import (
	"fmt"
	"io"
	"log"
	"net"
	"os"
)

func relay(client net.Conn, port int) {
	defer client.Close()
	broker, err := net.Dial("tcp", fmt.Sprint("127.0.0.1:", port))
	if err != nil {
		return
	}
	go func() {
		defer broker.Close()
		io.Copy(broker, client)
	}()
	io.Copy(client, broker)
}

func accept(listener net.Listener) {
	for {
		client, err := listener.Accept()
		if err != nil {
			log.Fatal(err)
		}
		go relay(client, listener.Addr().(*net.TCPAddr).Port)
	}
}

func main() {
	for _, address := range os.Args[1:] {
		listener, err := net.Listen("tcp", address)
		if err != nil {
			log.Fatal(err)
		}
		go accept(listener)
	}
	fmt.Println("ready")
	io.Copy(io.Discard, os.Stdin)
}
