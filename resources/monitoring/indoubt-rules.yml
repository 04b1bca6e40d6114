# SPDX-License-Identifier: GPL-3.0-or-later
# Prometheus alert rules for Indoubt. Scrape each cluster, with all its gateways, in one job whose name begins with "indoubt".
# After a change, run: promtool test rules indoubt-rules.test.yml
groups:
  # A missing metric exceeds no threshold, so these rules report when the others cannot fire.
  - name: indoubt-monitoring
    rules:
      - alert: IndoubtNotScraped
        expr: absent(up{job=~"indoubt.*"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Prometheus has no job whose name begins with "indoubt".
      - alert: IndoubtDaemonDown
        expr: up{job=~"indoubt.*"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Prometheus cannot scrape {{ $labels.instance }}. Check the daemon and the token.
      # Only the daemon that evaluates alerts reports indoubt_alerts. On several hosts, that is the primary gateway.
      - alert: IndoubtAlertsNotEvaluated
        expr: count by (job) (up{job=~"indoubt.*"}) unless on (job) indoubt_alerts
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No daemon of {{ $labels.job }} evaluates alerts. Check that the primary gateway runs and is scraped.

  # Every gateway reports on the whole cluster, so these rules take the maximum and fire once.
  - name: indoubt
    rules:
      # This forwards the built-in rules and your own, with their severity. Two of them have rules of their own below.
      - alert: IndoubtAlertFiring
        expr: max by (job, rule, severity) (indoubt_alert_info{rule!~"node-down|damage"})
        annotations:
          summary: The alert {{ $labels.rule }} is firing. Run "indoubtctl alerts".
      - alert: IndoubtNodeDown
        expr: max by (job, node) (indoubt_node_up) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.node }} is down or unreachable. Run "indoubtctl node list".
      - alert: IndoubtHeuristicDamage
        expr: max by (job) (indoubt_payments_damaged) > 0
        labels: {severity: critical}
        annotations:
          summary: A forced outcome contradicts the decision. Run "indoubtctl alerts".
      - alert: IndoubtPaymentsBlocked
        expr: max by (job) (indoubt_payments_blocked) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No reachable node knows the outcome of some payments. Run "indoubtctl alerts".
      - alert: IndoubtPaymentStuck
        expr: max by (job) (indoubt_oldest_open_payment_age_seconds) > 30
        labels: {severity: warning}
        annotations:
          summary: A payment has been open for more than 30 seconds. Run "indoubtctl alerts".
      - alert: IndoubtDiskLow
        expr: indoubt_disk_available_bytes / indoubt_disk_size_bytes < 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Less than 10% of the disk of {{ $labels.instance }} is free.

  # These metrics come from "indoubtd --databases" or "indoubtctl branches check --prometheus".
  - name: indoubt-xa
    rules:
      - alert: IndoubtXaTransactionOld
        expr: indoubt_xa_oldest_prepared_age_seconds > 300
        labels: {severity: warning}
        annotations:
          summary: A transaction has been prepared at {{ $labels.server }} for more than five minutes. Run "indoubtctl branches list".
      - alert: IndoubtXaServerUnchecked
        expr: indoubt_xa_server_up == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The prepared transactions of {{ $labels.server }} are unknown. Run "indoubtctl branches check".
      - alert: IndoubtXaMixedOutcome
        expr: indoubt_xa_mixed_outcomes > 0
        labels: {severity: critical}
        annotations:
          summary: A branch has ended against the decision. Run "indoubtctl branches list".
