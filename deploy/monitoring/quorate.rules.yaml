# Alert rules for Prometheus, on Quorate's own metrics. The name of the job that scrapes it must begin with "quorate".
# Send them to a pager, and not only to Quorate: its webhook ignores alerts with origin="quorate".
# Each rule drops the label instance, so that an alert goes on when another bot takes the lead.
# A scrape that adds its own label `cluster` renames Quorate's to `exported_cluster`, so the rules go by both.
groups:
  - name: quorate-bot
    rules:
      - alert: QuorateSilent
        expr: |
          (max by (job) (up{job=~"quorate.*"}) unless on (job) quorate_ready == 1)
          or absent(up{job=~"quorate.*"})
        for: 3m
        labels: {severity: critical, origin: quorate}
        annotations:
          summary: No Quorate instance is ready, so an etcd failure may go unreported.
          description: Quorate is down, hangs, cannot become the active bot, or is not being scraped. Check `journalctl -u quorate` and the page /targets of Prometheus.
      - alert: QuorateRestarting
        expr: max by (job) (changes(process_start_time_seconds{job=~"quorate.*"}[30m])) >= 4
        labels: {severity: warning, origin: quorate}
        annotations:
          summary: Quorate has restarted {{ $value }} times in 30 minutes.
      - alert: QuorateWatchLags
        expr: max by (job) (quorate_watch_lag_seconds) > 60
        for: 5m
        labels: {severity: warning, origin: quorate}
        annotations:
          summary: Quorate's health check of at least one cluster is more than a minute overdue, so failures may be reported late.
      - alert: QuorateChatUnreachable
        expr: |
          min by (job, chat) (quorate_chat_connected) == 0
          or max by (job, chat) (quorate_outbox_wait_seconds) > 120
        for: 5m
        labels: {severity: critical, origin: quorate}
        annotations:
          summary: Quorate is not connected to {{ $labels.chat }}, or its messages do not arrive there.
      - alert: QuorateDropsAlerts
        expr: |
          sum by (job, outcome) (increase(quorate_webhook_requests_total{outcome=~"unauthorized|malformed|not_found|too_large"}[15m])) > 0
          or sum by (job, outcome) (increase(quorate_webhook_alerts_total{outcome="unmatched"}[15m])) > 0
        labels: {severity: warning, origin: quorate}
        annotations:
          summary: Quorate's webhook has rejected alerts ({{ $labels.outcome }}). Check the receiver in Alertmanager.

  - name: quorate-clusters
    rules:
      - alert: QuorateClusterDown
        expr: max by (job, cluster, exported_cluster) (quorate_cluster_state{state="down"}) == 1 unless on (job, cluster, exported_cluster) quorate_cluster_quiet == 1
        for: 1m
        labels: {severity: critical, origin: quorate}
        annotations:
          summary: etcd cluster {{ or $labels.exported_cluster $labels.cluster }} refuses writes, takes no new clients or has no quorum. Ask Quorate to `diagnose`.
      - alert: QuorateClusterUnseen
        expr: max by (job, cluster, exported_cluster) (quorate_cluster_state{state="unknown"}) == 1 unless on (job, cluster, exported_cluster) quorate_cluster_quiet == 1
        for: 5m
        labels: {severity: critical, origin: quorate}
        annotations:
          summary: Quorate cannot reach etcd cluster {{ or $labels.exported_cluster $labels.cluster }}. It may be healthy, or all its hosts may be down.
      - alert: QuorateClusterDegraded
        expr: max by (job, cluster, exported_cluster) (quorate_cluster_state{state="degraded"}) == 1 unless on (job, cluster, exported_cluster) quorate_cluster_quiet == 1
        for: 15m
        labels: {severity: warning, origin: quorate}
        annotations:
          summary: etcd cluster {{ or $labels.exported_cluster $labels.cluster }} is degraded. Ask Quorate to `diagnose`.
      - alert: QuorateRunNeedsPerson
        expr: sum by (job, cluster, exported_cluster) (quorate_open_runs{state=~"needs-person|stopped"}) > 0
        for: 15m
        labels: {severity: warning, origin: quorate}
        annotations:
          summary: A run on {{ or $labels.exported_cluster $labels.cluster }} is halted before its last step and waits for a person. Ask Quorate for `status`.
      # The findings follow a certificate's lifetime, so one that is renewed every day does not fire.
      - alert: QuorateCertificateExpires
        expr: |
          min by (job, cluster, exported_cluster, kind) (quorate_certificate_expiry_timestamp_seconds) - time() < 14 * 86400
          and on (job, cluster, exported_cluster) quorate_findings{code=~"(bot-)?certificate-expir(ing|ed)"} > 0
        labels: {severity: warning, origin: quorate}
        annotations:
          summary: A certificate ({{ $labels.kind }}) of {{ or $labels.exported_cluster $labels.cluster }} expires in less than 14 days, or has expired. Ask Quorate for `certificates`.
      # Only for a cluster that has had a proven restore. To demand one everywhere, add:
      #   or (max by (job, cluster, exported_cluster) (quorate_cluster_quiet) unless on (job, cluster, exported_cluster) quorate_last_proven_restore_timestamp_seconds)
      - alert: QuorateRestoreNotProven
        expr: time() - max by (job, cluster, exported_cluster) (quorate_last_proven_restore_timestamp_seconds) > 8 * 86400
        for: 1h
        labels: {severity: warning, origin: quorate}
        annotations:
          summary: No snapshot of {{ or $labels.exported_cluster $labels.cluster }} has passed a restore test in the last 8 days. Ask Quorate for `snapshots`.
      # These findings leave the cluster's state at `healthy`. The bot knows the schedule, so no age is set here.
      - alert: QuorateSnapshotTrouble
        expr: max by (job, cluster, exported_cluster, code) (quorate_findings{code=~"(snapshot|change-log)-.+", severity="warning"}) > 0 unless on (job, cluster, exported_cluster) quorate_cluster_quiet == 1
        for: 15m
        labels: {severity: warning, origin: quorate}
        annotations:
          summary: The snapshots of {{ or $labels.exported_cluster $labels.cluster }} need attention ({{ $labels.code }}). Ask Quorate to `diagnose`.
      - alert: QuorateOffSiteCopyOld
        expr: time() - max by (job, cluster, exported_cluster) (quorate_last_offsite_snapshot_timestamp_seconds) > 8 * 86400
        for: 1h
        labels: {severity: warning, origin: quorate}
        annotations:
          summary: The newest off-site snapshot of {{ or $labels.exported_cluster $labels.cluster }} is over 8 days old. Ask Quorate for `snapshots`.
      - alert: QuorateMembersDiffer
        expr: max by (job, cluster, exported_cluster) (quorate_findings{code=~"data-differs|snapshot-members-differ"}) > 0 unless on (job, cluster, exported_cluster) quorate_cluster_quiet == 1
        for: 1m
        labels: {severity: critical, origin: quorate}
        annotations:
          summary: The members of {{ or $labels.exported_cluster $labels.cluster }} hold different data. Ask Quorate to `diagnose`.
