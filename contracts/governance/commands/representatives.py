"""Commands on a community's register of representatives 居民代表名册."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.governance.commands.base import GovernanceCommand
from contracts.governance.views.assemblies import RepresentativeRegister, Seat
from contracts.limits import limited
from contracts.registry.views.people import AdultResident


class RegisterCommand(GovernanceCommand[RepresentativeRegister]):
    """A command on the register of the caller's community."""

    command_id: UUID


class AddRepresentative(RegisterCommand):
    """登记居民代表: add an adult resident of your community to the register of its representative assembly.

    A person who already has another kind of seat keeps that seat too.
    """

    method: ClassVar[str] = "add_representative"
    worked_out: ClassVar[tuple[str, ...]] = ("found_adults",)
    person_id: UUID
    seat: Seat = Seat.REPRESENTATIVE
    found_adults: tuple[AdultResident, ...] = ()


class RemoveRepresentative(RegisterCommand):
    """移出名册: remove somebody from the register; the entry stays among the former members.

    This waits for a second person, unless the member has died, or you typed them in within the last day.
    """

    method: ClassVar[str] = "remove_representative"
    person_id: UUID


class DecideRemovals(RegisterCommand):
    """确认移出: confirm or reject removals from the register that somebody else has recorded."""

    method: ClassVar[str] = "decide_removals"
    person_ids: Annotated[tuple[UUID, ...], limited(minItems=1, maxItems=500)]
    confirmed: bool


class AddElectedRepresentatives(RegisterCommand):
    """登记当选代表: add those elected in a certified election and its earlier rounds.

    Those elected to the committee are added as committee members; a representative who is elected to the
    committee also remains a representative.
    """

    method: ClassVar[str] = "add_elected_representatives"
    vote_id: UUID
