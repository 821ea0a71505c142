"""Command handlers for late envelopes."""

from collections.abc import Iterable
from typing import Any
from uuid import UUID

from chassis.data.store import Store
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from contracts.governance.commands.paper import DecideLatePapers, RegisterLatePapers
from contracts.governance.views.paper import LatePapersReceipt, LateStage
from services.governance.roll.repository import Electorate
from services.governance.vote import paper_repository
from services.governance.vote.ballots import Participations
from services.governance.vote.casting import Channel, Participation
from services.governance.vote.departed import refuse_dead_entries
from services.governance.vote.late_papers.batch import Batch, decide, register
from services.governance.vote.late_papers.repository import Batches, list_batches
from services.governance.vote.persistence import load
from services.governance.vote.repository import Votes


def register_late_papers(command: RegisterLatePapers, uow: UnitOfWork) -> LatePapersReceipt:
    """补登信封: register late envelopes. Raises: UnknownVote, and the refusals of `batch.register`."""
    vote = load(command.vote_id, uow)
    envelopes = command.entitlement_ids
    waiting = (each for each in list_batches(uow.connection, vote.id) if each.stage is LateStage.WAITING)
    voted = _filter_stored(uow.store(Participations), vote.id, envelopes)
    batch = register(
        vote,
        command,
        uow.principal,
        on_roll=_filter_stored(uow.store(Electorate), vote.id, envelopes),
        taken=voted.union(*(each.entitlement_ids for each in waiting)),
        opened=paper_repository.has_entered_slips(uow.connection, vote.id),
        now=uow.now,
    )
    _refuse_dead(batch, uow)
    return _save(batch, uow)


def decide_late_papers(command: DecideLatePapers, uow: UnitOfWork) -> LatePapersReceipt:
    """确认补登: confirm or decline late envelopes. Raises: UnknownVote, and as `batch.decide`."""
    vote = load(command.vote_id, uow)
    participations = uow.store(Participations)
    waiting = uow.store(Batches).get(command.batch_id)
    taken = _filter_stored(participations, vote.id, () if waiting is None else waiting.entitlement_ids)
    batch = decide(vote, waiting, command, uow.principal, taken=taken, now=uow.now)
    if batch.stage is LateStage.CONFIRMED:
        _refuse_dead(batch, uow)
        for each in batch.entitlement_ids:
            participations.put((vote.id, each), Participation(vote.id, each, Channel.PAPER))
    return _save(batch, uow)


def _refuse_dead(batch: Batch, uow: UnitOfWork) -> None:
    """Refuse the envelopes of electors who have died, since nothing shows when they voted.

    Raises: Conflict.
    """
    entries = uow.store(Electorate)
    refuse_dead_entries((entries.get((batch.vote_id, each)) for each in batch.entitlement_ids), uow)


def _filter_stored(
    store: Store[tuple[UUID, UUID], Any], vote_id: UUID, entitlements: Iterable[UUID]
) -> set[UUID]:
    """Return those of a vote's entitlements that have a value in this store."""
    keys = [(vote_id, each) for each in entitlements]
    store.prefetch(keys)
    return {key[1] for key in keys if store.get(key) is not None}


def _save(batch: Batch, uow: UnitOfWork) -> LatePapersReceipt:
    uow.store(Batches).put(batch.id, batch)
    return LatePapersReceipt(vote_id=batch.vote_id, batch_id=batch.id, stage=batch.stage)


_OF_VOTE = (Votes, lambda command: command.vote_id)

COMMANDS: tuple[CommandRoute, ...] = (
    command(RegisterLatePapers, register_late_papers, loads=(_OF_VOTE,)),
    command(DecideLatePapers, decide_late_papers, loads=(_OF_VOTE,)),
)
