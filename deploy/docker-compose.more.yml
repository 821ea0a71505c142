# A second process of intake and of dispatch, and a second gateway: docs/operator/deployment.md#more-processes
services:
  prepare:
    environment: { QIAOTOU_PROCESS_COUNTS: "intake=2,dispatch=2,gateway=2" }
  intake-2:
    extends: { file: docker-compose.yml, service: intake }
    environment: { QIAOTOU_SERVICE: intake-2 }
  dispatch-2:
    extends: { file: docker-compose.yml, service: dispatch }
    environment: { QIAOTOU_SERVICE: dispatch-2 }
  gateway-2:
    extends: { file: docker-compose.yml, service: gateway }
    environment: { QIAOTOU_SERVICE: gateway-2 }
    ports: !override ["127.0.0.1:8481:8480"]
  prometheus:
    volumes: ["./deploy/prometheus/targets/more.json:/etc/prometheus/targets/processes.json:ro"]
