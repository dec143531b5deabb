// Holds watches, a Campaign and an Observe at each endpoint in the arguments, and writes until its
// standard input closes. Panics if one of them ends, or if an event is lost or repeated.
package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/clientv3"
	"go.etcd.io/etcd/clientv3/concurrency"
)

var ctx = context.Background()
var group sync.WaitGroup

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func spawn(work func()) {
	group.Add(1)
	go func() {
		defer group.Done()
		work()
	}()
}

// follow expects every version of the key once and in order, up to the value "end".
func follow(client *clientv3.Client, key string, from int64) {
	events := client.Watch(ctx, key, clientv3.WithRev(from))
	spawn(func() {
		version := int64(0)
		for response := range events {
			check(response.Err())
			for _, event := range response.Events {
				if version++; event.Kv.Version != version {
					panic(fmt.Sprint(key, ": version ", event.Kv.Version, ", expected ", version))
				}
				if string(event.Kv.Value) == "end" {
					return
				}
			}
		}
		panic("the watch of " + key + " ended")
	})
}

// contend starts an election with a leader, a waiting candidate and an observer.
func contend(client *clientv3.Client, name string) *concurrency.Election {
	join := func() *concurrency.Election {
		return concurrency.NewElection(must(concurrency.NewSession(client, concurrency.WithTTL(3600))), name)
	}
	first, second := join(), join()
	check(first.Campaign(ctx, "first"))
	leaders := first.Observe(ctx)
	expect := func(value string) {
		if leader, ok := <-leaders; !ok || string(leader.Kvs[0].Value) != value {
			panic("Observe ended or did not report " + value)
		}
	}
	expect("first")
	spawn(func() { expect("second") })
	spawn(func() { check(second.Campaign(ctx, "second")) })
	for must(client.Get(ctx, name, clientv3.WithPrefix())).Count < 2 {
		time.Sleep(10 * time.Millisecond)
	}
	return first
}

func main() {
	writer := must(clientv3.NewFromURLs(os.Args[1:]))
	from := must(writer.Put(ctx, "start", "")).Header.Revision
	var leaders []*concurrency.Election
	for at, endpoint := range os.Args[1:] {
		client := must(clientv3.NewFromURL(endpoint))
		follow(client, "quiet", from)
		follow(client, "busy", from)
		leaders = append(leaders, contend(client, fmt.Sprint("election", at)))
	}
	var isOver atomic.Bool
	go func() {
		must(io.ReadAll(os.Stdin))
		isOver.Store(true)
	}()
	fmt.Println("ready")
	for !isOver.Load() {
		// A put may fail while a node restarts. The versions show whether it applied.
		writer.Put(ctx, "busy", "more")
		time.Sleep(20 * time.Millisecond)
	}
	must(writer.Put(ctx, "busy", "end"))
	must(writer.Put(ctx, "quiet", "end"))
	for _, leader := range leaders {
		check(leader.Resign(ctx))
	}
	group.Wait()
	fmt.Println("events", must(writer.Get(ctx, "busy")).Kvs[0].Version)
}
