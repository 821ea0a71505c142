"""Who sees and reads a case stands in Python and in SQL. The two agree for any case and caller."""

from datetime import timedelta
from itertools import combinations_with_replacement
from random import Random
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.context import Context
from chassis.principal import Principal
from contracts.categories import Purpose
from contracts.intake.queries import FindHandledCases
from contracts.intake.views.cases import PageOrder
from contracts.intake.views.danger import DangerStatus
from contracts.procedures import CaseAudience, Procedure
from contracts.vocabulary import MentionSource, PlaceMention, Role
from services.intake.case.access.authority import get_location_visibility
from services.intake.case.access.conditions import is_visible, may_read_original, split_visible
from services.intake.case.access.disclosure import (
    Access,
    find_any_disclosure,
    find_disclosure,
    hide_unreadable,
)
from services.intake.case.lists.filters import Filters
from services.intake.case.lists.listing import Listing
from services.intake.case.lists.reads import filter_cases
from services.intake.case.model.danger import Alarm, Danger
from services.intake.case.model.privacy import Inheritance, Privacy
from services.intake.case.model.states import By, State
from services.intake.case.model.tables import cases
from services.intake.case.model.values import Accusation
from services.intake.case.queries.department_search import find_handled_cases
from services.intake.case.steps.merging import Supporter
from services.intake.case.store.repository import CaseStore, SupporterStore
from services.intake.search.terms import parse_search
from services.visibility import get_visibility
from tests.support.traits import traits_of
from tests.unit.intake.builders import NOW, a_case

ME, OTHER = UUID(int=1), UUID(int=2)
DEPARTMENTS = ("CGJ", "DDC", "COM")


def draw_case(random, number):
    def pick(*choices):
        return random.choice(choices)

    def draw_accused():
        return pick(None, *Role), pick(None, None, *DEPARTMENTS)

    (role, department), (earlier_role, earlier_department) = draw_accused(), draw_accused()
    hidden = Inheritance(
        audience=CaseAudience.HIDDEN, accused_role=earlier_role, accused_department=earlier_department
    )
    danger = Danger(
        is_active=True,
        status=pick(DangerStatus.SUSPECTED, DangerStatus.CONFIRMED),
        alarm=Alarm(since=NOW, public=random.random() < 0.5),
        rescue_id=pick(None, None, OTHER),
    )
    community = pick("c01", "c01", "c02", "c03")
    grid = f"{community}-{pick('g01', 'g02')}"
    found = PlaceMention(code=pick(grid, "c02"), source=MentionSource.TEXT, start=0, end=2)
    traits = replace(traits_of("0202"), procedure=pick(Procedure.REPAIR, *Procedure))
    return a_case(
        case_id=UUID(int=number),
        number=f"140303-20260302-{number:06d}",
        state=pick(State.CLASSIFIED, State.CHECKED),
        community=community,
        grid=grid,
        mention=pick(None, None, found),
        reported_at=NOW + timedelta(days=pick(-1, 1)),
        reported_by=pick(By.RESIDENT, By.HOTLINE, By.CLERK),
        reporter_id=pick(ME, None, *[OTHER] * 6),
        stated_traits=pick(*[traits] * 5, replace(traits, purposes=(Purpose.WATCH_ALARM,))),
        lead=pick(*DEPARTMENTS),
        co_handlers=pick((), (), ("CGJ",)),
        confidential_by=pick(None, None, By.REPORTER),
        accusation=pick(None, None, None, Accusation(role=role, department=department)),
        danger=pick(Danger(), Danger(), danger),
        privacy=Privacy(
            unread=random.random() < 0.3,
            names_post=random.random() < 0.5,
            blames_street=random.random() < 0.2,
            taken_by=pick(None, None, ME),
            inherited=pick(Inheritance(), Inheritance(), Inheritance(audience=CaseAudience.WINDOW), hidden),
        ),
    )


def list_callers(stored):
    scope = {"community": "c01", "inherited": "c03", "grid": "c02-g01", "area": "s01 c02 c03"}
    for roles in combinations_with_replacement(Role, 2):
        for department in DEPARTMENTS[:2] if Role.DEPARTMENT in roles else [None]:
            own = scope | ({"department": department} if department else {})
            yield Principal(subject=str(ME), roles=frozenset(roles), scope=own)
    opened = " ".join(str(each.case_id) for each in stored[::2])
    shared, unconfirmed = {"device_cases": opened}, {"unconfirmed_since": NOW.isoformat()}
    for session in ({"window": opened}, {"window": ""}, shared, unconfirmed, shared | unconfirmed):
        yield Principal(subject=str(ME), roles=frozenset({Role.RESIDENT}), scope=session)


def search(intake, caller):
    filters, places = Filters(sought=parse_search("路灯")), get_location_visibility(caller)
    listing = Listing(
        visibility=get_visibility(caller), places=places, filters=filters, order=PageOrder.NEWEST
    )
    with intake.database.reading() as connection:
        found = set(connection.scalars(filter_cases(sa.select(cases.c.case_id), listing)))
    if caller.department:
        found.update(find_handled_cases(intake.database, caller, FindHandledCases(q="路灯")).case_ids)
    return found


def test_lists_searches_and_pages_agree_on_who_sees_and_who_reads_a_case(intake):
    random = Random(1)
    stored = [draw_case(random, number) for number in range(10, 410)]
    supported = {each.case_id for each in stored[::7]}
    with intake.database.writing(Context.for_system()) as uow:
        for case in stored:
            uow.store(CaseStore).put(case.case_id, case)
        for key in supported:
            uow.store(SupporterStore).put(key, (Supporter(account_id=ME, since=NOW, from_case=key),))

    def select(*alternatives):
        with intake.database.reading() as connection:
            return {
                key
                for each in alternatives
                for key in connection.scalars(sa.select(cases.c.case_id).where(each))
            }

    for caller in list_callers(stored):
        visibility = get_visibility(caller)
        seen = {
            each.case_id
            for each in stored
            if find_any_disclosure(caller, each, supports=each.case_id in supported)
            # A hidden case that her community handles is only in a clerk's list of orders.
            if find_disclosure(caller, each) or not (caller.working_community and each.restriction.is_hidden)
        }
        found = ((each.case_id, find_disclosure(caller, each)) for each in stored)
        read = {key for key, disclosure in found if disclosure and disclosure.access is Access.ORIGINAL}
        assert select(is_visible(visibility)) == select(*split_visible(visibility)) == seen, caller
        assert select(may_read_original(visibility)) == read, caller
        assert seen
        shown = ((each, find_any_disclosure(caller, each)) for each in stored)
        readable = {
            case.case_id for case, how in shown if how and "路灯" in hide_unreadable(case, how).report.text
        }
        assert search(intake, caller) <= readable, caller
