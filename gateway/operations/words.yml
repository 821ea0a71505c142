# What each alert says to people who know neither RabbitMQ nor PostgreSQL: what is wrong, and what to do.
# `subject` names what is checked, and is also shown while nothing is wrong.
# `figure` is how its value is read: gateway/operations/words.py.

ProcessDown:
  subject:
    zh: "程序响应"
    en: "Responses of processes"
  title:
    zh: "有程序没有响应"
    en: "A process does not answer"
  advice:
    zh: "退出的程序几秒后自动重启；卡住的程序约一分钟后自动重启，消息总线除外。三分钟后仍无响应时，请在服务器上查看它的日志，按处置手册重启它。"
    en: "One that has exited is restarted within seconds, and one that hangs after about a minute, except for the message bus. If it stays away for three minutes, read its log on the server and restart it as the runbook says."

PrometheusDown:
  subject:
    zh: "监控程序 Prometheus"
    en: "Prometheus"
  title:
    zh: "监控程序没有运行，消息和部门方面的故障不会告警"
    en: "Prometheus is not running, so faults of messages and departments raise no alert"
  advice:
    zh: "办案不受影响。请在服务器上运行 ./qiaotou up --prometheus；用容器部署的，运行 docker compose up -d prometheus；用自己的 Prometheus 的，请检查它和 QIAOTOU_PROMETHEUS_URL。"
    en: "Cases are not affected. Run ./qiaotou up --prometheus on the server, or with containers docker compose up -d prometheus. If you use your own, check it and QIAOTOU_PROMETHEUS_URL."

PrometheusIncomplete:
  subject:
    zh: "Prometheus 的配置"
    en: "Configuration of Prometheus"
  title:
    zh: "监控程序漏掉了部分程序或告警规则"
    en: "Prometheus lacks some processes or alert rules"
  advice:
    zh: "有些故障因此不会告警。请按处置手册更新它的配置，再重启它。"
    en: "Some faults therefore raise no alert. Renew its configuration and restart it, as the runbook says."

BrokerDisconnected:
  subject:
    zh: "与消息总线的连接"
    en: "Connections to the message bus"
  title:
    zh: "有程序与消息总线断开"
    en: "A process has lost the message bus"
  advice:
    zh: "只有一个程序断开：它会自动重连，否则重启它。全部断开：消息总线停了，先处理消息总线。"
    en: "One process: it connects again by itself, or has to be restarted. All of them: the message bus is down, so repair that first."

BrokerAlarm:
  subject:
    zh: "消息总线的内存和磁盘"
    en: "Memory and disk of the message bus"
  title:
    zh: "消息总线停止接收消息"
    en: "The message bus takes no messages"
  advice:
    zh: "它的内存、磁盘或文件数用完了，居民和工作人员现在提交不了。请腾出空间，恢复后会自动继续。"
    en: "It has run out of memory, disk or files, so nobody can send anything now. Free some; it then goes on by itself."

BrokerQueuesStopped:
  subject:
    zh: "消息总线的队列"
    en: "Queues of the message bus"
  title:
    zh: "消息总线的队列停了"
    en: "The queues of the message bus have stopped"
  advice:
    zh: "它看起来在运行，但工单和通知都发不出去。已保存的内容不会丢。先看磁盘是否已满，再按处置手册重启消息总线。"
    en: "It seems to run, but no order and no notice goes out. Nothing stored is lost. See whether the disk is full, then restart it as the runbook says."

RelayWithoutLeader:
  subject:
    zh: "消息发送程序"
    en: "The process that sends messages"
  title:
    zh: "没有程序在发送消息"
    en: "Nobody sends the messages"
  advice:
    zh: "已保存的内容不会丢，但工单和通知发不出去。在服务器上运行 ./qiaotou status，看“消息发送（relay）”是否正常。"
    en: "Nothing stored is lost, but orders and notices do not go out. Run ./qiaotou status on the server and look at “Sending of messages (relay)”."

OutboxLag:
  subject:
    zh: "消息发送速度"
    en: "Speed of sending messages"
  figure: lasting
  title:
    zh: "消息发送变慢，工单和通知会迟到"
    en: "Messages go out late: orders and notices are delayed"
  advice:
    zh: "先看消息总线和消息发送是否正常；恢复后积压会自动发出。"
    en: "See whether the message bus and the sending of messages are well; what waits then goes out by itself."

