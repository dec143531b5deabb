package main

import "fmt"

// A transaction of this size fits the ZooKeeper client's buffer.
const keysPerTransaction = 40

// Creates the keys in transactions, and then overwrites some of them with one put each.
func fill(j job, drivers []driver) {
	value := make([]byte, j.ValueBytes)
	keyAt := func(index int) string { return fmt.Sprintf("/put-%d", index%j.Keys) }
	parallel((j.Keys+keysPerTransaction-1)/keysPerTransaction, 32, func(batch int) {
		var keys []string
		for at := batch * keysPerTransaction; at < j.Keys && len(keys) < keysPerTransaction; at++ {
			keys = append(keys, keyAt(at))
		}
		drivers[batch%len(drivers)].createAll(keys, value)
	})
	parallel(j.Overwrites, j.InFlight, func(index int) {
		drivers[index%len(drivers)].put(keyAt(index), value)
	})
}
