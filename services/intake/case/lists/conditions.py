"""The SQL conditions for the filters and the cursor of a case list."""

from collections.abc import Iterator
from typing import Any
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import ARRAY

from chassis.data.sql import (
    Condition,
    Expression,
    array_of,
    equals,
    equals_any,
    has_key,
    inline,
    is_one_of,
    json_at,
    text_at,
)
from chassis.principal import COMMUNITY_WORK
from contracts.categories import Purpose
from contracts.intake.views.cases import PageOrder
from contracts.procedures import STAFF, CaseAudience, Procedure
from contracts.vocabulary import Role
from services.intake.case.access.conditions import is_handled_by, is_in_audience, is_overseen_by, is_taken_by
from services.intake.case.lifecycle import guards
from services.intake.case.lists.filters import Filters
from services.intake.case.lists.listing import Listing
from services.intake.case.model.expressions import (
    ACCUSED_ROLE,
    AWAITS_WINDOW,
    DANGER_RANK,
    IS_CONFIDENTIAL,
    IS_OPEN,
    IS_PRIVATE,
    IS_RELAYED,
    NEXT_DUE_AT,
    PROCEDURE,
    serves,
)
from services.intake.case.model.states import STILL_OPEN, UNRESOLVED, By, State
from services.intake.case.model.tables import cases, waits
from services.intake.reference.repository import places
from services.intake.search.terms import SET_ASIDE

c = cases.c
_NEVER = inline("infinity")
# The sort key of a list by due time. It needs the join by `IS_CURRENT_WAIT`.
BY_DUE = (DANGER_RANK, sa.func.coalesce(NEXT_DUE_AT, _NEVER), c.reported_at, c.case_id)
# The same of the last case before a page; `Cursor.params` has the values.
CURSOR_KEY = (
    sa.bindparam("last_rank", type_=sa.Integer),
    sa.func.coalesce(sa.bindparam("last_due_at", type_=c.due_at.type), _NEVER),
    sa.bindparam("last_reported_at", type_=c.reported_at.type),
    sa.bindparam("last_id", type_=c.case_id.type),
)

# The same as the guard of the archivist's step in the life-cycle table.
_IS_ARCHIVABLE = sa.or_(
    sa.and_(equals_any(c.closure, sorted(guards.NOTHING_TO_ADD)), c.incident_id.is_distinct_from(c.case_id)),
    c.closed_at <= sa.func.cell_now() - sa.literal(guards.REOPENING_PERIOD, sa.Interval),
)
# The same as `Case.is_personal_danger`, or a public danger that has inherited a narrower audience.
_IS_PRIVATE_DANGER = sa.and_(
    c.audience.is_not(None), sa.or_(c.danger, serves(Purpose.RESCUE, Purpose.VIOLENCE))
)
# A community that leads a private danger needs a redacted version too, and held words need a decision.
_NEEDS_REDACTION = sa.or_(
    sa.and_(
        sa.or_(IS_CONFIDENTIAL, sa.and_(_IS_PRIVATE_DANGER, c.lead == inline(COMMUNITY_WORK))),
        c.redaction.is_(None),
        c.lead.is_not(None),
        IS_OPEN,
    ),
    sa.and_(
        has_key(json_at(c.privacy, "held"), inline("name_post")),
        c.state != inline(State.REPORTED),
        ~IS_CONFIDENTIAL,
    ),
)
# The same as `Case.unheard`.
_IS_UNHEARD = sa.and_(
    IS_OPEN,
    c.rescue_of.is_(None),
    c.documents.bool_op("@>")(inline('[{"kind": "sound", "stage": "report"}]')),
    sa.or_(
        c.documents.bool_op("@>")(inline('[{"unheard": true}]')),
        sa.not_(sa.func.jsonb_path_exists(c.additions, inline(f'$[*] ? (@.role != "{By.REPORTER}")'))),
    ),
)
_IS_LIVE_DANGER = sa.and_(
    IS_OPEN,
    c.danger,
    c.danger_status.is_distinct_from(inline("suspected")),
    c.rescue_id.is_(None),
    is_one_of(c.state, UNRESOLVED),
)
_HAS_OPEN_TIME_CLAIM = sa.and_(json_at(c.time_claim, "accepted") == inline("null"), c.archived_at.is_(None))
_IS_FOR_CENTRE = is_one_of(c.audience, (CaseAudience.CENTRE, CaseAudience.HIDDEN)).is_(sa.true())
# Nothing suggests that such a report is private; it only waits for the centre to read it.
_IS_ONLY_UNREAD = sa.and_(
    json_at(c.privacy, "unread") == inline("true"),
    json_at(c.privacy, "names_post").is_distinct_from(inline("true")),
    text_at(c.privacy, "inherited", "audience").is_(None),
    c.category.is_(None),
    ~c.danger,
)
MAY_BE_FOUND_BY_NAME = sa.or_(
    ~IS_PRIVATE,
    sa.and_(~IS_CONFIDENTIAL, c.audience.is_(None), inline(Procedure.APPLICATION) == PROCEDURE),
    sa.and_(~IS_CONFIDENTIAL, _IS_ONLY_UNREAD),
)
# Notes belong to a higher layer, so only the columns that are needed here are named.
_NOTES = sa.table("case_note", sa.column("case_id"), sa.column("to", sa.Uuid), sa.column("at"))
_NOTE, _LATER_NOTE = _NOTES.alias("note"), _NOTES.alias("later")
# A list may join `case_wait` itself.
_OWN_WAIT = waits.alias("due")
_FILTERED_COLUMNS = ("state", "community", "grid", "category", "lead")


