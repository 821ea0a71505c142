from contextlib import ExitStack, contextmanager
from datetime import timedelta
from functools import partial
from itertools import count
from typing import NamedTuple

import pytest

from chassis.crypto.signing import load_signing_key
from chassis.local_time import get_day_start
from demo.district.seed import seed
from gateway.app import create_app
from gateway.app_services import close
from gateway.settings import GatewaySettings
from services.registry.demo import FEW_PEOPLE
from tests.integration.changes.probe import load_probes
from tests.integration.changes.world import FAR_GRID, HOME_GRID, NEXT_GRID, Person, World
from tests.integration.loop.inline_cell import SERVICES, InlineCell
from tests.integration.registry.conftest import _cheap_passwords, _keys  # noqa: F401 - found by their names
from tests.support.patience import patient_database

_DATABASES = (*SERVICES, "gateway")
_TEMPLATE = "test_changes"
_numbers = count()


class Cast(NamedTuple):
    """A person for each probe, by matter, and a household to move to in each of the other grids."""

    persons: dict[str, Person]
    homes: dict[str, str]
    neighbours: list[str]


@contextmanager
def _open_world(databases, prefix, media, *, of=None):
    """Yield a world on copies of the databases with the prefix `of`, or else of empty ones."""
    sources = {name: f"{of}_{name}" if of else databases.name(name) for name in _DATABASES}
    urls = {name: databases.copy(source, f"{prefix}_{name}", owner=name) for name, source in sources.items()}
    with ExitStack() as stack:
        stack.enter_context(pytest.MonkeyPatch.context()).setenv("QIAOTOU_SIGNING_KEY", "5" * 64)
        load_signing_key.cache_clear()
        stack.callback(load_signing_key.cache_clear)
        opened = {name: patient_database(urls[name], source=name, pool_size=2) for name in SERVICES}
        for each in opened.values():
            stack.callback(each.close)
        cell = InlineCell(opened)
        if of:
            cell.skip_stored_events()
        else:
            seed(opened["registry"], mode=FEW_PEOPLE)
            cell.deliver()
        app = create_app(GatewaySettings(database_url=urls["gateway"], media_dir=str(media)), cell)
        stack.callback(close, app)
        yield World(app, cell)


def _drop(databases, prefix):
    for name in _DATABASES:
        databases.drop(f"{prefix}_{name}")


@pytest.fixture(scope="session")
def cast(databases, tmp_path_factory):
    """Store the databases from which every world is copied. It is nine in the morning there."""
    for name in _DATABASES:
        databases.migrate(name)
    matters = list(load_probes())
    flats = [f"{floor}0{door}" for floor in range(2, 10) for door in range(1, 10)]
    elders = [(flats[n], "户主", f"安{chr(ord('秀') + n)}莲", "1941-03-02") for n in range(len(matters))]
    near = [("101", "户主", "白守义", "1970-05-06"), ("102", "户主", "池巧云", "1972-07-08")]
    with _open_world(databases, _TEMPLATE, tmp_path_factory.mktemp("media")) as world:
        first, second, *persons = world.register(HOME_GRID, "槐荫小区", [*near, *elders])
        homes = {
            grid: world.register(grid, estate, [("101", "户主", name, "1968-01-02")])[0].household
            for grid, estate, name in ((NEXT_GRID, "柳荫小区", "安建国"), (FAR_GRID, "榆荫小区", "安建军"))
        }
        world.advance(get_day_start(world.today) + timedelta(days=1, hours=9) - world.now)
    yield Cast(dict(zip(matters, persons, strict=True)), homes, [first.id, second.id])
    _drop(databases, _TEMPLATE)


@pytest.fixture(scope="session")
def open_world(databases, cast, tmp_path_factory):
    """Give a function that opens a fresh world for a `with` block."""

    @contextmanager
    def open_copy(of=_TEMPLATE):
        prefix = f"{_TEMPLATE}_{next(_numbers)}"
        try:
            with _open_world(databases, prefix, tmp_path_factory.mktemp("media"), of=of) as world:
                world.neighbours = cast.neighbours
                yield world
        finally:
            _drop(databases, prefix)

    return open_copy


@pytest.fixture(scope="module")
def store_world(databases, cast, tmp_path_factory):
    """Give a function that opens a world, and a name by which `open_world` copies it once it is closed."""
    prefix = f"{_TEMPLATE}_{next(_numbers)}"
    yield partial(_open_world, databases, prefix, tmp_path_factory.mktemp("media"), of=_TEMPLATE), prefix
    _drop(databases, prefix)


@pytest.fixture
def world(open_world):
    with open_world() as opened:
        yield opened
