"""Hands in the moves and empty flats that door-to-door checks find."""

from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from contracts.envelope import uuid7
from contracts.registry.commands.updates import SubmitRegisterUpdate
from contracts.registry.events import UpdateNews
from contracts.registry.views.updates import UpdateDetails, UpdateKind, UpdateState
from services.registry.care.rounds.authority import find_carer
from services.registry.care.rounds.lookups import find_home
from services.registry.care.rounds.residents import find_person_home
from services.registry.residents.property.buildings import find_building, is_vacant
from services.registry.updates.handlers import submit_update
from services.registry.updates.news import publish
from services.registry.updates.repository import RegisterUpdates

_WAITING = "WHERE settled_at IS NULL AND building = %(building)s"
_RETRACTED = "排查结果已更正。The result of the check was corrected."


def hand_in_finding(update_id: UUID, details: UpdateDetails, uow: UnitOfWork) -> None:
    """Hand in an update, unless the register shows the finding already or somebody has reported it."""
    home = find_home(uow.connection, details.household)
    if home is None or not find_carer(uow.principal, community=home.community, grid=home.grid):
        return
    if details.person_id is None:
        is_news = not is_vacant(uow.connection, details.household)
    else:
        is_news = find_person_home(uow.connection, details.person_id) == home
    if is_news and not _is_reported(details, uow):
        submit_update(SubmitRegisterUpdate(command_id=uuid7(), update_id=update_id, details=details), uow)


def retract_finding(update_id: UUID, uow: UnitOfWork) -> None:
    """Withdraw the update of a corrected finding. If it has been confirmed, ask the clerks to check it."""
    update = uow.store(RegisterUpdates).get(update_id)
    if update is None or update.state not in {UpdateState.WAITING, UpdateState.CONFIRMED}:
        return
    if update.state is UpdateState.WAITING:
        update = replace(
            update, state=UpdateState.WITHDRAWN, settled_by=uow.principal.account, settled_at=uow.now
        )
    else:
        publish(update, UpdateNews.RETRACTED, uow)
    reason = " ".join(filter(None, (update.content.reason, _RETRACTED)))
    uow.store(RegisterUpdates).put(update_id, replace(update, content=replace(update.content, reason=reason)))


def _is_reported(details: UpdateDetails, uow: UnitOfWork) -> bool:
    params = {"building": find_building(uow.connection, details.household)}
    return any(
        details.person_id in each.content.details.members
        or (
            each.content.details.kind in {details.kind, UpdateKind.DEATH}
            and (each.content.details.household, each.person_id) == (details.household, details.person_id)
        )
        for each in RegisterUpdates.read(uow.connection, _WAITING, params)
    )
