"""The settings that a cell keeps in its folder. A variable in the environment wins over the saved value."""

import os
from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path

import msgspec

from gateway.identity.settings import VARIABLES as IDENTITY_PROVIDER
from gateway.speech.settings import VARIABLES as SPEECH_SERVER
from ops import cell_file
from ops.cell import COMPOSED, Cell
from ops.cell_secrets import SECRET_SETTING, LostSecretsError
from services.registry.messaging.delivery.settings import VARIABLES as DELIVERY

# Every process of the cell gets these.
PASSED_ON = (
    "QIAOTOU_ARGON2",
    "QIAOTOU_DESK_IDLE_MINUTES",
    "QIAOTOU_DESK_NETWORKS",
    "QIAOTOU_DESK_NETWORK_ROLES",
    "QIAOTOU_MAP_COORDINATES",
    "QIAOTOU_MAP_CREDIT",
    "QIAOTOU_MAP_KEY",
    "QIAOTOU_MAP_LAST_ZOOM",
    "QIAOTOU_MAP_SUBDOMAINS",
    "QIAOTOU_MAP_TILES",
    "QIAOTOU_MEDIA_DAYS",
    "QIAOTOU_PUBLIC_CHECK",
    "QIAOTOU_PUBLIC_URL",
    "QIAOTOU_SECOND_FACTOR",
    "QIAOTOU_TRUSTED_PROXIES",
    "QIAOTOU_VERIFICATION_FILES",
    "QIAOTOU_WORKING_HOURS",
)
# A restore does not take these over: the original cell may still be using its servers.
SERVERS = ("AMQP_URI", "DATABASE_URL", "QIAOTOU_POSTGRESQL", "RABBITMQ_API")
NAMES = frozenset(
    {
        *PASSED_ON,
        *SERVERS,
        *DELIVERY,
        *IDENTITY_PROVIDER,
        *SPEECH_SERVER,
        "QIAOTOU_ALERTMANAGER",
        "QIAOTOU_ALERTS_TO",
        "QIAOTOU_BROKER_TLS_BIND",
        "QIAOTOU_BROKER_TLS_KEY",
        "QIAOTOU_DEPARTMENTS_API",
        "QIAOTOU_DEPARTMENTS_BROKER",
        "QIAOTOU_EXTERNAL_BACKUP",
        "QIAOTOU_HEARTBEAT_URL",
        "QIAOTOU_PROMETHEUS",
        "QIAOTOU_PROMETHEUS_URL",
        "QIAOTOU_DEPARTMENTS_CA",
    }
)
# The only settings that a trial copy may have. Any other could make it contact the outside world.
TRIAL_NAMES = frozenset(
    {
        "QIAOTOU_ARGON2",
        "QIAOTOU_DESK_IDLE_MINUTES",
        "QIAOTOU_DESK_NETWORKS",
        "QIAOTOU_DESK_NETWORK_ROLES",
        "QIAOTOU_MEDIA_DAYS",
        "QIAOTOU_POSTGRESQL",
        "QIAOTOU_PROMETHEUS",
        "QIAOTOU_SECOND_FACTOR",
        "QIAOTOU_TRUSTED_PROXIES",
        "QIAOTOU_WORKING_HOURS",
        # Only the browser fetches the tiles.
        *(name for name in PASSED_ON if name.startswith("QIAOTOU_MAP_")),
    }
)
_SECRET_ENDINGS = ("_KEY", "_KEY_ID", "_PASSWORD", "_SECRET")
_URLS_WITH_LOGIN = (
    "AMQP_URI",
    "DATABASE_URL",
    "QIAOTOU_FORWARD_URL",
    "QIAOTOU_HEARTBEAT_URL",
    "QIAOTOU_PROMETHEUS_URL",
    "QIAOTOU_SMTP_URL",
    "RABBITMQ_API",
)


def is_secret(name: str) -> bool:
    """Return whether a setting is stored with the cell's secrets, and so stays out of backups."""
    return name.endswith(_SECRET_ENDINGS) or name in _URLS_WITH_LOGIN


