"""`cell.json`: a cell's identity and settings, which move with its folder and are part of every backup."""

import json
import re
from contextlib import suppress
from pathlib import Path

import msgspec

from ops.errors import OperatorError
from ops.files import replace_private

NAME = "cell.json"
_VARIABLE = re.compile(r'(\w+)="([^"]*)"')


class CellFile(msgspec.Struct, frozen=True, kw_only=True):
    """The content of `cell.json`.

    `node` is the name of the RabbitMQ node, under which the node's queues are stored. `processes` has the
    count of each kind of process that runs more than once. `settings` is None until the settings of the
    cell's last start have been copied into this file.
    """

    name: str
    node: str
    mode: str | None = None
    processes: dict[str, int] = {}
    settings: dict[str, str] | None = None


def read(folder: Path) -> CellFile | None:
    """Return the cell's file, or None if it has none. Raises: OperatorError."""
    path = folder / NAME
    try:
        return msgspec.json.decode(path.read_text("utf-8-sig"), type=CellFile)
    except FileNotFoundError:
        return None
    except PermissionError as error:
        raise OperatorError(f"{path} cannot be read. Run ./qiaotou as the user who owns the cell.") from error
    except (msgspec.MsgspecError, UnicodeDecodeError) as error:
        raise OperatorError(
            f"{path} is damaged: {error}. Correct it, or delete it to use the settings of the last start."
        ) from error


def write(folder: Path, content: CellFile) -> None:
    """Replace the cell's file."""
    replace_private(folder / NAME, msgspec.json.format(msgspec.json.encode(content)).decode() + "\n")


def reconstruct(folder: Path, *, name: str, node: str) -> CellFile:
    """Rebuild a missing `cell.json` from the files of the last start. A new cell gets `name` and `node`."""
    started = read_last_environment(folder)
    mode, processes = folder / "run" / "mode", folder / "processes.json"
    return CellFile(
        name=started.get("QIAOTOU_AMQP_URI", "").partition("?")[0].rpartition("/")[2] or name,
        node=started.get("RABBITMQ_NODENAME", node),
        mode=mode.read_text("utf-8") if mode.exists() else started.get("QIAOTOU_MODE"),
        processes=json.loads(processes.read_text("utf-8")) if processes.exists() else {},
    )


def read_last_environment(folder: Path) -> dict[str, str]:
    """Return the variables with which the cell and its processes were last started."""
    found: dict[str, str] = {}
    with suppress(FileNotFoundError):
        found.update(
            _VARIABLE.findall((folder / "run/supervisor.conf").read_text("utf-8").replace("%%", "%"))
        )
    with suppress(FileNotFoundError, ValueError):
        found.update(json.loads((folder / "run/servers.json").read_text("utf-8")))
    return found
