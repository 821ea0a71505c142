"""The HTTP users of the demo, who sign in and upload each picture once."""

import threading
from collections.abc import Callable, Mapping
from contextlib import closing
from typing import Any

from cachetools import cached

from demo.http_client import Client
from demo.pictures import SIZE, get_file_name, render_picture
from services.registry.demo import PASSWORD

API = "/api/v1"


class Users:
    """Tokens, uploads and HTTP connections of a demo cell's users (by login) and departments (by code)."""

    def __init__(
        self,
        host: str,
        port: int,
        *,
        departments: Mapping[str, str],
        retry_for_s: float,
        open_session: Callable[[str], str] | None = None,
        picture_size: tuple[int, int] = SIZE,
    ) -> None:
        self._picture_size = picture_size
        self._address = (host, port)
        self._retry_for_s = retry_for_s
        self._departments = departments
        self._tokens = cached({}, condition=threading.Condition())(open_session or self._sign_in)
        self._pictures = cached({}, condition=threading.Condition())(self._upload)
        self._threads = threading.local()
        self._opened: list[Client] = []

    def close(self) -> None:
        """Close all connections; no thread may still be using them."""
        for each in self._opened:
            each.close()

    @property
    def client(self) -> Client:
        """The connection of this thread."""
        if not hasattr(self._threads, "client"):
            self._threads.client = self.open_client()
            self._opened.append(self._threads.client)
        client: Client = self._threads.client
        return client

    def open_client(self) -> Client:
        """Return a new connection, to be closed by the caller."""
        return Client(*self._address, retry_for_s=self._retry_for_s)

    def token(self, who: str) -> str:
        """Return the token of a login or a department."""
        return self._departments.get(who) or self._tokens(who)

    def upload_id(self, who: str, name: str) -> str:
        """Upload a picture for a user if necessary, and return its id."""
        return self._pictures(f"{who} {name}")

    def _sign_in(self, login: str) -> str:
        with closing(self.open_client()) as client:
            return str(client.post(f"{API}/sessions", {"login": login, "password": PASSWORD})["token"])

    def _upload(self, user_and_name: str) -> str:
        """Upload a picture and return its media id; the argument is `<user> <picture name>`."""
        who, _, name = user_and_name.partition(" ")
        media = self.client.upload(
            f"{API}/media",
            get_file_name(name),
            render_picture(name, self._picture_size),
            token=self.token(who),
            key=user_and_name.replace(" ", ":"),
        )
        return str(media["media_id"])


def needs_confirmation(report: Mapping[str, Any], receipt: Mapping[str, Any]) -> bool:
    """Return whether a report waits only for a dispatcher to confirm its category, as it mentions a post."""
    is_delicate = receipt.get("danger") or receipt.get("confidential")
    return receipt["state"] == "reported" and bool(report.get("category")) and not is_delicate
