"""Query handlers for agreements. Pledges are counted per community, so that units cannot be ranked."""

from collections.abc import Iterable
from datetime import date

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import Forbidden, NotFound
from contracts.registry.queries.organisation import ListAgreements, ListOwnAgreements
from contracts.registry.views.agreements import Agreements, AgreementState, AgreementView, PledgeView
from contracts.registry.views.rounds import CommitmentState
from contracts.vocabulary import Role
from services.registry.care.agreements import repository
from services.registry.care.agreements.repository import Agreement
from services.registry.care.rounds.commitment import Commitment
from services.registry.places.organisation.place import is_code

WARNED_DAYS = 60


def list_signed_agreements(database: Database, query: ListAgreements) -> Agreements:
    """Return a community's signed agreements. Raises: NotFound."""
    if not is_code(query.code):
        raise NotFound
    return _load_agreement_views(database, query.code, for_staff=False)


def list_own_agreements(database: Database, principal: Principal, _query: ListOwnAgreements) -> Agreements:
    """Return the agreements of the caller's community, with drafts and contacts. Raises: Forbidden."""
    community = principal.scope.get("community")
    if community is None or not principal.has(Role.CLERK, Role.COMMITTEE):
        raise Forbidden
    return _load_agreement_views(database, community, for_staff=True)


def _load_agreement_views(database: Database, community: str, *, for_staff: bool) -> Agreements:
    with database.reading() as connection:
        today = to_local_day(cell_now(connection))
        found = repository.list_agreements(connection, community, drafts=for_staff)
        pledges = repository.list_pledges(connection, (each.agreement_id for each in found))
    owed = [pledge for each in found if each.signed_on for pledge in pledges[each.agreement_id]]
    kept = sum(each.state is CommitmentState.KEPT for each in owed)
    return Agreements(
        community=community,
        kept=kept,
        due=kept + sum(_was_missed(each, today) for each in owed),
        items=tuple(
            _build_agreement_view(each, pledges[each.agreement_id], today, for_staff=for_staff)
            for each in found
        ),
    )


def _was_missed(pledge: Commitment, today: date) -> bool:
    """Return whether a pledge passed its due date while open and was never kept."""
    owed_until = today if pledge.ended_at is None else to_local_day(pledge.ended_at)
    return pledge.state is not CommitmentState.KEPT and pledge.due_on < owed_until


def _build_agreement_view(
    found: Agreement, pledges: Iterable[Commitment], today: date, *, for_staff: bool
) -> AgreementView:
    days_left = (found.ends_on - today).days
    return AgreementView(
        agreement_id=found.agreement_id,
        unit=found.unit,
        contact=found.contact if for_staff else None,
        state=found.state,
        starts_on=found.starts_on,
        ends_on=found.ends_on,
        days_left=days_left if found.state is AgreementState.RUNNING and days_left <= WARNED_DAYS else None,
        part_time_seat=found.part_time_seat,
        reason=found.reason,
        pledges=tuple(
            PledgeView(
                commitment_id=each.commitment_id,
                about=each.about,
                due_on=each.due_on,
                state=each.state,
                late=each.ended_at is None and each.due_on < today,
                reason=each.reason,
            )
            for each in pledges
        ),
    )


QUERIES = (
    answer_anyone(ListAgreements, list_signed_agreements),
    answer(ListOwnAgreements, list_own_agreements),
)
