# SPDX-License-Identifier: GPL-3.0-or-later
# Each rule needs a case in which it fires, and one in which it does not. The series have one value a minute.
rule_files: [indoubt-rules.yml]
evaluation_interval: 1m
tests:
  # A job with another name is not mistaken for a cluster.
  - interval: 1m
    input_series:
      - {series: 'up{job="node", instance="h1"}', values: 1x10}
    alert_rule_test:
      - {alertname: IndoubtNotScraped, eval_time: 4m, exp_alerts: []}
      - alertname: IndoubtNotScraped
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: 'Prometheus has no job whose name begins with "indoubt".'}
      - {alertname: IndoubtAlertsNotEvaluated, eval_time: 6m, exp_alerts: []}

  # A standby reports no alerts while the primary does. Another job is down.
  - interval: 1m
    input_series:
      - {series: 'up{job="indoubt", instance="h1"}', values: 1x10}
      - {series: 'up{job="indoubt", instance="h2"}', values: 1x10}
      - {series: 'up{job="node", instance="h3"}', values: 0x10}
      - {series: 'indoubt_alerts{job="indoubt", instance="h1"}', values: 0x10}
    alert_rule_test:
      - {alertname: IndoubtNotScraped, eval_time: 10m, exp_alerts: []}
      - {alertname: IndoubtDaemonDown, eval_time: 10m, exp_alerts: []}
      - {alertname: IndoubtAlertsNotEvaluated, eval_time: 10m, exp_alerts: []}

  # The primary fails, and the standby takes over only later. The primary of another cluster hides nothing.
  - interval: 1m
    input_series:
      - {series: 'up{job="indoubt", instance="h1"}', values: 1 1 0x8}
      - {series: 'up{job="indoubt", instance="h2"}', values: 1x10}
      - {series: 'up{job="indoubt-test", instance="h4"}', values: 1x10}
      - {series: 'indoubt_alerts{job="indoubt", instance="h1"}', values: 0 0 stale}
      - {series: 'indoubt_alerts{job="indoubt", instance="h2"}', values: _x6 0x4}
      - {series: 'indoubt_alerts{job="indoubt-test", instance="h4"}', values: 0x10}
    alert_rule_test:
      - {alertname: IndoubtDaemonDown, eval_time: 2m, exp_alerts: []}
      - alertname: IndoubtDaemonDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: {job: indoubt, instance: h1, severity: critical}
            exp_annotations: {summary: 'Prometheus cannot scrape h1. Check the daemon and the token.'}
      - {alertname: IndoubtAlertsNotEvaluated, eval_time: 2m, exp_alerts: []}
      - alertname: IndoubtAlertsNotEvaluated
        eval_time: 3m
        exp_alerts:
          - exp_labels: {job: indoubt, severity: critical}
            exp_annotations: {summary: 'No daemon of indoubt evaluates alerts. Check that the primary gateway runs and is scraped.'}
      - {alertname: IndoubtAlertsNotEvaluated, eval_time: 6m, exp_alerts: []}

  # The cluster's alerts keep their severity, and none is reported twice.
  - interval: 1m
    input_series:
      - {series: 'indoubt_alert_info{job="indoubt", instance="h1", rule="node-down", severity="critical"}', values: 1x5}
      - {series: 'indoubt_alert_info{job="indoubt", instance="h1", rule="damage", severity="critical"}', values: 1x5}
      - {series: 'indoubt_alert_info{job="indoubt", instance="h1", rule="recovery", severity="critical"}', values: _ _ 1 stale}
      - {series: 'indoubt_alert_info{job="indoubt", instance="h1", rule="Slow payments", severity="info"}', values: _ _ 1 stale}
    alert_rule_test:
      - {alertname: IndoubtAlertFiring, eval_time: 1m, exp_alerts: []}
      - alertname: IndoubtAlertFiring
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: indoubt, rule: recovery, severity: critical}
            exp_annotations: {summary: 'The alert recovery is firing. Run "indoubtctl alerts".'}
          - exp_labels: {job: indoubt, rule: Slow payments, severity: info}
            exp_annotations: {summary: 'The alert Slow payments is firing. Run "indoubtctl alerts".'}
      - {alertname: IndoubtAlertFiring, eval_time: 3m, exp_alerts: []}

  # B is down. A is only cut off from one gateway.
  - interval: 1m
    input_series:
      - {series: 'indoubt_node_up{job="indoubt", instance="h1", node="A"}', values: 1x5}
      - {series: 'indoubt_node_up{job="indoubt", instance="h2", node="A"}', values: 0x5}
      - {series: 'indoubt_node_up{job="indoubt", instance="h1", node="B"}', values: 1 1 0x3}
      - {series: 'indoubt_node_up{job="indoubt", instance="h2", node="B"}', values: 1 1 0x3}
    alert_rule_test:
      - {alertname: IndoubtNodeDown, eval_time: 2m, exp_alerts: []}
      - alertname: IndoubtNodeDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: {job: indoubt, node: B, severity: critical}
            exp_annotations: {summary: 'Node B is down or unreachable. Run "indoubtctl node list".'}

  # Both gateways report the same payments, and one does not know their age.
  - interval: 1m
    input_series:
      - {series: 'indoubt_payments_damaged{job="indoubt", instance="h1"}', values: 0 0 1 0}
      - {series: 'indoubt_payments_damaged{job="indoubt", instance="h2"}', values: 0 0 1 0}
      - {series: 'indoubt_payments_blocked{job="indoubt", instance="h1"}', values: 0 2 2 0}
      - {series: 'indoubt_payments_blocked{job="indoubt", instance="h2"}', values: 0 2 2 0}
      - {series: 'indoubt_oldest_open_payment_age_seconds{job="indoubt", instance="h1"}', values: NaN NaN NaN NaN}
      - {series: 'indoubt_oldest_open_payment_age_seconds{job="indoubt", instance="h2"}', values: 0 30 90 0}
    alert_rule_test:
      - {alertname: IndoubtHeuristicDamage, eval_time: 1m, exp_alerts: []}
      - alertname: IndoubtHeuristicDamage
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: indoubt, severity: critical}
            exp_annotations: {summary: 'A forced outcome contradicts the decision. Run "indoubtctl alerts".'}
      - {alertname: IndoubtPaymentsBlocked, eval_time: 1m, exp_alerts: []}
      - alertname: IndoubtPaymentsBlocked
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: indoubt, severity: critical}
            exp_annotations: {summary: 'No reachable node knows the outcome of some payments. Run "indoubtctl alerts".'}
      - {alertname: IndoubtPaymentStuck, eval_time: 1m, exp_alerts: []}
      - alertname: IndoubtPaymentStuck
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: indoubt, severity: warning}
            exp_annotations: {summary: 'A payment has been open for more than 30 seconds. Run "indoubtctl alerts".'}

  # One of two disks fills up.
  - interval: 1m
    input_series:
      - {series: 'indoubt_disk_size_bytes{job="indoubt", instance="h1"}', values: 1000x10}
      - {series: 'indoubt_disk_size_bytes{job="indoubt", instance="h2"}', values: 1000x10}
      - {series: 'indoubt_disk_available_bytes{job="indoubt", instance="h1"}', values: 100x10}
      - {series: 'indoubt_disk_available_bytes{job="indoubt", instance="h2"}', values: 101-1x10}
    alert_rule_test:
      - {alertname: IndoubtDiskLow, eval_time: 6m, exp_alerts: []}
      - alertname: IndoubtDiskLow
        eval_time: 7m
        exp_alerts:
          - exp_labels: {job: indoubt, instance: h2, severity: warning}
            exp_annotations: {summary: 'Less than 10% of the disk of h2 is free.'}

  # The node exporter reports on XA servers.
  - interval: 1m
    input_series:
      - {series: 'indoubt_xa_oldest_prepared_age_seconds{job="node", instance="db", server="pg"}', values: 0+60x10}
      - {series: 'indoubt_xa_server_up{job="node", instance="db", server="pg"}', values: 1x10}
      - {series: 'indoubt_xa_server_up{job="node", instance="db", server="maria"}', values: 1 0x9}
      - {series: 'indoubt_xa_mixed_outcomes{job="node", instance="db"}', values: 0x5 1}
    alert_rule_test:
      - {alertname: IndoubtXaTransactionOld, eval_time: 5m, exp_alerts: []}
      - alertname: IndoubtXaTransactionOld
        eval_time: 6m
        exp_alerts:
          - exp_labels: {job: node, instance: db, server: pg, severity: warning}
            exp_annotations: {summary: 'A transaction has been prepared at pg for more than five minutes. Run "indoubtctl branches list".'}
      - {alertname: IndoubtXaServerUnchecked, eval_time: 5m, exp_alerts: []}
      - alertname: IndoubtXaServerUnchecked
        eval_time: 6m
        exp_alerts:
          - exp_labels: {job: node, instance: db, server: maria, severity: warning}
            exp_annotations: {summary: 'The prepared transactions of maria are unknown. Run "indoubtctl branches check".'}
      - {alertname: IndoubtXaMixedOutcome, eval_time: 5m, exp_alerts: []}
      - alertname: IndoubtXaMixedOutcome
        eval_time: 6m
        exp_alerts:
          - exp_labels: {job: node, instance: db, severity: critical}
            exp_annotations: {summary: 'A branch has ended against the decision. Run "indoubtctl branches list".'}
