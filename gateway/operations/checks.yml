# With the alerts of deploy/prometheus/rules.yml, these are the checks of the operations page, the e-mails,
# `status` and `doctor`. The gateway works out most of these measures, which Prometheus does not have.
groups:
  - name: operations
    rules:
      - alert: DatabaseAway
        expr: qiaotou_health{check="database"} == 0
        for: 5s
        labels: { severity: page }
        annotations: { runbook_url: docs/runbook/postgres-away.md }

      - alert: PagesDown
        expr: qiaotou_health{check="http"} == 0
        for: 1m
        labels: { severity: page }
        annotations: { runbook_url: docs/runbook/process-down.md }

      - alert: ProcessHung
        expr: qiaotou_hang_age_seconds < 3600
        labels: { severity: ticket }
        annotations: { runbook_url: docs/runbook/process-down.md }

      # The proxy is not to blame while the gateway behind it is down.
      - alert: PublicAddressDown
        expr: |
          qiaotou_public_address_failure > 0
            unless on () up{process="gateway"} == 0
            unless on () qiaotou_health{check="http"} == 0
        for: 2m
        labels: { severity: page }
        annotations: { runbook_url: docs/runbook/public-address-down.md }

      - alert: CertificateUntrusted
        expr: qiaotou_certificate_untrusted > 0
        labels: { severity: ticket }
        annotations: { runbook_url: docs/runbook/public-address-down.md }

      - alert: HeartbeatFailing
        expr: qiaotou_heartbeat_failing > 0
        for: 3m
        labels: { severity: ticket }
        annotations: { runbook_url: docs/runbook/alerts-not-mailed.md }

      - alert: HostDown
        expr: qiaotou_host_up == 0
        for: 1m
        labels: { severity: page }
        annotations: { runbook_url: docs/runbook/host-down.md }

      - alert: DepartmentReadsNothing
        expr: |
          sum by (queue) (qiaotou_department_unread_messages) > 0
            unless max by (queue) (qiaotou_department_without_software) == 1
        labels: { severity: ticket }
        annotations: { runbook_url: docs/runbook/department-away.md }

      - alert: DiskLow
        expr: qiaotou_disk_free_bytes < 2 * 2^30
        labels: { severity: page }
        annotations: { runbook_url: docs/runbook/disk-full.md }

      - alert: CertificateEnds
        expr: qiaotou_certificate_left_seconds < 14 * 86400
        labels: { severity: ticket }
        annotations: { runbook_url: docs/runbook/certificate-ends.md }

      - alert: BrokerCertificateEnds
        expr: qiaotou_broker_certificate_left_seconds < 14 * 86400
        labels: { severity: ticket }
        annotations: { runbook_url: docs/runbook/certificate-ends.md }

      - alert: AlertsNotMailed
        expr: qiaotou_alert_mail_failing > 0
        labels: { severity: ticket }
        annotations: { runbook_url: docs/runbook/alerts-not-mailed.md }

      - alert: NoOffsiteBackup
        expr: qiaotou_offsite_backup_missing > 0
        labels: { severity: ticket }
        annotations: { runbook_url: docs/runbook/backup-old.md }

      - alert: BackupFailing
        expr: qiaotou_backup_age_seconds > 45 * 60
        for: 5m
        labels: { severity: page }
        annotations: { runbook_url: docs/runbook/backup-old.md }

      - alert: HolidaysMissing
        expr: qiaotou_calendar_unpublished_years > 0
        labels: { severity: ticket }
        annotations: { runbook_url: docs/runbook/holidays-missing.md }
