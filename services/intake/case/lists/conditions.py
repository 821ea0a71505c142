"""SQL conditions and parameters for case lists; `c` is the case and `w` its search index row."""

from collections.abc import Iterator
from datetime import datetime
from typing import Any, NamedTuple

import msgspec

from chassis.masking import INDEXED_NUMBER
from chassis.principal import COMMUNITY_WORK
from contracts.intake.views.cases import PageOrder
from contracts.procedures import (
    APPLICATIONS,
    AUDIENCES,
    PETITIONS,
    PROCEDURES,
    STAFF,
    CaseAudience,
    Procedure,
)
from contracts.vocabulary import EMERGENCY, VIOLENCE, WRONGDOING, Kind, Role, Urgency
from services.danger_order import rank_at_cursor, rank_sql
from services.intake.case import guards
from services.intake.case.authority import Visibility, own_cases_only
from services.intake.case.lists.filters import Cursor, Filters
from services.intake.case.search.tags import tag
from services.intake.case.search.terms import (
    CONFIDENTIAL,
    SET_ASIDE,
    SearchTerms,
    may_be_case_number,
    place_key,
)
from services.intake.case.states import STILL_OPEN, UNRESOLVED, By, State

# `alarm` and `danger` have no table's name, because a store's statements give `cases` none.
DANGER_RANK = rank_sql(
    danger="danger", possible="alarm -> 'possible' = 'true'", denied="alarm -> 'denied' = 'true'"
)
# What is due first, as `waiting.due_of` says it; `wait` is the limit of the case's present state.
BY_DUE = f"""(
    {DANGER_RANK},
    coalesce(wait.due_at, CASE WHEN c.state = ANY(%(due_by_department)s) THEN c.due_at END, 'infinity'),
    c.reported_at, c.case_id
)"""
_BEHIND_DUE = """(
    %(behind_rank)s, coalesce(%(behind_due)s::timestamptz, 'infinity'),
    %(behind_at)s, %(behind_id)s
)"""
_UNFINISHED = "c.closed_at IS NULL AND c.aside_at IS NULL"
# What the life cycle's table asks of a case that the archivist archives.
_ARCHIVABLE = "(c.closure = ANY(%(settled)s) OR c.closed_at <= cell_now() - %(resting)s)"
# The latest colleague to whom a case was handed over has it, until it is archived or set aside.
_HANDED = """c.case_id = ANY(ARRAY(
    SELECT n.case_id FROM case_note AS n WHERE n."to" = %(handed_to)s AND NOT EXISTS (
        SELECT FROM case_note AS later
        WHERE later.case_id = n.case_id AND later."to" IS NOT NULL AND later.at > n.at
    )
)) AND c.archived_at IS NULL AND c.aside_at IS NULL"""
_EVER_IN = "(%(ever_in)s IN (c.community, c.grid) OR c.former_places ? %(ever_in)s)"
_OF_STREET = "c.community = ANY(ARRAY(SELECT code FROM places WHERE street = %(street)s))"
# As `Case.procedure` says it.
IS_COMPLAINT = f"(c.accusation IS NOT NULL OR c.category IS NOT DISTINCT FROM '{WRONGDOING}')"
PROCEDURE = f"""CASE
    WHEN {IS_COMPLAINT} THEN '{Procedure.COMPLAINT}'
    WHEN c.category IN {APPLICATIONS} THEN '{Procedure.APPLICATION}'
    WHEN c.kind = '{Kind.DISPUTE}' OR c.urgency = '{Urgency.MEDIATION}' THEN '{Procedure.DISPUTE}'
    WHEN c.urgency = '{Urgency.PETITION}' OR starts_with(c.category, '{PETITIONS}')
        THEN '{Procedure.PETITION}'
    ELSE '{Procedure.REPAIR}'
END"""
# As `Case.confidential` says it.
IS_CONFIDENTIAL = f"(c.confidential_by IS NOT NULL OR {IS_COMPLAINT})"
# As `Restriction.is_hidden` and `Case.restriction` say it.
IS_HIDDEN = f"({IS_COMPLAINT} OR c.audience IS NOT DISTINCT FROM '{CaseAudience.HIDDEN}')"
ACCUSED_ROLE = "coalesce(c.accusation ->> 'role', c.privacy #>> '{inherited,accused_role}')"
# As `Case.is_personal_danger` says it, or a public danger that has inherited a narrower audience.
_IS_PRIVATE_DANGER = f"(c.audience IS NOT NULL AND (c.danger OR c.category IN {(EMERGENCY, VIOLENCE)}))"
# A community that leads such a danger needs a version too, and held words need a decision.
_TO_REDACT = f"""((
    ({IS_CONFIDENTIAL} OR ({_IS_PRIVATE_DANGER} AND c.lead = '{COMMUNITY_WORK}'))
    AND c.redaction IS NULL AND c.lead IS NOT NULL AND {_UNFINISHED}
) OR (c.privacy -> 'held' ? 'name_post' AND c.state <> '{State.REPORTED}' AND NOT {IS_CONFIDENTIAL}))"""
# As `Case.unheard` says it.
_UNHEARD = f"""{_UNFINISHED} AND c.rescue_of IS NULL
    AND c.documents @> '[{{"kind": "sound", "stage": "report"}}]'
    AND NOT jsonb_path_exists(c.additions, '$[*] ? (@.role != "{By.REPORTER}")')"""
