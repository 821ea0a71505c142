"""Marks older sample messages as read, as their readers would have done by now."""

from demo.http_client import Client
from demo.users import API

_LEFT_UNREAD = 3


def read_older(client: Client, token: str) -> None:
    """Read all but a user's newest messages; idempotent. Raises: RefusedError, OSError."""
    unread = f"{API}/messages?everything=true&unread_only=true&limit=100"
    while older := client.get(unread, token=token)["items"][_LEFT_UNREAD:]:
        for each in older:
            client.post(f"{API}/messages/{each['message_id']}/read", {}, token=token)
