"""The participants of a fault run: signed-in users with their uploaded photos, and four departments."""

from contextlib import closing
from dataclasses import dataclass, replace

from contracts.topology import name_department_user
from demo.http_client import Client
from ops.cell import Cell
from ops.ports import LOOPBACK
from ops.runtime.department_settings import read_settings
from ops.servers.servers import Broker
from services.registry.demo import PASSWORD
from tools.bench.participants import make_photo

GRIDS = ("c01-g01", "c02-g01", "c03-g01", "c04-g01")
# One category of each department that takes part: street lamps, road surfaces, dogs, wiring.
CATEGORIES = {"0202": "CGJ", "0203": "ZJJ", "0503": "GAF", "0404": "XFD"}
DISPATCHER = "dispatcher"


@dataclass(frozen=True)
class DepartmentAccess:
    """One department's credentials and its photo."""

    code: str
    amqp_uri: str
    token: str
    photo: str


@dataclass(frozen=True)
class Participants:
    """The credentials and photos of the simulated users and departments.

    Grid workers' tokens and photos are keyed by grid, clerks' tokens by community, and departments by code.
    """

    workers: dict[str, str]
    photos: dict[str, str]
    photos_after: dict[str, str]
    clerks: dict[str, str]
    archivist: str
    dispatcher: str
    departments: dict[str, DepartmentAccess]


def sign_in_participants(cell: Cell) -> Participants:
    """Sign everybody in. Sessions survive a restart of the gateway."""
    with closing(Client(LOOPBACK, cell.ports["gateway"], retry_for_s=30)) as client:
        workers = {grid: _sign_in(client, f"worker-{grid}") for grid in GRIDS}
        communities = {grid.partition("-")[0] for grid in GRIDS}
        return Participants(
            workers=workers,
            photos={grid: _upload_photo(client, workers[grid]) for grid in GRIDS},
            photos_after={grid: _upload_photo(client, workers[grid]) for grid in GRIDS},
            clerks={code: _sign_in(client, f"clerk-{code}") for code in sorted(communities)},
            archivist=_sign_in(client, "archivist"),
            dispatcher=_sign_in(client, DISPATCHER),
            departments={code: _prepare_department(client, cell, code) for code in CATEGORIES.values()},
        )


def use_every_node(participants: Participants, broker: Broker) -> Participants:
    """Let the departments fail over between all nodes, as a proxy in front of a cluster would."""
    departments = {
        code: replace(access, amqp_uri=broker.url(name_department_user(code)))
        for code, access in participants.departments.items()
    }
    return replace(participants, departments=departments)


def _prepare_department(client: Client, cell: Cell, code: str) -> DepartmentAccess:
    found = read_settings(cell, code)
    token = found["QIAOTOU_TOKEN"]
    return DepartmentAccess(code, found["QIAOTOU_AMQP_URI"], token, _upload_photo(client, token))


def _sign_in(client: Client, login: str) -> str:
    answer = client.post("/api/v1/sessions", {"login": login, "password": PASSWORD})
    return str(answer["token"])


def _upload_photo(client: Client, token: str) -> str:
    return str(client.upload("/api/v1/media", "lamp.jpg", make_photo(), token=token)["media_id"])
