"""The WSGI application for gunicorn: `gateway.wsgi:app`."""

import tempfile
from typing import Any

from flask import Flask

from chassis import log as logs
from chassis.rpc_client import RpcClient
from gateway.app import create_app
from gateway.settings import GatewaySettings


def serve() -> Flask:
    """Return the application with the settings of the environment. Raises: ValueError for invalid ones."""
    settings = GatewaySettings.from_env()
    if settings.mode == "production" and not settings.file_key:
        raise ValueError("QIAOTOU_FILE_KEY is not set: it signs the links to files")
    if settings.mode == "production" and not settings.pending_keys:
        raise ValueError("QIAOTOU_PENDING_KEYS is not set: it encrypts the commands that wait for a service")
    logs.configure(settings.log_level, service="gateway")
    return create_app(settings, RpcClient(settings.amqp_uri))


def describe_only() -> Flask:
    """Return an application without connections, for its OpenAPI document."""
    folder = tempfile.gettempdir()
    return create_app(GatewaySettings(media_dir=folder), RpcClient(""))


def __getattr__(name: str) -> Any:
    """Make the application when gunicorn needs it, not when this module is imported."""
    if name == "app":
        return serve()
    raise AttributeError(name)