_LIVE_DANGER = f"""{_UNFINISHED} AND c.danger AND c.danger_status IS DISTINCT FROM 'suspected'
    AND c.rescue_id IS NULL AND c.state IN ({", ".join(f"'{each}'" for each in UNRESOLVED)})"""
# What the caller may read of a text or an address, as in `disclosure.py`: a match would give the rest away.
_READABLE = """CASE
    WHEN w.keys && %(own_tags)s THEN w.{column}
    WHEN NOT ({as_staff} OR {as_department}) THEN ''
    WHEN w.keys && %(confidential_tags)s THEN {redacted}
    WHEN {as_staff} THEN w.{column}
    ELSE regexp_replace(w.{column}, %(indexed_number)s, ' ', 'g')
END"""
# As `Case.role_of` says it.
_FOLLOW_UP = f"""{_UNFINISHED} AND EXISTS (
    SELECT FROM case_wait AS due WHERE due.case_id = c.case_id
    AND (due.state IN ('answered', 'checked') OR due.waits_for = '{By.INSPECTOR}')
    AND (due.waits_for = ANY(%(own_roles)s) OR due.also_for ?| %(own_roles)s)
) AND (c.interests -> 'workers' ? %(follow_up)s::uuid::text) IS NOT TRUE
AND (c.state = 'checked' AND c.reporter_id = %(follow_up)s) IS NOT TRUE"""
_IS_CALL = f"c.reported_by = '{By.HOTLINE}'"
_TAKEN_DOWN = "c.privacy ->> 'taken_by' = %(own_account)s::uuid::text"
_IS_RELAYED = f"c.reported_by IN ('{By.HOTLINE}', '{By.CLERK}')"
# The search index has no key for calls.
_OF_CALL = f"EXISTS (SELECT FROM cases AS c WHERE c.case_id = w.case_id AND {_IS_CALL})"
_FILTERED = ("state", "community", "grid", "category", "lead")
_PERIOD = {"since": ">=", "until": "<"}
_TAGGED = ("community", "grid", "category", "lead")
# The column, and the key, that says whose a case is, by its name in `Visibility`.
_WHOSE = {"community": "community", "reporter_id": "reporter_id", "department": "lead"}
_SUPPORTED = "ARRAY(SELECT case_id FROM case_supporter WHERE account_id = %(visibility_reporter_id)s)"
# As `disclosure.is_kept_from_session` says it.
_NOT_FOR_CLERKS = ", ".join(
    f"'{name}'" for name, rules in PROCEDURES.items() if Role.CLERK not in rules.reads
)
_AT_CENTRE = f"(c.audience IN ('{CaseAudience.CENTRE}', '{CaseAudience.HIDDEN}')) IS TRUE"
_IS_SECRET = f"({IS_CONFIDENTIAL} OR {PROCEDURE} IN ({_NOT_FOR_CLERKS}) OR {_AT_CENTRE})"
_IS_EARLIER_SECRET = f"({_IS_SECRET} AND c.reported_at <= %(unconfirmed_since)s)"
# The cases that an account follows because an earlier confidential report was merged into them.
JOINED_IN_SECRET = f"""
SELECT s.case_id FROM case_supporter AS s JOIN cases AS c ON c.case_id = s.from_case
WHERE s.account_id = %(own)s AND {_IS_EARLIER_SECRET}
"""  # noqa: S608 - our own words


