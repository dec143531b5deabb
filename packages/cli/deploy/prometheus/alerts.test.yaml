# promtool test rules alerts.test.yaml
# In most tests the cluster is healthy for 20 minutes, and then one fault starts.
rule_files: [alerts.yaml]
tests:
  - interval: 1m
    input_series:
      - series: 'up{job="raftd",instance="a"}'
        values: 1x41
      - series: 'raftd_has_leader{job="raftd",instance="a"}'
        values: 1x20 0x20
    alert_rule_test:
      - { alertname: RaftdQuorumLost, eval_time: 20m, exp_alerts: [] }
      - alertname: RaftdQuorumLost
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: critical, job: raftd }
            exp_annotations:
              summary: No node of raftd has a Raft leader.
              runbook_url: docs/runbook.md#raftdquorumlost
  - interval: 1m
    input_series:
      - series: 'up{job="raftd",instance="a"}'
        values: 1x20 0x20
    alert_rule_test:
      - { alertname: RaftdNodeDown, eval_time: 20m, exp_alerts: [] }
      - alertname: RaftdNodeDown
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: warning, job: raftd, instance: a }
            exp_annotations:
              summary: a cannot be scraped.
              runbook_url: docs/runbook.md#raftdnodedown
  - interval: 1m
    input_series:
      - series: 'up{job="other",instance="a"}'
        values: 1x40
    alert_rule_test:
      # The first scrape after a start of Prometheus may be late.
      - { alertname: RaftdNodeDown, eval_time: 1m, exp_alerts: [] }
      - alertname: RaftdNodeDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Prometheus scrapes no raftd node.
              runbook_url: docs/runbook.md#raftdnodedown
  - interval: 1m
    input_series:
      - series: 'raftd_ready{job="raftd",instance="a"}'
        values: 1x20 0x20
    alert_rule_test:
      - { alertname: RaftdNodeNotReady, eval_time: 20m, exp_alerts: [] }
      - alertname: RaftdNodeNotReady
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: warning, job: raftd, instance: a }
            exp_annotations:
              summary: a has no leader or is catching up.
              runbook_url: docs/runbook.md#raftdnodenotready
  - interval: 1m
    input_series:
      - series: 'raftd_peer_conflicts{job="raftd",instance="a"}'
        values: 0x10 1 0x8 1x20
    alert_rule_test:
      - { alertname: RaftdPeerConflict, eval_time: 11m, exp_alerts: [] }
      - alertname: RaftdPeerConflict
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: critical, job: raftd, instance: a }
            exp_annotations:
              summary: a refuses a node of another cluster, or a copy.
              runbook_url: docs/runbook.md#raftdpeerconflict
  - interval: 1m
    input_series:
      - series: 'raftd_failure_tolerance{job="raftd",instance="a"}'
        values: 1x20 0x20
      - series: 'raftd_voters{job="raftd",instance="a"}'
        values: 3x41
    alert_rule_test:
      - { alertname: RaftdNoFailureTolerance, eval_time: 20m, exp_alerts: [] }
      - alertname: RaftdNoFailureTolerance
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: critical, job: raftd }
            exp_annotations:
              summary: One more node failure stops raftd.
              runbook_url: docs/runbook.md#raftdnofailuretolerance
  - interval: 1m
    input_series:
      - series: 'raftd_peer_lag_entries{job="raftd",instance="a",peer="n2"}'
        values: 5x20 20000x20
      - series: 'raftd_peer_up{job="raftd",instance="a",peer="n2"}'
        values: 1x41
    alert_rule_test:
      - { alertname: RaftdFollowerLagging, eval_time: 20m, exp_alerts: [] }
      - alertname: RaftdFollowerLagging
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: warning, job: raftd, instance: a, peer: n2 }
            exp_annotations:
              summary: n2 is far behind the leader.
              runbook_url: docs/runbook.md#raftdfollowerlagging
  - interval: 1m
    input_series:
      - series: 'raftd_leader_changes_total{job="raftd",instance="a"}'
        values: 0x10 1x9 1+1x20
    alert_rule_test:
      - { alertname: RaftdFrequentLeaderChanges, eval_time: 20m, exp_alerts: [] }
      - alertname: RaftdFrequentLeaderChanges
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: warning, job: raftd }
            exp_annotations:
              summary: The Raft leader of raftd changes often.
              runbook_url: docs/runbook.md#raftdfrequentleaderchanges
  - interval: 1m
    input_series:
      - series: 'raftd_fsync_duration_seconds_bucket{job="raftd",instance="a",le="0.008"}'
        values: 0+60x20 1200x20
      - series: 'raftd_fsync_duration_seconds_bucket{job="raftd",instance="a",le="0.512"}'
        values: 0+60x41
      - series: 'raftd_fsync_duration_seconds_bucket{job="raftd",instance="a",le="+Inf"}'
        values: 0+60x41
    alert_rule_test:
      - { alertname: RaftdSlowFsync, eval_time: 20m, exp_alerts: [] }
      - alertname: RaftdSlowFsync
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: warning, job: raftd, instance: a }
            exp_annotations:
              summary: Log writes on a take more than 100 ms.
              runbook_url: docs/runbook.md#raftdslowfsync
  - interval: 1m
    input_series:
      - series: 'raftd_peer_round_trip_seconds_bucket{job="raftd",instance="a",peer="n2",le="0.008"}'
        values: 0+60x20 1200x20
      - series: 'raftd_peer_round_trip_seconds_bucket{job="raftd",instance="a",peer="n2",le="0.512"}'
        values: 0+60x41
      - series: 'raftd_peer_round_trip_seconds_bucket{job="raftd",instance="a",peer="n2",le="+Inf"}'
        values: 0+60x41
    alert_rule_test:
      - { alertname: RaftdSlowPeer, eval_time: 20m, exp_alerts: [] }
      - alertname: RaftdSlowPeer
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: warning, job: raftd, peer: n2 }
            exp_annotations:
              summary: Heartbeats to n2 take more than 150 ms.
              runbook_url: docs/runbook.md#raftdslowpeer
  - interval: 1m
    input_series:
      - series: 'raftd_event_loop_delay_seconds_bucket{job="raftd",instance="a",le="0.008"}'
        values: 0+60x20 1200x20
      - series: 'raftd_event_loop_delay_seconds_bucket{job="raftd",instance="a",le="0.512"}'
        values: 0+60x41
      - series: 'raftd_event_loop_delay_seconds_bucket{job="raftd",instance="a",le="+Inf"}'
        values: 0+60x41
    alert_rule_test:
      - { alertname: RaftdEventLoopDelay, eval_time: 20m, exp_alerts: [] }
      - alertname: RaftdEventLoopDelay
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: warning, job: raftd, instance: a }
            exp_annotations:
              summary: a stalls for more than 100 ms.
              runbook_url: docs/runbook.md#raftdeventloopdelay
  - interval: 1m
    input_series:
      - series: 'raftd_renewal_load_ratio{job="raftd",instance="a"}'
        values: 0.4x20 0.6x20
    alert_rule_test:
      - { alertname: RaftdRenewalsSlow, eval_time: 20m, exp_alerts: [] }
      - alertname: RaftdRenewalsSlow
        eval_time: 25m
        exp_alerts:
          - exp_labels: { severity: warning, job: raftd }
            exp_annotations:
              summary: raftd is close to refusing new leases.
              runbook_url: docs/runbook.md#raftdrenewalsslow
  - interval: 1m
    input_series:
      - series: 'raftd_quota_used_bytes{job="raftd",instance="a"}'
        values: 79x20 81x20
      - series: 'raftd_quota_bytes{job="raftd",instance="a"}'
        values: 100x41
    alert_rule_test:
      - { alertname: RaftdQuotaNearlyFull, eval_time: 20m, exp_alerts: [] }
      - alertname: RaftdQuotaNearlyFull
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: warning, job: raftd }
            exp_annotations:
              summary: raftd uses more than 80% of its state quota.
              runbook_url: docs/runbook.md#raftdquotanearlyfull
  - interval: 1m
    input_series:
      - series: 'raftd_disk_free_bytes{job="raftd",instance="a"}'
        values: 2000000000x20 1000000000x20
      - series: 'raftd_quota_used_bytes{job="raftd",instance="a"}'
        values: 100x41
    alert_rule_test:
      - { alertname: RaftdDiskNearlyFull, eval_time: 20m, exp_alerts: [] }
      - alertname: RaftdDiskNearlyFull
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: critical, job: raftd, instance: a }
            exp_annotations:
              summary: a is running out of disk space.
              runbook_url: docs/runbook.md#raftddisknearlyfull
  - interval: 1m
    input_series:
      - series: 'raftd_certificate_warning_time_seconds{job="raftd",instance="a"}'
        values: 86400x41
      - series: 'raftd_certificate_warning_time_seconds{job="raftd",instance="b"}'
        values: 1260x41
    alert_rule_test:
      - { alertname: RaftdCertificateExpiring, eval_time: 20m, exp_alerts: [] }
      - alertname: RaftdCertificateExpiring
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: warning, job: raftd, instance: b }
            exp_annotations:
              summary: The certificate of b expires soon.
              runbook_url: docs/runbook.md#raftdcertificateexpiring
  - interval: 1m
    input_series:
      - { series: 'raftd_backup_age_seconds{job="raftd",instance="a"}', values: 0+60x40 }
      - { series: 'raftd_backup_age_seconds{job="raftd",instance="b"}', values: 700x40 }
      - { series: 'raftd_backup_interval_seconds{job="raftd",instance="a"}', values: 600x40 }
      - { series: 'raftd_backup_interval_seconds{job="raftd",instance="b"}', values: 600x40 }
    alert_rule_test:
      - { alertname: RaftdBackupOverdue, eval_time: 20m, exp_alerts: [] }
      - alertname: RaftdBackupOverdue
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: warning, job: raftd, instance: a }
            exp_annotations:
              summary: a has saved no backup for two intervals.
              runbook_url: docs/runbook.md#raftdbackupoverdue
  - interval: 1m
    input_series:
      - series: 'raftd_fencing_rejections_total{job="raftd",instance="a"}'
        values: 0x35 1x5
    alert_rule_test:
      - { alertname: RaftdStaleWritesRefused, eval_time: 20m, exp_alerts: [] }
      - alertname: RaftdStaleWritesRefused
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: info, job: raftd }
            exp_annotations:
              summary: raftd refused a write from a former leader.
              runbook_url: docs/runbook.md#raftdstalewritesrefused
  - interval: 1m
    input_series:
      - series: 'raftd_election_queue_length{job="raftd",instance="a",election="billing"}'
        values: 2x41
      - series: 'raftd_election_holders{job="raftd",instance="a",election="billing"}'
        values: 1x20 0x20
    alert_rule_test:
      - { alertname: RaftdElectionStuck, eval_time: 20m, exp_alerts: [] }
      - alertname: RaftdElectionStuck
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: warning, job: raftd, election: billing }
            exp_annotations:
              summary: billing has candidates but no holder.
              runbook_url: docs/runbook.md#raftdelectionstuck
  # Node b is cut off, and has not seen that the elections were resumed.
  - interval: 1m
    input_series:
      - { series: 'raftd_ready{job="raftd",instance="a"}', values: 1x40 }
      - { series: 'raftd_ready{job="raftd",instance="b"}', values: 0x40 }
      - {
          series: 'raftd_elections_paused_by_recovery{job="raftd",instance="a"}',
          values: 2x20 0x20,
        }
      - { series: 'raftd_elections_paused_by_recovery{job="raftd",instance="b"}', values: 2x40 }
    alert_rule_test:
      - alertname: RaftdPausedByRecovery
        eval_time: 10m
        exp_alerts:
          - exp_labels: { severity: warning, job: raftd }
            exp_annotations:
              summary: A recovery has paused 2 elections of raftd.
              description: Run raftctl doctor, which gives the command for each.
              runbook_url: docs/runbook.md#raftdpausedbyrecovery
      - { alertname: RaftdPausedByRecovery, eval_time: 40m, exp_alerts: [] }
  # Node b is cut off and keeps an old state. The job `export` is paused.
  - interval: 1m
    input_series:
      - { series: 'raftd_ready{job="raftd",instance="a"}', values: 1x40 }
      - { series: 'raftd_ready{job="raftd",instance="b"}', values: 0x40 }
      - { series: 'raftd_job_failing{job="raftd",instance="a",name="billing"}', values: 0x20 1x20 }
      - { series: 'raftd_job_failing{job="raftd",instance="b",name="billing"}', values: 1x40 }
      - { series: 'raftd_job_failing{job="raftd",instance="a",name="it''s"}', values: 0x20 1x20 }
      - {
          series: 'raftd_job_overdue_seconds{job="raftd",instance="a",name="billing"}',
          values: 0x20 60+60x20,
        }
      - {
          series: 'raftd_job_overdue_seconds{job="raftd",instance="b",name="billing"}',
          values: 0+60x40,
        }
      - { series: 'raftd_job_workers{job="raftd",instance="a",name="billing"}', values: 2x20 0x20 }
      - { series: 'raftd_job_workers{job="raftd",instance="b",name="billing"}', values: 2x40 }
      - {
          series: 'raftd_job_overdue_seconds{job="raftd",instance="a",name="export"}',
          values: 0+60x40,
        }
      - { series: 'raftd_job_workers{job="raftd",instance="a",name="export"}', values: 0x40 }
      - { series: 'raftd_job_paused{job="raftd",instance="a",name="export"}', values: 1x40 }
    alert_rule_test:
      - { alertname: RaftdJobFailed, eval_time: 20m, exp_alerts: [] }
      - { alertname: RaftdJobOverdue, eval_time: 20m, exp_alerts: [] }
      - { alertname: RaftdJobWithoutWorker, eval_time: 20m, exp_alerts: [] }
      - alertname: RaftdJobFailed
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: warning, job: raftd, name: billing }
            exp_annotations:
              summary: billing has a tick that has failed or did not run.
              description: Run raftctl --namespace=/ job retry --all-failed -- 'billing', or use skip in place of retry to give the open ticks up.
              runbook_url: docs/runbook.md#raftdjobfailed
          - exp_labels: { severity: warning, job: raftd, name: it's }
            exp_annotations:
              summary: it's has a tick that has failed or did not run.
              description: Run raftctl --namespace=/ job retry --all-failed -- 'it'\''s', or use skip in place of retry to give the open ticks up.
              runbook_url: docs/runbook.md#raftdjobfailed
      - alertname: RaftdJobOverdue
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: critical, job: raftd, name: billing }
            exp_annotations:
              summary: billing is overdue.
              runbook_url: docs/runbook.md#raftdjoboverdue
      - alertname: RaftdJobWithoutWorker
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: warning, job: raftd, name: billing }
            exp_annotations:
              summary: billing has no worker.
              runbook_url: docs/runbook.md#raftdjobwithoutworker
  - interval: 1m
    input_series:
      - series: 'raftd_problem{job="raftd",instance="a",cause="no_progress",member="n1"}'
        values: 0x19 1 0 1x20
    alert_rule_test:
      - { alertname: RaftdWritesFailing, eval_time: 20m, exp_alerts: [] }
      - alertname: RaftdWritesFailing
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: critical, job: raftd, cause: no_progress }
            exp_annotations:
              summary: "raftd cannot write: no_progress."
              runbook_url: docs/runbook.md#raftdwritesfailing
  # The leader changes just before the second evaluation, and its successor cannot commit either.
  - interval: 1s
    input_series:
      - series: 'raftd_problem{job="raftd",instance="a",cause="no_progress",member="n1"}'
        values: 1x58 stale
      - series: 'raftd_problem{job="raftd",instance="b",cause="no_progress",member="n2"}'
        values: _x61 1x10
    alert_rule_test:
      - alertname: RaftdWritesFailing
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: critical, job: raftd, cause: no_progress }
            exp_annotations:
              summary: "raftd cannot write: no_progress."
              runbook_url: docs/runbook.md#raftdwritesfailing
  - interval: 1m
    input_series:
      - series: 'raftd_problem{job="raftd",instance="a",cause="disk_stalled",member="n1"}'
        values: 0x19 1 0 1x20
    alert_rule_test:
      - { alertname: RaftdNodeImpaired, eval_time: 20m, exp_alerts: [] }
      - alertname: RaftdNodeImpaired
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: warning, job: raftd, cause: disk_stalled, member: n1 }
            exp_annotations:
              summary: "n1 cannot be relied on: disk_stalled."
              runbook_url: docs/runbook.md#raftdnodeimpaired
  - interval: 1m
    input_series:
      - series: 'raftd_problem{job="raftd",instance="a",cause="overloaded",member="n1"}'
        values: 0x19 1 0 1x20
    alert_rule_test:
      - { alertname: RaftdRequestsRefused, eval_time: 20m, exp_alerts: [] }
      - alertname: RaftdRequestsRefused
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: warning, job: raftd, cause: overloaded }
            exp_annotations:
              summary: "raftd refuses requests: overloaded."
              runbook_url: docs/runbook.md#raftdrequestsrefused
