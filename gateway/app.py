"""The Flask application."""

from collections.abc import Mapping
from datetime import datetime, timedelta
from functools import lru_cache, partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import sqlalchemy as sa
from flask import Flask
from werkzeug.middleware.proxy_fix import ProxyFix

from chassis.context import Context
from chassis.data.engine import Database
from chassis.decoding import prepare_types
from chassis.principal import Principal
from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from contracts.registry.events import Tier
from contracts.registry.queries.accounts import GetAccount
from contracts.registry.queries.district import GetDistrict
from contracts.registry.queries.organisation import GetReorganised
from contracts.registry.queries.reference import GetTime, ListCategories, ListDepartments, ListPlaces
from contracts.registry.queries.sessions import GetAccountRevision, GetSessionStatus
from contracts.registry.views.accounts import AccountView
from contracts.registry.views.reference import PlaceView
from contracts.registry.views.sessions import SessionStatus
from contracts.rpc import Query
from contracts.vocabulary import Name
from gateway import open311
from gateway.app_services import AppServices, Rpc, install
from gateway.auth import limits
from gateway.auth.allowances import Allowances
from gateway.auth.desk_rules import DeskRules
from gateway.auth.lookup_codes import CaseCodes
from gateway.auth.register import ResidentRegister
from gateway.auth.reorganised import Reorganisations
from gateway.auth.repository import SessionRepository, SqlFilters, SqlSessions
from gateway.auth.sessions import Sessions
from gateway.auth.sign_ins import SignIns, SqlSignIns
from gateway.bulletin.templates import SqlTemplates, Templates
from gateway.caches.cached import Cached
from gateway.caches.crowded import CrowdCache
from gateway.caches.places import Places
from gateway.caches.shared import PAGE_AGE_S, SharedResults
from gateway.category_names import index_earlier_meanings
from gateway.clock import SystemClock
from gateway.erasure_signal import ErasureSignal, SqlErasureSignal
from gateway.filters import Filters
from gateway.health import Health
from gateway.holds import Holds, SqlHolds
from gateway.http import errors
from gateway.http.method_override import MethodOverride
from gateway.http.request_log import RequestLog
from gateway.http.security import SecurityHeaders
from gateway.identity.settings import ProviderSettings, read_provider_settings
from gateway.identity.ticket import Tickets
from gateway.loading_page import with_loading_page
from gateway.map_tiles import list_tile_origins, read_map_settings
from gateway.media.inspection import Inspector, load_libmagic
from gateway.media.links import Links, generate_key
from gateway.media.rendering import MediaRenderer, VideoRenderer
from gateway.media.repository import SqlTransfers, SqlUploads
from gateway.media.storage import Storage
from gateway.media.transfer import TransferRepository, Transfers
from gateway.media.upload import UploadRepository, Uploads
from gateway.media.video import Videos
from gateway.pending_commands import PendingCommands, SqlPendingCommands
from gateway.place_labels import index_place_labels
from gateway.place_names import NAMED_TIERS, PlaceNames
from gateway.policy import compile_policy
from gateway.restores import Restores, SqlRestores
from gateway.routes import ALL
from gateway.routing import document, hooks
from gateway.settings import GatewaySettings
from gateway.site.routes import site
from gateway.speech.settings import read_speech_settings
from gateway.thread_pool import ThreadPool
from gateway.web_client import WebClient

if TYPE_CHECKING:
    from gateway.identity.provider import IdentityProvider

_REFERENCE_TIMEOUT_S = 1.0
_MAX_FORM_PARTS = 16
_NEARBY_AGE_S = 5.0
_OVERVIEW_AGE_S = 0.25
_DISTRICT_S = 5.0
# The hundred commands of a bulk request take seven rounds; services still get them in batches.
_POOL_THREADS = 16
# The gateway's own statements take milliseconds, and the client also waits for a service.
_STATEMENT_TIMEOUT_S, _POOL_WAIT_S = 4.0, 2.0


