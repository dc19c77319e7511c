# promtool test rules mortar.rules.test.yml: when each alert fires, and when it does not.
rule_files:
  - mortar.rules.yml

evaluation_interval: 1m

tests:
  - name: findings of each code alert by their severity, and never what is only told or follows from others
    interval: 1m
    input_series:
      - series: 'mortar_findings{code="brick-down",severity="critical"}'
        values: '2x30'
      - series: 'mortar_findings_caused{code="brick-down",severity="critical"}'
        values: '1x30'
      - series: 'mortar_findings{code="peer-disconnected",severity="critical"}'
        values: '1x30'
      - series: 'mortar_findings_caused{code="peer-disconnected",severity="critical"}'
        values: '1x30'
      - series: 'mortar_findings{code="clock-differs",severity="warning"}'
        values: '1x30'
      - series: 'mortar_findings{code="two-copies",severity="info"}'
        values: '1x30'
    alert_rule_test:
      - alertname: MortarFindingCritical
        eval_time: 0m
        exp_alerts: []
      - alertname: MortarFindingCritical
        eval_time: 2m
        exp_alerts:
          - exp_labels: { code: brick-down, severity: critical }
            exp_annotations:
              summary: 'GlusterFS needs attention: brick-down'
              description: '2 × brick-down. Affected objects and remedies: mortar health. Causes: mortar findings brick-down'
      - alertname: MortarFindingWarning
        eval_time: 14m
        exp_alerts: []
      - alertname: MortarFindingWarning
        eval_time: 16m
        exp_alerts:
          - exp_labels: { code: clock-differs, severity: warning }
            exp_annotations:
              summary: 'GlusterFS warning: clock-differs'
              description: '1 × clock-differs. Affected objects and remedies: mortar health. To mute it: mortar finding mute clock-differs --for 2d'

  - name: a volume that will be full in two days alerts, unless it grows automatically
    interval: 1m
    input_series:
      - series: 'mortar_volume_full_timestamp_seconds{volume="films",bound="likely"}'
        values: '180000x120'
      - series: 'mortar_volume_info{volume="films",kind="replicate",mode="plan",decision="waiting"}'
        values: '1x120'
      - series: 'mortar_volume_full_timestamp_seconds{volume="home",bound="likely"}'
        values: '180000x120'
      - series: 'mortar_volume_info{volume="home",kind="replicate",mode="auto",decision="waiting"}'
        values: '1x120'
      - series: 'mortar_volume_full_timestamp_seconds{volume="archive",bound="likely"}'
        values: '900000x120'
    alert_rule_test:
      - alertname: MortarVolumeFullSoon
        eval_time: 59m
        exp_alerts: []
      - alertname: MortarVolumeFullSoon
        eval_time: 60m
        exp_alerts:
          - exp_labels: { volume: films, severity: warning }
            exp_annotations:
              summary: 'The volume films will be full in 2d 1h 0m 0s'
              description: 'At the rate of the last weeks. Range: mortar volume forecast films. Possible expansion: mortar volume grow films --dry-run'

  - name: a plan that has waited for approval for half a day alerts, and a running one does not
    interval: 10m
    input_series:
      - series: 'mortar_plan_written_timestamp_seconds{plan="grow-films",goal="grow",status="proposed"}'
        values: '0x100'
      - series: 'mortar_plan_written_timestamp_seconds{plan="grow-home",goal="grow",status="running"}'
        values: '0x100'
    alert_rule_test:
      - alertname: MortarPlanWaits
        eval_time: 12h
        exp_alerts: []
      - alertname: MortarPlanWaits
        eval_time: 13h
        exp_alerts:
          - exp_labels: { plan: grow-films, goal: grow, status: proposed, severity: warning }
            exp_annotations:
              summary: 'A plan has waited for approval for 13h 0m 0s'
              description: 'To see its steps: mortar plan show grow-films. To approve it: mortar plan approve grow-films'

  - name: a freeze is normal for a while
    interval: 5m
    input_series:
      - series: mortar_frozen
        values: '1x320'
    alert_rule_test:
      - alertname: MortarFrozen
        eval_time: 23h
        exp_alerts: []
      - alertname: MortarFrozen
        eval_time: 25h
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: 'Mortar has been frozen for a day'
              description: 'No volume grows while the cluster is frozen. To resume changes: mortar thaw'

  - name: a coordinator that does not answer
    interval: 1m
    input_series:
      - series: 'up{job="mortar",instance="a"}'
        values: '1x5 0x5'
    alert_rule_test:
      - alertname: MortarCoordinatorDown
        eval_time: 5m
        exp_alerts: []
      - alertname: MortarCoordinatorDown
        eval_time: 9m
        exp_alerts:
          - exp_labels: { job: mortar, instance: a, severity: critical }
            exp_annotations:
              summary: 'The coordinator does not respond'
              description: 'Volumes keep working. Unless a standby coordinator leads, they are not monitored and do not grow. On the coordinator host, run: systemctl status mortar-coordinator. If it is running, the API token of Prometheus may have expired.'

  - name: a coordinator that Prometheus was never told of
    interval: 1m
    input_series:
      - series: 'up{job="node"}'
        values: '1x5'
    alert_rule_test:
      - alertname: MortarCoordinatorDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: { job: mortar, severity: critical }
            exp_annotations:
              summary: 'The coordinator does not respond'
              description: 'Volumes keep working. Unless a standby coordinator leads, they are not monitored and do not grow. On the coordinator host, run: systemctl status mortar-coordinator. If it is running, the API token of Prometheus may have expired.'

  - name: a group that loses its leader alerts once
    interval: 1m
    input_series:
      - series: 'mortar_coordinator_leader{job="mortar",instance="a",coordinator="a"}'
        values: '1x4 stale'
      - series: 'mortar_leading{job="mortar",instance="a"}'
        values: '1x4 0x5'
      - series: 'mortar_leading{job="mortar",instance="b"}'
        values: '0x10'
    alert_rule_test:
      - alertname: MortarNoLeader
        eval_time: 4m
        exp_alerts: []
      - alertname: MortarNoLeader
        eval_time: 7m
        exp_alerts:
          - exp_labels: { job: mortar, severity: critical }
            exp_annotations:
              summary: 'No coordinator leads'
              description: 'Volumes do not grow, and Mortar sends no notifications. Run: mortar status. If it shows a leader, add that one to the targets of Prometheus.'

  - name: a bus that is away for a moment, and one that stays away
    interval: 30s
    input_series:
      - series: mortar_bus_connected
        values: '1 0 1 0x10'
    alert_rule_test:
      - alertname: MortarBusDown
        eval_time: 1m
        exp_alerts: []
      - alertname: MortarBusDown
        eval_time: 4m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: 'The coordinator is not connected to the bus'
              description: 'It receives no reports until the connection is back. On the coordinator host, run: journalctl -u mortar-coordinator'

  - name: one start is an update, and many are a fault
    interval: 1m
    input_series:
      - series: 'mortar_epoch{instance="updated"}'
        values: '1x10 2x20'
      - series: 'mortar_epoch{instance="failing"}'
        values: '1+1x30'
    alert_rule_test:
      - alertname: MortarRestarting
        eval_time: 5m
        exp_alerts:
          - exp_labels: { instance: failing, severity: warning }
            exp_annotations:
              summary: 'The coordinator has started 5 times within half an hour'
              description: 'To see why it stopped, run on the coordinator host: journalctl -u mortar-coordinator'
      - alertname: MortarRestarting
        eval_time: 1m
        exp_alerts: []

  - name: activations of two seconds are slow, and of a few milliseconds are not
    interval: 1m
    input_series:
      - series: 'mortar_activation_duration_seconds_bucket{instance="slow",le="1"}'
        values: '0x60'
      - series: 'mortar_activation_duration_seconds_bucket{instance="slow",le="2.5"}'
        values: '0+60x60'
      - series: 'mortar_activation_duration_seconds_bucket{instance="slow",le="+Inf"}'
        values: '0+60x60'
      - series: 'mortar_activation_duration_seconds_bucket{instance="quick",le="0.01"}'
        values: '0+60x60'
      - series: 'mortar_activation_duration_seconds_bucket{instance="quick",le="+Inf"}'
        values: '0+60x60'
    alert_rule_test:
      - alertname: MortarSlow
        eval_time: 10m
        exp_alerts: []
      - alertname: MortarSlow
        eval_time: 30m
        exp_alerts:
          - exp_labels: { instance: slow, severity: warning }
            exp_annotations:
              summary: 'The coordinator needs 2.485s for one update'
              description: 'Status and decisions are delayed. The host may be busy with other work, or too small for this many servers.'