class _VisibilityRule(NamedTuple):
    """One reason why a case is visible: the SQL parameter's name, the column and its value."""

    name: str
    column: str
    value: Any


class Listing(msgspec.Struct, frozen=True, kw_only=True):
    """The specification of a case list: its visibility, filters and sort order.

    `places` is a second visibility, which selects the cases whose address the caller may search.
    """

    visibility: Visibility
    places: Visibility
    filters: Filters
    order: PageOrder

    @property
    def seen(self) -> Visibility:
        """The visibility to apply; the `mine` filter narrows it to the caller's own cases."""
        return own_cases_only(self.visibility) if self.filters.mine else self.visibility

    @property
    def narrow(self) -> bool:
        """Whether the list covers only a grid or a reporter, so that even common words match few cases."""
        seen = self.seen
        wide = seen.district or seen.calls or seen.community is not None or seen.department is not None
        return self.filters.grid is not None or not wide

    @property
    def short(self) -> bool:
        """Whether the list has only open or recently closed cases, and so contains few old cases."""
        state = self.filters.state
        return self.filters.unfinished or state in STILL_OPEN or state is State.CLOSED

    @property
    def sought(self) -> SearchTerms:
        """The search terms; use this only if the list is a search."""
        assert self.filters.sought is not None, "only a search looks for words"
        return self.filters.sought


def visibility_conditions(listing: Listing) -> list[str]:
    """Return SQL conditions, any one of which makes a case visible."""
    visibility = listing.seen
    relations = _visibility_sql(visibility, "visibility")
    if not visibility.district and visibility.reporter_id is not None:
        relations.append(f"c.case_id = ANY({_SUPPORTED})")
    if not visibility.district and visibility.calls:
        relations.append(_IS_CALL)
    return relations


def filter_condition(listing: Listing, behind: Cursor | None) -> str:
    """Return the SQL condition for the list's filters and cursor."""
    terms = [f"c.{name} = %(filter_{name})s" for name in _active_filters(listing.filters)]
    terms += [
        f"c.reported_at {_PERIOD[name]} %(filter_{name})s" for name in _period_parameters(listing.filters)
    ]
    if (state := listing.filters.state) is not None:
        terms.append(_index_hint(state))
    # What was handed over is never much, and its new owner has it until it is archived.
    # Held words, too, wait in any state.
    in_any_state = listing.filters.handed_to is not None or listing.filters.to_redact
    if listing.filters.unfinished or (listing.order is PageOrder.DUE and not in_any_state):
        terms.append(_UNFINISHED)
    if listing.filters.archivable:
        terms += ["c.state = 'closed'", _index_hint(State.CLOSED), _ARCHIVABLE]
    by_value = {
        _HANDED: listing.filters.handed_to,
        _FOLLOW_UP: listing.filters.follow_up,
        _EVER_IN: listing.filters.ever_in,
        _OF_STREET: listing.filters.street,
    }
    terms += [term for term, value in by_value.items() if value is not None]
    terms += _confidentiality_conditions(listing.filters)
    terms += _procedure_conditions(listing)
    if listing.filters.to_redact:
        terms.append(_TO_REDACT)
    if listing.filters.time_claimed:
        terms.append("c.time_claim -> 'accepted' = 'null' AND c.archived_at IS NULL")
    if listing.filters.unheard:
        terms.append(_UNHEARD if listing.visibility.confidential else "false")
    if listing.filters.live_danger:
        terms.append(_LIVE_DANGER)
    if listing.filters.callers:
        is_known = "true" if listing.visibility.calls else f"(NOT {_AT_CENTRE} OR {_TAKEN_DOWN})"
        terms += [_IS_RELAYED, "c.reporter_id = ANY(%(callers)s)", is_known]
    if behind is not None:
        terms.append(after_cursor("c", listing))
    return " AND ".join(terms) or "true"


