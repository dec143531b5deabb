package main

import (
	"time"

	"go.etcd.io/etcd/clientv3"
	"go.etcd.io/etcd/clientv3/concurrency"
	pb "go.etcd.io/etcd/etcdserver/etcdserverpb"
	"google.golang.org/grpc"
)

type etcd struct{ *clientv3.Client }

func connectEtcd(address string) driver {
	blocking := []grpc.DialOption{grpc.WithBlock()}
	return etcd{must(clientv3.New(clientv3.Config{Endpoints: []string{address}, DialOptions: blocking}))}
}

func (e etcd) create(key string, value []byte) { e.put(key, value) }
func (e etcd) put(key string, value []byte)    { must(e.Put(e.Ctx(), key, string(value))) }
func (e etcd) get(key string)                  { must(e.Get(e.Ctx(), key)) }
func (e etcd) close()                          { e.Close() }

func (e etcd) getLocal(key string) { must(e.Get(e.Ctx(), key, clientv3.WithSerializable())) }

func (e etcd) locker() func(string) func() {
	session := must(concurrency.NewSession(e.Client))
	return func(name string) func() {
		mutex := concurrency.NewMutex(session, name)
		check(mutex.Lock(e.Ctx()))
		return func() { check(mutex.Unlock(e.Ctx())) }
	}
}

// Uses one stream for all renewals, because KeepAliveOnce opens a new one for each.
func (e etcd) lease() func() {
	request := &pb.LeaseKeepAliveRequest{ID: int64(must(e.Grant(e.Ctx(), 10)).ID)}
	stream := must(pb.NewLeaseClient(e.ActiveConnection()).LeaseKeepAlive(e.Ctx()))
	return func() {
		check(stream.Send(request))
		must(stream.Recv())
	}
}

func (e etcd) watch(key string, onChange func()) {
	responses := e.Watch(e.Ctx(), key, clientv3.WithCreatedNotify())
	<-responses
	go func() {
		for response := range responses {
			for range response.Events {
				onChange()
			}
		}
	}()
}

func (e etcd) createAll(keys []string, value []byte) {
	var puts []clientv3.Op
	for _, key := range keys {
		puts = append(puts, clientv3.OpPut(key, string(value)))
	}
	must(e.Txn(e.Ctx()).Then(puts...).Commit())
}

func etcdCandidate(address, name string, ttl time.Duration) (campaign, resign func() error) {
	e := connectEtcd(address).(etcd)
	session := must(concurrency.NewSession(e.Client, concurrency.WithTTL(int(ttl.Seconds()))))
	election := concurrency.NewElection(session, name)
	return func() error { return election.Campaign(e.Ctx(), "worker") },
		func() error { return election.Resign(e.Ctx()) }
}
