# Each runbook_url is relative to the raftd package. Prefix it with the URL of your copy.
groups:
  - name: raftd
    rules:
      - alert: RaftdQuorumLost
        expr: count by (job) (up{job=~"raftd.*"}) unless on (job) raftd_has_leader == 1
        for: 15s
        labels: { severity: critical }
        annotations:
          summary: "No node of {{ $labels.job }} has a Raft leader."
          runbook_url: docs/runbook.md#raftdquorumlost
      - alert: RaftdWritesFailing
        # Leaders that cannot commit replace each other, and each takes a moment to report it.
        expr: max by (job, cause) (raftd_problem{cause=~"no_space|no_progress"} == 1 or max_over_time(raftd_problem{cause="no_progress"}[5s]) == 1)
        for: 15s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.job }} cannot write: {{ $labels.cause }}."
          runbook_url: docs/runbook.md#raftdwritesfailing
      - alert: RaftdNodeImpaired
        expr: max by (job, cause, member) (raftd_problem{cause=~"disk_low|disk_stalled|link_stalled|log_full"}) == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.member }} cannot be relied on: {{ $labels.cause }}."
          runbook_url: docs/runbook.md#raftdnodeimpaired
      - alert: RaftdRequestsRefused
        expr: max by (job, cause) (raftd_problem{cause=~"quota_full|overloaded|limit_reached"}) == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.job }} refuses requests: {{ $labels.cause }}."
          runbook_url: docs/runbook.md#raftdrequestsrefused
      - alert: RaftdNodeDown
        # Prometheus has no series at all for a job that it has dropped, as for an unreadable key.
        expr: up{job=~"raftd.*"} == 0 or absent(up{job=~"raftd.*"})
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ if $labels.instance }}{{ $labels.instance }} cannot be scraped.{{ else }}Prometheus scrapes no raftd node.{{ end }}"
          runbook_url: docs/runbook.md#raftdnodedown
      - alert: RaftdNodeNotReady
        expr: raftd_ready == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has no leader or is catching up."
          runbook_url: docs/runbook.md#raftdnodenotready
      - alert: RaftdNoFailureTolerance
        expr: min by (job) (raftd_failure_tolerance < 1 and raftd_voters > 2)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "One more node failure stops {{ $labels.job }}."
          runbook_url: docs/runbook.md#raftdnofailuretolerance
      - alert: RaftdPeerConflict
        expr: raftd_peer_conflicts > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} refuses a node of another cluster, or a copy."
          runbook_url: docs/runbook.md#raftdpeerconflict
      - alert: RaftdFollowerLagging
        expr: raftd_peer_lag_entries > 10000 and raftd_peer_up == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.peer }} is far behind the leader."
          runbook_url: docs/runbook.md#raftdfollowerlagging
      - alert: RaftdFrequentLeaderChanges
        expr: max by (job) (increase(raftd_leader_changes_total[15m])) > 4
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The Raft leader of {{ $labels.job }} changes often."
          runbook_url: docs/runbook.md#raftdfrequentleaderchanges
      - alert: RaftdSlowFsync
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(raftd_fsync_duration_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Log writes on {{ $labels.instance }} take more than 100 ms."
          runbook_url: docs/runbook.md#raftdslowfsync
      - alert: RaftdSlowPeer
        expr: histogram_quantile(0.99, sum by (job, peer, le) (rate(raftd_peer_round_trip_seconds_bucket[5m]))) > 0.15
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Heartbeats to {{ $labels.peer }} take more than 150 ms."
          runbook_url: docs/runbook.md#raftdslowpeer
      - alert: RaftdEventLoopDelay
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(raftd_event_loop_delay_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} stalls for more than 100 ms."
          runbook_url: docs/runbook.md#raftdeventloopdelay
      - alert: RaftdRenewalsSlow
        expr: max by (job) (raftd_renewal_load_ratio) > 0.5
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.job }} is close to refusing new leases."
          runbook_url: docs/runbook.md#raftdrenewalsslow
      - alert: RaftdQuotaNearlyFull
        expr: max by (job) (raftd_quota_used_bytes / raftd_quota_bytes) > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.job }} uses more than 80% of its state quota."
          runbook_url: docs/runbook.md#raftdquotanearlyfull
      - alert: RaftdDiskNearlyFull
        expr: raftd_disk_free_bytes < raftd_quota_used_bytes + 2 ^ 30
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is running out of disk space."
          runbook_url: docs/runbook.md#raftddisknearlyfull
      - alert: RaftdCertificateExpiring
        expr: raftd_certificate_warning_time_seconds < time()
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires soon."
          runbook_url: docs/runbook.md#raftdcertificateexpiring
      - alert: RaftdBackupOverdue
        expr: raftd_backup_age_seconds > 2 * raftd_backup_interval_seconds
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has saved no backup for two intervals."
          runbook_url: docs/runbook.md#raftdbackupoverdue
      - alert: RaftdStaleWritesRefused
        expr: max by (job) (increase(raftd_fencing_rejections_total[10m])) > 0
        labels: { severity: info }
        annotations:
          summary: "{{ $labels.job }} refused a write from a former leader."
          runbook_url: docs/runbook.md#raftdstalewritesrefused
      - alert: RaftdElectionStuck
        expr: max by (job, election) (raftd_election_queue_length > 0 and raftd_election_holders == 0)
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.election }} has candidates but no holder."
          runbook_url: docs/runbook.md#raftdelectionstuck
      - alert: RaftdPausedByRecovery
        expr: min by (job) (raftd_elections_paused_by_recovery and on (job, instance) raftd_ready == 1) > 0
        labels: { severity: warning }
        annotations:
          summary: "A recovery has paused {{ $value }} elections of {{ $labels.job }}."
          description: Run raftctl doctor, which gives the command for each.
          runbook_url: docs/runbook.md#raftdpausedbyrecovery
      - alert: RaftdJobFailed
        expr: max by (job, name) (raftd_job_failing == 1 and on (job, instance) raftd_ready == 1)
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.name }} has a tick that has failed or did not run."
          description: >-
            Run raftctl --namespace=/ job retry --all-failed --
            '{{ reReplaceAll "'" "'\\''" $labels.name }}', or use skip in place of retry to give the
            open ticks up.
          runbook_url: docs/runbook.md#raftdjobfailed
      # A node that is behind has not seen the latest runs, so the lowest value counts.
      - alert: RaftdJobOverdue
        expr: min by (job, name) (raftd_job_overdue_seconds) > 30 unless min by (job, name) (raftd_job_paused) == 1
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.name }} is overdue."
          runbook_url: docs/runbook.md#raftdjoboverdue
      - alert: RaftdJobWithoutWorker
        expr: max by (job, name) (raftd_job_workers and on (job, instance) raftd_ready == 1) == 0 unless min by (job, name) (raftd_job_paused) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.name }} has no worker."
          runbook_url: docs/runbook.md#raftdjobwithoutworker
