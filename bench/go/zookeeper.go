package main

import (
	"time"

	"github.com/samuel/go-zookeeper/zk"
)

type zooKeeper struct{ *zk.Conn }

type silent struct{}

func (silent) Printf(string, ...interface{}) {}

var everyone = zk.WorldACL(zk.PermAll)

func connectZooKeeper(address string) driver { return openSession(address, 30*time.Second) }

func openSession(address string, timeout time.Duration) zooKeeper {
	// The default buffers take 3 MB per connection.
	conn, events, err := zk.Connect([]string{address}, timeout,
		zk.WithLogger(silent{}), zk.WithMaxConnBufferSize(16384), zk.WithMaxBufferSize(16384))
	check(err)
	for (<-events).State != zk.StateHasSession {
	}
	return zooKeeper{conn}
}

func (z zooKeeper) create(key string, value []byte) {
	if _, err := z.Create(key, value, 0, everyone); err != zk.ErrNodeExists {
		check(err)
	}
}

func (z zooKeeper) put(key string, value []byte) { must(z.Set(key, value, -1)) }
func (z zooKeeper) close()                       { z.Close() }
func (z zooKeeper) lease() func()                { panic("ZooKeeper has no renewal call") }
func (z zooKeeper) get(string)                   { panic("ZooKeeper has no linearizable read") }

func (z zooKeeper) getLocal(key string) {
	_, _, err := z.Get(key)
	check(err)
}

// The library creates the parent node of a new name, and leaves it behind.
func (z zooKeeper) locker() func(string) func() {
	return func(name string) func() {
		lock := zk.NewLock(z.Conn, name, everyone)
		check(lock.Lock())
		return func() { check(lock.Unlock()) }
	}
}

// A notification has no value, so a change counts once the read that renews the watch returns.
func (z zooKeeper) watch(key string, onChange func()) {
	_, _, events, err := z.GetW(key)
	check(err)
	go func() {
		for (<-events).Type == zk.EventNodeDataChanged {
			_, _, events, err = z.GetW(key)
			check(err)
			onChange()
		}
	}()
}

func (z zooKeeper) createAll(keys []string, value []byte) {
	var creates []interface{}
	for _, key := range keys {
		creates = append(creates, &zk.CreateRequest{Path: key, Data: value, Acl: everyone})
	}
	must(z.Multi(creates...))
}

// The library's lock is the election recipe: an ephemeral sequential node, and a watch on the one
// before it.
func zooKeeperCandidate(address, name string, ttl time.Duration) (campaign, resign func() error) {
	lock := zk.NewLock(openSession(address, ttl).Conn, name, everyone)
	return lock.Lock, lock.Unlock
}
