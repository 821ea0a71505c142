# What Prometheus asks of a cell. The targets stand in files beside this one, re-read when they change:
# targets/processes.json and targets/broker.json (docker compose: the committed ones).
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - rules.yml

# Without an Alertmanager the file is empty, and the gateway sends alerts by e-mail if it is told to whom.
alerting:
  alertmanagers:
    - file_sd_configs:
        - files: [targets/alertmanager.json]

scrape_configs:
  - job_name: qiaotou
    file_sd_configs:
      - files: [targets/processes.json]

  - job_name: rabbitmq
    file_sd_configs:
      - files: [targets/broker.json]

  # How many messages and bytes lie in each queue, and nothing else for each object.
  - job_name: rabbitmq-queues
    metrics_path: /metrics/detailed
    params:
      family: [queue_coarse_metrics, queue_metrics]
    metric_relabel_configs:
      - source_labels: [__name__]
        regex: rabbitmq_detailed_queue_(messages|messages_bytes|consumers)
        action: keep
    file_sd_configs:
      - files: [targets/broker.json]
