"""Signs in the people of a demo district and uploads their photos before a measurement."""

import io
from collections.abc import Mapping
from contextlib import closing
from dataclasses import dataclass

from PIL import Image, ImageDraw

from demo.http_client import Client

GRIDS = ("c01-g01", "c02-g01", "c03-g01", "c04-g01")
DEPARTMENT = "CGJ"


@dataclass(frozen=True)
class Participants:
    """The tokens of people and of a department, and the ids of the photos that they have uploaded.

    `workers` (tokens), `photos` (for reports) and `photos_after` (for checks) are keyed by grid, and `clerks`
    (tokens) by community. `archivist` and `department` are tokens; `department_amqp` is a broker URI.
    """

    grids: tuple[str, ...]
    workers: dict[str, str]
    photos: dict[str, str]
    photos_after: dict[str, str]
    clerks: dict[str, str]
    archivist: str
    department: str
    department_code: str
    department_photo: str
    department_amqp: str


def sign_in_participants(host: str, port: int, password: str, department: Mapping[str, str]) -> Participants:
    """Sign in all participants. `department` holds the environment variables of the department kit."""
    with closing(Client(host, port, retry_for_s=30)) as client:
        return sign_in_with(client, password, department)


def sign_in_with(client: Client, password: str, department: Mapping[str, str]) -> Participants:
    """Sign in all participants through a given client."""
    workers = {grid: _sign_in(client, f"worker-{grid}", password) for grid in GRIDS}
    communities = {grid.partition("-")[0] for grid in GRIDS}
    token = department["QIAOTOU_TOKEN"]
    return Participants(
        grids=GRIDS,
        workers=workers,
        photos={grid: _upload_photo(client, workers[grid]) for grid in GRIDS},
        photos_after={grid: _upload_photo(client, workers[grid]) for grid in GRIDS},
        clerks={code: _sign_in(client, f"clerk-{code}", password) for code in communities},
        archivist=_sign_in(client, "archivist", password),
        department=token,
        department_code=DEPARTMENT,
        department_photo=_upload_photo(client, token),
        department_amqp=department["QIAOTOU_AMQP_URI"],
    )


def make_photo() -> bytes:
    """Return a drawing of a lamp post, 320 by 240 pixels."""
    image = Image.new("RGB", (320, 240), "#1f2a44")
    draw = ImageDraw.Draw(image)
    draw.rectangle((150, 60, 158, 220), fill="#8a8f98")
    draw.ellipse((130, 30, 178, 70), fill="#f4d35e")
    stream = io.BytesIO()
    image.save(stream, "JPEG", quality=85)
    return stream.getvalue()


def _sign_in(client: Client, login: str, password: str) -> str:
    answer = client.post("/api/v1/sessions", {"login": login, "password": password})
    return str(answer["token"])


def _upload_photo(client: Client, token: str) -> str:
    return str(client.upload("/api/v1/media", "lamp.jpg", make_photo(), token=token)["media_id"])
