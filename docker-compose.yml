# The same cell as `./qiaotou up`, in containers. docs/operator/containers.md says what is to be set first.
name: qiaotou

# `prepare` builds the image. It is never pulled: the name could be anybody's.
x-image: &image
  image: "${QIAOTOU_IMAGE:-qiaotou:local}"
  pull_policy: never

x-process: &process
  <<: *image
  restart: unless-stopped
  stop_grace_period: 30s
  environment: &told
    QIAOTOU_MODE: "${QIAOTOU_MODE:-demo}"
    QIAOTOU_WORKING_HOURS: "${QIAOTOU_WORKING_HOURS:-08:30-12:00,14:00-18:00}"
  depends_on:
    prepare: { condition: service_completed_successfully }
    postgres: { condition: service_healthy }
    rabbitmq: { condition: service_healthy }
  healthcheck:
    test: ["CMD", "curl", "--fail", "--silent", "--max-time", "5", "http://127.0.0.1:9100/health"]
    interval: 10s
    timeout: 10s
    start_period: 300s

services:
  postgres:
    image: ${QIAOTOU_IMAGE_MIRROR:-docker.io}/library/postgres:18
    restart: unless-stopped
    # Killed before its last checkpoint, it would have to recover at the next start.
    stop_grace_period: 5m
    # Parallel queries need more than the engine's 64 MB.
    shm_size: 512m
    environment:
      POSTGRES_PASSWORD: "${POSTGRES_PASSWORD:?set it in .env}"
      # As in every cell, so that the order of an index does not depend on the system's version.
      POSTGRES_INITDB_ARGS: --encoding=UTF8 --locale=C.UTF-8
    # A log file for each month, which is overwritten a year later.
    command: >-
      -c max_connections=300 -c timezone=UTC -c log_error_verbosity=terse -c hba_file=/etc/pg_hba.conf
      -c logging_collector=on -c log_directory=/var/log/postgresql -c log_filename=%m.log
      -c log_truncate_on_rotation=on -c log_rotation_size=0
    volumes:
      - postgres:/var/lib/postgresql
      - postgres-log:/var/log/postgresql
      - ./deploy/postgres/pg_hba.conf:/etc/pg_hba.conf:ro
    healthcheck: { test: ["CMD", "pg_isready", "-h", "127.0.0.1", "-U", "postgres"], interval: 3s, start_period: 300s }

  # Databases, reference data, the broker's definitions, and a file of settings for each process. No container
  # that listens gets the superuser's or the administrator's password.
  prepare:
    <<: *image
    build:
      context: .
      args:
        QIAOTOU_IMAGE_MIRROR: ${QIAOTOU_IMAGE_MIRROR:-docker.io}
        QIAOTOU_PACKAGE_MIRROR: ${QIAOTOU_PACKAGE_MIRROR:-}
    command: python -m ops.container prepare
    environment: &administration
      <<: *told
      QIAOTOU_FOLDER: /cell
      # Registry changes this file, so it is on its own volume.
      QIAOTOU_PERIOD_KEYS: /settings/registry/period-keys.json
      DATABASE_URL: "postgresql://postgres:${POSTGRES_PASSWORD:?set it in .env}@postgres:5432/postgres"
      # That server is the cell's own, so the cell backs it up.
      QIAOTOU_COMPOSED: "1"
      AMQP_URI: "amqp://administrator:${RABBITMQ_PASSWORD:?set it in .env}@rabbitmq:5672"
      # The addresses in the settings of the departments' software.
      QIAOTOU_DEPARTMENTS_API: "${QIAOTOU_DEPARTMENTS_API:-http://127.0.0.1:8480}"
      QIAOTOU_DEPARTMENTS_BROKER: "${QIAOTOU_DEPARTMENTS_BROKER:-amqp://127.0.0.1:5672}"
    volumes:
      - cell:/cell
      - log:/cell/log
      - media:/cell/media
      - vote-keys:/cell/vote-keys
      - definitions:/definitions
      - registry:/settings/registry
      - intake:/settings/intake
      - dispatch:/settings/dispatch
      - governance:/settings/governance
      - notify:/settings/notify
      - relay:/settings/relay
      - live:/settings/live
      - gateway:/settings/gateway
      - grafana-password:/settings/grafana
    depends_on:
      postgres: { condition: service_healthy }

  rabbitmq:
    image: ${QIAOTOU_IMAGE_MIRROR:-docker.io}/library/rabbitmq:${RABBITMQ_VERSION:-4.4}-management
    hostname: rabbitmq
    restart: unless-stopped
    stop_grace_period: 2m
    ports: ["127.0.0.1:5672:5672", "127.0.0.1:15672:15672"]
    volumes:
      - rabbitmq:/var/lib/rabbitmq
      - rabbitmq-log:/var/log/rabbitmq
      - definitions:/definitions:ro
      - ./deploy/rabbitmq/rabbitmq.conf:/etc/rabbitmq/conf.d/20-qiaotou.conf:ro
      - ./deploy/rabbitmq/advanced.config:/etc/rabbitmq/advanced.config:ro
      - ./deploy/rabbitmq/enabled_plugins:/etc/rabbitmq/enabled_plugins:ro
    depends_on:
      prepare: { condition: service_completed_successfully }
    # As root, an early check would create an Erlang cookie that the server cannot read.
    healthcheck: { test: ["CMD", "gosu", "rabbitmq", "rabbitmq-diagnostics", "-q", "check_port_connectivity"], interval: 15s, timeout: 30s, start_period: 300s }

  registry:
    <<: *process
    command: python -m ops.container registry
    # Text messages and e-mail: docs/operator/delivery.md.
    env_file: [{ path: registry.env, required: false }]
    volumes: [registry:/settings/registry, log:/cell/log]
  intake: { <<: *process, command: python -m ops.container intake, volumes: [intake:/settings/intake:ro, log:/cell/log] }
  dispatch: { <<: *process, command: python -m ops.container dispatch, volumes: [dispatch:/settings/dispatch:ro, log:/cell/log] }
  governance:
    <<: *process
    command: python -m ops.container governance
    # Without `vote-keys`, the ballots of running secret votes cannot be opened.
    volumes: [governance:/settings/governance:ro, log:/cell/log, vote-keys:/cell/vote-keys]
  notify: { <<: *process, command: python -m ops.container notify, volumes: [notify:/settings/notify:ro, log:/cell/log] }
  relay: { <<: *process, command: python -m ops.container relay, volumes: [relay:/settings/relay:ro, log:/cell/log] }
  live: { <<: *process, command: python -m ops.container live, volumes: [live:/settings/live:ro, log:/cell/log, run:/cell/run] }
  gateway:
    <<: *process
    command: python -m ops.container gateway
    # The proxy in front of it: docs/operator/deployment.md. A speech server: docs/operator/speech.md.
    env_file: [{ path: gateway.env, required: false }]
    ports: ["127.0.0.1:8480:8480"]
    # By the socket in `run` it hands over clients that wait for changes.
    volumes: [gateway:/settings/gateway:ro, log:/cell/log, media:/cell/media, run:/cell/run]

  # Fills a new demo with the cases of the last days. In production it ends at once.
  first-cases:
    <<: *image
    command: python -m ops.container first-cases
    environment: { <<: *administration, QIAOTOU_GATEWAY_HOST: gateway }
    volumes: [cell:/cell, log:/cell/log]
    depends_on:
      registry: &healthy { condition: service_healthy }
      intake: *healthy
      dispatch: *healthy
      governance: *healthy
      notify: *healthy
      relay: *healthy
      gateway: *healthy

  # Every 15 minutes, into its last two volumes until `qiaotou backup setup` names another machine.
  backup:
    <<: *image
    restart: unless-stopped
    stop_grace_period: 30s
    command: python -m ops.container_init /cell/log/backup.log python -m ops.container backup
    environment: *administration
    volumes:
      - cell:/cell
      - log:/cell/log
      - media:/cell/media
      - vote-keys:/cell/vote-keys
      - registry:/settings/registry
      - &backups ${QIAOTOU_BACKUPS:-backups}:/cell/backups
      - &keys ${QIAOTOU_KEYS:-backup-keys}:/cell/backup-keys
    depends_on:
      first-cases: { condition: service_completed_successfully }
    healthcheck: { test: ["CMD", "test", "!", "-e", "/cell/log/backup-failed"], interval: 10s, start_period: 300s }

  # Only by `docker compose run`, while all others are down. As root, since it replaces the servers' files.
  restore:
    <<: *image
    profiles: [restore]
    user: root
    entrypoint: qiaotou container restore
    environment: *administration
    volumes:
      - cell:/cell
      - log:/cell/log
      - media:/cell/media
      - vote-keys:/cell/vote-keys
      - registry:/settings/registry
      - postgres:/cell/postgres
      - rabbitmq:/cell/rabbitmq
      - *backups
      - *keys

  prometheus:
    image: ${QIAOTOU_IMAGE_MIRROR:-docker.io}/prom/prometheus:v3.13.5
    restart: unless-stopped
    ports: ["127.0.0.1:9090:9090"]
    volumes: ["./deploy/prometheus:/etc/prometheus:ro", "prometheus:/prometheus"]
    # A demo's clock jumps while its first cases are added.
    depends_on:
      first-cases: { condition: service_completed_successfully }
    healthcheck: { test: ["CMD", "wget", "-q", "--spider", "http://127.0.0.1:9090/-/healthy"], interval: 10s }

  grafana:
    image: ${QIAOTOU_IMAGE_MIRROR:-docker.io}/grafana/grafana:13.3.1
    restart: unless-stopped
    ports: ["127.0.0.1:3000:3000"]
    environment:
      QIAOTOU_PROMETHEUS_URL: http://prometheus:9090
      # `prepare` creates it.
      GF_SECURITY_ADMIN_PASSWORD__FILE: /settings/grafana/password
      # Each of these would reach the internet.
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES: "false"
      GF_NEWS_NEWS_FEED_ENABLED: "false"
      GF_PLUGINS_PREINSTALL_DISABLED: "true"
      GF_PLUGINS_PUBLIC_KEY_RETRIEVAL_DISABLED: "true"
      GF_SECURITY_DISABLE_GRAVATAR: "true"
      GF_SNAPSHOTS_EXTERNAL_ENABLED: "false"
    volumes:
      - grafana-password:/settings/grafana:ro
      - ./deploy/grafana/provisioning:/etc/grafana/provisioning:ro
      - ./deploy/grafana/dashboards:/etc/grafana/dashboards:ro
      - grafana:/var/lib/grafana
    depends_on:
      prometheus: { condition: service_healthy }
    healthcheck: { test: ["CMD", "wget", "-q", "--spider", "http://127.0.0.1:3000/api/health"], interval: 10s }

volumes:
  { cell: , media: , run: , definitions: , registry: , intake: , dispatch: , governance: , notify: , relay: , live: , gateway: , postgres: , rabbitmq: , prometheus: , grafana: ,
    grafana-password: , vote-keys: , backups: , backup-keys: , log: , postgres-log: , rabbitmq-log: }
