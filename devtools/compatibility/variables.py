"""The environment variables that the product reads."""

import re

from gateway.settings import GatewaySettings
from ops.cell import REPOSITORY

_NAME = re.compile(r"\b(?:QIAOTOU_[A-Z][A-Z0-9_]*[A-Z0-9]|DATABASE_URL|AMQP_URI|RABBITMQ_API)\b")
_FOLDERS = ("chassis", "clients", "deploy", "gateway", "ops", "services")
_FILES = ("Dockerfile", "docker-compose.yml")
_READ = (".py", ".mjs", ".yml")


def list_variables() -> list[str]:
    """Return the names of the environment variables in the settings and in the source code."""
    texts = [REPOSITORY / name for name in _FILES]
    texts += [
        path for folder in _FOLDERS for path in (REPOSITORY / folder).rglob("*") if path.suffix in _READ
    ]
    found = {f"QIAOTOU_{field.upper()}" for field in GatewaySettings.__struct_fields__}
    for path in texts:
        found.update(_NAME.findall(path.read_text(encoding="utf-8")))
    return sorted(found)
