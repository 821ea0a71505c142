"""The HTTP gateway: it authenticates callers and forwards their requests to the services."""
