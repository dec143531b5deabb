// The Go load generator for etcd and ZooKeeper. It speaks the line protocol of ../src/load/job.ts
// and runs the same workloads as ../src/load/workloads.ts. With an argument, it runs worker.go.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"sort"
	"sync"
	"time"
)

type job struct {
	Protocol, Operation                     string
	Addresses                               []string
	Connections, InFlight, Keys, ValueBytes int
	Overwrites                              int
	WarmupMs, MeasureMs                     float64
}

// One connection. Any error ends the process, so a failure is never counted as an operation.
type driver interface {
	create(key string, value []byte)
	createAll(keys []string, value []byte)
	put(key string, value []byte)
	get(key string)
	// Reads from the memory of one node, which may be stale.
	getLocal(key string)
	locker() (acquire func(name string) (release func()))
	lease() (renew func())
	watch(key string, onChange func())
	close()
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func parallel(count, width int, run func(int)) {
	var group sync.WaitGroup
	for first := 0; first < width; first++ {
		group.Add(1)
		go func(first int) {
			defer group.Done()
			for index := first; index < count; index += width {
				run(index)
			}
		}(first)
	}
	group.Wait()
}

// Returns one step per worker. A step returns the time from which its latency counts.
func prepare(j job, drivers []driver) []func(turn int) time.Time {
	value := make([]byte, j.ValueBytes)
	keys := make([]string, j.Keys)
	pending := make([]sync.WaitGroup, j.Keys)
	parallel(j.Keys, 64, func(index int) {
		keys[index] = fmt.Sprintf("/%s-%d", j.Operation, index)
		drivers[0].create(keys[index], value)
	})
	if j.Operation == "watch" {
		parallel(len(drivers), 32, func(index int) {
			for position, key := range keys {
				drivers[index].watch(key, pending[position].Done)
			}
		})
	}
	released := make(chan time.Time, 1)
	released <- time.Now()
	steps := make([]func(int) time.Time, j.InFlight)
	unique := time.Now().UnixMilli()
	for worker := range steps {
		d := drivers[worker%len(drivers)]
		timed := func(run func(key int)) func(int) time.Time {
			return func(turn int) time.Time {
				start := time.Now()
				run(turn % j.Keys)
				return start
			}
		}
		switch j.Operation {
		case "put":
			steps[worker] = timed(func(key int) { d.put(keys[key], value) })
		case "get":
			steps[worker] = timed(func(key int) { d.get(keys[key]) })
		case "get-local":
			steps[worker] = timed(func(key int) { d.getLocal(keys[key]) })
		case "renew":
			renew := d.lease()
			steps[worker] = func(int) time.Time {
				start := time.Now()
				renew()
				return start
			}
		case "watch":
			steps[worker] = timed(func(key int) {
				pending[key].Add(len(drivers))
				d.put(keys[key], value)
				pending[key].Wait()
			})
		case "lock", "lock-new-names":
			acquire, name := d.locker(), fmt.Sprintf("/own-%d", worker)
			steps[worker] = func(turn int) time.Time {
				start := time.Now()
				if j.Operation == "lock-new-names" {
					name = fmt.Sprintf("/new-%d-%d", unique, turn)
				}
				acquire(name)()
				return start
			}
		case "handover":
			acquire := d.locker()
			steps[worker] = func(int) time.Time {
				release := acquire("/contended")
				handover := time.Since(<-released)
				released <- time.Now()
				release()
				return time.Now().Add(-handover)
			}
		default:
			log.Fatalf("unknown operation %q", j.Operation)
		}
	}
	return steps
}

func run(j job) {
	connect := map[string]func(string) driver{"etcd": connectEtcd, "zookeeper": connectZooKeeper}
	drivers := make([]driver, j.Connections)
	parallel(len(drivers), 32, func(index int) { drivers[index] = connect[j.Protocol](j.Addresses[0]) })
	var steps []func(int) time.Time
	if j.Overwrites > 0 {
		fill(j, drivers)
	} else {
		steps = prepare(j, drivers)
	}
	start := time.Now().Add(time.Duration(j.WarmupMs * 1e6))
	end := start.Add(time.Duration(j.MeasureMs * 1e6))
	marked := make(chan bool)
	go func() {
		time.Sleep(time.Until(start))
		fmt.Println("start")
		time.Sleep(time.Until(end))
		fmt.Println("end")
		close(marked)
	}()
	byWorker := make([][]float64, len(steps))
	parallel(len(steps), len(steps), func(worker int) {
		for turn := worker; time.Now().Before(end); turn += len(steps) {
			from := steps[worker](turn)
			if now := time.Now(); now.After(start) && now.Before(end) {
				byWorker[worker] = append(byWorker[worker], now.Sub(from).Seconds()*1000)
			}
		}
	})
	<-marked
	parallel(len(drivers), 32, func(index int) { drivers[index].close() })
	var all []float64
	for _, latencies := range byWorker {
		all = append(all, latencies...)
	}
	sort.Float64s(all)
	result := map[string]float64{"operations": float64(len(all))}
	if len(all) > 0 {
		result["p50Ms"], result["p99Ms"] = all[len(all)/2], all[len(all)*99/100]
	}
	check(json.NewEncoder(os.Stdout).Encode(result))
}

func main() {
	if len(os.Args) > 1 {
		work(os.Args[1])
		return
	}
	for input := json.NewDecoder(os.Stdin); input.More(); {
		var j job
		check(input.Decode(&j))
		run(j)
	}
}
