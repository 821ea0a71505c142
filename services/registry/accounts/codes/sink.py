"""Writes sign-in codes to a file in demo and test cells that send no text messages."""

import os
from functools import lru_cache
from pathlib import Path
from uuid import UUID

import msgspec

from chassis.config import Settings
from services.registry.demo import MODES


class Sink:
    """Appends a line per code, with the id of its request but without the phone number."""

    def __init__(self, path: Path, *, is_demo: bool) -> None:
        self._path = path
        self.is_demo = is_demo

    def send(self, request_id: UUID, code: str) -> None:
        """Append a code."""
        line = msgspec.json.encode({"request_id": request_id, "code": code}) + b"\n"
        file = os.open(self._path, os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o600)
        try:
            os.write(file, line)
        finally:
            os.close(file)


@lru_cache(maxsize=1)
def get_sink() -> Sink | None:
    """Return this process's file sink for codes, or None if it has none."""
    settings = Settings.from_env()
    if not (settings.codes_file and settings.mode in MODES):
        return None
    return Sink(Path(settings.codes_file), is_demo=settings.mode == "demo")