DestinationHeld:
  subject:
    zh: "接收方的队列"
    en: "Queues of receivers"
  title:
    zh: "有一个接收方收不了消息"
    en: "A receiver takes no messages"
  advice:
    zh: "它的队列已满或不存在，其他接收方不受影响。请按处置手册找出是哪一个。"
    en: "Its queue is full or missing; the others are not affected. The runbook says how to find out which."

MessagesParked:
  subject:
    zh: "消息处理结果"
    en: "Results of handling messages"
  figure: messages
  title:
    zh: "有消息处理失败，已经搁置"
    en: "Messages could not be handled and are parked"
  advice:
    zh: "每条只影响它自己的案件。查明原因并修复后，在“运行”页或用 ./qiaotou parked list 找到它们，重新处理。"
    en: "Each holds up its own case only. Repair the cause, then have them handled again, on the operations page or with ./qiaotou parked list."

ParkedHoldsAggregate:
  subject:
    zh: "案件等待消息的时间"
    en: "Time that cases wait for messages"
  figure: lasting
  title:
    zh: "有案件因搁置的消息停了半小时以上"
    en: "A case has stood still for half an hour behind a parked message"
  advice:
    zh: "请尽快重新处理或放弃那条消息。"
    en: "Have the message handled again, or give it up."

InboxWaiting:
  subject:
    zh: "消息的先后顺序"
    en: "Order of messages"
  figure: messages
  title:
    zh: "有消息在等前一条消息"
    en: "Messages wait for an earlier one"
  advice:
    zh: "前一条可能被搁置了，先处理搁置的消息；没有搁置的，按处置手册查找。"
    en: "The earlier one may be parked: see to those first. If there are none, follow the runbook."

FiguresHeld:
  subject:
    zh: "统计数据更新"
    en: "Updates of the figures"
  figure: lasting
  title:
    zh: "统计数据停止更新"
    en: "The figures stand still"
  advice:
    zh: "数据库服务器上有一个事务一直没有结束，请按处置手册找到并结束它。"
    en: "A transaction on the database server does not end. Find and end it as the runbook says."

QueueBacklog:
  subject:
    zh: "待处理的消息量"
    en: "Number of queued messages"
  figure: messages
  title:
    zh: "有程序处理不过来"
    en: "A process cannot keep up"
  advice:
    zh: "看这个程序是否正常运行；正常的话等它处理完，长时间不减少时按处置手册处理。"
    en: "See whether the process is well. If so, it will catch up; if the number does not fall, follow the runbook."

DepartmentIsNotKeptUpWith:
  subject:
    zh: "部门发来的消息量"
    en: "Number of messages from departments"
  title:
    zh: "有部门发来的消息太多"
    en: "A department sends more than is taken"
  advice:
    zh: "其他部门不受影响。请联系这个部门，问它的软件在做什么。"
    en: "Other departments are not affected. Call the department and ask what its software is doing."

DepartmentDoesNotTakeItsOrders:
  subject:
    zh: "部门接收工单的速度"
    en: "Time that departments take to fetch orders"
  figure: orders
  title:
    zh: "有部门四小时没有接收完工单"
    en: "A department has not taken its orders for four hours"
  advice:
    zh: "请给这个部门打电话，让它重启软件。工单不会丢；也可以先在工作台上人工办理。"
    en: "Call the department and have its software restarted. No order is lost; they can be worked at the desk meanwhile."

DeadLetters:
  subject:
    zh: "工单送达情况"
    en: "Delivery of orders"
  figure: orders
  title:
    zh: "有部门的软件拒收工单"
    en: "A department’s software refuses orders"
  advice:
    zh: "这些工单部门还不知道。请联系部门修复软件，然后用 ./qiaotou parked list 找到它们，重新发送。"
    en: "The department does not know of them. Have its software repaired, then find them with ./qiaotou parked list and send them again."

DeadLettersLie:
  subject:
    zh: "拒收工单的跟进"
    en: "Follow-up of refused orders"
  figure: orders
  title:
    zh: "被拒收的工单半小时没有人处理"
    en: "Refused orders have lain for half an hour"
  advice:
    zh: "请现在就打电话告诉部门，再重新发送。"
    en: "Call the department now and tell it of them, then send them again."

RequestsFail:
  subject:
    zh: "请求成功率"
    en: "Success rate of requests"
  figure: share
  title:
    zh: "二十个请求中有一个以上失败"
    en: "More than one request in twenty fails"
  advice:
    zh: "多半是另一个程序或数据库停了：先处理列出的其他问题。"
    en: "Most likely another process or the database is down: see to the other problems first."