def create_app(settings: GatewaySettings, rpc: Rpc) -> Flask:
    """Create the Flask application.

    Raises: PolicyGapError if a route has no policy.
    """
    prepare_types()
    app = Flask("gateway", static_folder=None)
    app.config.update(
        MAX_CONTENT_LENGTH=hooks.JSON_MAX_BYTES,
        MAX_FORM_PARTS=_MAX_FORM_PARTS,
        PROVIDE_AUTOMATIC_OPTIONS=False,
        PROPAGATE_EXCEPTIONS=False,
    )
    # Werkzeug would redirect addresses with double slashes, with an HTML page.
    app.url_map.merge_slashes = False
    install_services(app, settings, rpc)
    document.register(app, ALL)
    app.register_blueprint(site)
    app.register_blueprint(open311.blueprint)
    limits.register(app, login_rate=settings.login_rate)
    hooks.register(app, compile_policy(app), threads=settings.threads)
    errors.register(app)
    _install_middleware(app, settings)
    return app


def install_services(
    app: Flask,
    settings: GatewaySettings,
    rpc: Rpc,
    *,
    sessions: SessionRepository | None = None,
    sign_ins: SignIns | None = None,
    uploads: UploadRepository | None = None,
    transfers: TransferRepository | None = None,
    videos: VideoRenderer | None = None,
    filters: Filters | None = None,
    holds: Holds | None = None,
    pending_commands: PendingCommands | None = None,
    erasure_signal: ErasureSignal | None = None,
    restores: Restores | None = None,
    templates: Templates | None = None,
    names: Cached[Mapping[str, Name]] | None = None,
    clock: SystemClock | None = None,
    register: ResidentRegister | None = None,
) -> None:
    """Create the objects that routes share. Tests can pass substitutes for the PostgreSQL repositories."""
    database = Database(
        settings.database_url or "postgresql://",
        timeout_s=_STATEMENT_TIMEOUT_S,
        pool_wait_s=_POOL_WAIT_S,
        fail_fast=True,
    )
    storage = Storage(Path(settings.media_dir))
    storage.prepare()
    kept = Uploads(
        uploads or SqlUploads(database),
        storage,
        Inspector(load_libmagic()),
        MediaRenderer(videos or Videos()),
    )
    lifetime = timedelta(hours=settings.session_hours)
    provider = read_provider_settings(settings)
    # Wrong settings stop the gateway here, and not only its background process.
    read_speech_settings(settings)
    # Without a configured key, what it signs is valid until the gateway restarts.
    key = settings.file_key or generate_key()
    places = Places(lambda: _fetch_grid_communities(rpc))
    names = names or Cached(lambda: _fetch_names(rpc))
    place_names = Cached(partial(_fetch_place_names, rpc))
    reorganisations = Reorganisations(
        partial(_fetch_account, rpc), on_change=(places.expire, names.expire, place_names.expire)
    )
    clock = clock or SystemClock(partial(_fetch_cell_time, rpc, reorganisations))
    install(
        app,
        AppServices(
            settings=settings,
            rpc=rpc,
            database=database,
            sessions=Sessions(
                sessions or SqlSessions(database),
                lifetime=lifetime,
                system_time=clock.now,
                reorganisations=reorganisations,
                register=register
                or ResidentRegister(
                    partial(_query_registry, rpc, GetAccountRevision()), partial(_fetch_session_status, rpc)
                ),
            ),
            sign_ins=sign_ins or SqlSignIns(database),
            desk_rules=DeskRules(settings),
            uploads=kept,
            transfers=Transfers(transfers or SqlTransfers(database), storage, kept),
            storage=storage,
            links=Links(key),
            case_codes=CaseCodes(key),
            provider=None if provider is None else _create_provider(provider, threads=settings.threads),
            tickets=Tickets(key),
            places=places,
            place_names=place_names,
            names=names,
            district=Cached(partial(_query_registry, rpc, GetDistrict()), refresh_s=_DISTRICT_S),
            clock=clock,
            overview=SharedResults(age_s=_OVERVIEW_AGE_S),
            pages=SharedResults(age_s=PAGE_AGE_S),
            nearby=SharedResults(age_s=_NEARBY_AGE_S),
            public_answers=CrowdCache(),
            filters=filters or SqlFilters(database),
            holds=holds or SqlHolds(database),
            pending_commands=pending_commands or SqlPendingCommands(database, settings.pending_keys),
            erasure_signal=erasure_signal or SqlErasureSignal(database),
            restores=restores or SqlRestores(database),
            templates=templates or SqlTemplates(database),
            allowances=Allowances(database, key, at_once=max(1, settings.threads // 4)),
            health=Health({"database": lambda: _is_reachable(database), "broker": rpc.connected}),
            thread_pool=ThreadPool(_POOL_THREADS),
            log=RequestLog(settings.log_level),
        ),
    )


def _install_middleware(app: Flask, settings: GatewaySettings) -> None:
    pages = WebClient(
        MethodOverride(app.wsgi_app),
        pictures_from=list_tile_origins(read_map_settings(settings)),
        verification_files=settings.verification_files,
        is_demo=settings.mode == "demo",
        is_trial=settings.trial,
    )
    wrapped: Any = SecurityHeaders(
        with_loading_page(pages, settings.samples_journal), over_tls=settings.secure_cookies
    )
    # Production is assumed to have one proxy, for TLS. The check of desk addresses in `routing.desks` does
    # not rely on this default.
    if proxies := settings.trusted_proxies or int(settings.mode == "production"):
        wrapped = ProxyFix(wrapped, x_for=proxies, x_proto=proxies)
    app.wsgi_app = wrapped  # type: ignore[method-assign]


def _is_reachable(database: Database) -> bool:
    with database.reading() as connection:
        connection.execute(sa.text("SELECT 1"))
    return True


def _fetch_grid_communities(rpc: Rpc) -> Mapping[str, str] | None:
    """Return the community of each grid, or None while registry is unavailable."""
    grids = _query_registry(rpc, ListPlaces(tier=Tier.GRID))
    return None if grids is None else {each.code: each.parent for each in grids if each.parent is not None}


def _fetch_place_names(rpc: Rpc) -> PlaceNames | None:
    """Return the places by their names, or None while registry is unavailable."""
    places: list[PlaceView] = []
    for tier in NAMED_TIERS:
        if (found := _query_registry(rpc, ListPlaces(tier=tier))) is None:
            return None
        places += found
    return _index_places(tuple(places))


def _create_provider(settings: ProviderSettings, *, threads: int) -> IdentityProvider:
    """Create the client for single sign-on. At most a quarter of the `threads` may wait for its provider."""
    from gateway.identity.provider import IdentityProvider  # noqa: PLC0415 - few districts need its libraries

    return IdentityProvider(settings, slots=max(1, threads // 4))


@lru_cache(maxsize=1)
def _index_places(places: tuple[PlaceView, ...]) -> PlaceNames:
    """Index the places again only when they have changed."""
    return PlaceNames(places)


def _fetch_names(rpc: Rpc) -> Mapping[str, Name] | None:
    """Return the names of places, categories and departments by code; None if registry is unavailable."""
    places = (
        ListPlaces(tier=tier, ended=True) for tier in (Tier.DISTRICT, Tier.STREET, Tier.COMMUNITY, Tier.GRID)
    )
    queries: tuple[Query[Any], ...] = (*places, ListCategories(), ListDepartments())
    names: dict[str, Name] = {}
    tree: list[PlaceView] = []
    for query in queries:
        found = _query_registry(rpc, query)
        if found is None:
            return None
        names.update({each.code: Name(zh=each.name_zh, en=each.name_en) for each in found})
        if isinstance(query, ListCategories):
            names.update(index_earlier_meanings(found))
        elif isinstance(query, ListPlaces):
            tree += found
    return names | index_place_labels(tree)


def _fetch_cell_time(rpc: Rpc, reorganisations: Reorganisations) -> datetime | None:
    """Return the cell's time from registry and, if it answers, refresh the reorganisations too."""
    now = _query_registry(rpc, GetTime())
    if now is not None:
        reorganisations.learn(_query_registry(rpc, GetReorganised()))
    return now


def _fetch_account(rpc: Rpc, principal: Principal) -> AccountView | None:
    account_id = principal.account
    return None if account_id is None else _query_registry(rpc, GetAccount(account_id=account_id), principal)


def _fetch_session_status(rpc: Rpc, principal: Principal, last_sign_out: int) -> SessionStatus | None:
    return _query_registry(rpc, GetSessionStatus(last_sign_out=last_sign_out), principal)


def _query_registry[T](rpc: Rpc, query: Query[T], principal: Principal | None = None) -> T | None:
    """Send a query to registry; return None if it does not answer within a short timeout."""
    context = Context(principal=principal, correlation_id=f"gateway.{query.method}")
    try:
        return rpc.query(query, context=context, timeout_s=_REFERENCE_TIMEOUT_S)
    except RemoteRefusal, ServiceUnavailable, NoAnswer:
        return None
