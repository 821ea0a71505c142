"""The nodes of a broker: one URL, or several separated by semicolons."""

import re

# A semicolon may also be part of a password.
_SEPARATOR = re.compile(r"\s*;\s*(?=amqps?://|$)")


def split_node_urls(uri: str) -> list[str]:
    """Return the URL of each node in `amqp://…;amqp://…`, in order. There is always at least one."""
    return [url for url in _SEPARATOR.split(uri) if url] or [uri]