def load_saved(cell: Cell) -> dict[str, str]:
    """Return the cell's saved settings or, if it has never saved any, the settings of its last start."""
    plain = cell.file.settings
    found = _read_from_last_start(cell) if plain is None else dict(plain)
    # The commands that report and repair lost secrets must still run.
    with suppress(LostSecretsError):
        found |= {
            name.removeprefix(SECRET_SETTING): value for name, value in cell.secrets.read_settings().items()
        }
    allowed = get_allowed_names(cell)
    return {name: value for name, value in sorted(found.items()) if name in allowed}


def get_allowed_names(cell: Cell) -> frozenset[str]:
    """Return the names of the settings that this cell may have."""
    return TRIAL_NAMES if cell.is_trial else NAMES


def _read_from_last_start(cell: Cell) -> dict[str, str]:
    found = cell_file.read_last_environment(cell.folder)
    if found.get("QIAOTOU_MODE") != "production":
        # The simulation hashes passwords cheaply, which a district that replaces the demo must not inherit.
        found.pop("QIAOTOU_ARGON2", None)
    return found


def save(cell: Cell, changes: Mapping[str, str]) -> None:
    """Change some settings; an empty value removes one. Raises: OperatorError."""
    with cell.locked("settings"):
        merged, barred = load_saved(cell) | dict(changes), NAMES - get_allowed_names(cell)
        values = {name: value for name, value in merged.items() if value and name not in barred}
        cell.secrets.replace_settings(
            {SECRET_SETTING + name: value for name, value in values.items() if is_secret(name)}
        )
        cell.update_file(settings={name: value for name, value in values.items() if not is_secret(name)})


def find_overridden(cell: Cell) -> dict[str, str]:
    """Return the settings to which the environment gives another value than the saved one."""
    known = load_saved(cell)
    return {
        name: os.environ[name]
        for name in sorted(NAMES)
        if name in os.environ and os.environ[name] != known.get(name, "")
    }


def save_environment(cell: Cell, *, without: Collection[str] = ()) -> list[str]:
    """Save the settings in the environment for later starts; return the names of those that changed."""
    if is_in_container():
        return []
    changes = {name: value for name, value in find_overridden(cell).items() if name not in without}
    save(cell, changes)
    return list(changes)


@contextmanager
def apply_saved(folder: Path) -> Iterator[None]:
    """Add the saved settings of the cell in `folder`, if there is one, to the environment for the block."""
    if not Cell.exists(folder) or is_in_container():
        yield
        return
    cell = Cell(folder)
    added = {name: value for name, value in load_saved(cell).items() if name not in os.environ}
    os.environ.update(added)
    try:
        with hide_all_but(get_allowed_names(cell)):
            yield
    finally:
        for name in added:
            os.environ.pop(name, None)


@contextmanager
def hide_all_but(names: Collection[str]) -> Iterator[None]:
    """Take every setting but these out of the environment for the block."""
    hidden = {name: os.environ.pop(name) for name in NAMES.difference(names) if name in os.environ}
    try:
        yield
    finally:
        os.environ.update(hidden)


def restore(cell: Cell, content: bytes | None) -> list[str]:
    """Restore the settings in a backup's `cell.json`. The backup's keys must be restored first.

    Settings that the cell already has are kept. Return the names of the external servers that were not
    restored.
    """
    restored: dict[str, str] = {}
    if content is not None:
        file = msgspec.json.decode(content, type=cell_file.CellFile)
        restored = file.settings or {}
        cell.save_process_counts(file.processes | cell.process_counts)
    servers = {name: "" if is_in_container() else os.environ.get(name, "") for name in SERVERS}
    merged = restored | load_saved(cell)
    save(cell, merged | servers)
    if cell.is_trial or is_in_container():
        return []
    return [name for name in SERVERS if name in merged and not servers[name]]


def keep_only(cell: Cell, names: Collection[str]) -> None:
    """Remove every setting but these."""
    save(cell, {name: "" for name in load_saved(cell) if name not in names})


def encode_for_backup(cell: Cell) -> bytes:
    """Return the content of `cell.json` for a backup, which has no secret."""
    plain = {name: value for name, value in load_saved(cell).items() if not is_secret(name)}
    return msgspec.json.encode(msgspec.structs.replace(cell.file, settings=plain))


def is_in_container() -> bool:
    """Return whether Compose runs this command; its own files hold the settings then."""
    return bool(os.environ.get(COMPOSED))
