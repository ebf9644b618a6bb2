# Alerts, as a list of Prometheus rules. The chart replaces the names between at signs. Each alert has a
# page in docs/guides/runbooks.
- alert: TrefoilNodeDown
  # A pod answers while it opens its store, but the node's own metrics are missing.
  expr: >-
    up{job="@JOB@",namespace="@NAMESPACE@"} == 0
    or (up{job="@JOB@",namespace="@NAMESPACE@"} unless on(instance) trefoil_lease{job="@JOB@",namespace="@NAMESPACE@"})
  for: 2m
  labels: {severity: warning}
  annotations:
    summary: "{{ $labels.pod }} does not answer, or its node has not started."
    runbook_url: "@RUNBOOKS@/TrefoilNodeDown.md"
- alert: TrefoilPodMissing
  expr: count(up{job="@JOB@",namespace="@NAMESPACE@"}) < @REPLICAS@
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: "Only {{ $value }} of @REPLICAS@ pods have been started."
    runbook_url: "@RUNBOOKS@/TrefoilPodMissing.md"
- alert: TrefoilAbsent
  expr: absent(up{job="@JOB@",namespace="@NAMESPACE@"})
  for: 5m
  labels: {severity: critical}
  annotations:
    summary: "Prometheus has no pod of @JOB@ to scrape: no other alert can be raised."
    runbook_url: "@RUNBOOKS@/TrefoilAbsent.md"
- alert: TrefoilLeaseLost
  expr: trefoil_lease{job="@JOB@",namespace="@NAMESPACE@"} == 0
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: "{{ $labels.pod }} has had no lease for five minutes: it does not serve its replicas."
    runbook_url: "@RUNBOOKS@/TrefoilLeaseLost.md"
- alert: TrefoilDiskFilling
  expr: trefoil_disk_used_ratio{job="@JOB@",namespace="@NAMESPACE@"} > 0.8
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: "{{ $labels.pod }} uses {{ $value | humanizePercentage }} of its disk."
    runbook_url: "@RUNBOOKS@/TrefoilDiskFilling.md"
- alert: TrefoilDiskFull
  expr: trefoil_disk_used_ratio{job="@JOB@",namespace="@NAMESPACE@"} >= 1
  for: 1m
  labels: {severity: critical}
  annotations:
    summary: "The disk of {{ $labels.pod }} is full: it takes no new values."
    runbook_url: "@RUNBOOKS@/TrefoilDiskFull.md"
- alert: TrefoilBackupOld
  expr: >-
    time() - (max(trefoil_last_backup_seconds{job="@JOB@",namespace="@NAMESPACE@"} > 0)
    or min(process_start_time_seconds{job="@JOB@",namespace="@NAMESPACE@"})) > @BACKUP_HOURS@ * 3600
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: "No backup has finished for {{ $value | humanizeDuration }}."
    runbook_url: "@RUNBOOKS@/TrefoilBackupOld.md"
- alert: TrefoilWaitsForRestore
  expr: max(trefoil_cluster_closed{job="@JOB@",namespace="@NAMESPACE@"}) == 1
  for: 5m
  labels: {severity: critical}
  annotations:
    summary: "The cluster waits for its restore: it serves no client."
    runbook_url: "@RUNBOOKS@/TrefoilWaitsForRestore.md"
- alert: TrefoilPartitionsUnavailable
  expr: max(trefoil_partitions{job="@JOB@",namespace="@NAMESPACE@",state="unavailable"}) > 0
  for: 1m
  labels: {severity: critical}
  annotations:
    summary: "{{ $value }} partitions have no quorum: their keys cannot be read or written."
    runbook_url: "@RUNBOOKS@/TrefoilPartitionsUnavailable.md"
- alert: TrefoilUnderReplicated
  expr: max(trefoil_partitions{job="@JOB@",namespace="@NAMESPACE@",state="under_replicated"}) > 0
  for: 15m
  labels: {severity: warning}
  annotations:
    summary: "{{ $value }} partitions have had too few complete replicas for 15 minutes."
    runbook_url: "@RUNBOOKS@/TrefoilUnderReplicated.md"
