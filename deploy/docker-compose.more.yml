# A second process of intake and of dispatch, and a second gateway: docs/operator/containers.md#more-processes
services:
  prepare:
    environment: { QIAOTOU_PROCESS_COUNTS: "intake=2,dispatch=2,gateway=2" }
  intake-2:
    extends: { file: docker-compose.yml, service: intake }
    command: python -m ops.container intake-2
  dispatch-2:
    extends: { file: docker-compose.yml, service: dispatch }
    command: python -m ops.container dispatch-2
  gateway-2:
    extends: { file: docker-compose.yml, service: gateway }
    command: python -m ops.container gateway-2
    ports: !override ["127.0.0.1:8481:8480"]
  prometheus:
    volumes: ["./deploy/prometheus/targets/more.json:/etc/prometheus/targets/processes.json:ro"]