def unless_kept_from(roles: frozenset[str]) -> str:
    """Return the SQL condition that a case is not hidden from staff with these roles."""
    sees = roles & AUDIENCES[CaseAudience.HIDDEN].sees
    among = "true" if sees - {Role.HOTLINE} else _IS_CALL if sees else "false"
    held = ", ".join(f"'{each}'" for each in Role if each in roles) or "NULL"
    return f"(NOT {IS_HIDDEN} OR ({among} AND ({ACCUSED_ROLE} IN ({held})) IS NOT TRUE))"


def is_read_by(roles: frozenset[str]) -> str:
    """Return the SQL condition that staff with these roles are in a case's audience."""
    read = [f"'{name}'" for name, rules in PROCEDURES.items() if rules.reads & roles]
    if len(read) in {0, len(PROCEDURES)}:
        return "true" if read else "false"
    among = ", ".join(f"'{name}'" for name, rules in AUDIENCES.items() if rules.reads & roles)
    return f"({PROCEDURE} IN ({', '.join(read)}) AND (c.audience IS NULL OR c.audience IN ({among})))"


def _procedure_conditions(listing: Listing) -> Iterator[str]:
    """Keep complaints from the accused, and out of a search the cases whose words the caller may not read."""
    roles, department, sought = (
        listing.visibility.roles,
        listing.visibility.department,
        listing.filters.sought,
    )
    own = "c.reporter_id = %(own_account)s::uuid"
    if department is not None:
        yield "(c.accusation ->> 'department' = %(own_department)s) IS NOT TRUE"
        own += f" OR (NOT {IS_COMPLAINT} AND c.lead = %(own_department)s)"
    if department == COMMUNITY_WORK and sought is not None:
        yield f"{_IS_PRIVATE_DANGER} IS NOT TRUE"
    if roles.isdisjoint(STAFF):
        return
    yield f"({unless_kept_from(roles)} OR {own})"
    if sought is not None:
        by_number = " AND ".join(f"strpos(c.number, %(word_{at})s) > 0" for at in range(len(sought.words)))
        yield f"({is_read_by(roles)} OR {own} OR {_TAKEN_DOWN} OR ({by_number}))"


def _confidentiality_conditions(filters: Filters) -> Iterator[str]:
    if filters.confidential is not None:
        yield IS_CONFIDENTIAL if filters.confidential else f"NOT {IS_CONFIDENTIAL}"
    if filters.window_reports is not None:
        yield f"(NOT {_IS_SECRET} OR c.case_id = ANY(%(window_reports)s::uuid[]))"
    if filters.unconfirmed_since is not None:
        yield f"NOT {_IS_EARLIER_SECRET} AND c.case_id NOT IN ({JOINED_IN_SECRET})"


def after_cursor(table: str, listing: Listing) -> str:
    """Return the SQL condition that a row of `table` comes after the cursor."""
    if listing.order is PageOrder.DUE:
        return f"{BY_DUE} > {_BEHIND_DUE}"
    further = ">" if listing.order is PageOrder.OLDEST else "<"
    return f"({table}.reported_at, {table}.case_id) {further} (%(behind_at)s, %(behind_id)s)"


def words_condition(listing: Listing) -> str:
    """Return the SQL condition that each search word occurs in the text, number or visible address."""
    text, address = searchable_columns(listing)
    terms = []
    for number, word in enumerate(listing.sought.words):
        where = [f"strpos({text}, %(word_{number})s) > 0"]
        if may_be_case_number(word):
            where.append(f"strpos(w.number, %(word_{number})s) > 0")
        where.append(f"strpos({address}, %(word_{number})s) > 0")
        terms.append(f"({' OR '.join(where)})")
    return " AND ".join(terms)


