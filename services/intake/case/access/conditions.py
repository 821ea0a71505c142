"""The SQL for what `disclosure.py` decides: the cases that a caller sees, and those whose words she reads.

Each public condition is complete by itself. `tests/integration/intake/case/test_policy.py` compares the two.
"""

from collections import defaultdict
from functools import lru_cache
from typing import Any, NamedTuple
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.sql import (
    Condition,
    Expression,
    Query,
    array_of,
    equals,
    equals_any,
    has_key,
    inline,
    is_one_of,
    text_at,
)
from chassis.principal import COMMUNITY_WORK
from contracts.procedures import AUDIENCES, GUIDANCE_CENTRE, PROCEDURES, STAFF, CaseAudience, Procedure
from contracts.vocabulary import Role
from services.intake.case.model.expressions import (
    ACCUSED_ROLE,
    IS_CALL,
    IS_CONFIDENTIAL,
    IS_HIDDEN,
    IS_PRIVATE,
    PROCEDURE,
)
from services.intake.case.model.states import UNRESOLVED
from services.intake.case.model.tables import cases, supporters
from services.visibility import RestrictionColumns, Visibility, is_not_hidden_from

c = cases.c
_IS_RESCUE = sa.and_(
    c.audience.is_not_distinct_from(inline(CaseAudience.HIDDEN)),
    sa.or_(sa.and_(c.danger, c.rescue_id.is_(None)), c.rescue_of.is_not(None)),
)
_ACCUSED_DEPARTMENT = sa.func.coalesce(
    text_at(c.accusation, "department"), text_at(c.privacy, "inherited", "accused_department")
)
_RESTRICTION = RestrictionColumns(
    IS_HIDDEN, _IS_RESCUE, ACCUSED_ROLE, sa.case((~_IS_RESCUE, _ACCUSED_DEPARTMENT))
)
_USUAL_AUDIENCE = sa.case(
    *((inline(name), inline(rules.audience)) for name, rules in PROCEDURES.items()), value=PROCEDURE
)
_AUDIENCE = sa.func.coalesce(c.audience, _USUAL_AUDIENCE)
_IS_SECRET = sa.or_(
    IS_CONFIDENTIAL,
    is_one_of(_AUDIENCE, (name for name, rules in AUDIENCES.items() if Role.CLERK not in rules.reads)),
)
_IS_KEPT_FROM_FAMILY = sa.or_(
    _IS_SECRET, sa.and_(inline(CaseAudience.WINDOW) == _AUDIENCE, inline(Procedure.APPLICATION) != PROCEDURE)
)


class Grant(NamedTuple):
    """One reason why a case may be visible: its `column` has this `value`."""

    column: str
    value: Any


@lru_cache
def is_visible(visibility: Visibility) -> Condition:
    """Return the condition that the caller sees a case."""
    return sa.and_(sa.or_(*_list_reasons(visibility)), _is_not_withheld(visibility))


def split_visible(visibility: Visibility) -> list[Condition]:
    """Return `is_visible` as alternatives for a UNION, each of which can scan an index of its own."""
    is_not_withheld = _is_not_withheld(visibility)
    return [sa.and_(each, is_not_withheld) for each in _list_reasons(visibility)]


def may_read_original(visibility: Visibility) -> Condition:
    """Return the condition that the caller sees a case and reads its original report."""
    # Only the centre and the reporter read the original of a confidential report.
    is_trusted = sa.true() if visibility.confidential else sa.or_(~IS_CONFIDENTIAL, _is_own(visibility))
    return sa.and_(is_visible(visibility), is_trusted, is_in_audience(visibility))


@lru_cache
def is_in_audience(visibility: Visibility) -> Condition:
    """Return the condition that the caller may read the report of a case, as the original or redacted.

    Each case has an audience, which names the staff roles that read it. The caller needs one of those roles
    at the case's place, or must be its reporter. This does not replace `is_visible`.
    """
    staff = replace(visibility, reporter_id=None, department=None)
    # The caller's reach in an audience is what they see in the roles that read it. Audiences with the same
    # reach share one condition.
    audiences_by_reach = defaultdict(list)
    for name, rules in AUDIENCES.items():
        audiences_by_reach[staff.narrow_to(rules.reads)].append(name)
    # The clerk who entered a report may read it even if its audience was narrowed, unless it is hidden.
    is_taken_by_caller = sa.and_(is_taken_by(visibility.reporter_id), ~IS_HIDDEN)
    audience = sa.case((is_taken_by_caller, _USUAL_AUDIENCE), else_=_AUDIENCE)
    within_reach = (
        sa.or_(*_list_reasons(reach)) & is_one_of(audience, names)
        for reach, names in audiences_by_reach.items()
    )
    reads_everywhere = all(reach.district for reach in audiences_by_reach)
    as_staff = sa.true() if reads_everywhere else sa.or_(*within_reach)
    if visibility.department is not None:
        # The caller may be seeing a hidden case only as its rescuer, which gives no right to read it.
        as_staff &= is_not_hidden_from(visibility, _RESTRICTION, is_call=IS_CALL, is_handler=sa.false())
    return sa.or_(_is_own(visibility), as_staff)


def list_grants(visibility: Visibility) -> list[Grant]:
    """Return the column values that make a case visible to the caller, such as each of their grids.

    These are only the reasons for which the search index has a key; `_list_reasons` adds the others.
    """
    grants = (
        Grant("community", visibility.community),
        Grant("reporter_id", visibility.reporter_id),
        Grant("lead", visibility.department),
        *(Grant("grid", code) for code in visibility.grids),
        *(Grant("community", code) for code in visibility.inherited),
    )
    return [each for each in grants if each.value is not None]


