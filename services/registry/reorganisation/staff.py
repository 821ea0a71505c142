"""Reassigns staff in a reorganisation 人随格走，格随居动; all keep a post. Pure."""

from collections.abc import Container, Iterator, Mapping, Sequence
from datetime import date, timedelta
from uuid import UUID

from msgspec.structs import replace

from contracts.appointments import Appointment
from contracts.registry.views.organisation import StaffMove
from contracts.vocabulary import Role
from services.registry.accounts.account import COMMUNITY_STAFF, Account, find_unit
from services.registry.accounts.staff import list_appointments
from services.registry.reorganisation.errors import InvalidPlan
from services.registry.reorganisation.offices import Offices
from services.registry.reorganisation.tree import TreeChange


def check_moves(
    moves: Sequence[StaffMove], staff: Mapping[UUID, Account], tree: TreeChange, offices: Offices
) -> None:
    """Check that the plan moves only affected staff, and only to valid destinations. Raises: InvalidPlan."""
    units = offices.list_changed_units()
    for at, move in enumerate(moves):
        account = staff.get(move.account_id)
        if account is None or not is_affected(account, units, tree.on):
            raise InvalidPlan(move.account_id, "not_concerned")
        if account.as_of(tree.on).grid is not None:
            raise InvalidPlan(account.display_name, "goes_with_grid")
        if any(each.account_id == move.account_id for each in moves[:at]):
            raise InvalidPlan(account.display_name, "named_twice")
        if move.secretary and any(each.secretary and each.community == move.community for each in moves[:at]):
            raise InvalidPlan(move.community, "one_secretary")
        _check_destination(move, account, tree)


def is_affected(account: Account, units: Container[str | None], day: date) -> bool:
    """Return whether a member of staff works, or has worked, for one of these units."""
    return find_unit(account, day) is not None and any(
        each.community in units or each.department in units for each in list_appointments(account)
    )


def _check_destination(move: StaffMove, account: Account, tree: TreeChange) -> None:
    """Check that a move names either an existing community or a department."""
    if (move.community is None) == (move.department is None) or (move.secretary and move.department):
        raise InvalidPlan(account.display_name, "wrong_tier")
    if move.community is not None and not (move.community in tree.after and tree.is_unit(move.community)):
        raise InvalidPlan(move.community, "no_such_place")


def reassign(
    account: Account, tree: TreeChange, offices: Offices, *, move: StaffMove | None, elected_in: str | None
) -> Account:
    """Return an account with its appointments updated from the effective date; earlier days are kept.

    A seat in a residents' committee ends with the community. Only an election gives a new seat.
    """
    before = list_appointments(account)
    if all(set(each.roles) == {Role.RESIDENT} for each in before):
        # Residents follow their homes.
        return account
    own_unit = find_unit(account, tree.on)
    after: list[Appointment] = []
    for each in before:
        is_own = own_unit is not None and own_unit in (each.community, each.department)
        own_move = move if is_own and move else _follow_office(account, each, tree, offices)
        after += _split_appointment(each, tree, offices, own_move, elected_in if is_own else None)
    if tuple(after) == before:
        return account
    return replace(account, appointments=tuple(after)).as_of(tree.on)


def _follow_office(
    account: Account, term: Appointment, tree: TreeChange, offices: Offices
) -> StaffMove | None:
    """Return where somebody moves whose street office ends; None if the office goes on."""
    heir = offices.heirs.get(term.department or "")
    if heir is None:
        return None
    # The heir is another office or a community. Whoever also has a community follows that community.
    if heir in offices.working and term.community is None:
        return StaffMove(account_id=account.account_id, department=heir)
    return StaffMove(account_id=account.account_id, community=tree.get_heir(term.community or heir))


def _split_appointment(
    term: Appointment, tree: TreeChange, offices: Offices, move: StaffMove | None, elected_in: str | None
) -> Iterator[Appointment]:
    """Yield an appointment unchanged, or split into its parts before and from the effective date."""
    new = term if term.is_over(tree.on) else _move_appointment(term, tree, offices, move, elected_in)
    if new != term and (term.first_day is None or term.first_day < tree.on):
        yield replace(term, last_day=tree.on - timedelta(days=1))
        new = replace(new, first_day=tree.on)
    yield new


def _move_appointment(
    term: Appointment, tree: TreeChange, offices: Offices, move: StaffMove | None, elected_in: str | None
) -> Appointment:
    """Return an appointment at the place where its holder works after the reorganisation."""
    others = tuple(each for each in term.roles if each not in {*COMMUNITY_STAFF, Role.DEPARTMENT})
    grid = term.grid and tree.get_heir(term.grid)
    if grid is not None:
        community = tree.after[grid].parent if grid in tree.after else term.community
    elif elected_in is None and move is not None and move.department is not None:
        return replace(term, roles=(Role.DEPARTMENT, *others), community=None, department=move.department)
    else:
        community = (
            elected_in or (move and move.community) or (term.community and tree.get_heir(term.community))
        )
    if community == term.community and elected_in is None and term.department not in offices.heirs:
        return replace(term, grid=grid)
    kept: list[Role] = [each for each in term.roles if each in {Role.GRID_WORKER, Role.CLERK}]
    if elected_in is not None and community == elected_in:
        kept.append(Role.COMMITTEE)
    elif not kept and len(others) < len(term.roles):
        kept.append(Role.CLERK)
    return replace(term, roles=(*kept, *others), community=community, grid=grid, department=None)
