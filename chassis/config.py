"""The settings of a process, read from its environment."""

import os
from collections.abc import Mapping
from typing import Self

import msgspec

from chassis.working_calendar import Hours

MODES = ("demo", "production", "test")


class Settings(msgspec.Struct, frozen=True, kw_only=True):
    """The settings of one process. The two URLs and the keys contain secrets and are never printed.

    `process` is the index of this process among `processes`, and determines its partitions. In `mode`
    production, demo logins and a moved clock are refused. `working_hours` apply to every working day, in
    Asia/Shanghai. `due_poll_s` is the polling interval for deadlines on the cell clock; it is below 5 s only
    where a simulation runs days in seconds. Only registry uses `sealing_keys`, `index_key`, the file
    `period_keys` (see `chassis.crypto.sealing`) and `codes_file`, to which demo and test cells write
    residents' sign-in codes. Registry and intake share `staff_key`. If `district` is set, signatures use it
    instead of the code under which the district was named. `host_number` counts from 1 in a cell with several
    hosts, and is 0 otherwise. Governance keeps the keys of secret votes in the folder `vote_keys`.
    """

    database_url: str = ""
    amqp_uri: str = ""
    metrics_port: int = 0
    metrics_host: str = "127.0.0.1"
    process: int = 0
    processes: int = 1
    host_number: int = 0
    mode: str = "production"
    district: str = ""
    log_level: str = "INFO"
    signing_key: str = ""
    sealing_keys: str = ""
    index_key: str = ""
    period_keys: str = ""
    staff_key: str = ""
    vote_keys: str = ""
    codes_file: str = ""
    working_hours: str = "08:30-12:00,14:00-18:00"
    due_poll_s: float = 5.0

    @classmethod
    def from_env(cls, environ: Mapping[str, str] | None = None) -> Self:
        """Read the variables `QIAOTOU_*`. Raises: ValueError if one is invalid."""
        env = os.environ if environ is None else environ
        values = {
            field: env[name] for field in cls.__struct_fields__ if (name := f"QIAOTOU_{field.upper()}") in env
        }
        try:
            settings = msgspec.convert(values, cls, strict=False)
        except msgspec.ValidationError as error:
            raise ValueError(f"QIAOTOU_*: {error}") from error
        if settings.mode not in MODES:
            raise ValueError(f"QIAOTOU_MODE must be one of {', '.join(MODES)}")
        if not 0 <= settings.process < settings.processes:
            raise ValueError("QIAOTOU_PROCESS must be below QIAOTOU_PROCESSES")
        if not settings.due_poll_s > 0:
            raise ValueError("QIAOTOU_DUE_POLL_S must be greater than zero")
        try:
            Hours.parse(settings.working_hours)
        except ValueError as error:
            raise ValueError(f"QIAOTOU_WORKING_HOURS: {error}") from error
        return settings