def passes_filters(listing: Listing) -> Condition:
    """Return the condition that a case passes the filters, whoever may see it."""
    return sa.and_(
        sa.true(),
        *_list_value_conditions(listing.filters),
        *_list_progress_conditions(listing),
        *_list_desk_conditions(listing),
        *_list_confidentiality_conditions(listing),
        *_list_search_conditions(listing),
    )


def collect_column_filters(filters: Filters) -> dict[str, Any]:
    """Return the filters that are set and compare one column with a value, keyed by the column."""
    return {name: value for name in _FILTERED_COLUMNS if (value := getattr(filters, name)) is not None}


def _list_value_conditions(filters: Filters) -> Iterator[Condition]:
    """Yield the conditions on single columns, the report time and the place."""
    yield from (equals(c[name], value) for name, value in collect_column_filters(filters).items())
    if filters.categories:
        yield equals_any(c.category, filters.categories)
    if filters.since is not None:
        yield c.reported_at >= filters.since
    if filters.until is not None:
        yield c.reported_at < filters.until
    if filters.ever_in is not None:
        place = sa.literal(filters.ever_in, sa.Text)
        yield sa.or_(place.in_([c.community, c.grid]), has_key(c.former_places, place))
    if filters.street is not None:
        street = places.alias("street")
        is_named = sa.literal(filters.street, sa.Text).in_([street.c.code, street.c.street_name])
        within = (
            sa.select(places.c.code)
            .join(street, street.c.code.in_([places.c.code, places.c.parent]))
            .where(street.c.tier == "street", is_named)
        )
        yield c.community == sa.any_(array_of(within))


def _list_progress_conditions(listing: Listing) -> Iterator[Condition]:
    """Yield the conditions on whether a case is open, closed or archived."""
    filters = listing.filters
    if filters.state is not None:
        yield _build_index_hint(filters.state)
    # Cases that were handed over, or that have held words, are few, and they wait in any state.
    in_any_state = filters.handed_to is not None or filters.to_redact
    if filters.unfinished or (listing.order is PageOrder.DUE and not in_any_state):
        yield IS_OPEN
    if filters.archivable:
        yield from (c.state == inline(State.CLOSED), _build_index_hint(State.CLOSED), _IS_ARCHIVABLE)


def _build_index_hint(state: State) -> Condition:
    """Return a redundant condition that lets PostgreSQL use the partial index for a state."""
    if state in STILL_OPEN:
        return IS_OPEN
    if state in SET_ASIDE:
        return c.aside_at.is_not(None)
    is_archived = c.archived_at.is_not(None)
    return sa.and_(c.closed_at.is_not(None), ~is_archived if state is State.CLOSED else is_archived)


def _list_desk_conditions(listing: Listing) -> Iterator[Condition]:
    """Yield the conditions of the filters that select the work of a desk."""
    filters, visibility = listing.filters, listing.visibility
    if filters.handed_to is not None:
        yield _is_handed_to(filters.handed_to)
    if filters.follow_up is not None:
        yield _awaits_follow_up(filters.follow_up, listing.seen.roles)
    if filters.at_window is not None:
        yield AWAITS_WINDOW if filters.at_window else ~AWAITS_WINDOW
    if filters.to_redact:
        yield _NEEDS_REDACTION
    if filters.time_claimed:
        yield _HAS_OPEN_TIME_CLAIM
    if filters.unheard:
        yield _IS_UNHEARD if visibility.confidential else sa.false()
    if filters.live_danger:
        yield _IS_LIVE_DANGER
    if filters.callers:
        yield from (IS_RELAYED, equals_any(c.reporter_id, filters.callers))
        if not visibility.calls:
            yield sa.or_(~_IS_FOR_CENTRE, is_taken_by(listing.seen.reporter_id))


