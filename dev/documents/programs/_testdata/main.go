// Takes the place of main.go in the recipe go-raft. It is as awkward for `init raft` as real programs are: its
// ports open in any order, it must be joined, its clients speak net/rpc, and an early request makes it panic.
package main

import (
	"errors"
	"flag"
	"fmt"
	"log"
	"net"
	"net/http"
	"net/rpc"
	"os"
	"sync"
)

type KV struct{ raft *Raft }

type Args struct {
	Key    string
	Value  []byte
	Serial uint64
}

type Reply struct {
	WrongLeader bool
	Err, Value  string
}

func (kv KV) Put(args Args, reply *Reply) error { return kv.submit("PUT", args, reply) }
func (kv KV) Get(args Args, reply *Reply) error { return kv.submit("GET", args, reply) }

func (kv KV) submit(method string, args Args, reply *Reply) error {
	if kv.raft.Term == 0 {
		panic("no leader to forward to")
	}
	value, ok := kv.raft.Submit(Command{method, args.Key, string(args.Value)})
	*reply = Reply{!ok, "OK", value}
	return nil
}

func main() {
	id := flag.Int("id", 1, "the number of this replica, from 1 to 3")
	flag.Parse()
	raft := NewRaft(*id)
	run := sync.OnceFunc(func() { go raft.Run() })
	if _, err := os.Stat(fmt.Sprintf("raft-%d.json", *id)); !errors.Is(err, os.ErrNotExist) {
		run()
	}
	check(rpc.Register(raft))
	clients := rpc.NewServer()
	check(clients.Register(KV{raft}))
	listen := func(address string) net.Listener {
		listener, err := net.Listen("tcp", address)
		check(err)
		return listener
	}
	go func() { rpc.Accept(listen(addressOf(*id))) }()
	go func() { http.Serve(listen(fmt.Sprintf(":%d", []int{0, 8001, 6002, 8003}[*id])), clients) }()
	go func() {
		joins := http.HandlerFunc(func(http.ResponseWriter, *http.Request) { run() })
		http.Serve(listen(fmt.Sprintf(":900%d", *id)), joins)
	}()
	select {}
}

func addressOf(id int) string { return fmt.Sprintf("localhost:700%d", id) }

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
