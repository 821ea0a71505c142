"""Published cases as the standard's service requests: only what anybody may know."""

from collections.abc import Mapping
from datetime import datetime, timedelta

from chassis.local_time import SHANGHAI
from chassis.refusal import Invalid
from contracts.intake.queries import ListPublishedCases
from contracts.intake.views.cases import PublishedCase
from contracts.registry.events import Tier
from contracts.registry.queries.reference import ListPlaces
from contracts.registry.views.reference import PlaceView
from contracts.terms import TERMS
from contracts.vocabulary import Name
from gateway.app_services import ask, system_time
from gateway.http.errors import wants_chinese
from gateway.http.parsing import code_in_path
from gateway.open311.rendering import Value
from gateway.open311.services import name_of, names

LONGEST = timedelta(days=90)
MOST = 1_000
# Far from the ends of what can be calculated with.
_YEARS = range(1900, 2900)
_AS_IN_W3C = "write start_date and end_date like 2026-01-01T00:00:00Z"
_STATUS = {"open": True, "closed": False}
_STATES = TERMS.life_cycles["case"].states


def query_of(asked: Mapping[str, str]) -> ListPublishedCases:
    """Return the query for the parameters of a program. Empty ones count as missing.

    Raises: Invalid, NotFound.
    """
    numbers = _listed(asked, "service_request_id")
    size = min(_whole(asked, "page_size", MOST), MOST)
    offset = (_whole(asked, "page", 1) - 1) * size
    if numbers:
        return ListPublishedCases(numbers=numbers, offset=offset, limit=size)
    since, until = _period(_moment(asked, "start_date"), _moment(asked, "end_date"))
    wanted = {*_listed(asked, "status")}
    if not wanted <= {*_STATUS}:
        raise Invalid("choose one of the two values that the standard has for status")
    return ListPublishedCases(
        since=since,
        until=until,
        categories=_listed(asked, "service_code"),
        open=_STATUS[wanted.pop()] if len(wanted) == 1 else None,
        offset=offset,
        limit=size,
    )


def requests(query: ListPublishedCases) -> list[Value]:
    """Return the service requests for a query."""
    cases = ask(query).items
    known = names()
    grids = {each.code: each for each in ask(ListPlaces(tier=Tier.GRID, ended=True))} if cases else {}
    return [_request(each, known, grids.get(each.grid)) for each in cases]


def exists(number: str) -> bool:
    """Return whether there is a case with a number."""
    return bool(ask(ListPublishedCases(numbers=(code_in_path(number),))).items)


def _request(case: PublishedCase, known: Mapping[str, Name], grid: PlaceView | None) -> Value:
    places = (name_of(known, case.grid), name_of(known, case.community))
    return {
        "service_request_id": case.number,
        "status": "open" if case.open else "closed",
        "status_notes": name_of(_STATES, case.state),
        "service_name": name_of(known, case.category),
        "service_code": case.category,
        "description": None,
        "agency_responsible": name_of(known, case.lead),
        "service_notice": _notice(case),
        "requested_datetime": _shown(case.reported_at),
        "updated_datetime": _shown(case.updated_at),
        "expected_datetime": None if case.due_at is None else _shown(case.due_at),
        "address": ", ".join(place for place in places if place),
        "address_id": case.grid,
        "zipcode": None,
        "lat": None if grid is None else grid.latitude_deg,
        "long": None if grid is None else grid.longitude_deg,
        "media_url": None,
    }


def _notice(case: PublishedCase) -> str | None:
    if not case.open or case.due_at is None:
        return None
    due = f"{case.due_at.astimezone(SHANGHAI):%Y-%m-%d %H:%M}"
    return f"办理期限：{due}" if wants_chinese() else f"To be handled by {due}"


def _shown(at: datetime) -> str:
    return at.astimezone(SHANGHAI).isoformat(timespec="seconds")


def _period(since: datetime | None, until: datetime | None) -> tuple[datetime, datetime]:
    """Return a period of at most 90 days, the last ones by default. Raises: Invalid."""
    if until is None:
        until = system_time() if since is None else since + LONGEST
    since = until - LONGEST if since is None else since
    if not timedelta() <= until - since <= LONGEST:
        raise Invalid("end_date is after start_date, by at most 90 days")
    return since, until


def _moment(asked: Mapping[str, str], name: str) -> datetime | None:
    """Return a W3C date or time; one without a zone is of the district. Raises: Invalid."""
    # Many programs do not escape the plus sign of a time zone.
    text = asked.get(name, "").strip().replace(" ", "+")
    if not text:
        return None
    try:
        at = datetime.fromisoformat(text)
    except ValueError as error:
        raise Invalid(_AS_IN_W3C) from error
    if at.year not in _YEARS:
        raise Invalid(_AS_IN_W3C)
    return at if at.tzinfo is not None else at.replace(tzinfo=SHANGHAI)


def _listed(asked: Mapping[str, str], name: str) -> tuple[str, ...]:
    """Return the codes of a list. Raises: NotFound for one that is none."""
    parts = (part.strip() for part in asked.get(name, "").split(","))
    return tuple(code_in_path(part) for part in parts if part)[:MOST]


def _whole(asked: Mapping[str, str], name: str, default: int) -> int:
    text = asked.get(name, "").strip()
    return int(text) if text.isascii() and text.isdigit() and len(text) < 7 and int(text) else default  # noqa: PLR2004
