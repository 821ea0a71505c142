"""Turns an Open311 report into a case, as if the hotline had recorded it."""

import re
from collections.abc import Mapping
from contextlib import suppress
from datetime import datetime, timedelta
from hashlib import sha256
from uuid import UUID, uuid5

import msgspec

from chassis.principal import PROGRAM_NAME
from chassis.refusal import Forbidden, Invalid
from chassis.rpc_client import RemoteRefusal
from contracts.intake.commands.cases import ReportCase
from contracts.intake.queries import ListPublishedCases
from contracts.intake.views.cases import Channel
from contracts.limits import MAX_PLACE_LENGTH, MAX_TEXT_LENGTH
from contracts.registry.commands.people import NoteCaller
from contracts.registry.queries.reference import FindGrid
from contracts.registry.views.reference import CategoryView
from contracts.vocabulary import MentionSource, PlaceMention, Point
from gateway.app_services import app_services, principal, send_command, send_query, system_time
from gateway.auth.session_values import PROGRAM, Caller
from gateway.emergencies import find_dangers, split_into_passages
from gateway.http.headers import derived_id
from gateway.http.parsing import is_code

# A repeat of the same report within this time makes no second case.
_SAME_WITHIN = timedelta(hours=1)
# The namespace of command ids. It must never change: see gateway/http/headers.py.
_COMMANDS = UUID("2f0c7a6e-8a53-5c5e-b1a4-6d3b4f1f3110")
_FIELDS = (
    "service_code",
    "lat",
    "long",
    "address_string",
    "address_id",
    "description",
    "media_url",
    "first_name",
    "last_name",
    "phone",
)
_CHINESE = re.compile(r"[\u3400-\u9fff]")

Form = Mapping[str, str]


def authenticate_program(api_key: str) -> Caller:
    """Return the client program that an API key identifies. Raises: Forbidden."""
    found = app_services().sessions.find(api_key)
    if found is None or found.session.kind != PROGRAM:
        raise Forbidden("send the api_key that the district has issued to your program")
    scope = {PROGRAM_NAME: found.session.display_name}
    return msgspec.structs.replace(found, principal=msgspec.structs.replace(found.principal, scope=scope))


def report(sent: Form, category: CategoryView) -> str:
    """Report a case and return its number. A repeat within an hour returns the first case's number.

    Raises: Invalid for a place or text that cannot be used.
    """
    form = _read_fields(sent)
    hour = _get_current_hour()
    if earlier := _find_earlier_number(form, hour):
        return earlier
    command_id = _derive_command_id(form, hour)
    text = _report_text(form, category)
    point = _parse_position(form)
    place = _find_place(form, point)
    if point is not None and place is None:
        raise Invalid("this position is not in the district")
    command = ReportCase(
        command_id=command_id,
        case_id=derived_id(command_id, "case"),
        found_grid=place or msgspec.UNSET,
        mention=_find_mention(form["address_string"], text, within=place),
        text=text,
        # The same for a repeat: a command with other content would be refused.
        occurred_at=hour,
        channel=Channel.HOTLINE,
        category=category.code,
        point=point,
        address=form["address_string"],
    )
    if not form["phone"]:
        return send_command(msgspec.structs.replace(command, anonymous=True)).number
    return send_command(msgspec.structs.replace(command, caller=_register_caller(form, command_id))).number