- alert: TrefoilNotStable
  # A join may take longer than an hour. TrefoilJoinBlocked reports one that does not advance.
  expr: >-
    max(trefoil_stable{job="@JOB@",namespace="@NAMESPACE@"}) == 0
    unless max(trefoil_join_share{job="@JOB@",namespace="@NAMESPACE@"}) > 0
  for: 1h
  labels: {severity: warning}
  annotations:
    summary: "For an hour the cluster has never had all replicas of every partition complete and equal."
    runbook_url: "@RUNBOOKS@/TrefoilNotStable.md"
- alert: TrefoilJoinBlocked
  expr: trefoil_join_blocked{job="@JOB@",namespace="@NAMESPACE@"} > 0
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: "{{ $labels.pod }} cannot finish joining: it does not receive its share of the data."
    runbook_url: "@RUNBOOKS@/TrefoilJoinBlocked.md"
- alert: TrefoilForcedRecovery
  expr: max by (kind) (increase(trefoil_forced_recoveries_total{job="@JOB@",namespace="@NAMESPACE@"}[1h])) > 0
  labels: {severity: critical}
  annotations:
    summary: "A {{ $labels.kind }} continued without its majority: acknowledged writes may be missing."
    runbook_url: "@RUNBOOKS@/TrefoilForcedRecovery.md"
- alert: TrefoilReplicaDamaged
  expr: trefoil_partitions_damaged{job="@JOB@",namespace="@NAMESPACE@"} > 0
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: "{{ $labels.pod }} cannot read {{ $value }} of its partitions: its disk is failing."
    runbook_url: "@RUNBOOKS@/TrefoilReplicaDamaged.md"
- alert: TrefoilMapsDiffer
  expr: >-
    max(trefoil_map_epoch{job="@JOB@",namespace="@NAMESPACE@"})
    - min(trefoil_map_epoch{job="@JOB@",namespace="@NAMESPACE@"}) > 0
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: "A node has been {{ $value }} cluster maps behind for ten minutes: it is cut off."
    runbook_url: "@RUNBOOKS@/TrefoilMapsDiffer.md"
- alert: TrefoilMembersFlapping
  expr: sum(increase(trefoil_suspicions_total{job="@JOB@",namespace="@NAMESPACE@"}[15m])) > 30
  for: 15m
  labels: {severity: warning}
  annotations:
    summary: "Members are suspected again and again: packets are lost, or nodes are too slow."
    runbook_url: "@RUNBOOKS@/TrefoilMembersFlapping.md"
- alert: TrefoilPeerBlocked
  expr: trefoil_peer_blocked{job="@JOB@",namespace="@NAMESPACE@"} > 0
  for: 2m
  labels: {severity: warning}
  annotations:
    summary: "The network blocks {{ $labels.protocol }} from {{ $labels.pod }} to {{ $labels.peer }}."
    runbook_url: "@RUNBOOKS@/TrefoilPeerBlocked.md"
- alert: TrefoilClockOff
  expr: abs(trefoil_clock_offset_ms{job="@JOB@",namespace="@NAMESPACE@"}) > 500
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: "The clock of {{ $labels.pod }} differs by {{ $value }} ms from most nodes."
    runbook_url: "@RUNBOOKS@/TrefoilClockOff.md"
- alert: TrefoilOverloaded
  expr: rate(trefoil_overloaded_total{job="@JOB@",namespace="@NAMESPACE@"}[5m]) > 1
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: "{{ $labels.pod }} refuses {{ $value | humanize }} requests per second for lack of capacity or memory."
    runbook_url: "@RUNBOOKS@/TrefoilOverloaded.md"
