# What the gateway measures itself, so that these alerts work without Prometheus. With the rules of
# deploy/prometheus/rules.yml, they are the alerts of the operations page, the e-mails, `status` and `doctor`.
groups:
  - name: operations
    rules:
      - alert: ProcessDown
        check: { metric: up, below: 1 }
        for: 1m
        labels: { severity: page }
        annotations: { runbook_url: docs/runbook/process-down.md }

      # Outside production, or if a setting turns Prometheus off, it is a ticket.
      - alert: PrometheusDown
        check: { metric: prometheus_up, below: 1 }
        for: 1m
        labels: { severity: page }
        annotations: { runbook_url: docs/runbook/prometheus-down.md }

      - alert: PrometheusIncomplete
        check: { metric: prometheus_gaps, above: 0 }
        for: 2m
        labels: { severity: ticket }
        annotations: { runbook_url: docs/runbook/prometheus-down.md }

      - alert: DatabaseAway
        check: { metric: health_database, below: 1 }
        for: 5s
        labels: { severity: page }
        annotations: { runbook_url: docs/runbook/postgres-away.md }

      - alert: PagesDown
        check: { metric: health_http, below: 1 }
        for: 1m
        labels: { severity: page }
        annotations: { runbook_url: docs/runbook/process-down.md }

      - alert: ProcessHung
        check: { metric: qiaotou_hang_age_seconds, below: 3_600 }
        labels: { severity: ticket }
        annotations: { runbook_url: docs/runbook/process-down.md }

      - alert: PublicAddressDown
        check: { metric: qiaotou_public_address_failure, above: 0 }
        for: 2m
        labels: { severity: page }
        annotations: { runbook_url: docs/runbook/public-address-down.md }

      - alert: CertificateUntrusted
        check: { metric: qiaotou_certificate_untrusted, above: 0 }
        labels: { severity: ticket }
        annotations: { runbook_url: docs/runbook/public-address-down.md }

      - alert: HeartbeatFailing
        check: { metric: qiaotou_heartbeat_failing, above: 0 }
        for: 3m
        labels: { severity: ticket }
        annotations: { runbook_url: docs/runbook/alerts-not-mailed.md }

      - alert: HostDown
        check: { metric: qiaotou_host_up, below: 1 }
        for: 1m
        labels: { severity: page }
        annotations: { runbook_url: docs/runbook/host-down.md }

      - alert: DepartmentReadsNothing
        check: { metric: qiaotou_department_unread_messages, above: 0 }
        labels: { severity: ticket }
        annotations: { runbook_url: docs/runbook/department-away.md }

      - alert: DiskLow
        check: { metric: qiaotou_disk_free_bytes, below: 2_147_483_648 } # 2 GiB
        labels: { severity: page }
        annotations: { runbook_url: docs/runbook/disk-full.md }

      - alert: CertificateEnds
        check: { metric: qiaotou_certificate_left_seconds, below: 1_209_600 } # 14 days
        labels: { severity: ticket }
        annotations: { runbook_url: docs/runbook/public-address-down.md }

      - alert: BrokerCertificateEnds
        check: { metric: qiaotou_broker_certificate_left_seconds, below: 1_209_600 } # 14 days
        labels: { severity: ticket }
        annotations: { runbook_url: docs/runbook/public-address-down.md }

      - alert: AlertsNotMailed
        check: { metric: qiaotou_alert_mail_failing, above: 0 }
        labels: { severity: ticket }
        annotations: { runbook_url: docs/runbook/alerts-not-mailed.md }

      - alert: NoOffsiteBackup
        check: { metric: qiaotou_offsite_backup_missing, above: 0 }
        labels: { severity: ticket }
        annotations: { runbook_url: docs/runbook/backup-old.md }

      - alert: BackupFailing
        check: { metric: qiaotou_backup_age_seconds, above: 2_700 } # 45 minutes
        for: 5m
        labels: { severity: page }
        annotations: { runbook_url: docs/runbook/backup-old.md }
