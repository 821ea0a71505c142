"""Samples of updates to the register, of a grid's residents and of cover."""

from uuid import UUID

from contracts.registry.commands import cover, updates
from contracts.registry.events import RegisterUpdateChanged, UpdateNews
from contracts.registry.queries import updates as queries
from contracts.registry.views import updates as views
from contracts.registry.views.accounts import CoverReceipt
from tests.contract.samples.common import AT

_ID, _GRID, _HOME, _DAY = UUID(int=71), "c02-g01", "c02-g01-s01-d1-h101", AT.date()
_IDS = {"command_id": _ID, "update_id": _ID}
_DETAILS = views.UpdateDetails(kind=views.UpdateKind.DEATH, household=_HOME, on=_DAY, name="张桂兰")
_UPDATE = views.RegisterUpdateView(
    update_id=_ID,
    state=views.UpdateState.WAITING,
    details=_DETAILS,
    original=None,
    address=None,
    matches=(),
    needs_choice=False,
    submitted_by="李晓明",
    submitted_at=AT,
    due_at=AT,
    settled_by=None,
    settled_at=None,
    reason=None,
)
_RESIDENT = views.GridResident(
    person_id=_ID, name="张桂兰", age=90, relation=None, household=_HOME, phone="120****0001", facts=None
)

COMMANDS = (
    updates.SubmitRegisterUpdate(**_IDS, details=_DETAILS),
    updates.ConfirmRegisterUpdate(**_IDS),
    updates.DeclineRegisterUpdate(**_IDS, reason="请再核实"),
    updates.WithdrawRegisterUpdate(**_IDS),
    updates.UndoRegisterUpdate(**_IDS, reason="确认错了人"),
    cover.ArrangeCover(command_id=_ID, grid=_GRID, account_id=_ID, first_day=_DAY, last_day=_DAY),
    cover.EndCover(command_id=_ID, grid=_GRID, account_id=_ID, last_day=_DAY),
)
QUERIES = (
    queries.FindGridResidents(name="张", household="c02-g01-s01-d1-h101", with_facts=True),
    queries.RevealResidentPhone(person_id=_ID, emergency=True),
    queries.ListRegisterUpdates(cursor="MjA", limit=50, household=_HOME, update_id=_ID),
    queries.CountRegisterUpdates(),
)
ANSWERS = (
    views.RegisterUpdateReceipt(update_id=_ID, state=views.UpdateState.WAITING),
    views.RegisterUpdatePage(items=(_UPDATE,), next_cursor=None),
    views.RegisterUpdateCount(waiting=2, late=1),
    views.GridResidents(items=(_RESIDENT,), more=False, is_vacant=False),
    CoverReceipt(grid=_GRID),
)
EVENTS = (
    RegisterUpdateChanged(update_id=_ID, news=UpdateNews.SUBMITTED, community="c02", grid=_GRID, at=AT),
)