UrgentDeliveryFails:
  subject:
    zh: "紧急消息的发送"
    en: "Delivery of urgent messages"
  figure: messages
  title:
    zh: "有紧急消息没发出去"
    en: "An urgent message was not sent"
  advice:
    zh: "紧急消息会同时发往收件人的所有渠道，但收件人可能没有别的渠道。请先给调度员打电话，再按“运行”页列出的未送达原因处理。"
    en: "It goes to all of the recipient’s channels, but they may have no other. Phone the dispatcher first, then see the reason among the undelivered messages on the operations page."

DeliveriesFail:
  subject:
    zh: "短信、微信等渠道"
    en: "Text messages, WeChat and other channels"
  figure: messages
  title:
    zh: "有渠道发不出消息"
    en: "A channel accepts no messages"
  advice:
    zh: "“运行”页列出了未送达的原因。在服务器上运行 ./qiaotou doctor，检查账号、余额和 IP 白名单。"
    en: "The operations page lists the vendor’s reason. Run ./qiaotou doctor on the server, and check the account, its balance and its list of allowed addresses."

DatabaseAway:
  subject:
    zh: "数据库响应"
    en: "Responses of the database"
  title:
    zh: "数据库没有响应"
    en: "The database does not answer"
  advice:
    zh: "现在什么都存不了。数据库退出后会自动重启，卡住时不会。一分钟后仍不恢复时，先看磁盘是否已满，再查看 postgres.log，按处置手册处理。"
    en: "Nothing can be stored now. The database is restarted if it exits, but not if it hangs. If it stays away for a minute, see whether the disk is full, read postgres.log and follow the runbook."

PagesDown:
  subject:
    zh: "网页和接口的响应"
    en: "Responses of the web pages and the API"
  title:
    zh: "网页和接口没有响应"
    en: "The web pages and the API do not answer"
  advice:
    zh: "程序还在运行，但不处理请求。先看数据库是否正常、服务器是否过忙；都不是的话，查看 gateway.log，按处置手册重启它。"
    en: "The process runs, but serves no request. See whether the database is well and the machine is overloaded; if neither explains it, read gateway.log and restart it as the runbook says."

ProcessHung:
  subject:
    zh: "程序是否卡住过"
    en: "Restarts of hung processes"
  title:
    zh: "有程序卡住过，已自动重启"
    en: "A process hung and was restarted"
  advice:
    zh: "已保存的内容没有丢，这条提示一小时后消失。反复出现时，请保留 watchdog.log 和这个程序的日志，交给开发者。"
    en: "Nothing stored is lost, and this notice ends after an hour. If it recurs, keep watchdog.log and the log of the process, and send them to the developers."

PublicAddressDown:
  subject:
    zh: "网站地址能否打开"
    en: "Responses at the public address"
  figure: address
  title:
    zh: "网站地址打不开"
    en: "The public address does not answer"
  advice:
    zh: "桥头在运行，但大家可能都打不开。请检查代理服务器（systemctl status nginx）、域名解析和防火墙。如果手机能打开，只是服务器访问不了自己的地址，请按处置手册调整这项检查。"
    en: "Qiaotou runs, but probably nobody can open it. Check the proxy (systemctl status nginx), DNS and the firewall. If a phone can open it and only the server cannot reach its own address, adjust this check as the runbook says."

CertificateUntrusted:
  subject:
    zh: "网站证书是否可信"
    en: "Trust in the website’s certificate"
  title:
    zh: "网站证书不受信任"
    en: "The website’s certificate is not trusted"
  advice:
    zh: "证书已过期、域名不符或缺少中间证书，请在代理服务器上更换。用本单位自己签发的证书时，请把根证书也装到这台服务器上。"
    en: "It has expired, is for another name, or lacks its chain: replace it at the proxy. If your own authority has issued it, install the authority’s certificate on this server too."

HeartbeatFailing:
  subject:
    zh: "发给外部监控的心跳"
    en: "Heartbeat to the outside monitor"
  title:
    zh: "心跳发不到外部监控"
    en: "The heartbeat does not reach the outside monitor"
  advice:
    zh: "外部监控会误以为服务器停了，或者它自己已经停了。请检查那个监控、服务器的对外网络和 QIAOTOU_HEARTBEAT_URL。"
    en: "The monitor will take this server for dead, or is down itself. Check the monitor, this server’s outbound network, and QIAOTOU_HEARTBEAT_URL."

