"""The winners who take no office: who decides that, and how it is published. Pure.

Articles are those of 居委会组织法 (2026).
"""

from collections.abc import Collection, Mapping, Sequence
from uuid import UUID

from msgspec import UNSET

from chassis.principal import Principal
from chassis.refusal import Conflict, Invalid
from contracts.changes import Departure
from contracts.governance.commands.committee_elections import TakeOffice
from contracts.governance.views.committee_elections import VacancyCause, VacatedSeat
from contracts.registry.views.electors import Housemates
from contracts.vocabulary import Role
from services.governance.election import rounds
from services.governance.election.election import Election, LeftOut
from services.governance.reference.departures import CANNOT_ACT
from services.governance.vote.errors import PleaseConfirm
from services.governance.vote.vote import Vote


def decide_left_out(
    held: Sequence[Vote], command: TakeOffice, principal: Principal, *, gone: Mapping[UUID, Departure]
) -> tuple[LeftOut, ...]:
    """Return the winners who take no office. `gone` holds those who have died or left.

    The register can be wrong, and the outgoing committee's staff keep it. So nobody loses a seat
    automatically: the district decides, also which of two close relatives gives way (article 8).

    Raises: Conflict, PleaseConfirm, Invalid.
    """
    won = [each.account for each in rounds.list_winners(held)]
    pairs = [
        each
        for each in command.found_housemates or ()
        if each.person_id in won and (each.housemate_id in won or each.is_on_committee)
    ]
    dead = {key for key, each in gone.items() if each in CANNOT_ACT}
    is_doubtful = bool(gone or pairs) and rounds.follows_register(held)
    if (is_doubtful or command.left_out) and not principal.has(Role.DISPATCHER):
        raise Conflict(
            "a winner has died, has left or shares a household with another member; "
            "the district decides who takes office"
        )
    if is_doubtful and command.left_out is UNSET:
        raise PleaseConfirm(
            "a winner has died, has left or shares a household with another member; say who takes no office",
            field="left_out",
        )
    chosen = dead if command.left_out is UNSET else {*command.left_out}
    _check_left_out(chosen, dead=dead, gone=gone, pairs=pairs)
    if chosen >= {*won}:
        raise Conflict("no winner is left to take office; call the election off")
    return tuple(LeftOut(each, _find_cause(gone.get(each))) for each in won if each in chosen)


def _check_left_out(
    chosen: set[UUID], *, dead: set[UUID], gone: Collection[UUID], pairs: Sequence[Housemates]
) -> None:
    if not dead <= chosen:
        raise Invalid(
            "a winner who has died cannot take office; leave them out, or have the register corrected",
            field="left_out",
        )
    giving_way = {each.person_id for each in pairs if each.housemate_id not in chosen}
    if not chosen <= {*gone, *giving_way}:
        raise Invalid(
            "only a winner who has died, has left, or gives way to a relative who serves can be left out",
            field="left_out",
        )


def _find_cause(departure: Departure | None) -> VacancyCause:
    if departure is None:
        return VacancyCause.RELATIVE
    return VacancyCause.DIED if departure is Departure.DIED else VacancyCause.LEFT


def list_vacated(election: Election, held: Sequence[Vote]) -> tuple[VacatedSeat, ...]:
    """Return everybody whom a published round has elected, and who has withdrawn or was left out."""
    published = [each for each in rounds.list_valid_rounds(held) if each.published_at is not None]
    withdrawn = (
        VacatedSeat(post=each.post, name=each.name, cause=VacancyCause.WITHDREW)
        for vote in published
        for each in vote.slate
        if each.code in vote.withdrawn and any(each.code in one.elected.elected for one in vote.post_results)
    )
    causes = {each.person_id: each.cause for each in election.left_out}
    left_out = (
        VacatedSeat(post=each.post, name=each.name, cause=causes[each.account])
        for each in rounds.list_winners(held)
        if each.account in causes
    )
    return (*withdrawn, *left_out)