def is_supported_by(case_id: Expression, account: UUID) -> Condition:
    """Return the condition that an account supports the case with this id."""
    supported = sa.select(supporters.c.case_id).where(equals(supporters.c.account_id, account))
    return case_id == sa.any_(array_of(supported.correlate(None)))


def is_co_handled_by(department: str) -> Condition:
    """Return the condition that a department co-handles a case. The first part selects a partial index."""
    return sa.and_(c.co_handlers != inline("[]"), has_key(c.co_handlers, sa.literal(department, sa.Text)))


def is_handled_by(visibility: Visibility) -> Condition:
    """Return the condition that the caller's unit leads or co-handles a case, and is not barred from it.

    A hidden case, such as a complaint about staff, bars communities, and bars the centre if it accuses a
    dispatcher. They still handle it if it is a rescue, or if they have it already and must finish it.
    """
    if (department := visibility.department) is None:
        return sa.false()
    is_handler = equals(c.lead, department) | is_co_handled_by(department)
    is_allowed: Condition = sa.true()
    if department in {COMMUNITY_WORK, GUIDANCE_CENTRE}:
        is_barred = sa.true() if department == COMMUNITY_WORK else inline(Role.DISPATCHER) == ACCUSED_ROLE
        is_allowed = sa.or_(is_barred.is_not(sa.true()), _IS_RESCUE, is_one_of(c.state, UNRESOLVED))
    without_staff_roles = visibility.narrow_to(set())
    return is_handler & is_not_hidden_from(
        without_staff_roles, _RESTRICTION, is_call=IS_CALL, is_handler=is_allowed
    )


def is_overseen_by(visibility: Visibility) -> Condition:
    """Return the condition that the caller's street office may read a case because it lies in its area.

    The case must not be private or blame the street, and its place must be confirmed. `Visibility.oversees`
    has the same rule in Python.
    """
    if not visibility.area:
        return sa.false()
    # A danger is moved to the place that its text mentions, and keeps the mention until a person confirms the
    # place. So a mention that equals the grid marks the place as unconfirmed.
    is_place_confirmed = text_at(c.mention, "code").is_distinct_from(c.grid)
    does_not_blame_street = text_at(c.privacy, "blames_street").is_distinct_from(inline("true"))
    is_open_to_street = sa.and_(~IS_PRIVATE, does_not_blame_street)
    return sa.and_(equals_any(c.community, visibility.area), is_open_to_street, is_place_confirmed)


def is_taken_by(account: UUID | None) -> Condition:
    """Return the condition that this account entered the report for somebody else."""
    return equals(text_at(c.privacy, "taken_by"), None if account is None else str(account))


def select_joined_in_secret(visibility: Visibility) -> Query:
    """Select the ids of the cases into which reports that this session may not open were merged."""
    return (
        sa.select(supporters.c.case_id)
        .join(cases, c.case_id == supporters.c.from_case)
        .where(equals(supporters.c.account_id, visibility.reporter_id), _is_kept_from_session(visibility))
        .correlate(None)
    )


def _is_kept_from_session(visibility: Visibility) -> Condition:
    """Return the condition that a case is hidden from its reporter, as somebody else may use the session.

    The session opens a secret case only if it is listed in `secrets` and was reported after `secrets_after`.
    Either may be None, which sets no limit. `Visibility.is_kept_from_session` has the same rule in Python.
    """
    listed, after = visibility.secrets, visibility.secrets_after
    is_secret = _IS_KEPT_FROM_FAMILY if visibility.shares_number else _IS_SECRET
    is_unlisted = sa.false() if listed is None else ~equals_any(c.case_id, listed)
    is_earlier = sa.false() if after is None else c.reported_at <= after
    return sa.and_(is_secret, is_unlisted | is_earlier)


def _list_reasons(visibility: Visibility) -> list[Condition]:
    """Return the conditions of which any one makes a case visible, unless it is withheld."""
    if visibility.district:
        return [sa.true()]
    found = [equals(c[column], value) for column, value in list_grants(visibility)]
    if visibility.reporter_id is not None:
        found.append(is_supported_by(c.case_id, visibility.reporter_id))
    if visibility.reporter_id is not None and Role.RESIDENT in visibility.roles:
        found.append(equals(c.submitter_id, visibility.reporter_id))
    if visibility.department is not None:
        found.append(is_co_handled_by(visibility.department))
    if visibility.area:
        found.append(is_overseen_by(visibility))
    if visibility.calls:
        found.append(IS_CALL)
    return found or [sa.false()]


def _is_own(visibility: Visibility) -> Condition:
    # The index of the table of cases lacks the submitter, who is always a resident.
    columns = (c.reporter_id, c.submitter_id) if Role.RESIDENT in visibility.roles else (c.reporter_id,)
    return sa.or_(*(equals(each, visibility.reporter_id) for each in columns))


def _is_not_withheld(visibility: Visibility) -> Condition:
    """Return the condition that a case is hidden neither by its restriction nor from this session.

    A hidden case is still shown to its handlers, its reporter, and supporters who are not staff. A session
    that somebody else may be using loses secret cases, and also the cases into which those were merged.
    """
    account = visibility.reporter_id
    is_shown = is_not_hidden_from(visibility, _RESTRICTION, is_call=IS_CALL, is_handler=sa.false())
    is_shown |= is_handled_by(visibility)
    if account is not None and visibility.roles.isdisjoint(STAFF):
        is_shown |= is_supported_by(c.case_id, account)
    terms: list[Condition] = [is_shown | _is_own(visibility)]
    if visibility.is_limited:
        terms += [~_is_kept_from_session(visibility), c.case_id.not_in(select_joined_in_secret(visibility))]
    return sa.and_(*terms)
