"""The timer that makes and signs the bundle of each count."""

from collections.abc import Sequence
from uuid import UUID

import structlog
from msgspec.structs import replace

from chassis.context import Context
from chassis.crypto.signing import SigningKey
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.faults import is_infrastructure_error
from contracts.governance.views.votes import EarlierCount, VoteCorrection
from services.governance.reference.repository import read_district_code
from services.governance.roll.repository import Entries
from services.governance.vote import reads
from services.governance.vote import repository as vote_repository
from services.governance.vote.ballot import Ballot
from services.governance.vote.ballots import list_ballots
from services.governance.vote.box_repository import Pollings, count_listed
from services.governance.vote.box_subtotals import compute_subtotals
from services.governance.vote.bundle import repository
from services.governance.vote.bundle.content import File, add_boxes, build_content, build_files
from services.governance.vote.bundle.format import build_bundle, compute_root, encode_sorted_leaves
from services.governance.vote.persistence import load_roll
from services.governance.vote.repository import Votes
from services.governance.vote.vote import Vote

log = structlog.get_logger()


def sign_all(database: Database, key: SigningKey) -> int:
    """Build and sign every missing bundle, each in its own transaction; return how many.

    A bundle that fails, for example because ballots were tampered with, does not block the others.
    """
    with database.reading() as connection:
        waiting = repository.list_unsigned(connection)
    return sum(_try_sign(database, key, vote_id) for vote_id in waiting)


def _try_sign(database: Database, key: SigningKey, vote_id: UUID) -> bool:
    """Build and save a vote's signed bundle, and return whether that succeeded.

    A failure is logged, not raised, unless it is an infrastructure error.
    """
    try:
        with database.writing(Context.for_system()) as uow:
            vote = uow.store(Votes).get(vote_id)
            assert vote is not None, "a vote is never removed"
            repository.save(uow.connection, _build_signed_files(vote, uow, key))
    except Exception as error:
        if is_infrastructure_error(error):
            raise
        log.exception("vote.bundle_failed", vote_id=str(vote_id))
        return False
    log.info("vote.bundle_signed", vote_id=str(vote_id))
    return True


def _build_signed_files(vote: Vote, uow: UnitOfWork, key: SigningKey) -> list[File]:
    roll = load_roll(vote, uow)
    ballots = list_ballots(uow.connection, vote)
    content = build_content(
        vote,
        roll,
        uow.store(Entries).list_all(roll.id),
        ballots,
        participated=reads.count_participations(uow.connection, vote.id),
    )
    polling = uow.store(Pollings).find_current(vote)
    if polling is not None:
        parts = compute_subtotals(vote, polling, count_listed(uow.connection, polling))
        content = add_boxes(content, vote, polling, parts)
    content = replace(content, corrections=_collect_corrections(vote, content.ballots, uow))
    district = key.choose_district_code(read_district_code(uow.connection))
    return build_files(vote, build_bundle(content, district=district, key=key.public, sign=key.sign))


def _collect_corrections(
    vote: Vote, ballots: Sequence[Ballot], uow: UnitOfWork
) -> tuple[VoteCorrection, ...]:
    """Return the corrections to publish in a vote's bundle.

    If the ballots have changed since the last signed bundle and no correction explains that, a correction is
    saved and included.
    """
    found = vote_repository.list_corrections(uow.connection, vote.id)
    before = repository.find_latest_summary(uow.connection, vote.id)
    known = {each.count.counted_at for each in found if each.count is not None}
    if (
        before is None
        or before.counted_at in known
        or compute_root(encode_sorted_leaves(ballots)) == before.ballots_root
    ):
        return found
    replaced = EarlierCount(counted_at=before.counted_at, digest=before.digest)
    uow.store(vote_repository.Corrections).append(vote_repository.Correction(vote_id=vote.id, count=replaced))
    return (*found, VoteCorrection(count=replaced))
