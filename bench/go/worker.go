package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"time"
)

type candidacy struct {
	Protocol, Election string
	Addresses          []string
	TtlMs              int
}

// Runs the worker that ../src/worker-failover/worker.ts describes.
func work(argument string) {
	var c candidacy
	check(json.Unmarshal([]byte(argument), &c))
	candidate := etcdCandidate
	if c.Protocol == "zookeeper" {
		candidate = zooKeeperCandidate
	}
	campaign, resign := candidate(c.Addresses[0], c.Election, time.Duration(c.TtlMs)*time.Millisecond)
	fmt.Println("connected")
	done := make(chan bool)
	go func() {
		check(campaign())
		defer func() { check(resign()) }()
		fmt.Println("leading")
		<-done
	}()
	for input := bufio.NewScanner(os.Stdin); input.Scan(); close(done) {
		if input.Text() == "throw" {
			panic("an error outside the leading goroutine")
		}
	}
}
