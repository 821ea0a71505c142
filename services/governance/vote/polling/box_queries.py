"""Query handlers for ballot boxes."""

from collections.abc import Mapping
from uuid import UUID

from msgspec.structs import asdict, replace
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import Conflict
from contracts.governance.election_queries import GetCountDesk, GetListedEntitlements, ListBoxes
from contracts.governance.views import boxes as views
from services.governance.authority import require_account
from services.governance.roll.repository import Rolls
from services.governance.vote import box_repository, box_sheets, counting, reads
from services.governance.vote.access import is_leader
from services.governance.vote.ballots import list_ballots
from services.governance.vote.box_subtotals import compute_subtotals
from services.governance.vote.boxes import Box, Polling, can_plan, compute_lists_final_at
from services.governance.vote.departed import find_gone
from services.governance.vote.errors import UnknownVote
from services.governance.vote.guards import check_not_before
from services.governance.vote.lifecycle import FINAL, State
from services.governance.vote.online_minimum import list_struck_off
from services.governance.vote.polling import box_access
from services.governance.vote.proxies import list_proxies
from services.governance.vote.vote import Vote


def list_boxes(database: Database, query: ListBoxes) -> views.Boxes:
    """Return a vote's boxes as they are published. Raises: UnknownVote."""
    with database.snapshot() as connection:
        vote, polling, sizes = _read(connection, query.vote_id)
    if polling is None:
        return views.Boxes(vote_id=vote.id, edition=0, items=())
    recounts = [
        views.BoxRecount(box=box.number, at=each.at, reason=each.reason)
        for box in polling.boxes
        for each in box.replaced
    ]
    # A vote that was voided during a recount has a result, but no longer the sheets behind it.
    is_counted = vote.result_is_public and all(each.at <= (vote.counted_at or each.at) for each in recounts)
    return views.Boxes(
        vote_id=vote.id,
        edition=polling.edition,
        items=tuple(_build_box_view(each, sizes) for each in polling.boxes),
        subtotals=compute_subtotals(vote, polling, sizes) if is_counted else (),
        recounts=tuple(sorted(recounts, key=lambda each: each.at)),
    )


def get_count_desk(database: Database, principal: Principal, query: GetCountDesk) -> views.CountDesk:
    """Return a vote's boxes with their tally sheets, for those who count or supervise.

    Raises: UnknownVote, Forbidden.
    """
    with database.snapshot() as connection:
        vote, polling, sizes = _read(connection, query.vote_id)
        now = cell_now(connection)
        box_access.require_reader(vote, principal)
        leads = is_leader(vote, principal)
        preview = _preview_result(connection, vote, polling) if leads and polling is not None else None
    is_counter = box_access.can_count(vote, principal) and vote.has_boxes
    printable_from = compute_lists_final_at(vote)
    return views.CountDesk(
        vote_id=vote.id,
        edition=0 if polling is None else polling.edition,
        items=() if polling is None else _build_box_counts(polling, sizes, require_account(principal)),
        lists_from=printable_from,
        may_plan=leads and can_plan(vote, now),
        may_print=is_counter and vote.state not in FINAL and (printable_from or now) <= now,
        may_enter=is_counter and vote.state in box_access.COUNTING,
        may_recount=leads and vote.has_boxes and vote.state in box_access.RECOUNTABLE,
        write_ins=() if polling is None else _list_write_ins(polling),
        preview=preview,
    )


