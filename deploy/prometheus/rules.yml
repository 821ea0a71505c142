groups:
  - name: qiaotou
    rules:
      - alert: ProcessDown
        expr: up == 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.process }} does not answer / 进程无响应"
          description: "{{ $labels.job }} {{ $labels.instance }} has not answered for a minute. ./qiaotou status"
          runbook_url: docs/runbook/process-down.md

      - alert: BrokerDisconnected
        expr: qiaotou_broker_connected == 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.service }} has no connection to the broker / 与消息总线断开"
          description: "What it would hear waits in its queues. Where everybody says so the broker is away: commands are answered 503."
          runbook_url: docs/runbook/broker-disconnected.md

      # Each alarm is a series of its own, with the same labels: the first that is up tells.
      - alert: BrokerAlarm
        expr: |
          rabbitmq_alarms_memory_used_watermark > 0
            or rabbitmq_alarms_free_disk_space_watermark > 0
            or rabbitmq_alarms_file_descriptor_limit > 0
        labels: { severity: page }
        annotations:
          summary: "The broker takes no messages: an alarm is up / 消息总线告警，停止接收消息"
          description: "It has no memory, disk or file descriptors left. Commands answer 504 until it has. ./qiaotou status"
          runbook_url: docs/runbook/broker-alarm.md

      # The sum over all quorum queues, of which each running one has at least 1. A new broker has not counted yet.
      - alert: BrokerQueuesStopped
        expr: rabbitmq_raft_term_total == 0 unless on () rabbitmq_erlang_uptime_seconds < 45
        for: 30s
        labels: { severity: page }
        annotations:
          summary: "The broker's queues have stopped / 消息总线的队列已停止"
          description: "The broker responds, but its quorum queues take and give nothing. It has to be restarted."
          runbook_url: docs/runbook/broker-alarm.md

      - alert: RelayWithoutLeader
        expr: |
          max by (database) (qiaotou_relay_leader) < 1
            unless max by (database) (qiaotou_relay_standby) == 1
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "Nobody publishes the events of {{ $labels.database }} / 无中继进程"
          description: "No relay holds the database's lock: the relay is down, or a dead session holds the lock."
          runbook_url: docs/runbook/outbox-lag.md

      - alert: OutboxLag
        expr: max by (database) (qiaotou_outbox_oldest_seconds) > 30
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "Events of {{ $labels.database }} wait for {{ $value }} s / 发件箱积压"
          description: "Look at the relay, the broker's memory alarm, and destinations in back-off."
          runbook_url: docs/runbook/outbox-lag.md

      - alert: DestinationHeld
        expr: qiaotou_relay_held_destinations > 0
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "A destination of {{ $labels.database }} takes nothing / 目的队列退避中"
          description: "A queue is full or missing; the others are not held up by it."
          runbook_url: docs/runbook/outbox-lag.md

      - alert: MessagesParked
        expr: qiaotou_inbox_parked_messages > 0
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value }} messages of {{ $labels.service }} are parked / 消息被搁置"
          description: "Each holds back its own case alone. ./qiaotou parked list, show, replay, skip"
          runbook_url: docs/runbook/messages-parked.md

      - alert: ParkedHoldsAggregate
        expr: qiaotou_inbox_longest_hold_seconds > 1800
        labels: { severity: ticket }
        annotations:
          summary: "A case of {{ $labels.service }} has stood still for {{ $value | humanizeDuration }} / 案件因搁置消息停滞"
          description: "What stands behind a parked message waits for a person: ./qiaotou parked list, then replay or skip"
          runbook_url: docs/runbook/messages-parked.md

      - alert: InboxWaiting
        expr: qiaotou_inbox_waiting_events > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value }} events of {{ $labels.service }} wait for one before them / 事件等待前序"
          description: "A gap in a sequence that does not close: the event before is parked or was lost."
          runbook_url: docs/runbook/messages-parked.md

      - alert: FiguresHeld
        expr: max by (service) (qiaotou_figures_held_seconds) > 300
        labels: { severity: ticket }
        annotations:
          summary: "A transaction has held up the figures for {{ $value | humanizeDuration }} / 长事务使统计数据停止更新"
          description: "Somewhere on the database server, perhaps in another database, one transaction stays open."
          runbook_url: docs/runbook/figures-held.md

      - alert: QueueBacklog
        expr: sum by (queue) (rabbitmq_detailed_queue_messages{queue=~".+[.]inbox[.].+|rpc-.+"}) > 1000
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "{{ $value }} messages lie in {{ $labels.queue }} / 队列积压"
          description: "The service is down or slower than what comes in."
          runbook_url: docs/runbook/requests-fail.md

      - alert: DepartmentIsNotKeptUpWith
        # A queue of long messages is full of bytes long before; it takes 64 MiB.
        # While dispatch does not work, replies pile up through no fault of the department.
        expr: |
          (
            sum by (queue) (rabbitmq_detailed_queue_messages{queue=~"dispatch[.]replies[.].+", queue!="dispatch.replies.SBX"}) > 1000
              or sum by (queue) (rabbitmq_detailed_queue_messages_bytes{queue=~"dispatch[.]replies[.].+", queue!="dispatch.replies.SBX"}) > 32 * 2^20
          )
            unless on () up{process=~"dispatch.*"} == 0
            unless on () qiaotou_service_failing{service="dispatch"} == 1
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "More than 1,000 messages or 32 MiB lie in {{ $labels.queue }} / 部门消息积压"
          description: "The department says more than dispatch takes; the others do not wait for it. Ask what it does."
          runbook_url: docs/runbook/department-floods.md

      - alert: DepartmentDoesNotTakeItsOrders
        # A department whose software has never connected works in the browser.
        expr: |
          sum by (queue) (rabbitmq_detailed_queue_messages{queue=~"department[.][A-Z]+", queue!="department.SBX"}) > 0
            unless max by (queue) (qiaotou_department_without_software) == 1
        for: 4h
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.queue }} has not been emptied for four hours / 部门未接收工单"
          description: "The department's software is away. Nothing is lost: the database is the record."
          runbook_url: docs/runbook/department-away.md

      - alert: DeadLetters
        expr: sum by (queue) (rabbitmq_detailed_queue_messages{queue=~"department[.].+[.]dead", queue!="department.SBX.dead"}) > 0
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value }} dead letters in {{ $labels.queue }} / 死信"
          description: "The department's software gave the same order back again and again. ./qiaotou parked list"
          runbook_url: docs/runbook/department-away.md

      - alert: DeadLettersLie
        expr: sum by (queue) (rabbitmq_detailed_queue_messages{queue=~"department[.].+[.]dead", queue!="department.SBX.dead"}) > 0
        for: 30m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value }} dead letters have lain in {{ $labels.queue }} for half an hour / 死信未处置"
          description: "The department does not know of these orders: ./qiaotou parked list, then replay or skip"
          runbook_url: docs/runbook/department-away.md

      - alert: RequestsFail
        expr: |
          sum(rate(qiaotou_http_requests_total{status=~"5.."}[5m]))
            / sum(rate(qiaotou_http_requests_total[5m])) > 0.05
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "More than one request in twenty fails / 请求失败率过高"
          description: "503: a service or the broker is away. 504: it is too slow. 500: a fault of ours."
          runbook_url: docs/runbook/requests-fail.md

      - alert: UrgentDeliveryFails
        expr: sum by (channel) (qiaotou_urgent_deliveries_failing) > 0
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.channel }} has not accepted {{ $value }} urgent messages / 紧急消息未发出"
          description: "The recipient may have no other channel. Phone the dispatcher, then ./qiaotou doctor"
          runbook_url: docs/runbook/deliveries-fail.md

      - alert: DeliveriesFail
        expr: |
          sum by (channel) (qiaotou_deliveries_failing) > 2
            or sum by (channel) (qiaotou_deliveries_failing{state="waiting"}) > 0
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.channel }} accepts no messages / 消息发不出去"
          description: "The page of operators and ./qiaotou doctor show the vendor's reason."
          runbook_url: docs/runbook/deliveries-fail.md

      - alert: HolidaysMissing
        expr: max by (process) (qiaotou_calendar_unpublished_years) > 0
        labels: { severity: ticket }
        annotations:
          summary: "A year has no published calendar / 还没有录入放假安排"
          description: "Time limits are counted with provisional holidays until it is loaded."
          runbook_url: docs/runbook/holidays-missing.md