def report_danger(sent: Form) -> str | None:
    """Report a danger to life from the valid fields of a faulty report, and return the case's number.

    Return None if the report describes no danger.
    """
    form = _read_fields(sent)
    hour = _get_current_hour()
    description, address = (form[name].replace("\0", "") for name in ("description", "address_string"))
    passages = [*split_into_passages(description), *split_into_passages(address)]
    if not (found := find_dangers(passages)):
        return None
    if earlier := _find_earlier_number(form, hour):
        return earlier
    command_id = _derive_command_id(form, hour)
    point = None
    caller = None
    with suppress(Invalid):
        point = _parse_position(form)
    with suppress(RemoteRefusal):
        caller = _register_caller(form, command_id) if form["phone"] else None
    place = _find_place(form, point)
    text = next(each for each in passages if each in found)
    command = ReportCase(
        # Intake may have stored its refusal of the whole report.
        command_id=derived_id(command_id, "danger"),
        case_id=derived_id(command_id, "case"),
        found_grid=place or msgspec.UNSET,
        mention=_find_mention(address[:MAX_PLACE_LENGTH], text, within=place),
        text=text,
        occurred_at=hour,
        channel=Channel.HOTLINE,
        point=point,
        address=address[:MAX_PLACE_LENGTH],
        caller=caller,
        anonymous=caller is None,
    )
    return send_command(command).number


def _read_fields(sent: Form) -> Form:
    return {name: sent.get(name, "").strip() for name in _FIELDS}


def _get_current_hour() -> datetime:
    return system_time().replace(minute=0, second=0, microsecond=0)


def _find_earlier_number(form: Form, hour: datetime) -> str | None:
    """Return the case number that an identical report got in the previous hour."""
    case_id = derived_id(_derive_command_id(form, hour - _SAME_WITHIN), "case")
    return next((each.number for each in send_query(ListPublishedCases(case_ids=(case_id,))).items), None)


def _derive_command_id(form: Form, hour: datetime) -> UUID:
    content = sha256(msgspec.json.encode([form[name] for name in _FIELDS])).hexdigest()
    return uuid5(_COMMANDS, f"{principal().subject}:{hour.isoformat()}:{content}")


def _register_caller(form: Form, command_id: UUID) -> UUID:
    """Record the reporter's contact details, as the hotline does for an unregistered caller."""
    names = [form["first_name"], form["last_name"]]
    if any(_CHINESE.search(name) for name in names):
        name = "".join(reversed(names))
    else:
        name = " ".join(names).strip()
    caller_id = derived_id(command_id, "caller")
    noted = NoteCaller(command_id=caller_id, caller_id=caller_id, phone=form["phone"], name=name or None)
    return send_command(noted).caller


def _report_text(form: Form, category: CategoryView) -> str:
    """Return the report's text, with the URL of its picture, which is never fetched."""
    text = form["description"] or f"Open311: {category.name_zh} {category.name_en}"
    if form["media_url"]:
        text += f"\n图片地址（未经核对） Address of a picture, not checked: {form['media_url']}"
    if len(text) > MAX_TEXT_LENGTH:
        raise Invalid("description and media_url have at most 5,000 characters")
    return text


def _parse_position(form: Form) -> Point | None:
    if not form["lat"] and not form["long"]:
        return None
    try:
        latitude, longitude = float(form["lat"]), float(form["long"])
    except ValueError as error:
        raise Invalid("lat and long are both needed, in degrees") from error
    if not (abs(latitude) <= 90 and abs(longitude) <= 180):  # noqa: PLR2004 - degrees
        raise Invalid("lat and long are both needed, in degrees")
    return Point(longitude_deg=longitude, latitude_deg=latitude)


def _find_place(form: Form, point: Point | None) -> str | None:
    """Return the place that a report states: by `address_id`, else by its position, else by its address."""
    grid = send_query(FindGrid(building=form["address_id"])).grid if is_code(form["address_id"]) else None
    if grid is None and point is not None:
        grid = send_query(FindGrid(points=(point,))).grid
    names = app_services().place_names.get()
    return grid or (names.read_cell(form["address_string"]) if names else None)


def _find_mention(address: str, text: str, *, within: str | None) -> PlaceMention | msgspec.UnsetType:
    """Return a place that the address or the text names inside the place `within`; UNSET if there is none."""
    names = app_services().place_names.get()
    parts = {MentionSource.ADDRESS: address, MentionSource.TEXT: text}
    return (names and names.find_mention(parts, within=within)) or msgspec.UNSET
