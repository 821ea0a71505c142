rule_files:
  - RULES

evaluation_interval: 15s

tests:
  - name: Replies that wait while dispatch is down, and then without its database
    interval: 1m
    input_series:
      - series: 'rabbitmq_detailed_queue_messages{vhost="qiaotou", queue="dispatch.replies.CGJ"}'
        values: "2000x30"
      - series: 'up{job="qiaotou", process="dispatch"}'
        values: "0x10 1x19"
      - series: 'qiaotou_service_failing{process="gateway", service="dispatch"}'
        values: "0x10 1x19"
    alert_rule_test:
      - eval_time: 9m
        alertname: DepartmentIsNotKeptUpWith
        exp_alerts: []
      - eval_time: 25m
        alertname: DepartmentIsNotKeptUpWith
        exp_alerts: []

  - name: A process that does not answer
    interval: 15s
    input_series:
      - series: 'up{job="qiaotou", process="intake", instance="127.0.0.1:1"}'
        values: "1x4 0x8"
      - series: 'up{job="qiaotou", process="relay", instance="127.0.0.1:2"}'
        values: "1x12"
    alert_rule_test:
      - eval_time: 1m45s
        alertname: ProcessDown
        exp_alerts: []
      - eval_time: 2m45s
        alertname: ProcessDown
        exp_alerts:
          - exp_labels: { severity: page, job: qiaotou, process: intake, instance: "127.0.0.1:1" }
            exp_annotations:
              summary: "intake does not answer / 进程无响应"
              description: "qiaotou 127.0.0.1:1 has not answered for a minute. ./qiaotou status"
              runbook_url: docs/runbook/process-down.md

  - name: A broker that does not answer
    interval: 15s
    input_series:
      - series: 'up{job="rabbitmq", process="rabbitmq", instance="127.0.0.1:3"}'
        values: "1x4 0x8"
      - series: 'qiaotou_broker_connected{service="intake", process="intake"}'
        values: "1x4 0x8"
    alert_rule_test:
      - eval_time: 1m45s
        alertname: BrokerDisconnected
        exp_alerts: []
      - eval_time: 2m45s
        alertname: BrokerDisconnected
        exp_alerts:
          - exp_labels: { severity: page, service: intake, process: intake }
            exp_annotations:
              summary: "intake has no connection to the broker / 与消息总线断开"
              description: "What it would hear waits in its queues. Where everybody says so the broker is away: commands are answered 503."
              runbook_url: docs/runbook/broker-disconnected.md
      - eval_time: 2m45s
        alertname: ProcessDown
        exp_alerts:
          - exp_labels: { severity: page, job: rabbitmq, process: rabbitmq, instance: "127.0.0.1:3" }
            exp_annotations:
              summary: "rabbitmq does not answer / 进程无响应"
              description: "rabbitmq 127.0.0.1:3 has not answered for a minute. ./qiaotou status"
              runbook_url: docs/runbook/process-down.md

  - name: A broker whose queues have stopped
    interval: 15s
    input_series:
      - series: 'rabbitmq_raft_term_total{process="rabbitmq"}'
        values: "110x3 0x8"
    alert_rule_test:
      - eval_time: 1m15s
        alertname: BrokerQueuesStopped
        exp_alerts: []
      - eval_time: 1m45s
        alertname: BrokerQueuesStopped
        exp_alerts:
          - exp_labels: { severity: page, process: rabbitmq }
            exp_annotations:
              summary: "The broker's queues have stopped / 消息总线的队列已停止"
              description: "The broker responds, but its quorum queues take and give nothing. It has to be restarted."
              runbook_url: docs/runbook/broker-alarm.md

  - name: A broker without memory, and one without disk
    interval: 15s
    input_series:
      - series: 'rabbitmq_alarms_memory_used_watermark{process="rabbitmq"}'
        values: "0x2 1x4 0x6"
      - series: 'rabbitmq_alarms_free_disk_space_watermark{process="rabbitmq"}'
        values: "0x8 1x4"
      - series: 'rabbitmq_alarms_file_descriptor_limit{process="rabbitmq"}'
        values: "0x12"
    alert_rule_test:
      - eval_time: 15s
        alertname: BrokerAlarm
        exp_alerts: []
      - eval_time: 1m
        alertname: BrokerAlarm
        exp_alerts: &alarm
          - exp_labels: { severity: page, process: rabbitmq }
            exp_annotations:
              summary: "The broker takes no messages: an alarm is up / 消息总线告警，停止接收消息"
              description: "It has no memory, disk or file descriptors left. Commands answer 504 until it has. ./qiaotou status"
              runbook_url: docs/runbook/broker-alarm.md
      - eval_time: 2m
        alertname: BrokerAlarm
        exp_alerts: []
      - eval_time: 2m45s
        alertname: BrokerAlarm
        exp_alerts: *alarm

  - name: An outbox that is not emptied
    interval: 15s
    input_series:
      - series: 'qiaotou_outbox_oldest_seconds{database="intake"}'
        values: "0 10 20 31 46 61 76 91"
      - series: 'qiaotou_outbox_oldest_seconds{database="notify"}'
        values: "0x7"
    alert_rule_test:
      - eval_time: 1m
        alertname: OutboxLag
        exp_alerts: []
      - eval_time: 1m45s
        alertname: OutboxLag
        exp_alerts:
          - exp_labels: { severity: page, database: intake }
            exp_annotations:
              summary: "Events of intake wait for 91 s / 发件箱积压"
              description: "Look at the relay, the broker's memory alarm, and destinations in back-off."
              runbook_url: docs/runbook/outbox-lag.md

  - name: A standby relay does not lead, and that is no fault while another does
    interval: 15s
    input_series:
      - series: 'qiaotou_relay_leader{database="intake", process="relay"}'
        values: "1x4 0x8"
      - series: 'qiaotou_relay_leader{database="intake", process="standby"}'
        values: "0x4 1x4 0x4"
    alert_rule_test:
      - eval_time: 2m
        alertname: RelayWithoutLeader
        exp_alerts: []
      - eval_time: 3m30s
        alertname: RelayWithoutLeader
        exp_alerts:
          - exp_labels: { severity: page, database: intake }
            exp_annotations:
              summary: "Nobody publishes the events of intake / 无中继进程"
              description: "No relay holds the database's lock: the relay is down, or a dead session holds the lock."
              runbook_url: docs/runbook/outbox-lag.md

  - name: A parked message is told of at once
    interval: 15s
    input_series:
      - series: 'qiaotou_inbox_parked_messages{service="notify", process="notify"}'
        values: "0 2"
    alert_rule_test:
      - eval_time: 15s
        alertname: MessagesParked
        exp_alerts:
          - exp_labels: { severity: ticket, service: notify, process: notify }
            exp_annotations:
              summary: "2 messages of notify are parked / 消息被搁置"
              description: "Each holds back its own case alone. ./qiaotou parked list, show, replay, skip"
              runbook_url: docs/runbook/messages-parked.md

  - name: A transaction that holds up the figures
    interval: 1m
    input_series:
      - series: 'qiaotou_figures_held_seconds{service="intake", process="intake"}'
        values: "0 240 360 0"
    alert_rule_test:
      - eval_time: 1m
        alertname: FiguresHeld
        exp_alerts: []
      - eval_time: 2m
        alertname: FiguresHeld
        exp_alerts:
          - exp_labels: { severity: ticket, service: intake }
            exp_annotations:
              summary: "A transaction has held up the figures for 6m 0s / 长事务使统计数据停止更新"
              description: "Somewhere on the database server, perhaps in another database, one transaction stays open."
              runbook_url: docs/runbook/figures-held.md

  - name: A case that a parked message holds up for half an hour
    interval: 1m
    input_series:
      - series: 'qiaotou_inbox_longest_hold_seconds{service="intake", process="intake"}'
        values: "0 60 1740 1800 1860"
      - series: 'qiaotou_inbox_longest_hold_seconds{service="notify", process="notify"}'
        values: "0x4"
      - series: 'qiaotou_inbox_parked_oldest_seconds{service="notify", process="notify"}'
        values: "90000x4"
    alert_rule_test:
      - eval_time: 3m
        alertname: ParkedHoldsAggregate
        exp_alerts: []
      - eval_time: 4m
        alertname: ParkedHoldsAggregate
        exp_alerts:
          - exp_labels: { severity: ticket, service: intake, process: intake }
            exp_annotations:
              summary: "A case of intake has stood still for 31m 0s / 案件因搁置消息停滞"
              description: "What stands behind a parked message waits for a person: ./qiaotou parked list, then replay or skip"
              runbook_url: docs/runbook/messages-parked.md

  - name: An inbox that grows at the broker
    interval: 1m
    input_series:
      - series: 'rabbitmq_detailed_queue_messages{vhost="qiaotou", queue="intake.inbox.3"}'
        values: "1500x10"
      - series: 'rabbitmq_detailed_queue_messages{vhost="qiaotou", queue="department.CGJ"}'
        values: "1500x10"
    alert_rule_test:
      - eval_time: 6m
        alertname: QueueBacklog
        exp_alerts:
          - exp_labels: { severity: page, queue: intake.inbox.3 }
            exp_annotations:
              summary: "1500 messages lie in intake.inbox.3 / 队列积压"
              description: "The service is down or slower than what comes in."
              runbook_url: docs/runbook/requests-fail.md

  - name: A department that says too much, one that is away, and its dead letters
    interval: 1m
    input_series:
      - series: 'rabbitmq_detailed_queue_messages{vhost="qiaotou", queue="dispatch.replies.GAF"}'
        values: "0x100 20000x10 0x190"
      - series: 'rabbitmq_detailed_queue_messages{vhost="qiaotou", queue="dispatch.replies.JTJ"}'
        values: "0x200 6x10 0x90"
      - series: 'rabbitmq_detailed_queue_messages_bytes{vhost="qiaotou", queue="dispatch.replies.JTJ"}'
        values: "0x200 50331648x10 0x90"
      - series: 'rabbitmq_detailed_queue_messages{vhost="qiaotou", queue="department.CGJ"}'
        values: "3x300"
      - series: 'rabbitmq_detailed_queue_messages{vhost="qiaotou", queue="department.TYJ"}'
        values: "3x300"
      - series: 'qiaotou_department_without_software{job="gateway", queue="department.TYJ"}'
        values: "1x300"
      - series: 'rabbitmq_detailed_queue_messages{vhost="qiaotou", queue="department.SBX"}'
        values: "1x300"
      - series: 'rabbitmq_detailed_queue_messages{vhost="qiaotou", queue="department.CGJ.dead"}'
        values: "1x300"
      - series: 'rabbitmq_detailed_queue_messages{vhost="qiaotou", queue="department.GAF.dead"}'
        values: "0x300"
    alert_rule_test:
      - eval_time: 103m
        alertname: DepartmentIsNotKeptUpWith
        exp_alerts: []
      - eval_time: 108m
        alertname: DepartmentIsNotKeptUpWith
        exp_alerts:
          - exp_labels: { severity: ticket, queue: dispatch.replies.GAF }
            exp_annotations:
              summary: "More than 1,000 messages or 32 MiB lie in dispatch.replies.GAF / 部门消息积压"
              description: "The department says more than dispatch takes; the others do not wait for it. Ask what it does."
              runbook_url: docs/runbook/department-floods.md
      - eval_time: 203m
        alertname: DepartmentIsNotKeptUpWith
        exp_alerts: []
      - eval_time: 208m
        alertname: DepartmentIsNotKeptUpWith
        exp_alerts:
          - exp_labels: { severity: ticket, queue: dispatch.replies.JTJ }
            exp_annotations:
              summary: "More than 1,000 messages or 32 MiB lie in dispatch.replies.JTJ / 部门消息积压"
              description: "The department says more than dispatch takes; the others do not wait for it. Ask what it does."
              runbook_url: docs/runbook/department-floods.md
      - eval_time: 230m
        alertname: DepartmentDoesNotTakeItsOrders
        exp_alerts: []
      - eval_time: 250m
        alertname: DepartmentDoesNotTakeItsOrders
        exp_alerts:
          - exp_labels: { severity: ticket, queue: department.CGJ }
            exp_annotations:
              summary: "department.CGJ has not been emptied for four hours / 部门未接收工单"
              description: "The department's software is away. Nothing is lost: the database is the record."
              runbook_url: docs/runbook/department-away.md
      - eval_time: 250m
        alertname: DeadLetters
        exp_alerts:
          - exp_labels: { severity: ticket, queue: department.CGJ.dead }
            exp_annotations:
              summary: "1 dead letters in department.CGJ.dead / 死信"
              description: "The department's software gave the same order back again and again. ./qiaotou parked list"
              runbook_url: docs/runbook/department-away.md
      - eval_time: 29m
        alertname: DeadLettersLie
        exp_alerts: []
      - eval_time: 31m
        alertname: DeadLettersLie
        exp_alerts:
          - exp_labels: { severity: ticket, queue: department.CGJ.dead }
            exp_annotations:
              summary: "1 dead letters have lain in department.CGJ.dead for half an hour / 死信未处置"
              description: "The department does not know of these orders: ./qiaotou parked list, then replay or skip"
              runbook_url: docs/runbook/department-away.md

  - name: Requests that fail
    interval: 1m
    input_series:
      - series: 'qiaotou_http_requests_total{status="201", process="gateway"}'
        values: "0+90x20"
      - series: 'qiaotou_http_requests_total{status="503", process="gateway"}'
        values: "0+10x20"
      - series: 'qiaotou_http_requests_total{status="422", process="gateway"}'
        values: "0+50x20"
    alert_rule_test:
      - eval_time: 12m
        alertname: RequestsFail
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: "More than one request in twenty fails / 请求失败率过高"
              description: "503: a service or the broker is away. 504: it is too slow. 500: a fault of ours."
              runbook_url: docs/runbook/requests-fail.md

  - name: An urgent message that a channel does not accept
    interval: 1m
    input_series:
      - series: 'qiaotou_urgent_deliveries_failing{channel="wechat", process="registry"}'
        values: "0 0 2 2 0"
      - series: 'qiaotou_urgent_deliveries_failing{channel="sms", process="registry"}'
        values: "0x4"
    alert_rule_test:
      - eval_time: 1m
        alertname: UrgentDeliveryFails
        exp_alerts: []
      - eval_time: 2m
        alertname: UrgentDeliveryFails
        exp_alerts:
          - exp_labels: { severity: page, channel: wechat }
            exp_annotations:
              summary: "wechat has not accepted 2 urgent messages / 紧急消息未发出"
              description: "The recipient may have no other channel. Phone the dispatcher, then ./qiaotou doctor"
              runbook_url: docs/runbook/deliveries-fail.md
      - eval_time: 4m
        alertname: UrgentDeliveryFails
        exp_alerts: []

  - name: Channels that accept nothing, and one that has refused two recipients
    interval: 1m
    input_series:
      - series: 'qiaotou_deliveries_failing{channel="wechat", state="waiting", process="registry"}'
        values: "1x10"
      - series: 'qiaotou_deliveries_failing{channel="sms", state="lost", process="registry"}'
        values: "3x10"
      - series: 'qiaotou_deliveries_failing{channel="email", state="lost", process="registry"}'
        values: "2x10"
    alert_rule_test:
      - eval_time: 4m
        alertname: DeliveriesFail
        exp_alerts: []
      - eval_time: 6m
        alertname: DeliveriesFail
        exp_alerts:
          - exp_labels: { severity: page, channel: wechat }
            exp_annotations:
              summary: "wechat accepts no messages / 消息发不出去"
              description: "The page of operators and ./qiaotou doctor show the vendor's reason."
              runbook_url: docs/runbook/deliveries-fail.md
          - exp_labels: { severity: page, channel: sms }
            exp_annotations:
              summary: "sms accepts no messages / 消息发不出去"
              description: "The page of operators and ./qiaotou doctor show the vendor's reason."
              runbook_url: docs/runbook/deliveries-fail.md
