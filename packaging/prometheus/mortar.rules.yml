# Alerts on the metrics of a coordinator. Problems of the cluster are findings, with one alert per finding code: Mortar separates causes
# from consequences and leaves out muted findings. The other alerts are for forecasts, pending approvals, and problems that the coordinator
# itself cannot report.
groups:
  - name: mortar-cluster
    rules:
      - alert: MortarFindingCritical
        expr: mortar_findings{severity="critical"} > 0 unless mortar_findings == mortar_findings_caused
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'GlusterFS needs attention: {{ $labels.code }}'
          description: '{{ $value }} × {{ $labels.code }}. Affected objects and remedies: mortar health. Causes: mortar findings {{ $labels.code }}'

      - alert: MortarFindingWarning
        expr: mortar_findings{severity="warning"} > 0 unless mortar_findings == mortar_findings_caused
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'GlusterFS warning: {{ $labels.code }}'
          description: '{{ $value }} × {{ $labels.code }}. Affected objects and remedies: mortar health. To mute it: mortar finding mute {{ $labels.code }} --for 2d'

      # Volumes with mode auto grow automatically, and a finding reports if they cannot.
      - alert: MortarVolumeFullSoon
        expr: |
          min by (instance, volume) (mortar_volume_full_timestamp_seconds{bound="likely"}) - time() < 3 * 86400
            unless on (instance, volume) mortar_volume_info{mode="auto"}
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: 'The volume {{ $labels.volume }} will be full in {{ $value | humanizeDuration }}'
          description: 'At the rate of the last weeks. Range: mortar volume forecast {{ $labels.volume }}. Possible expansion: mortar volume grow {{ $labels.volume }} --dry-run'

      - alert: MortarPlanWaits
        expr: time() - mortar_plan_written_timestamp_seconds{status="proposed"} > 43200
        labels:
          severity: warning
        annotations:
          summary: 'A plan has waited for approval for {{ $value | humanizeDuration }}'
          description: 'To see its steps: mortar plan show {{ $labels.plan }}. To approve it: mortar plan approve {{ $labels.plan }}'

      - alert: MortarFrozen
        expr: mortar_frozen == 1
        for: 1d
        labels:
          severity: warning
        annotations:
          summary: 'Mortar has been frozen for a day'
          description: 'No volume grows while the cluster is frozen. To resume changes: mortar thaw'

  - name: mortar-coordinator
    rules:
      - alert: MortarCoordinatorDown
        expr: up{job="mortar"} == 0 or absent(up{job="mortar"})
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: 'The coordinator does not respond'
          description: 'Volumes keep working. Unless a standby coordinator leads, they are not monitored and do not grow. On the coordinator host, run: systemctl status mortar-coordinator. If it is running, the API token of Prometheus may have expired.'

      - alert: MortarNoLeader
        expr: count without (instance) (mortar_leading) unless count without (instance, coordinator) (mortar_coordinator_leader == 1)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'No coordinator leads'
          description: 'Volumes do not grow, and Mortar sends no notifications. Run: mortar status. If it shows a leader, add that one to the targets of Prometheus.'

      - alert: MortarBusDown
        expr: mortar_bus_connected == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'The coordinator is not connected to the bus'
          description: 'It receives no reports until the connection is back. On the coordinator host, run: journalctl -u mortar-coordinator'

      - alert: MortarRestarting
        expr: changes(mortar_epoch[30m]) > 3
        labels:
          severity: warning
        annotations:
          summary: 'The coordinator has started {{ $value }} times within half an hour'
          description: 'To see why it stopped, run on the coordinator host: journalctl -u mortar-coordinator'

      - alert: MortarSlow
        expr: histogram_quantile(0.99, rate(mortar_activation_duration_seconds_bucket[10m])) > 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'The coordinator needs {{ $value | humanizeDuration }} for one update'
          description: 'Status and decisions are delayed. The host may be busy with other work, or too small for this many servers.'
