"""Persons and units of property, for the residents' committee and the service centre."""

from collections.abc import Iterable
from typing import Any
from uuid import UUID

import msgspec
from flask import Response

from contracts.registry.commands import facts, people
from contracts.registry.commands.people import NoteCaller
from contracts.registry.commands.sessions import ConfirmPhone, SignOutPerson
from contracts.registry.queries.homes import GetHomeDetails
from contracts.registry.queries.people import (
    FindCaller,
    FindHomes,
    FindPersons,
    GetPerson,
    ListCorrections,
    ListHomes,
    ListPersons,
    ListReveals,
    ListRollChanges,
    ListRollEntries,
    ListUnits,
    PreviewRoll,
    RevealNames,
    RevealPerson,
    RevealPersonFacts,
    RevealRoll,
)
from contracts.registry.queries.sessions import ListPhoneChanges, ListSharedPhones, ListSignOuts
from contracts.registry.views.facts import PersonFacts
from contracts.registry.views.people import (
    CallerFound,
    Homes,
    NamedPersons,
    PersonPage,
    PersonRevealed,
    RollEntryPage,
    RowFault,
)
from contracts.row_faults import describe_row_fault
from contracts.vocabulary import Role
from gateway.app_services import send_query
from gateway.auth.access import only
from gateway.http.errors import wants_chinese
from gateway.http.responses import answer
from gateway.routing.routes import Routes
from gateway.schemas.bodies import HomeSearch, PersonSearch, PersonsToName, PhoneNumber, Reveal, RollToName
from gateway.schemas.fields import Nothing

routes = Routes("people", "People and property units.")

_PERSON = "/people/<uuid:person_id>"
_EDITORS = only(Role.COMMITTEE, Role.CLERK)
# The district only sees masked data.
_READERS = only(Role.COMMITTEE, Role.CLERK, Role.DISPATCHER, Role.INSPECTOR)
_READERS_AND_WORKERS = only(Role.COMMITTEE, Role.CLERK, Role.DISPATCHER, Role.INSPECTOR, Role.GRID_WORKER)
# Members of an election committee are residents.
_ROLL_READERS = only(Role.RESIDENT, Role.COMMITTEE, Role.CLERK, Role.DISPATCHER, Role.INSPECTOR)
_CENTRE = only(Role.DISPATCHER, Role.INSPECTOR)
_SERVICE_CENTRE = only(Role.CLERK)
_FOR_CALLERS = only(Role.HOTLINE, Role.CLERK)
_PAGE = ("not_found", "malformed_cursor")
_HOUSEHOLDS = ("unknown_household", "household_has_head", "key_reused")
_HOUSEHOLD = "c02-g01-s01-d1-h101"

routes.query("/people", ListPersons, _READERS, problems=_PAGE)
routes.query("/units", ListUnits, _READERS, problems=_PAGE)
routes.query("/homes", ListHomes, _READERS, problems=("not_found",))
routes.query("/homes/details", GetHomeDetails, _READERS_AND_WORKERS, public_api=True, problems=("not_found",))
routes.query(_PERSON, GetPerson, _READERS, problems=("not_found",))
routes.query(f"{_PERSON}/reveals", ListReveals, _READERS, problems=("not_found",))
routes.command(
    "/people",
    people.RegisterPerson,
    _EDITORS,
    makes="person",
    status=201,
    location="/people/{person_id}",
    problems=(*_HOUSEHOLDS, "conflict"),
    example={
        "household": _HOUSEHOLD,
        "relation": "head",
        "since": "2012-06-01",
        "name": "王小花",
        "birthday": "1970-01-01",
    },
)
routes.command(
    f"{_PERSON}/residence",
    people.MovePerson,
    _EDITORS,
    problems=(*_HOUSEHOLDS, "not_found", "move_out_of_order"),
    example={"household": _HOUSEHOLD, "relation": "child", "on": "2026-03-02"},
)
routes.command(
    f"{_PERSON}/corrections",
    people.CorrectPerson,
    _EDITORS,
    problems=(*_HOUSEHOLDS, "not_found", "conflict", "move_out_of_order"),
    example={"reason": "与身份证核对，姓名写错", "name": "王晓花", "remove": ["phone"]},
)
routes.query(f"{_PERSON}/corrections", ListCorrections, _READERS, problems=("not_found",))
routes.command(f"{_PERSON}/sign-outs", SignOutPerson, _EDITORS, problems=("not_found", "key_reused"))
routes.query(f"{_PERSON}/sign-outs", ListSignOuts, _READERS, problems=("not_found",))
routes.command(
    f"{_PERSON}/facts",
    facts.CorrectPersonFacts,
    _SERVICE_CENTRE,
    problems=("not_found", "key_reused"),
    example={"lives_alone": True, "tenure": "tenant"},
)
routes.command(
    "/homes/vacancy",
    facts.SetVacancy,
    _SERVICE_CENTRE,
    problems=("not_found", "key_reused"),
    example={"household": _HOUSEHOLD, "is_vacant": True},
)
routes.command(
    "/homes/premises",
    facts.SaveBuildingPremises,
    _SERVICE_CENTRE,
    problems=("not_found", "key_reused"),
    example={"building": "c02-g01-s01", "name": "示例便利店", "use": "shop"},
)
routes.command(
    "/homes/premises/removal",
    facts.RemoveBuildingPremises,
    _SERVICE_CENTRE,
    problems=("not_found", "key_reused"),
    example={"building": "c02-g01-s01", "premises_id": "0d4f6c1e-6a53-5d2b-8a70-3f6b7e0c9a11"},
)
routes.query("/phones/changes", ListPhoneChanges, _READERS, problems=_PAGE)
routes.query("/phones/shared", ListSharedPhones, _CENTRE, problems=("malformed_cursor",))
routes.command(
    "/phones/confirmations",
    ConfirmPhone,
    _CENTRE,
    problems=("not_found", "conflict", "key_reused"),
    example={
        "person_id": "0d4f6c1e-6a53-5d2b-8a70-3f6b7e0c9a11",
        "phone": "12000000000",
        "checked": "at_centre",
    },
)
routes.query("/rolls/preview", PreviewRoll, only(Role.COMMITTEE, Role.CLERK))
routes.query("/rolls/<uuid:roll_id>/changes", ListRollChanges, _ROLL_READERS, problems=("not_found",))
routes.query(
    "/rolls/<uuid:roll_id>/entries",
    ListRollEntries,
    _ROLL_READERS,
    problems=_PAGE,
)


