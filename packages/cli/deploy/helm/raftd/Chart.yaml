apiVersion: v2
name: raftd
description: A Raft cluster for leases, elections, locks and fencing tokens
type: application
version: 3.0.0
appVersion: 3.0.0
kubeVersion: ">=1.25.0-0"