- alert: TrefoilOutcomesUnknown
  expr: sum(rate(trefoil_outcome_unknown_total{job="@JOB@",namespace="@NAMESPACE@"}[5m])) > 0.1
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: "{{ $value }} operations per second end with an unknown outcome."
    runbook_url: "@RUNBOOKS@/TrefoilOutcomesUnknown.md"
- alert: TrefoilSizeLimit
  expr: sum by (event) (increase(trefoil_resp_size_limits_total{job="@JOB@",namespace="@NAMESPACE@"}[30m])) > 0
  for: 1m
  labels: {severity: warning}
  annotations:
    summary: "A Redis client has met a size limit ({{ $labels.event }})."
    runbook_url: "@RUNBOOKS@/TrefoilSizeLimit.md"
- alert: TrefoilSlowOperations
  expr: >-
    histogram_quantile(0.99, sum by (le)
    (rate(trefoil_operations_seconds_bucket{job="@JOB@",namespace="@NAMESPACE@"}[5m]))) > 0.5
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: "One operation in a hundred takes more than {{ $value | humanizeDuration }}."
    runbook_url: "@RUNBOOKS@/TrefoilSlowOperations.md"
- alert: TrefoilSlowDisk
  expr: >-
    rate(trefoil_storage_commit_seconds_sum{job="@JOB@",namespace="@NAMESPACE@"}[5m])
    / rate(trefoil_storage_commit_seconds_count{job="@JOB@",namespace="@NAMESPACE@"}[5m]) > 0.1
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: "A commit of {{ $labels.pod }} takes {{ $value }} s on average: its disk is slow."
    runbook_url: "@RUNBOOKS@/TrefoilSlowDisk.md"
- alert: TrefoilPacketsRejected
  expr: >-
    sum by (pod, reason)
    (rate(trefoil_packets_rejected_total{job="@JOB@",namespace="@NAMESPACE@"}[5m])) > 1
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: "{{ $labels.pod }} drops packets: {{ $labels.reason }}."
    runbook_url: "@RUNBOOKS@/TrefoilPacketsRejected.md"
- alert: TrefoilCertificateExpiring
  expr: >-
    trefoil_certificate_expiry_seconds{job="@JOB@",namespace="@NAMESPACE@"} - time() < 14 * 86400
  for: 15m
  labels: {severity: warning}
  annotations:
    summary: "The certificate of {{ $labels.pod }} ends in {{ $value | humanizeDuration }}."
    runbook_url: "@RUNBOOKS@/TrefoilCertificateExpiring.md"
- alert: TrefoilReloadFailed
  expr: >-
    trefoil_reload_failed{job="@JOB@",namespace="@NAMESPACE@"} > 0
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: "{{ $labels.pod }} cannot read {{ $labels.setting }} again, and goes on with the old value."
    runbook_url: "@RUNBOOKS@/TrefoilReloadFailed.md"
- alert: TrefoilTokensDiffer
  expr: >-
    max(trefoil_tokens_fingerprint{job="@JOB@",namespace="@NAMESPACE@"})
    != min(trefoil_tokens_fingerprint{job="@JOB@",namespace="@NAMESPACE@"})
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: "The nodes know different tokens: a revoked one may still count."
    runbook_url: "@RUNBOOKS@/TrefoilTokensDiffer.md"
- alert: TrefoilClientsRefused
  expr: >-
    sum by (reason)
    (rate(trefoil_refusals_total{job="@JOB@",namespace="@NAMESPACE@"}[5m])) > 1
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: "{{ $value }} requests per second are refused: {{ $labels.reason }}."
    runbook_url: "@RUNBOOKS@/TrefoilClientsRefused.md"
- alert: TrefoilUnencrypted
  expr: >-
    trefoil_unencrypted_accepted{job="@JOB@",namespace="@NAMESPACE@"} > 0
  for: 30m
  labels: {severity: warning}
  annotations:
    summary: "{{ $labels.pod }} takes packets that are not encrypted: whoever reaches it can act as a node."
    runbook_url: "@RUNBOOKS@/TrefoilUnencrypted.md"
