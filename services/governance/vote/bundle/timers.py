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
from services.governance.reference.repository import district_code
from services.governance.roll.repository import Entries
from services.governance.vote import reads
from services.governance.vote import repository as vote_repository
from services.governance.vote.ballot import Ballot
from services.governance.vote.ballots import ballots_of
from services.governance.vote.box_repository import Pollings, list_sizes
from services.governance.vote.box_subtotals import subtotals
from services.governance.vote.bundle import repository
from services.governance.vote.bundle.content import File, bundle_content, files, with_boxes
from services.governance.vote.bundle.format import bundle, root_of, sorted_leaves
from services.governance.vote.persistence import roll_of
from services.governance.vote.repository import Votes
from services.governance.vote.vote import Vote

log = structlog.get_logger()


def sign_all(database: Database, key: SigningKey) -> int:
    """Build and sign every missing bundle, each in its own transaction; return how many.

    A bundle that fails, for example because ballots were tampered with, does not block the others.
    """
    with database.reading() as connection:
        waiting = repository.unsigned(connection)
    return sum(_try_sign(database, key, vote_id) for vote_id in waiting)


def _try_sign(database: Database, key: SigningKey, vote_id: UUID) -> bool:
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
    roll, ballots = roll_of(vote, uow), ballots_of(uow.connection, vote)
    content = bundle_content(
        vote,
        roll,
        uow.store(Entries).all_of(roll.id),
        ballots,
        participated=reads.count_participations(uow.connection, vote.id),
    )
    polling = uow.store(Pollings).of(vote)
    if polling is not None:
        parts = subtotals(vote, polling, list_sizes(uow.connection, polling))
        content = with_boxes(content, vote, polling, parts)
    content = replace(content, corrections=_corrections_for_bundle(vote, content.ballots, uow))
    district = key.choose_district_code(district_code(uow.connection))
    return files(vote, bundle(content, district=district, key=key.public, sign=key.sign))


def _corrections_for_bundle(
    vote: Vote, ballots: Sequence[Ballot], uow: UnitOfWork
) -> tuple[VoteCorrection, ...]:
    """Return the corrections to publish in a vote's bundle.

    If the ballots have changed since the last signed bundle and no correction explains that, a correction is
    saved and included.
    """
    found, before = (
        vote_repository.corrections_of(uow.connection, vote.id),
        repository.latest_summary(uow.connection, vote.id),
    )
    known = {each.count.counted_at for each in found if each.count is not None}
    if before is None or before.counted_at in known or root_of(sorted_leaves(ballots)) == before.ballots_root:
        return found
    replaced = EarlierCount(counted_at=before.counted_at, digest=before.digest)
    uow.store(vote_repository.Corrections).append(vote_repository.Correction(vote_id=vote.id, count=replaced))
    return (*found, VoteCorrection(count=replaced))