@routes.view(
    "POST",
    "/rolls/<uuid:roll_id>/names",
    only(Role.RESIDENT, Role.COMMITTEE, Role.CLERK),
    body=RollToName,
    answer=RollEntryPage,
    keyed=False,
    problems=_PAGE,
    example={"limit": 100},
)
def reveal_roll(body: dict[str, Any], roll_id: UUID) -> Response:
    """Return a page of your community's roll with full names, to check it or to post it.

    Residents may send this request only as members of the community's election committee. The access is
    logged for each person, once a day.
    """
    return answer(send_query(RevealRoll(roll_id=roll_id, **body)))


@routes.view(
    "POST",
    f"{_PERSON}/reveal",
    _EDITORS,
    body=Reveal,
    answer=PersonRevealed,
    keyed=False,
    problems=("not_found",),
    example={"fields": ["phone"], "reason": "电话回访, 核实漏水情况"},
)
def reveal_person(body: dict[str, Any], person_id: UUID) -> Response:
    """Return unmasked data of a person of your community. The request and its reason are recorded."""
    return answer(
        send_query(RevealPerson(person_id=person_id, fields=body["fields_"], reason=body["reason"]))
    )


@routes.view(
    "POST",
    f"{_PERSON}/facts/reveal",
    _SERVICE_CENTRE,
    body=Nothing,
    answer=PersonFacts,
    keyed=False,
    problems=("not_found",),
)
def reveal_person_facts(body: dict[str, Any], person_id: UUID) -> Response:
    """Return the circumstances, care needs and emergency contact of a person of your community.

    The access is logged.
    """
    return answer(send_query(RevealPersonFacts(person_id=person_id, **body)))


@routes.view(
    "POST",
    "/people/search",
    _EDITORS,
    body=PersonSearch,
    answer=PersonPage,
    keyed=False,
    example={"name": "王小花"},
)
def find_persons(body: dict[str, Any]) -> Response:
    """Find up to fifty persons of your community by name, phone or identity number. Results are masked.

    Send one of the three; a part of the name is enough. Persons who have left or died are included.
    With `address`, such as `11号楼`, only those who live there now are found. A clerk gets full names, and
    each person found is logged once a day.
    """
    return answer(send_query(FindPersons(**body)))


@routes.view(
    "POST",
    "/people/names",
    _EDITORS,
    body=PersonsToName,
    answer=NamedPersons,
    keyed=False,
    example={"person_ids": ["0d4f6c1e-6a53-5d2b-8a70-3f6b7e0c9a11"]},
)
def reveal_names(body: dict[str, Any]) -> Response:
    """Return the names and homes of persons of your community, for a register or a sign-in sheet.

    The access is logged for each person, once a day.
    """
    return answer(send_query(RevealNames(person_ids=tuple(body["person_ids"]))))


@routes.view(
    "POST",
    "/homes/search",
    _EDITORS,
    body=HomeSearch,
    answer=Homes,
    keyed=False,
    example={"address": "1号楼101"},
)
def find_homes(body: dict[str, Any]) -> Response:
    """Find up to fifty homes of your community by address.

    The address's words and whole numbers, in order, are enough: `阳光1-2-101`.
    """
    return answer(send_query(FindHomes(**body)))


@routes.view(
    "POST",
    "/people/callers",
    _FOR_CALLERS,
    body=PhoneNumber,
    answer=CallerFound,
    keyed=False,
    problems=("not_found", "several_persons"),
    example={"phone": "12000000000"},
)
def find_caller(body: dict[str, Any]) -> Response:
    """Find the resident with a phone number, so that a report can be filed in their name."""
    return answer(send_query(FindCaller(**body)))


routes.command(
    "/people/callers/notes",
    NoteCaller,
    only(Role.HOTLINE, Role.CLERK, Role.COMMITTEE, Role.GRID_WORKER),
    makes="caller",
    status=201,
    problems=("key_reused",),
    example={"phone": "12000000000", "name": "王女士"},
)


def explain_faults(faults: Iterable[RowFault]) -> tuple[RowFault, ...]:
    """Return the errors of a file, each with a readable message."""
    chinese = wants_chinese()
    return tuple(
        msgspec.structs.replace(each, text=describe_row_fault(each.column, each.code, chinese=chinese))
        for each in faults
    )
