// One of three replicas of a key-value store: go run . --id 1
package main

import (
	"flag"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/rpc"
)

func main() {
	id := flag.Int("id", 1, "the number of this replica, from 1 to 3")
	flag.Parse()
	raft := NewRaft(*id)
	check(rpc.Register(raft))
	peers, err := net.Listen("tcp", addressOf(*id))
	check(err)
	go rpc.Accept(peers)
	go raft.Run()

	http.HandleFunc("/kv/{key}", func(w http.ResponseWriter, r *http.Request) {
		value, _ := io.ReadAll(r.Body)
		result, ok := raft.Submit(Command{r.Method, r.PathValue("key"), string(value)})
		switch {
		case !ok:
			http.Error(w, "ask another replica", http.StatusServiceUnavailable)
		case result == "":
			http.NotFound(w, r)
		default:
			fmt.Fprint(w, result)
		}
	})
	check(http.ListenAndServe(fmt.Sprintf(":800%d", *id), nil))
}

func addressOf(id int) string { return fmt.Sprintf("localhost:700%d", id) }

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
