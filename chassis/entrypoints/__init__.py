"""The nameko entrypoints and dependencies from which `build_service` makes a service.

The linter bans nameko's own `@event_handler`, `@consume`, `@rpc` and `RpcProxy`; docs/adr explains why.
"""
