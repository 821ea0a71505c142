"""The per-process objects that routes share, and helpers for calling services from a route."""

import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Protocol, cast

from flask import Flask, current_app, g, request

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.rpc_client import RemoteRefusal
from contracts.registry.views.district import DistrictView
from contracts.rpc import Command, Query
from contracts.vocabulary import Name
from gateway.auth.allowances import Allowances, get_network
from gateway.auth.desk_rules import DeskRules
from gateway.auth.lookup_codes import CaseCodes
from gateway.auth.session_values import Caller
from gateway.auth.sessions import Sessions
from gateway.auth.sign_ins import SignIns
from gateway.bulletin.templates import Templates
from gateway.caches.cached import Cached
from gateway.caches.crowded import CrowdCache
from gateway.caches.places import Places
from gateway.caches.shared import SharedResults
from gateway.clock import SystemClock
from gateway.erasure_signal import ErasureSignal
from gateway.filters import Filters
from gateway.health import Health
from gateway.holds import Holds
from gateway.http.request_log import RequestLog
from gateway.http.responses import PreparedResponse
from gateway.identity.ticket import Tickets
from gateway.media.links import Links
from gateway.media.storage import Storage
from gateway.media.transfer import Transfers
from gateway.media.upload import Uploads
from gateway.pending_commands import PendingCommands
from gateway.place_names import PlaceNames
from gateway.restores import Restores
from gateway.settings import GatewaySettings
from gateway.thread_pool import ThreadPool

if TYPE_CHECKING:
    from gateway.identity.provider import IdentityProvider

TIMEOUT_S = 5.0
# For figures that read each case of up to a year, which takes seconds of CPU in a large district.
YEAR_TIMEOUT_S = 20.0
# Passwords are hashed two at a time, so in a rush each waits for its turn. The web client waits 30 s.
PASSWORD_TIMEOUT_S = 25.0
# For a request that waits for WeChat, a provider of text messages or the mail server.
VENDOR_TIMEOUT_S = 25.0
_NAME = "qiaotou"


class Rpc(Protocol):
    """A client of the services, such as `chassis.rpc_client.RpcClient`."""

    def call[T](self, command: Command[T], *, context: Context, timeout_s: float = TIMEOUT_S) -> T:
        """Send a command and return its receipt."""

    def call_all[T](
        self, commands: Sequence[Command[T]], *, context: Context, timeout_s: float = TIMEOUT_S
    ) -> list[T | RemoteRefusal]:
        """Send independent commands to one service together, and return each receipt or refusal."""

    def query[T](self, query: Query[T], *, context: Context, timeout_s: float = TIMEOUT_S) -> T:
        """Return the answer to a query."""

    def connected(self) -> bool:
        """Return whether the broker is connected."""

    def close(self) -> None:
        """Close the connection."""


@dataclass(frozen=True, kw_only=True, slots=True)
class AppServices:
    """The clients, repositories and caches that all routes of a process share."""

    settings: GatewaySettings
    rpc: Rpc
    database: Database
    sessions: Sessions
    sign_ins: SignIns
    desk_rules: DeskRules
    uploads: Uploads
    transfers: Transfers
    storage: Storage
    links: Links
    case_codes: CaseCodes
    # None if the district has no identity provider.
    provider: IdentityProvider | None
    tickets: Tickets
    places: Places
    place_names: Cached[PlaceNames]
    # Of communities, grids, categories and departments, by code.
    names: Cached[Mapping[str, Name]]
    district: Cached[DistrictView]
    clock: SystemClock
    overview: SharedResults[PreparedResponse]
    pages: SharedResults[str]
    # The encoded public matters of each place.
    nearby: SharedResults[str]
    # The answers to the public queries that open pages repeat.
    public_answers: CrowdCache[object]
    filters: Filters
    holds: Holds
    pending_commands: PendingCommands
    restores: Restores
    templates: Templates
    allowances: Allowances
    health: Health
    thread_pool: ThreadPool
    log: RequestLog
    erasure_signal: ErasureSignal


def install(app: Flask, services: AppServices) -> None:
    """Attach the shared objects to an application."""
    app.extensions[_NAME] = services


def app_services_of(app: Flask) -> AppServices:
    """Return the shared objects of an application."""
    return cast("AppServices", app.extensions[_NAME])


def close(app: Flask) -> None:
    """Close all connections before the process ends."""
    services = app_services_of(app)
    services.thread_pool.close()
    services.rpc.close()
    services.database.close()


def app_services() -> AppServices:
    """Return the shared objects of the current application."""
    return app_services_of(current_app)


def public_url() -> str:
    """Return the public URL of the web client."""
    return app_services().settings.public_url or request.host_url


def client_address() -> str:
    """Return the client's network address, by which the limits for guests are counted."""
    return get_network(request.remote_addr or "")


def system_time() -> datetime:
    """Return the cell's time, or this machine's time if the cell clock has not been read yet."""
    return app_services().clock.now() or datetime.now(UTC)


def caller() -> Caller:
    """Return the caller of a route that needs a session."""
    return cast("Caller", g.caller)


def principal() -> Principal:
    """Return the principal of the caller."""
    return caller().principal


def send_command[T](command: Command[T], *, timeout_s: float = TIMEOUT_S) -> T:
    """Send a command on behalf of the caller and return its receipt."""
    return app_services().rpc.call(command, context=context(timeout_s), timeout_s=timeout_s)


def send_commands[T](commands: Sequence[Command[T]], *, timeout_s: float) -> list[T | RemoteRefusal]:
    """Send independent commands to one service on behalf of the caller; return each receipt or refusal."""
    if not commands:
        return []
    return app_services().rpc.call_all(commands, context=context(timeout_s), timeout_s=timeout_s)


def send_query[T](query: Query[T], *, timeout_s: float = TIMEOUT_S) -> T:
    """Send a query on behalf of the caller and return its result."""
    return app_services().rpc.query(query, context=context(timeout_s), timeout_s=timeout_s)


def context(timeout_s: float = TIMEOUT_S) -> Context:
    """Return the context of the current request: its principal, id and deadline."""
    somebody: Caller | None = g.get("caller")
    return Context(
        principal=None if somebody is None else somebody.principal,
        correlation_id=g.request_id,
        deadline=time.time() + timeout_s,
    )
