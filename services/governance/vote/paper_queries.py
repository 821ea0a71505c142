"""The query for the progress of paper ballot entry, for counting staff and supervisors."""

from uuid import UUID

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.governance.queries import ListSlips
from contracts.governance.views.paper import Entered, LatePapers, Slips, SlipStage, SlipView
from contracts.vocabulary import Role
from services.governance.authority import require_account
from services.governance.vote import paper_repository, reads
from services.governance.vote.errors import UnknownVote
from services.governance.vote.late_papers.batch import Batch
from services.governance.vote.late_papers.repository import list_batches
from services.governance.vote.paper import Slip

_AT_HOME, _EVERYWHERE = (Role.CLERK, Role.COMMITTEE), (Role.DISPATCHER, Role.INSPECTOR)


def list_slips(database: Database, principal: Principal, query: ListSlips) -> Slips:
    """Return the slips entered so far; entries are shown only where two clerks differ.

    Raises: UnknownVote, Forbidden.
    """
    account = require_account(principal)
    vote_id = query.vote_id
    with database.reading() as connection:
        vote = reads.find_vote(connection, vote_id)
        if vote is None:
            raise UnknownVote
        at_home = principal.scope.get("community") == vote.community and principal.has(*_AT_HOME)
        if not at_home and not principal.has(*_EVERYWHERE):
            raise Forbidden("only those who count the paper ballots can see them")
        handed_in = paper_repository.count_handed_in(connection, vote_id)
        late = list_batches(connection, vote_id)
        found = paper_repository.list_current_slips(connection, vote_id)
        handed_out = paper_repository.read_handed_out(connection, vote_id)
        corrected = paper_repository.list_hand_in_corrections(connection, vote_id)
        envelopes = paper_repository.list_envelopes(connection, vote)
    return Slips(
        vote_id=vote_id,
        handed_in=handed_in,
        settled=sum(each.settled for each in found),
        items=tuple(_build_slip_view(each, account) for each in found),
        corrected=corrected,
        invalid=sum(each.counted is not None and not each.counted.choice for each in found),
        handed_out=handed_out,
        envelopes=envelopes,
        late=tuple(_build_late_view(each, account) for each in late),
    )


def _build_late_view(batch: Batch, account: UUID) -> LatePapers:
    return LatePapers(
        vote_id=batch.vote_id,
        batch_id=batch.id,
        stage=batch.stage,
        entitlement_ids=batch.entitlement_ids,
        reason=batch.reason,
        registered_at=batch.registered_at,
        decided_at=batch.decided_at,
        after_opening=batch.after_opening,
        mine=batch.registered_by == account,
    )


def _build_slip_view(slip: Slip, account: UUID) -> SlipView:
    disputed = slip.stage is SlipStage.DISPUTED
    entries = (slip.first, slip.second) if disputed else ()
    return SlipView(
        vote_id=slip.vote_id,
        number=slip.number,
        entitlement_id=slip.entitlement_id,
        stage=slip.stage,
        mine=account in slip.clerks,
        entries=tuple(
            Entered(choice=each.choice, scan_sha256=each.scan_sha256) for each in entries if each is not None
        ),
        misread=slip.misread,
    )


QUERIES = (answer(ListSlips, list_slips),)