def searchable_columns(listing: Listing) -> tuple[str, str]:
    """Return the SQL expressions for as much of a case's text and address as the caller may search."""
    address = _readable_column(listing.visibility, "address", redacted="''")
    return (
        _readable_column(listing.visibility, "text", redacted="w.redacted"),
        f"CASE WHEN {_among(listing.places, 'places')} THEN {address} ELSE '' END",
    )


def beside_case(sql: str) -> str:
    """Return a cheaper form of an expression on an index row, for a statement that has joined its case."""
    return sql.replace(_OF_CALL, _IS_CALL)


def _among(visibility: Visibility, tags: str) -> str:
    """Return the SQL condition that a visibility covers an index row; `tags` names its parameter."""
    if visibility.district:
        return "true"
    return f"(w.keys && %({tags})s OR {_OF_CALL})" if visibility.calls else f"w.keys && %({tags})s"


def _readable_column(visibility: Visibility, column: str, *, redacted: str) -> str:
    """Return the SQL expression for a search index column as the caller may read it."""
    if visibility.confidential:
        return f"w.{column}"
    # A department's own search has its cases alone, also those that it co-handles.
    handles_all = visibility.department is not None and visibility.reporter_id is None
    return _READABLE.format(
        column=column,
        redacted=redacted,
        as_staff=_among(visibility, "staff_tags"),
        as_department="true" if handles_all else "w.keys && %(department_tags)s",
    )


def _readable_parameters(visibility: Visibility) -> dict[str, Any]:
    """Return the SQL parameters that `_readable_column` needs."""

    def tags(*columns: str) -> list[str]:
        return [
            tag(each.column, each.value) for each in _visibility_rules(visibility) if each.column in columns
        ]

    return {
        "own_tags": tags("reporter_id"),
        "staff_tags": tags("community", "grid"),
        "department_tags": tags("lead"),
        "confidential_tags": [CONFIDENTIAL, tag("category", WRONGDOING)],
        "indexed_number": INDEXED_NUMBER,
    }


def keys_condition(listing: Listing, *, within: bool) -> str:
    """Return the SQL condition on the index keys of a case's text or visible address.

    If `within` is set, the condition also restricts the search to one time range of the list.
    """
    always = [
        *(["w.keys && %(stretch)s"] if within else []),
        *(["w.keys @> %(tags)s"] if _filter_tags(listing.filters) else []),
    ]
    in_text = [*always, "w.keys @> %(keys)s"]
    in_address = [*always, *(f"w.keys && %(key_{number})s" for number in range(len(listing.sought.keys)))]
    if not listing.places.district:
        in_address.append(_among(listing.places, "places"))
    alternatives = [in_address, *([*in_text, *whose] for whose in _text_only_conditions(listing))]
    return " OR ".join(f"({' AND '.join(alternative)})" for alternative in alternatives)


def visible_keys_condition(listing: Listing) -> str:
    """Return an SQL condition on index rows that every visible case meets, to discard others early."""
    seen = listing.seen
    # The index has no key for calls or co-handlers.
    if seen.district or seen.calls or seen.department is not None:
        return "true"
    supported = "" if seen.reporter_id is None else f" OR w.case_id = ANY({_SUPPORTED})"
    return f"(w.keys && %(visibility)s{supported})"


def cursor_parameters(behind: Cursor | None) -> dict[str, Any]:
    """Return the SQL parameters of a cursor."""
    if behind is None:
        return {}
    return {
        "behind_at": behind.reported_at,
        "behind_id": behind.case_id,
        "behind_rank": rank_at_cursor(behind.rank, danger=behind.danger),
        "behind_due": behind.due_at,
    }


def _text_only_conditions(listing: Listing) -> Iterator[list[str]]:
    """Yield conditions for the cases whose text the caller may search, but not their address."""
    if listing.seen.district:
        if not listing.places.district:
            yield []
        return
    if listing.seen.reporter_id is not None:
        yield [f"w.case_id = ANY({_SUPPORTED})"]
    if not set(_visibility_tags(listing.seen)) <= set(_visibility_tags(listing.places)):
        yield ["w.keys && %(visibility)s"]