def get_listed_entitlements(
    database: Database, principal: Principal, query: GetListedEntitlements
) -> views.ListedEntitlements:
    """Return the entitlements on a box's signing list. Raises: UnknownVote, Forbidden, Conflict, TooEarly."""
    with database.snapshot() as connection:
        vote, polling, _ = _read(connection, query.vote_id)
        box_access.require_counter(vote, principal)
        printable_from = compute_lists_final_at(vote)
        if polling is None or printable_from is None or vote.state in FINAL:
            raise Conflict("signing lists are printed after the notice, until the vote is final")
        check_not_before(printable_from, cell_now(connection))
        roll = box_repository.list_entitlements(connection, polling.roll_id)
        listed = polling.list_entitlements(
            polling.get_box(query.box), roll, list_struck_off(connection, vote)
        )
        proxies = [each for each in list_proxies(connection, vote) if each.entitlement_id in listed]
        gone = find_gone(connection, vote, box_repository.list_electors(connection, polling.roll_id, listed))
    usable = {each.entitlement_id: each for each in proxies if not each.has_lapsed}
    return views.ListedEntitlements(
        roll_id=polling.roll_id,
        edition=polling.edition,
        entitlements=tuple(sorted(listed)),
        proxies={key: each.name for key, each in usable.items()},
        holders={key: each.holder for key, each in usable.items() if vote.elects},
        lapsed=tuple(sorted({each.entitlement_id for each in proxies} - usable.keys())),
        departures=gone,
    )


def _read(connection: Connection, vote_id: UUID) -> tuple[Vote, Polling | None, dict[int, int]]:
    """Return a vote, its boxes and the lengths of their lists. Raises: UnknownVote."""
    vote = reads.find_vote(connection, vote_id)
    if vote is None:
        raise UnknownVote
    polling = box_repository.find_polling(connection, vote)
    return vote, polling, {} if polling is None else box_repository.count_listed(connection, polling)


def _build_box_view(box: Box, sizes: Mapping[int, int]) -> views.BoxView:
    return views.BoxView(
        number=box.number,
        name=box.name,
        kind=box.kind,
        places=box.places,
        listed=sizes[box.number],
        stage=box.stage,
        mixed_into=box.mixed_into,
    )


def _build_box_counts(
    polling: Polling, sizes: Mapping[int, int], account: UUID
) -> tuple[views.BoxCount, ...]:
    return tuple(
        views.BoxCount(
            **asdict(_build_box_view(box, sizes)),
            named=box.named,
            at_most=sum(sizes[each] for each in polling.list_counted_together(box)),
            differences=box_sheets.list_disputed_figures(box),
            mine=box.reading.latest[account].figures if account in box.reading.latest else None,
            figures=box.reading.settled,
            evidence=() if box.reading.settled is None else box.reading.evidence,
            replaced=_list_replaced_sheets(box),
        )
        for box in polling.boxes
    )


def _list_replaced_sheets(box: Box) -> tuple[views.ReplacedSheet, ...]:
    return tuple(
        views.ReplacedSheet(
            figures=each.reading.settled,
            evidence=each.reading.evidence,
            replaced_at=each.at,
            reason=each.reason,
        )
        for each in box.replaced
        if each.reading.settled is not None
    )


def _list_write_ins(polling: Polling) -> tuple[views.WriteInVotes, ...]:
    """Return each write-in candidate of the settled sheets once, with the votes set to 0."""
    return tuple(
        dict.fromkeys(replace(each, votes=0) for sheet in polling.sheets for each in sheet.write_ins)
    )


def _preview_result(connection: Connection, vote: Vote, polling: Polling) -> views.CountPreview | None:
    """Return the result that would be announced, once every box is settled."""
    if vote.state not in (State.COUNTING, State.PRELIMINARY) or len(polling.sheets) < len(polling.counted):
        return None
    roll = Rolls.find(connection, [polling.roll_id])[polling.roll_id]
    result = counting.count_ballots(vote, roll, list_ballots(connection, vote), sheets=polling.sheets)
    return views.CountPreview(
        roll=result.totals.roll,
        ballots=result.totals.ballots,
        votes=result.totals.options,
        names={each.code: each.name for each in vote.candidates}
        | {each.code: each.name for each in result.slate},
        outcome=result.outcome,
        elected=result.elected,
        posts=result.post_results,
    )


QUERIES = (
    answer_anyone(ListBoxes, list_boxes),
    answer(GetCountDesk, get_count_desk),
    answer(GetListedEntitlements, get_listed_entitlements),
)
