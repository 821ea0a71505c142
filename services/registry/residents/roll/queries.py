"""Query handlers for a roll's entries, and its changes since the previous roll of the place."""

from uuid import UUID, uuid4

from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_in_context
from chassis.refusal import Forbidden, Invalid, MalformedCursor, NotFound
from contracts.registry.queries.people import ListRollChanges, ListRollEntries, PreviewRoll, RevealRoll
from contracts.registry.views.people import (
    Revealable,
    RollChange,
    RollChanges,
    RollEntryPage,
    RollEntryView,
    RollPreview,
)
from contracts.vocabulary import Name, Role, RollKind
from services.registry import metrics
from services.registry.places.organisation.place import is_code
from services.registry.residents.electors.committee import is_verified_member
from services.registry.residents.electors.repository import list_open_committees
from services.registry.residents.people import masking, reads
from services.registry.residents.people.authority import may_view, require_managed_community
from services.registry.residents.people.repository import log_reveal
from services.registry.residents.roll import repository
from services.registry.residents.roll.changes import explain_change
from services.registry.residents.roll.roll import compile_owners

MAX_CHANGES, MAX_ENTRIES = 500, 100
_FIRST = ("", UUID(int=0))
# Shown instead of the name of a person whose data was deleted.
DELETED = "—"
REASON = "核对或公布选民名单"
_STAFF = (Role.COMMITTEE, Role.CLERK, Role.DISPATCHER, Role.INSPECTOR)


def list_roll_changes(database: Database, principal: Principal, query: ListRollChanges) -> RollChanges:
    """Return who joined and who left since the last roll, and why. Raises: Forbidden, NotFound."""
    with database.reading() as connection:
        pair = repository.find_comparison(connection, query.roll_id)
        community = None if pair is None else reads.find_place_community(connection, pair.place)
        if (
            not (
                _is_committee_member(connection, principal, community)
                or _build_may_view(principal, community)
            )
            or not pair
        ):
            raise NotFound
        if pair.before is None or pair.as_of is None or pair.made_on is None:
            return RollChanges(before=None, joined=0, left=0, items=())
        found = repository.list_changed_electors(connection, query.roll_id, pair.before)
    items = tuple(
        RollChange(
            person_id=each.person_id,
            name=masking.mask_name(each.name),
            joined=each.joined,
            reason=explain_change(
                each, pair.as_of, made_on=pair.made_on, owners=pair.kind == RollKind.OWNERS
            ),
        )
        for each in found[:MAX_CHANGES]
    )
    joined = sum(each.joined for each in found)
    return RollChanges(before=pair.before, joined=joined, left=len(found) - joined, items=items)


def list_roll_entries(database: Database, principal: Principal, query: ListRollEntries) -> RollEntryPage:
    """Return a page of a roll.

    Electors see only their own entries. Staff and the election committee see all entries.

    Raises: NotFound, Invalid, MalformedCursor.
    """
    with database.reading() as connection:
        community = find_roll_community(connection, query.roll_id)
        sees_all = _may_view_all(principal, community) or _is_committee_member(
            connection, principal, community
        )
        found, cursor = _load_page(connection, query, elector=None if sees_all else UUID(principal.subject))
        names = repository.load_names(connection, found)
        addresses = repository.load_addresses(connection, found)
    names |= {each: masking.mask_name(names[each]) for each in _list_electors(found) if each in names}
    return RollEntryPage(
        items=tuple(_build_entry_view(each, names, addresses) for each in found), next_cursor=cursor
    )


def reveal_roll(database: Database, context: Context, query: RevealRoll) -> RollEntryPage:
    """Return a page of a roll with full names to its staff or election committee, and log the access.

    Raises: Forbidden, NotFound, Invalid, MalformedCursor.
    """
    principal = context.require_principal()
    with database.writing(context) as uow:
        connection, caller = uow.connection, principal.subject
        _require_full_names(connection, principal, find_roll_community(connection, query.roll_id))
        if query.entitlements:
            found = repository.find_entries(connection, query.roll_id, query.entitlements)
            cursor = None
        else:
            found, cursor = _load_page(connection, query, elector=None)
        names = repository.load_names(connection, found)
        addresses = repository.load_addresses(connection, found)
        unlogged = repository.filter_unlogged(connection, _list_electors(found), caller=caller, reason=REASON)
        for each in unlogged:
            log_reveal(
                connection, person_id=each, revealed_to=caller, fields=[Revealable.NAME], reason=REASON
            )
    metrics.REVEALS.inc(len(unlogged))
    return RollEntryPage(
        items=tuple(_build_entry_view(each, names, addresses) for each in found), next_cursor=cursor
    )


