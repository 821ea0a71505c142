"""How the tests of changes open one kind of matter, and read it back.

Each `Matter` that a feature declares has one probe. A module in `probes/` lists its probes in `PROBES`:

    def open_watch(world, person):
        terms = {"weekdays": [1], "hour": 10, "about": "窗帘拉开", "signed": True}
        body = {"person_id": person.id, "neighbours": world.neighbours, **terms}
        return world.post(WORKER, "/watches", body)["commitment_id"]

    def read_watch(world, person, watch_id):
        query = "SELECT ended_at, grid FROM commitment WHERE commitment_id = :id"
        row = world.row("registry", query, id=watch_id)
        return Seen(is_open=row.ended_at is None, place=row.grid, told=world.list_messages(watch_id))

    PROBES = [Probe("neighbour watch", open_watch, read_watch)]

Every probe gets a person of its own, who is 85 and lives alone in `world.HOME_GRID`. `World` has the rest.
To run one probe against all changes: `pytest tests/integration/changes/test_effects.py -k neighbour_watch`.
"""

from collections.abc import Callable
from importlib import import_module
from pathlib import Path
from typing import Any, NamedTuple


class Seen(NamedTuple):
    """A matter as it is now."""

    is_open: bool
    # The grid or the community whose staff are responsible for it, if it has one.
    place: str | None = None
    # The account of whoever has to act on it, if it names one.
    owner: Any = None
    # The messages and flags about it that have reached an owner. Owners count as told if this has changed.
    told: Any = ()


class Probe(NamedTuple):
    """`open(world, person)` returns a handle, and `read(world, person, handle)` returns `Seen`."""

    matter: str
    open: Callable
    read: Callable
    # The logins that leave in a staff departure, besides the grid worker, the clerk and the committee member.
    staff: tuple[str, ...] = ()


def load_probes():
    """Return every probe by the name of its matter."""
    names = sorted(each.stem for each in (Path(__file__).parent / "probes").glob("*.py"))
    modules = [import_module(f"{__package__}.probes.{name}") for name in names]
    return {probe.matter: probe for module in modules for probe in module.PROBES}
