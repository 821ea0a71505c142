"""Which cases wait at each of the caller's desks."""

from enum import StrEnum
from typing import NamedTuple

import msgspec

from chassis.principal import Principal
from contracts.intake.views.cases import PageOrder
from contracts.vocabulary import Role
from services.intake.case.lists.filters import Filters
from services.intake.case.lists.listing import Listing
from services.intake.case.model.states import State
from services.visibility import Visibility, get_visibility


class Desk(StrEnum):
    """A work list for one role."""

    CHECKS = "checks"  # 核查
    VISITS = "visits"  # 回访
    WINDOW = "window"  # 核对材料
    ARCHIVE = "archive"  # 归档
    HANDED_OVER = "handed_over"  # 交接


class _DeskSpec(NamedTuple):
    """The role that owns a desk, and the filters that select its cases."""

    role: Role
    filters: Filters


_DESKS = {
    Desk.CHECKS: _DeskSpec(Role.GRID_WORKER, Filters(state=State.ANSWERED)),
    Desk.VISITS: _DeskSpec(Role.CLERK, Filters()),
    Desk.WINDOW: _DeskSpec(Role.CLERK, Filters(state=State.REPORTED, at_window=True)),
    Desk.ARCHIVE: _DeskSpec(Role.ARCHIVIST, Filters(archivable=True)),
}
# Whoever can get a case from a colleague.
COLLEAGUES = tuple(role for role in Role if role not in (Role.RESIDENT, Role.DEPARTMENT, Role.HOTLINE))


def list_desks(principal: Principal) -> dict[Desk, Listing]:
    """Return the caller's desks, each with the list of its cases."""
    visibility = get_visibility(principal)
    desks = {}
    for desk, (role, filters) in _DESKS.items():
        if principal.has(role):
            follow_up = principal.account if desk in {Desk.CHECKS, Desk.VISITS} else None
            own = msgspec.structs.replace(filters, follow_up=follow_up)
            desks[desk] = build_listing(narrow_to_role(role, visibility), own)
    if principal.has(Role.INSPECTOR):
        desks[Desk.VISITS] = build_listing(visibility, Filters(follow_up=principal.account))
    if principal.has(*COLLEAGUES):
        desks[Desk.HANDED_OVER] = build_listing(visibility, Filters(handed_to=principal.account))
    return desks


def build_listing(visibility: Visibility, filters: Filters) -> Listing:
    """Return the listing for a desk. It leaves out the cases that a street office only oversees."""
    visibility = msgspec.structs.replace(visibility, area=())
    return Listing(visibility=visibility, places=visibility, filters=filters, order=PageOrder.OLDEST)


def narrow_to_role(role: Role, visibility: Visibility) -> Visibility:
    """Narrow a visibility to one role, leaving out the caller's own reports and other roles."""
    if role not in {Role.GRID_WORKER, Role.CLERK}:
        return visibility
    return msgspec.structs.replace(visibility.narrow_to({role}), reporter_id=None, department=None)
