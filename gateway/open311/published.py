"""Presents published cases as Open311 service requests, with public data only."""

from collections.abc import Mapping
from datetime import datetime, timedelta

from chassis.local_time import SHANGHAI
from chassis.refusal import Invalid
from contracts.intake.queries import ListPublishedCases
from contracts.intake.views.cases import PublishedCase
from contracts.registry.events import UNKNOWN_PLACE, Tier
from contracts.registry.queries.reference import ListPlaces
from contracts.registry.views.reference import PlaceView
from contracts.terms import TERMS
from contracts.vocabulary import Name
from gateway.app_services import send_query, system_time
from gateway.category_names import find_name_key
from gateway.http.errors import wants_chinese
from gateway.http.parsing import check_path_code
from gateway.open311.rendering import Value
from gateway.open311.services import get_name, get_names

MAX_PERIOD = timedelta(days=90)
MAX_REQUESTS = 1_000
# Far from the ends of what can be calculated with.
_YEARS = range(1900, 2900)
_AS_IN_W3C = "write start_date and end_date like 2026-01-01T00:00:00Z"
_STATUS = {"open": True, "closed": False}
_STATES = TERMS.life_cycles["case"].states


def build_query(parameters: Mapping[str, str]) -> ListPublishedCases:
    """Build the query for a client's request parameters. Empty parameters count as missing.

    Raises: Invalid, NotFound.
    """
    numbers = _parse_codes(parameters, "service_request_id")
    size = min(_parse_positive_int(parameters, "page_size", MAX_REQUESTS), MAX_REQUESTS)
    offset = (_parse_positive_int(parameters, "page", 1) - 1) * size
    if numbers:
        return ListPublishedCases(numbers=numbers, offset=offset, limit=size)
    since, until = _parse_period(_parse_time(parameters, "start_date"), _parse_time(parameters, "end_date"))
    wanted = {*_parse_codes(parameters, "status")}
    if not wanted <= {*_STATUS}:
        raise Invalid("choose one of the two values that the standard has for status")
    return ListPublishedCases(
        since=since,
        until=until,
        categories=_parse_codes(parameters, "service_code"),
        open=_STATUS[wanted.pop()] if len(wanted) == 1 else None,
        offset=offset,
        limit=size,
    )


def fetch_requests(query: ListPublishedCases) -> list[Value]:
    """Return the service requests for a query."""
    cases = send_query(query).items
    known = get_names()
    grids = {each.code: each for each in send_query(ListPlaces(tier=Tier.GRID, ended=True))} if cases else {}
    return [_to_service_request(each, known, grids.get(each.grid)) for each in cases]


def case_exists(number: str) -> bool:
    """Return whether the caller may know of a case with this number."""
    return bool(send_query(ListPublishedCases(numbers=(check_path_code(number),))).items)


def _to_service_request(
    case: PublishedCase, names_by_code: Mapping[str, Name], grid: PlaceView | None
) -> Value:
    places = (get_name(names_by_code, case.grid), get_name(names_by_code, case.community))
    return {
        "service_request_id": case.number,
        "status": "open" if case.open else "closed",
        "status_notes": get_name(_STATES, case.state),
        "service_name": get_name(names_by_code, find_name_key(names_by_code, case.category, case.meaning)),
        "service_code": case.category,
        "description": None,
        "agency_responsible": get_name(names_by_code, case.lead),
        "service_notice": _format_deadline_notice(case),
        "requested_datetime": _format_time(case.reported_at),
        "updated_datetime": _format_time(case.updated_at),
        "expected_datetime": None if case.due_at is None else _format_time(case.due_at),
        "address": ", ".join(place for place in dict.fromkeys(places) if place) or None,
        "address_id": None if case.grid in {"", UNKNOWN_PLACE} else case.grid,
        "zipcode": None,
        "lat": None if grid is None else grid.latitude_deg,
        "long": None if grid is None else grid.longitude_deg,
        "media_url": None,
    }


def _format_deadline_notice(case: PublishedCase) -> str | None:
    if not case.open or case.due_at is None:
        return None
    due = f"{case.due_at.astimezone(SHANGHAI):%Y-%m-%d %H:%M}"
    return f"办理期限：{due}" if wants_chinese() else f"To be handled by {due}"


def _format_time(at: datetime) -> str:
    return at.astimezone(SHANGHAI).isoformat(timespec="seconds")


def _parse_period(since: datetime | None, until: datetime | None) -> tuple[datetime, datetime]:
    """Return a period of at most 90 days, by default the last 90. Raises: Invalid."""
    if until is None:
        until = system_time() if since is None else since + MAX_PERIOD
    since = until - MAX_PERIOD if since is None else since
    if not timedelta() <= until - since <= MAX_PERIOD:
        raise Invalid("end_date is after start_date, by at most 90 days")
    return since, until


def _parse_time(parameters: Mapping[str, str], name: str) -> datetime | None:
    """Parse a W3C date or time; without a zone it is the district's local time. Raises: Invalid."""
    # Many programs do not escape the plus sign of a time zone.
    text = parameters.get(name, "").strip().replace(" ", "+")
    if not text:
        return None
    try:
        at = datetime.fromisoformat(text)
    except ValueError as error:
        raise Invalid(_AS_IN_W3C) from error
    if at.year not in _YEARS:
        raise Invalid(_AS_IN_W3C)
    return at if at.tzinfo is not None else at.replace(tzinfo=SHANGHAI)


def _parse_codes(parameters: Mapping[str, str], name: str) -> tuple[str, ...]:
    """Parse a parameter that lists codes. Raises: NotFound for a malformed code."""
    parts = (part.strip() for part in parameters.get(name, "").split(","))
    return tuple(check_path_code(part) for part in parts if part)[:MAX_REQUESTS]


def _parse_positive_int(parameters: Mapping[str, str], name: str, default: int) -> int:
    text = parameters.get(name, "").strip()
    return int(text) if text.isascii() and text.isdigit() and len(text) < 7 and int(text) else default  # noqa: PLR2004
