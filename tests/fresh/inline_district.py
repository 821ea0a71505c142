"""A snapshot of a cell, served by the gateway and the services in this process, without a broker."""

import threading
import time
from collections.abc import Iterable, Iterator
from contextlib import AbstractContextManager, ExitStack, closing, contextmanager, nullcontext
from datetime import timedelta
from pathlib import Path
from wsgiref.simple_server import WSGIRequestHandler, make_server
from wsgiref.types import StartResponse, WSGIEnvironment

import pytest

from chassis.crypto.signing import load_signing_key
from chassis.data.clock import set_offset
from chassis.features import Every
from demo.district.seed import seed
from gateway.app import create_app
from gateway.app_services import close
from gateway.clock import READ_AGAIN_S
from gateway.settings import GatewaySettings
from ops.cell import DATABASES, Cell
from ops.program import CELL_VARIABLE
from ops.runtime import clear_ballots, period_keys
from ops.runtime.processes import build_environment, derive_signing_key
from ops.runtime.startup import migrate
from ops.servers.postgres import PostgresServer
from ops.servers.servers import Servers, save_servers
from services.registry.accounts.codes.sink import get_sink
from services.registry.accounts.passwords import get_password_hasher
from services.registry.residents.people.settings import get_person_settings
from tests.e2e.conftest import District
from tests.integration.loop.inline_cell import SERVICES, InlineCell
from tests.support import clock
from tests.support.patience import patient_database
from tools.compatibility.cells import load_snapshot

# What a process reads once from its environment.
_SETTINGS = (load_signing_key, get_sink, get_password_hasher, get_person_settings)


class _Services(InlineCell):
    def running(self, _process: str) -> AbstractContextManager[None]:
        """Count no statements: the gateway asks from several threads."""
        return nullcontext()

    def run_timers(self) -> None:
        """Run the timers that follow changes and deadlines, and those of a start."""
        for name, service in self._services.items():
            for timer in (timer for feature in service.FEATURES for timer in feature.timers):
                if not isinstance(timer, Every) or (
                    timer.eager and (timer.only_if is None or timer.only_if())
                ):
                    timer.run(self.databases[name])
        self.deliver()


class _QuietHandler(WSGIRequestHandler):
    def log_message(self, *_: object) -> None:
        pass


class InlineDistrict(District):
    """Delivers events after each change, and runs the timers whenever somebody asks the same again."""

    def __init__(self, cell: Cell, services: _Services) -> None:
        super().__init__(cell, cell.folder.parent)
        self._services, self._last_asked = services, ""
        settings = GatewaySettings(
            mode=cell.mode, database_url=self.database("gateway"), media_dir=str(cell.media)
        )
        self.app = create_app(settings, services)

    def advance(self, by: timedelta) -> None:
        """Advance the time of all services, and wait until the gateway knows."""
        ahead = clock.ahead(self) + by
        for database in self._services.databases.values():
            with database.engine.begin() as connection:
                set_offset(connection, ahead, mode=self.cell.mode)
        time.sleep(READ_AGAIN_S)

    def __call__(self, environ: WSGIEnvironment, start_response: StartResponse) -> Iterable[bytes]:
        asked = f"{environ['PATH_INFO']}?{environ['QUERY_STRING']}"
        is_reading = environ["REQUEST_METHOD"] == "GET"
        if is_reading and asked == self._last_asked:
            self._services.run_timers()
        self._last_asked = asked
        response = self.app(environ, start_response)
        if not is_reading:
            self._services.deliver()
        return response


@contextmanager
def open_inline(snapshot: Path, cell: Cell, postgres: PostgresServer) -> Iterator[InlineDistrict]:
    """Load a snapshot into a running PostgreSQL, migrate and seed it as a start does, and serve it."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("DATABASE_URL", postgres.url)
        save_servers(cell)
    load_snapshot(snapshot, cell)
    period_keys.allow_earlier_periods(cell)
    servers = Servers(cell)
    with ExitStack() as stack:
        for name in DATABASES:
            stack.callback(servers.databases.drop, servers.databases.name(name))
        stack.enter_context(_settings_of(cell, servers))
        databases = {name: patient_database(servers.databases.url(name), source=name) for name in SERVICES}
        services = _Services({name: stack.enter_context(closing(each)) for name, each in databases.items()})
        services.skip_stored_events()
        migrate(servers)
        clear_ballots.seal(cell, servers, mode=cell.mode)
        seed(databases["registry"], mode=cell.mode)
        services.deliver()
        services.run_timers()
        district = InlineDistrict(cell, services)
        stack.callback(close, district.app)
        server = stack.enter_context(make_server(*cell.gateway, district, handler_class=_QuietHandler))
        threading.Thread(target=server.serve_forever, args=[0.05], daemon=True).start()
        stack.callback(server.shutdown)
        yield district


@contextmanager
def _settings_of(cell: Cell, servers: Servers) -> Iterator[None]:
    """Give this process the keys of a cell."""
    variables = build_environment(cell, servers, "registry", mode=cell.mode)
    variables |= {"QIAOTOU_SIGNING_KEY": derive_signing_key(cell), "QIAOTOU_ARGON2": "1,1024,1"}
    variables["QIAOTOU_VOTE_KEYS"] = str(cell.ensure_vote_keys())
    with pytest.MonkeyPatch.context() as patch:
        for name in variables.keys() - {"HOME", CELL_VARIABLE}:
            patch.setenv(name, variables[name])
        for each in _SETTINGS:
            each.cache_clear()
        try:
            yield
        finally:
            for each in _SETTINGS:
                each.cache_clear()
