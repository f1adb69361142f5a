# promtool test rules deploy/monitoring/quorate.rules.test.yaml
rule_files: [quorate.rules.yaml]
evaluation_interval: 1m
tests:
  - name: a bot that dies is silent after three minutes
    interval: 1m
    input_series:
      - {series: 'up{job="quorate", instance="a"}', values: 1 1 0x10}
      - {series: 'quorate_ready{job="quorate", instance="a"}', values: 1 1 stale}
    promql_expr_test:
      # Every check lists all alerts that fire, so it also shows that no other rule does.
      - eval_time: 4m
        expr: &firing count without (alertstate, severity, origin) (ALERTS{alertstate="firing", origin="quorate"})
        exp_samples: []
      - eval_time: 5m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="QuorateSilent", job="quorate"}', value: 1}

  - name: so is one that answers and hangs, though another installation works
    interval: 1m
    input_series:
      - {series: 'up{job="quorate", instance="a"}', values: 1x10}
      - {series: 'quorate_ready{job="quorate", instance="a"}', values: 0x10}
      - {series: 'up{job="quorate-us"}', values: 1x10}
      - {series: 'quorate_ready{job="quorate-us"}', values: 1x10}
    promql_expr_test:
      - eval_time: 3m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="QuorateSilent", job="quorate"}', value: 1}

  - name: so is one that nobody scrapes
    interval: 1m
    input_series:
      - {series: 'up{job="etcd"}', values: 1x10}
    promql_expr_test:
      - eval_time: 3m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="QuorateSilent"}', value: 1}

  - name: a change of the active bot is no silence, and a degraded cluster stays degraded
    interval: 1m
    input_series:
      - {series: 'up{job="quorate", instance="a"}', values: 1x7 0x20}
      - {series: 'up{job="quorate", instance="b"}', values: 1x30}
      - {series: 'quorate_ready{job="quorate", instance="a"}', values: 1x7 stale}
      - {series: 'quorate_ready{job="quorate", instance="b"}', values: 0x7 1x20}
      - {series: 'quorate_cluster_state{job="quorate", instance="a", cluster="eu", state="degraded"}', values: 1x7 stale}
      - {series: 'quorate_cluster_state{job="quorate", instance="b", cluster="eu", state="degraded"}', values: _x8 1x20}
    promql_expr_test:
      - {eval_time: 14m, expr: *firing, exp_samples: []}
      - eval_time: 15m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="QuorateClusterDegraded", job="quorate", cluster="eu"}', value: 1}

  - name: one restart is none too many, four are
    interval: 1m
    input_series:
      - {series: 'up{job="quorate", instance="a"}', values: 1x30}
      - {series: 'quorate_ready{job="quorate", instance="a"}', values: 1x30}
      - {series: 'process_start_time_seconds{job="quorate", instance="a"}', values: 1 2 2 3 4 5}
      - {series: 'process_start_time_seconds{job="etcd"}', values: 1+1x5}
    promql_expr_test:
      - {eval_time: 2m, expr: *firing, exp_samples: []}
      - eval_time: 5m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="QuorateRestarting", job="quorate"}', value: 1}

  - name: a lag that lasts
    interval: 1m
    input_series:
      - {series: 'up{job="quorate", instance="a"}', values: 1x30}
      - {series: 'quorate_ready{job="quorate", instance="a"}', values: 1x30}
      - {series: 'quorate_watch_lag_seconds{job="quorate", instance="a"}', values: 0 90 0 90x10}
    promql_expr_test:
      - {eval_time: 7m, expr: *firing, exp_samples: []}
      - eval_time: 8m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="QuorateWatchLags", job="quorate"}', value: 1}

  - name: a chat that is not heard, and one that takes nothing
    interval: 1m
    input_series:
      - {series: 'up{job="quorate", instance="a"}', values: 1x30}
      - {series: 'quorate_ready{job="quorate", instance="a"}', values: 1x30}
      - {series: 'quorate_chat_connected{job="quorate", instance="a", chat="slack"}', values: 0x10}
      - {series: 'quorate_chat_connected{job="quorate", instance="a", chat="discord"}', values: 1x10}
      - {series: 'quorate_outbox_wait_seconds{job="quorate", instance="a", chat="discord"}', values: 0+60x10}
    promql_expr_test:
      - {eval_time: 4m, expr: *firing, exp_samples: []}
      - eval_time: 8m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="QuorateChatUnreachable", job="quorate", chat="slack"}', value: 1}
          - {labels: '{alertname="QuorateChatUnreachable", job="quorate", chat="discord"}', value: 1}

  - name: alerts that are lost, and not those that Alertmanager repeats
    interval: 1m
    input_series:
      - {series: 'up{job="quorate", instance="a"}', values: 1x30}
      - {series: 'quorate_ready{job="quorate", instance="a"}', values: 1x30}
      - {series: 'quorate_webhook_requests_total{job="quorate", instance="a", outcome="unauthorized"}', values: 0x5 1x24}
      - {series: 'quorate_webhook_requests_total{job="quorate", instance="a", outcome="limited"}', values: 0+1x30}
      - {series: 'quorate_webhook_alerts_total{job="quorate", instance="a", outcome="unmatched"}', values: 0x5 3x24}
    promql_expr_test:
      - {eval_time: 5m, expr: *firing, exp_samples: []}
      - eval_time: 7m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="QuorateDropsAlerts", job="quorate", outcome="unauthorized"}', value: 1}
          - {labels: '{alertname="QuorateDropsAlerts", job="quorate", outcome="unmatched"}', value: 1}
      - {eval_time: 25m, expr: *firing, exp_samples: []}

  - name: down and unseen, unless quiet
    interval: 1m
    input_series:
      - {series: 'up{job="quorate", instance="a"}', values: 1x30}
      - {series: 'quorate_ready{job="quorate", instance="a"}', values: 1x30}
      - {series: 'quorate_cluster_state{job="quorate", instance="a", cluster="eu", state="down"}', values: 1x10}
      - {series: 'quorate_cluster_state{job="quorate", instance="a", cluster="us", state="unknown"}', values: 1x10}
      - {series: 'quorate_cluster_state{job="quorate", instance="a", cluster="us", state="down"}', values: 0x10}
      - {series: 'quorate_cluster_state{job="quorate", instance="a", cluster="lab", state="down"}', values: 1x10}
      - {series: 'quorate_cluster_quiet{job="quorate", instance="a", cluster="lab"}', values: 1x10}
      - {series: 'quorate_cluster_quiet{job="quorate", instance="a", cluster="eu"}', values: 0x10}
    promql_expr_test:
      - eval_time: 1m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="QuorateClusterDown", job="quorate", cluster="eu"}', value: 1}
      - eval_time: 5m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="QuorateClusterDown", job="quorate", cluster="eu"}', value: 1}
          - {labels: '{alertname="QuorateClusterUnseen", job="quorate", cluster="us"}', value: 1}

  - name: a run that stands still, and not a long one
    interval: 1m
    input_series:
      - {series: 'up{job="quorate", instance="a"}', values: 1x30}
      - {series: 'quorate_ready{job="quorate", instance="a"}', values: 1x30}
      - {series: 'quorate_open_runs{job="quorate", instance="a", cluster="eu", state="needs-person"}', values: 1x20}
      - {series: 'quorate_open_runs{job="quorate", instance="a", cluster="us", state="running"}', values: 1x20}
    promql_expr_test:
      - {eval_time: 14m, expr: *firing, exp_samples: []}
      - eval_time: 15m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="QuorateRunNeedsPerson", job="quorate", cluster="eu"}', value: 1}

  - name: a certificate with 14 days and 5 minutes left, a new one that lives for a day, and a proof that turns 8 days old
    interval: 1m
    input_series:
      - {series: 'up{job="quorate", instance="a"}', values: 1x70}
      - {series: 'quorate_ready{job="quorate", instance="a"}', values: 1x70}
      - {series: 'quorate_certificate_expiry_timestamp_seconds{job="quorate", instance="a", cluster="eu", kind="peer_port"}', values: 1209900x70}
      - {series: 'quorate_findings{job="quorate", instance="a", cluster="eu", code="certificate-expiring", severity="note"}', values: 1x70}
      - {series: 'quorate_certificate_expiry_timestamp_seconds{job="quorate", instance="a", cluster="us", kind="peer_port"}', values: 86400x70}
      - {series: 'quorate_last_proven_restore_timestamp_seconds{job="quorate", instance="a", cluster="eu"}', values: -691200x70}
      - {series: 'quorate_last_proven_restore_timestamp_seconds{job="quorate", instance="a", cluster="us"}', values: 0x70}
    promql_expr_test:
      - {eval_time: 5m, expr: *firing, exp_samples: []}
      - eval_time: 60m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="QuorateCertificateExpires", job="quorate", cluster="eu", kind="peer_port"}', value: 1}
      - eval_time: 61m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="QuorateCertificateExpires", job="quorate", cluster="eu", kind="peer_port"}', value: 1}
          - {labels: '{alertname="QuorateRestoreNotProven", job="quorate", cluster="eu"}', value: 1}

  - name: members that differ are urgent, late snapshots and old copies are not, and a note is no alert
    interval: 1m
    input_series:
      - {series: 'up{job="quorate", instance="a"}', values: 1x70}
      - {series: 'quorate_ready{job="quorate", instance="a"}', values: 1x70}
      - {series: 'quorate_findings{job="quorate", cluster="eu", code="snapshot-members-differ", severity="critical"}', values: 1x5}
      - {series: 'quorate_findings{job="quorate", cluster="eu", code="snapshot-late", severity="warning"}', values: 1x70}
      - {series: 'quorate_findings{job="quorate", cluster="us", code="snapshot-damaged", severity="note"}', values: 1x70}
      - {series: 'quorate_last_offsite_snapshot_timestamp_seconds{job="quorate", cluster="eu"}', values: -691200x70}
      - {series: 'quorate_last_offsite_snapshot_timestamp_seconds{job="quorate", cluster="us"}', values: 0x70}
    promql_expr_test:
      - eval_time: 2m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="QuorateMembersDiffer", job="quorate", cluster="eu"}', value: 1}
      - eval_time: 61m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="QuorateSnapshotTrouble", job="quorate", cluster="eu", code="snapshot-late"}', value: 1}
          - {labels: '{alertname="QuorateOffSiteCopyOld", job="quorate", cluster="eu"}', value: 1}

  - name: a scrape's own label `cluster` does not let the quiet of one etcd hide the outage of another
    interval: 1m
    input_series:
      - {series: 'up{job="quorate", cluster="k8s"}', values: 1x5}
      - {series: 'quorate_ready{job="quorate", cluster="k8s"}', values: 1x5}
      - {series: 'quorate_cluster_state{job="quorate", cluster="k8s", exported_cluster="eu", state="down"}', values: 1x5}
      - {series: 'quorate_cluster_state{job="quorate", cluster="k8s", exported_cluster="us", state="down"}', values: 1x5}
      - {series: 'quorate_cluster_quiet{job="quorate", cluster="k8s", exported_cluster="eu"}', values: 0x5}
      - {series: 'quorate_cluster_quiet{job="quorate", cluster="k8s", exported_cluster="us"}', values: 1x5}
    alert_rule_test:
      - eval_time: 2m
        alertname: QuorateClusterDown
        exp_alerts:
          - exp_labels: {job: quorate, cluster: k8s, exported_cluster: eu, severity: critical, origin: quorate}
            exp_annotations: {summary: 'etcd cluster eu refuses writes, takes no new clients or has no quorum. Ask Quorate to `diagnose`.'}
