// Exercises etcd's Go client against the endpoint in the first argument. Panics on a wrong result.
package main

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"sync"
	"time"

	"go.etcd.io/etcd/clientv3"
	"go.etcd.io/etcd/clientv3/concurrency"
	"go.etcd.io/etcd/etcdserver/api/v3election/v3electionpb"
	"go.etcd.io/etcd/etcdserver/api/v3lock/v3lockpb"
)

var ctx = context.Background()

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func parallel(work func(worker int)) {
	var group sync.WaitGroup
	for worker := 0; worker < 4; worker++ {
		group.Add(1)
		go func(worker int) {
			defer group.Done()
			for round := 0; round < 5; round++ {
				work(worker)
			}
		}(worker)
	}
	group.Wait()
}

func next(value string) string {
	return strconv.Itoa(must(strconv.Atoi(value)) + 1)
}

func main() {
	client := must(clientv3.NewFromURL(os.Args[1]))
	get := func(key string) string { return string(must(client.Get(ctx, key)).Kvs[0].Value) }

	// Half of the workers use Mutex and half the Lock service. An overlap would lose an update.
	must(client.Put(ctx, "go/count", "0"))
	locks := v3lockpb.NewLockClient(client.ActiveConnection())
	parallel(func(worker int) {
		session := must(concurrency.NewSession(client))
		if worker%2 == 0 {
			mutex := concurrency.NewMutex(session, "go/lock")
			check(mutex.Lock(ctx))
			defer func() { check(mutex.Unlock(ctx)) }()
		} else {
			request := &v3lockpb.LockRequest{Name: []byte("go/lock"), Lease: int64(session.Lease())}
			key := must(locks.Lock(ctx, request)).Key
			defer func() { must(locks.Unlock(ctx, &v3lockpb.UnlockRequest{Key: key})) }()
		}
		value := get("go/count")
		time.Sleep(5 * time.Millisecond)
		must(client.Put(ctx, "go/count", next(value)))
	})
	fmt.Println("mutex", get("go/count"))

	must(client.Put(ctx, "go/other", "0"))
	parallel(func(int) {
		must(concurrency.NewSTM(client, func(stm concurrency.STM) error {
			stm.Put("go/count", next(stm.Get("go/count")))
			stm.Put("go/other", next(stm.Get("go/other")))
			return nil
		}))
	})
	fmt.Println("stm", get("go/count"), get("go/other"))

	name := []byte("go/election")
	service := v3electionpb.NewElectionClient(client.ActiveConnection())
	election := concurrency.NewElection(must(concurrency.NewSession(client)), string(name))
	check(election.Campaign(ctx, "first"))
	local := election.Observe(ctx)
	remote := must(service.Observe(ctx, &v3electionpb.LeaderRequest{Name: name}))
	observe := func() {
		leader := must(service.Leader(ctx, &v3electionpb.LeaderRequest{Name: name}))
		fmt.Printf("%s %s %s\n", (<-local).Kvs[0].Value, must(remote.Recv()).Kv.Value, leader.Kv.Value)
	}
	observe()
	won := make(chan *v3electionpb.LeaderKey)
	go func() {
		request := &v3electionpb.CampaignRequest{Name: name, Value: []byte("second")}
		won <- must(service.Campaign(ctx, request)).Leader
	}()
	check(election.Resign(ctx))
	leader := <-won
	observe()
	must(service.Proclaim(ctx, &v3electionpb.ProclaimRequest{Leader: leader, Value: []byte("third")}))
	observe()
	must(service.Resign(ctx, &v3electionpb.ResignRequest{Leader: leader}))
	_, err := election.Leader(ctx)
	fmt.Println(err)
}