def sql_parameters(listing: Listing) -> dict[str, Any]:
    """Return all SQL parameters of a list, except those of the cursor."""
    filters, visibility = listing.filters, listing.seen
    parameters: dict[str, Any] = {f"filter_{name}": value for name, value in _active_filters(filters).items()}
    parameters |= {f"filter_{name}": value for name, value in _period_parameters(filters).items()}
    parameters |= {f"visibility_{each.name}": each.value for each in _visibility_rules(visibility)}
    parameters |= {f"place_{each.name}": each.value for each in _visibility_rules(listing.places)}
    parameters |= {"own_account": visibility.reporter_id, "own_department": listing.visibility.department}
    if filters.follow_up is not None:
        parameters |= {"follow_up": filters.follow_up, "own_roles": sorted(visibility.roles)}
    if filters.archivable:
        parameters |= {"settled": sorted(guards.NOTHING_TO_ADD), "resting": guards.REOPENING_PERIOD}
    if filters.handed_to is not None:
        parameters |= {"handed_to": filters.handed_to}
    if filters.window_reports is not None:
        parameters |= {"window_reports": list(filters.window_reports)}
    if filters.unconfirmed_since is not None:
        parameters |= {"unconfirmed_since": filters.unconfirmed_since, "own": listing.visibility.reporter_id}
    if filters.callers:
        parameters |= {"callers": list(filters.callers)}
    if filters.ever_in is not None:
        parameters |= {"ever_in": filters.ever_in}
    if filters.street is not None:
        parameters |= {"street": filters.street}
    if (sought := filters.sought) is not None:
        parameters |= {f"word_{number}": word for number, word in enumerate(sought.words)}
        parameters |= {f"key_{number}": [key, place_key(key)] for number, key in enumerate(sought.keys)}
        parameters |= {"keys": list(sought.keys), "tags": _filter_tags(filters)}
        parameters |= {"visibility": _visibility_tags(visibility), "places": _visibility_tags(listing.places)}
        parameters |= _readable_parameters(listing.visibility)
    return parameters


def _index_hint(state: State) -> str:
    """Return a redundant condition that lets PostgreSQL use the partial index for a state."""
    if state in STILL_OPEN:
        return _UNFINISHED
    if state in SET_ASIDE:
        return "c.aside_at IS NOT NULL"
    return f"c.closed_at IS NOT NULL AND c.archived_at IS {'NULL' if state is State.CLOSED else 'NOT NULL'}"


def _visibility_sql(visibility: Visibility, prefix: str) -> list[str]:
    """Return one SQL condition for each rule of a visibility; `prefix` starts the parameter names."""
    if visibility.district:
        return ["true"]
    return [f"c.{each.column} = %({prefix}_{each.name})s" for each in _visibility_rules(visibility)] or [
        "false"
    ]


def _visibility_rules(visibility: Visibility) -> list[_VisibilityRule]:
    """Split a visibility into rules; each grid gets its own, so that it scans its own index range."""
    named = [_VisibilityRule(name, column, getattr(visibility, name)) for name, column in _WHOSE.items()]
    grids = [_VisibilityRule(f"grid_{number}", "grid", code) for number, code in enumerate(visibility.grids)]
    ended = [
        _VisibilityRule(f"ended_{number}", "community", code)
        for number, code in enumerate(visibility.inherited)
    ]
    return [each for each in (*named, *grids, *ended) if each.value is not None]


def _visibility_tags(visibility: Visibility) -> list[str]:
    return [tag(each.column, each.value) for each in _visibility_rules(visibility)]


def _active_filters(filters: Filters) -> dict[str, Any]:
    filled = {name: getattr(filters, name) for name in _FILTERED}
    return {name: value for name, value in filled.items() if value is not None}


def _period_parameters(filters: Filters) -> dict[str, datetime]:
    limits = {name: getattr(filters, name) for name in _PERIOD}
    return {name: limit for name, limit in limits.items() if limit is not None}


def _filter_tags(filters: Filters) -> list[str]:
    """Return the search index keys that correspond to the active filters."""
    filled = _active_filters(filters)
    tagged = [tag(name, value) for name, value in filled.items() if name in _TAGGED]
    return [*tagged, tag("state", filters.state)] if filters.state in SET_ASIDE else tagged