def _is_handed_to(account: UUID) -> Condition:
    """Return the condition that a case was last handed over to an account, and is still current."""
    note, later = _NOTE.c, _LATER_NOTE.c
    is_handed_on = sa.exists().where(later.case_id == note.case_id, later.to.is_not(None), later.at > note.at)
    handed = sa.select(note.case_id).where(note.to == account, ~is_handed_on)
    return sa.and_(c.case_id == sa.any_(array_of(handed)), c.archived_at.is_(None), c.aside_at.is_(None))


def _awaits_follow_up(account: UUID, roles: frozenset[str]) -> Condition:
    """Return the condition that an account may check a case or make its return visit; see `Case.role_of`."""
    wait = _OWN_WAIT.c
    own_roles = sa.literal(sorted(roles), ARRAY(sa.Text))
    waits_for_role = sa.exists().where(
        wait.case_id == c.case_id,
        sa.or_(
            is_one_of(wait.state, (State.ANSWERED, State.CHECKED)), wait.waits_for == inline(By.INSPECTOR)
        ),
        sa.or_(wait.waits_for == sa.any_(own_roles), wait.also_for.bool_op("?|")(own_roles)),
    )
    # An inspector watches an open question in place of the dispatchers whom the case accuses.
    watches_question = (
        sa.and_(c.state == inline(State.AWAITING_REPORTER), inline(Role.DISPATCHER) == ACCUSED_ROLE)
        if Role.INSPECTOR in roles
        else sa.false()
    )
    has_worked_on_it = has_key(json_at(c.interests, "workers"), sa.literal(str(account), sa.Text))
    would_ask_self = sa.and_(c.state == inline(State.CHECKED), equals(c.reporter_id, account))
    return sa.and_(
        IS_OPEN,
        sa.or_(waits_for_role.correlate(cases), watches_question),
        has_worked_on_it.is_not(sa.true()),
        would_ask_self.is_not(sa.true()),
    )


def _list_confidentiality_conditions(listing: Listing) -> Iterator[Condition]:
    """Yield the conditions of the filters that select, or leave out, private matters."""
    filters = listing.filters
    if filters.confidential is not None:
        yield IS_CONFIDENTIAL if filters.confidential else ~IS_CONFIDENTIAL
    if filters.without_private:
        yield sa.or_(MAY_BE_FOUND_BY_NAME, _has_sought_number(listing))


def _has_sought_number(listing: Listing) -> Condition:
    """Return the condition that a search is for a case's number or for its last digits."""
    if listing.filters.sought is None:
        return sa.false()
    return sa.func.lower(c.number, type_=sa.Text).like(listing.bind("end_of_number"))


def _list_search_conditions(listing: Listing) -> Iterator[Condition]:
    """Yield the conditions that keep a search from matching text that the caller may not read.

    A case whose text is closed to the caller can still be found by its case number.
    """
    visibility, sought = listing.visibility, listing.filters.sought
    if sought is None:
        return
    if visibility.department == COMMUNITY_WORK:
        # A community gets only a redacted version of a private danger, or of a report held at the centre.
        is_held = sa.and_(c.lead == inline(COMMUNITY_WORK), json_at(c.privacy, "unread") == inline("true"))
        yield sa.or_(_IS_PRIVATE_DANGER, is_held).is_not(sa.true())
    if visibility.department or not visibility.roles.isdisjoint(STAFF):
        has_number = sa.and_(
            *(contains(c.number, listing.bind(f"word_{index}")) for index in range(len(sought.words)))
        )
        # The centre searches the originals of confidential reports. Handling a case gives no right to those:
        # its rescuer may be the dispatcher whom it accuses.
        is_handled = is_handled_by(visibility) & (~IS_CONFIDENTIAL if visibility.confidential else sa.true())
        yield sa.or_(is_in_audience(visibility), is_handled, is_overseen_by(visibility), has_number)


def contains(text: Expression, word: Expression | str) -> Condition:
    """Return the condition that a text contains a word."""
    return sa.func.strpos(text, word) > inline(0)


def follows_cursor(table: sa.Table, order: PageOrder) -> Condition:
    """Return the condition that a row of the cases or of their search index comes after the cursor."""
    if order is PageOrder.DUE:
        return sa.tuple_(*BY_DUE) > sa.tuple_(*CURSOR_KEY)
    key, last = sa.tuple_(table.c.reported_at, table.c.case_id), sa.tuple_(*CURSOR_KEY[2:])
    return key > last if order is PageOrder.OLDEST else key < last
