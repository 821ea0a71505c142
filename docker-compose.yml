# The same cell as `./qiaotou up`, in containers. docs/operator/deployment.md says what is to be set first.
name: qiaotou

x-process: &process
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
    test: ["CMD", "python", "-c", "import urllib.request; urllib.request.urlopen('http://127.0.0.1:9100/health', timeout=5)"]
    interval: 10s
    timeout: 10s
    start_period: 60s

services:
  postgres:
    image: postgres:18
    restart: unless-stopped
    environment: { POSTGRES_PASSWORD: "${POSTGRES_PASSWORD:?set it in .env}" }
    command: ["-c", "max_connections=300", "-c", "timezone=UTC", "-c", "log_error_verbosity=terse"]
    volumes: [postgres:/var/lib/postgresql]
    healthcheck: { test: ["CMD", "pg_isready", "-U", "postgres"], interval: 3s, retries: 20 }

  # Databases, reference data, the broker's definitions, and a file of settings for each process. No other
  # container gets the superuser's or the administrator's password.
  prepare:
    build: { context: ., args: { SERVICE: prepare } }
    environment:
      <<: *told
      QIAOTOU_FOLDER: /cell
      # Registry changes this file, so it is on its own volume.
      QIAOTOU_PERIOD_KEYS: /settings/registry/period-keys.json
      DATABASE_URL: "postgresql://postgres:${POSTGRES_PASSWORD:?set it in .env}@postgres:5432/postgres"
      AMQP_URI: "amqp://administrator:${RABBITMQ_PASSWORD:?set it in .env}@rabbitmq:5672"
      # The addresses in the settings of the departments' software.
      QIAOTOU_DEPARTMENTS_API: "${QIAOTOU_DEPARTMENTS_API:-http://127.0.0.1:8480}"
      QIAOTOU_DEPARTMENTS_BROKER: "${QIAOTOU_DEPARTMENTS_BROKER:-amqp://127.0.0.1:5672}"
    volumes:
      - cell:/cell
      - media:/cell/media
      - definitions:/definitions
      - registry:/settings/registry
      - intake:/settings/intake
      - dispatch:/settings/dispatch
      - governance:/settings/governance
      - notify:/settings/notify
      - relay:/settings/relay
      - live:/settings/live
      - gateway:/settings/gateway
    depends_on:
      postgres: { condition: service_healthy }

  rabbitmq:
    image: rabbitmq:4.2-management
    hostname: rabbitmq
    restart: unless-stopped
    ports: ["127.0.0.1:5672:5672", "127.0.0.1:15672:15672"]
    volumes:
      - rabbitmq:/var/lib/rabbitmq
      - definitions:/definitions:ro
      - ./deploy/rabbitmq/rabbitmq.conf:/etc/rabbitmq/conf.d/20-qiaotou.conf:ro
      - ./deploy/rabbitmq/enabled_plugins:/etc/rabbitmq/enabled_plugins:ro
    depends_on:
      prepare: { condition: service_completed_successfully }
    healthcheck: { test: ["CMD", "rabbitmq-diagnostics", "-q", "check_port_connectivity"], interval: 5s, timeout: 10s, retries: 20 }

  registry:
    <<: *process
    build: { context: ., args: { SERVICE: registry } }
    # Text messages and e-mail: docs/operator/delivery.md.
    env_file: [{ path: registry.env, required: false }]
    volumes: [registry:/settings/registry]
  intake: { <<: *process, build: { context: ., args: { SERVICE: intake } }, volumes: [intake:/settings/intake:ro] }
  dispatch: { <<: *process, build: { context: ., args: { SERVICE: dispatch } }, volumes: [dispatch:/settings/dispatch:ro] }
  governance: { <<: *process, build: { context: ., args: { SERVICE: governance } }, volumes: [governance:/settings/governance:ro] }
  notify: { <<: *process, build: { context: ., args: { SERVICE: notify } }, volumes: [notify:/settings/notify:ro] }
  relay: { <<: *process, build: { context: ., args: { SERVICE: relay } }, volumes: [relay:/settings/relay:ro] }
  live: { <<: *process, build: { context: ., args: { SERVICE: live } }, volumes: [live:/settings/live:ro, run:/cell/run] }
  gateway:
    <<: *process
    build: { context: ., args: { SERVICE: gateway } }
    # The proxy in front of it: docs/operator/deployment.md.
    env_file: [{ path: gateway.env, required: false }]
    ports: ["127.0.0.1:8480:8480"]
    # By the socket in `run` it hands over clients that wait for changes.
    volumes: [gateway:/settings/gateway:ro, media:/cell/media, run:/cell/run]

  prometheus:
    image: prom/prometheus:v2.53.0
    restart: unless-stopped
    ports: ["127.0.0.1:9090:9090"]
    volumes: ["./deploy/prometheus:/etc/prometheus:ro", "prometheus:/prometheus"]
    healthcheck: { test: ["CMD", "wget", "-q", "--spider", "http://127.0.0.1:9090/-/healthy"], interval: 10s }

  grafana:
    image: grafana/grafana:11.1.0
    restart: unless-stopped
    ports: ["127.0.0.1:3000:3000"]
    environment: { QIAOTOU_PROMETHEUS_URL: "http://prometheus:9090" }
    volumes:
      - ./deploy/grafana/provisioning:/etc/grafana/provisioning:ro
      - ./deploy/grafana/dashboards:/etc/grafana/dashboards:ro
      - grafana:/var/lib/grafana
    depends_on:
      prometheus: { condition: service_healthy }
    healthcheck: { test: ["CMD", "wget", "-q", "--spider", "http://127.0.0.1:3000/api/health"], interval: 10s }

volumes:
  { cell: , media: , run: , definitions: , registry: , intake: , dispatch: , governance: , notify: , relay: , live: , gateway: , postgres: , rabbitmq: , prometheus: , grafana: }