def preview_roll(database: Database, principal: Principal, query: PreviewRoll) -> RollPreview:
    """Return the size of each roll of some places in the caller's community today. Raises: Forbidden."""
    community = principal.scope.get("community")
    if community is None or not _may_view_all(principal, community):
        raise Forbidden
    parts = [code for code in query.places.split(",") if is_code(code)] if query.places else [community]
    if not parts:
        return RollPreview(households=0, adults=0, owners=0)
    with database.reading() as connection:
        today = to_local_day(cell_now(connection))
        adults = repository.list_adults(connection, community, parts, as_of=today)
        shares = repository.list_shares(connection, community, parts, as_of=today)
    return RollPreview(
        households=len({each.household for each in adults}),
        adults=len(adults),
        owners=len(compile_owners(shares, uuid4)),
    )


def find_roll_community(connection: Connection, roll_id: UUID) -> str | None:
    """Return the community of a roll. Raises: NotFound."""
    place = repository.find_place(connection, roll_id)
    if place is None:
        raise NotFound
    return reads.find_place_community(connection, place)


def _load_page(
    connection: Connection, query: ListRollEntries | RevealRoll, *, elector: UUID | None
) -> tuple[list[repository.StoredRollEntry], str | None]:
    """Return the entries of a page, and the cursor of the next one."""
    if not 1 <= query.limit <= MAX_ENTRIES:
        raise Invalid(f"1 to {MAX_ENTRIES}", field="limit")
    after = _FIRST if query.cursor is None else _parse_cursor(query.cursor)
    found = repository.list_page(
        connection, query.roll_id, elector=elector, place=query.place, after=after, limit=query.limit + 1
    )
    last = found[query.limit - 1] if len(found) > query.limit else None
    return found[: query.limit], None if last is None else f"{last.places[0]}~{last.entitlement_id}"


def _list_electors(entries: list[repository.StoredRollEntry]) -> list[UUID]:
    return [each for entry in entries for each in entry.electors]


def _is_committee_member(connection: Connection, principal: Principal, community: str | None) -> bool:
    return is_verified_member(principal, list_open_committees(connection, community))


def _require_full_names(connection: Connection, principal: Principal, community: str | None) -> None:
    """Check that the caller may see a community's rolls unmasked. Raises: Forbidden, NotFound."""
    if _is_committee_member(connection, principal, community):
        return
    if community not in (require_managed_community(principal), *principal.communities):
        raise NotFound


def _may_view_all(principal: Principal, community: str | None) -> bool:
    return principal.has(*_STAFF) and _build_may_view(principal, community)


def _build_may_view(principal: Principal, community: str | None) -> bool:
    """Return whether the caller may see a community's rolls.

    The staff of a community that has taken over from it may see the rolls too. Raises: Forbidden.
    """
    return may_view(principal, community) or community in principal.communities


def _parse_cursor(cursor: str) -> tuple[str, UUID]:
    place, _, entitlement = cursor.partition("~")
    try:
        after = (place, UUID(entitlement))
    except ValueError as error:
        raise MalformedCursor from error
    if not is_code(place):
        raise MalformedCursor
    return after


def _build_entry_view(
    entry: repository.StoredRollEntry, names: dict[UUID, str], addresses: dict[str, Name]
) -> RollEntryView:
    return RollEntryView(
        entitlement_id=entry.entitlement_id,
        places=entry.places,
        electors=tuple(names.get(each, DELETED) for each in entry.electors),
        organisations=tuple(names[each] for each in entry.organisations),
        area_hundredths_m2=entry.area_hundredths_m2,
        addresses=tuple(addresses[each] for each in entry.places),
    )


QUERIES = (
    answer(ListRollChanges, list_roll_changes),
    answer(ListRollEntries, list_roll_entries),
    answer_in_context(RevealRoll, reveal_roll),
    answer(PreviewRoll, preview_roll),
)