HostDown:
  subject:
    zh: "其他应用服务器"
    en: "Other application hosts"
  title:
    zh: "另一台应用服务器没有响应"
    en: "Another host does not answer"
  advice:
    zh: "它的工作由其余服务器自动接手。请检查那台服务器的电源和网络，再在上面运行 ./qiaotou doctor。"
    en: "The remaining hosts take over its work. Check its power and network, then run ./qiaotou doctor on it."

DepartmentReadsNothing:
  subject:
    zh: "部门软件的连接"
    en: "Connections of departments’ software"
  figure: orders
  title:
    zh: "有部门的软件停止接收工单"
    en: "A department’s software does not receive its orders"
  advice:
    zh: "请给这个部门打电话，让它启动或重启软件。工单不会丢，软件恢复后会自动收到；急件可以先在工作台上人工办理。"
    en: "Call the department and have its software started. No order is lost: they arrive once it is back. Urgent ones can be worked at the desk meanwhile."

DiskLow:
  subject:
    zh: "磁盘剩余空间"
    en: "Free disk space"
  figure: free
  title:
    zh: "磁盘快满了"
    en: "A disk is almost full"
  advice:
    zh: "请删除旧日志、旧备份或导出的文件，不要删除数据库的文件。满了以后什么都存不了。"
    en: "Delete old logs, backups or exports, never files of the database. Once it is full, nothing can be stored."

CertificateEnds:
  subject:
    zh: "网站证书有效期"
    en: "Validity of the website’s certificate"
  figure: days
  title:
    zh: "网站证书快到期了"
    en: "The website’s certificate is about to end"
  advice:
    zh: "到期后浏览器会警告所有人，手机也打不开。请现在更新证书，再重新载入代理服务器。"
    en: "After that, browsers warn everybody and phones open nothing. Renew it now and reload the proxy."

BrokerCertificateEnds:
  subject:
    zh: "部门接入证书有效期"
    en: "Validity of the certificate for departments"
  figure: days
  title:
    zh: "部门接入的证书快到期了"
    en: "The certificate for departments is about to expire"
  advice:
    zh: "到期后，各部门的软件就收不到工单了。请运行 ./qiaotou department open；用自备证书的，加上 --certificate 和 --key 指定新证书。"
    en: "After that, their software gets no orders. Run ./qiaotou department open, with --certificate and --key if you use your own."

AlertsNotMailed:
  subject:
    zh: "告警邮件的发送"
    en: "Delivery of alerts by e-mail"
  title:
    zh: "告警邮件发不出去"
    en: "Alerts cannot be sent by e-mail"
  advice:
    zh: "现在只有打开“运行”页的人能看到告警。在服务器上运行 ./qiaotou doctor，看邮件服务器为什么拒绝。"
    en: "Only people with the operations page open see alerts now. Run ./qiaotou doctor on the server to see why the mail server refuses."

NoOffsiteBackup:
  subject:
    zh: "异机备份"
    en: "Backups on another machine"
  title:
    zh: "还没有存在别的机器上的备份"
    en: "There is no backup on another machine"
  advice:
    zh: "这台服务器的硬盘一坏，数据就全没了。请在服务器上运行 ./qiaotou backup setup。数据库是自己另装的，请把它的备份办法写进设置 QIAOTOU_EXTERNAL_BACKUP。"
    en: "If this server's disk breaks, all data is lost. Run ./qiaotou backup setup on the server. With a PostgreSQL of your own, say how it is backed up in the setting QIAOTOU_EXTERNAL_BACKUP."

BackupFailing:
  subject:
    zh: "自动备份"
    en: "Automatic backups"
  figure: lasting
  title:
    zh: "自动备份没有成功"
    en: "Automatic backups are failing"
  advice:
    zh: "请在服务器上运行 ./qiaotou backup 查看原因，多半是备份机连不上或者空间满了。排除后，备份会自动继续。"
    en: "Run ./qiaotou backup on the server to see why. Usually the other machine is unreachable or full. Once that is fixed, backups go on by themselves."

HolidaysMissing:
  subject:
    zh: "放假安排"
    en: "Notice of holidays"
  title:
    zh: "还没有录入放假安排"
    en: "The notice of holidays has not been entered"
  advice:
    zh: "录入之前，办理期限不算调休。请把国务院办公厅的放假通知粘贴到“基础数据”的日历页，核对后公布。"
    en: "Until then, time limits ignore make-up days. Paste the State Council’s notice on the calendar’s page of the reference data, check it, and publish it."
