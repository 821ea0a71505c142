"""What the service asks of the process that reads outlines and projected positions, and what it gets back.

The libraries for maps need much memory, and a small file can keep them busy for long.
"""

from collections.abc import Mapping

import msgspec

from chassis.tables.isolation import run_isolated
from contracts.registry.views.outlines import Coordinates, MeridianChoice, Position, PreviewedOutline
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.place import Place

MAX_BYTES = 5 * 1024 * 1024
# The gateway waits for 30 s.
WITHIN_S = 25
_PROGRAM = ("-E", "-s", "-m", "services.registry.places.outlines.reading.program")


class ReadOutlines(msgspec.Struct, frozen=True, kw_only=True, tag=True):
    """Read the outlines of some `places` from a file. `known` are positions in the district."""

    content: bytes
    places: tuple[Place, ...]
    known: tuple[Position, ...] = ()
    coordinates: Coordinates = Coordinates.WGS_84
    meridian_deg: int | None = None
    assigned: Mapping[str, str] = {}


class OutlinesRead(msgspec.Struct, frozen=True, kw_only=True, tag=True):
    """The outlines read from a file.

    `outlines` is empty if the file's central meridian is needed but unknown. `meridians` then lists the
    choices.
    """

    outlines: tuple[PreviewedOutline, ...] = ()
    in_metres: bool = False
    meridian_deg: int | None = None
    meridians: tuple[MeridianChoice, ...] = ()


class Unproject(msgspec.Struct, frozen=True, kw_only=True, tag=True):
    """Convert Gauss-Krüger positions, each with its subject. `known` are positions in the district."""

    positions: tuple[tuple[str, Position], ...]
    known: tuple[Position, ...]


class Unprojected(msgspec.Struct, frozen=True, kw_only=True, tag=True):
    """Longitudes and latitudes in WGS-84."""

    positions: tuple[Position, ...]


class Refused(msgspec.Struct, frozen=True, kw_only=True, tag=True):
    """The parts of a `ReferenceDataError`."""

    subject: str
    faults: Mapping[str, str | int]


class _RelayedError(ReferenceDataError):
    def __init__(self, refused: Refused) -> None:
        values = dict(refused.faults)
        super().__init__(refused.subject, str(values.pop("why")), **values)


def read_outlines(job: ReadOutlines) -> OutlinesRead:
    """Return the outlines in a file. Raises: ReferenceDataError."""
    if len(job.content) > MAX_BYTES:
        raise ReferenceDataError("the file", "too_large", most_mb=MAX_BYTES >> 20)
    return _run(job, OutlinesRead)


def unproject(job: Unproject) -> tuple[Position, ...]:
    """Return projected positions in WGS-84. Raises: ReferenceDataError."""
    return _run(job, Unprojected).positions


def _run[Answer: msgspec.Struct](job: ReadOutlines | Unproject, expected: type[Answer]) -> Answer:
    """Run a job in a process of its own, and return its answer. Raises: ReferenceDataError."""
    written = run_isolated(_PROGRAM, msgspec.msgpack.encode(job), within_s=WITHIN_S)
    try:
        answer = msgspec.msgpack.Decoder(OutlinesRead | Unprojected | Refused).decode(written)
    except msgspec.DecodeError as error:
        raise ReferenceDataError("the file", "too_intricate") from error
    if not isinstance(answer, expected):
        raise _RelayedError(answer)
    return answer
