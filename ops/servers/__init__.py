"""The servers that a cell runs on: PostgreSQL, RabbitMQ and Prometheus."""
