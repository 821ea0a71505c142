"""Command handlers for ballot boxes, from their lists to the announcement of the result."""

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Conflict
from contracts.governance.commands import boxes as commands
from contracts.governance.views.boxes import BoxReceipt, BoxStage
from contracts.governance.views.votes import VoteReceipt
from services.governance.authority import require_account
from services.governance.vote import box_repository, box_sheets, boxes, counting, result_handlers, results
from services.governance.vote.access import is_leader
from services.governance.vote.box_repository import Pollings
from services.governance.vote.boxes import Entry, Polling
from services.governance.vote.lifecycle import By, State
from services.governance.vote.persistence import load, load_for_command, save, save_without_step
from services.governance.vote.polling import box_access
from services.governance.vote.repository import Votes
from services.governance.vote.vote import MAX_TEXT_LENGTH, MIN_TEXT_LENGTH, Nominee, Vote
from services.wording import fit_text


def plan_boxes(message: commands.PlanBoxes, uow: UnitOfWork) -> VoteReceipt:
    """设置票箱: set a vote's boxes. Raises: UnknownVote, Forbidden, and the refusals of `boxes.plan`."""
    vote = load_for_command(message, uow)
    store = uow.store(Pollings)
    box_access.require_leader(vote, uow.principal)
    before = store.get(vote.id)
    roll = box_repository.list_entitlements(uow.connection, vote.roll_id)
    edition = 1 if before is None else before.edition + 1
    planned = boxes.plan(vote, message, roll, edition=edition, now=uow.now)
    if before is not None:
        boxes.check_late_change(vote, before, planned, now=uow.now)
    store.put(vote.id, planned)
    return save_without_step(vote, uow, action="plan_boxes")


def assign_to_mobile_box(message: commands.AssignToMobileBox, uow: UnitOfWork) -> VoteReceipt:
    """登记上门投票: send the mobile box to an elector. Raises: UnknownVote, Forbidden, Conflict."""
    vote = load_for_command(message, uow)
    box_access.require_counter(vote, uow.principal)
    polling = boxes.assign_to_mobile_box(
        vote, _require_polling(vote, uow), message.entitlement_id, now=uow.now
    )
    uow.store(Pollings).put(vote.id, polling)
    return save_without_step(vote, uow, action="assign_to_mobile_box")


def enter_box_totals(message: commands.EnterBoxTotals, uow: UnitOfWork) -> BoxReceipt:
    """录入票箱: enter a tally sheet.

    Raises: UnknownVote, Forbidden, Conflict, and the refusals of `box_sheets`.
    """
    vote, polling = _load_for_count(message, uow)
    box = polling.get_box(message.box)
    figures = box_sheets.validate_figures(vote, message)
    box_sheets.refuse_seated(figures, _list_earlier_winners(vote, uow))
    entry = Entry(
        by=require_account(uow.principal),
        at=uow.now,
        leads=is_leader(vote, uow.principal),
        figures=figures,
        evidence=message.evidence,
    )
    sizes = box_repository.count_listed(uow.connection, polling)
    box_sheets.check_arithmetic(
        vote, figures, listed=sum(sizes[each] for each in polling.list_counted_together(box))
    )
    entered = box_sheets.enter(polling, box, entry, needs_leader=vote.election_id is not None)
    if vote.state is State.CLOSED:
        save(counting.begin_count_of_boxes(vote, now=uow.now), uow, by=By.SYSTEM)
    return _save(polling.replace_box(entered), message.box, uow)


def _list_earlier_winners(vote: Vote, uow: UnitOfWork) -> tuple[Nominee, ...]:
    """Return the winners of the rounds before a run-off."""
    if vote.run_off_of is None:
        return ()
    earlier = Votes.find(uow.connection, [vote.run_off_of])[vote.run_off_of]
    return (*_list_earlier_winners(earlier, uow), *earlier.winners)


def mix_boxes(message: commands.MixBoxes, uow: UnitOfWork) -> BoxReceipt:
    """并箱: record that two boxes are counted together. Raises: UnknownVote, Forbidden, Conflict."""
    vote, polling = _load_for_count(message, uow)
    mixed = boxes.mix(polling, message.box, message.into)
    save_without_step(vote, uow, action="mix_boxes")
    return _save(mixed, message.box, uow)


def recount_box(message: commands.RecountBox, uow: UnitOfWork) -> BoxReceipt:
    """重新计票: count a box again. Raises: UnknownVote, Forbidden, Conflict, IllegalTransition."""
    vote = load(message.vote_id, uow)
    box_access.require_leader(vote, uow.principal)
    polling = _require_polling(vote, uow)
    reason = fit_text(message.reason, "reason", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH)
    box = polling.get_box(message.box)
    if box.stage in (BoxStage.SEALED, BoxStage.MIXED):
        raise Conflict("this box has no totals to replace; enter its sheet")
    if vote.state is not State.COUNTING:
        result_handlers.withdraw_count(vote, reason, uow)
    reopened = boxes.reopen(box, by=require_account(uow.principal), reason=reason, now=uow.now)
    return _save(polling.replace_box(reopened), message.box, uow)


def announce_result(message: commands.AnnounceResult, uow: UnitOfWork) -> VoteReceipt:
    """当场宣布结果: begin the count, finish it and publish the result, in one command.

    Raises: the refusals of these three steps.
    """
    vote = load_for_command(message, uow)
    if vote.state is State.CLOSED:
        begun = counting.begin_count(vote, uow.principal, now=uow.now)
        vote = begun.vote
        _ = save(begun, uow)
    if vote.state is State.COUNTING:
        counted = result_handlers.count_stored_ballots(vote, uow.principal, uow)
        vote = counted.vote
        receipt = save(counted, uow)
        if vote.state is State.FAILED_QUORUM:
            return receipt
    return save(results.publish_result(vote, uow.principal, now=uow.now), uow)


def _load_for_count(message: commands.BoxCommand, uow: UnitOfWork) -> tuple[Vote, Polling]:
    vote = load(message.vote_id, uow)
    box_access.require_counter(vote, uow.principal)
    polling = _require_polling(vote, uow)
    if vote.state not in box_access.COUNTING:
        raise Conflict("ballot boxes are counted after voting has closed, until the result is announced")
    return vote, polling


def _require_polling(vote: Vote, uow: UnitOfWork) -> Polling:
    polling = uow.store(Pollings).find_current(vote)
    if polling is None:
        raise Conflict("this vote has no ballot boxes")
    return polling


def _save(polling: Polling, number: int, uow: UnitOfWork) -> BoxReceipt:
    uow.store(Pollings).put(polling.vote_id, polling)
    box = polling.get_box(number)
    return BoxReceipt(
        vote_id=polling.vote_id,
        box=number,
        stage=box.stage,
        differences=box_sheets.list_disputed_figures(box),
    )


_OF_VOTE = ((Votes, lambda message: message.vote_id),)

COMMANDS: tuple[CommandRoute, ...] = (
    command(commands.PlanBoxes, plan_boxes, loads=_OF_VOTE),
    command(commands.AssignToMobileBox, assign_to_mobile_box, loads=_OF_VOTE),
    command(commands.EnterBoxTotals, enter_box_totals, loads=_OF_VOTE),
    command(commands.MixBoxes, mix_boxes, loads=_OF_VOTE),
    command(commands.RecountBox, recount_box, loads=_OF_VOTE),
    command(commands.AnnounceResult, announce_result, loads=_OF_VOTE),
)
