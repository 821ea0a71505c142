"""Finds the members of a representative assembly who have died or left."""

from uuid import UUID

from msgspec import UNSET
from msgspec.structs import replace
from sqlalchemy import Connection

from contracts.changes import Departure
from contracts.governance.views.assemblies import AssemblyState, RepresentativeRegister
from services.governance.assembly.assembly import Assembly
from services.governance.assembly.register import Register
from services.governance.assembly.repository import Registers
from services.governance.reference.departures import find_departures

_NOT_CLOSED = (AssemblyState.CONVENED, AssemblyState.ADJOURNED, AssemblyState.OPEN)


def build_register_view(connection: Connection, register: Register) -> RepresentativeRegister:
    """Return a register as the community's staff see it, with the members who have died or left."""
    since = {each.person_id: each.added_at for each in register.members}
    return replace(register.view, departures=find_departures(connection, register.community, since) or UNSET)


def find_departed_members(connection: Connection, assembly: Assembly) -> dict[UUID, Departure]:
    """Return the members of an assembly who have died or left, unless it has closed."""
    if assembly.state not in _NOT_CLOSED:
        return {}
    register = Registers.find(connection, [assembly.community]).get(assembly.community)
    added = {each.person_id: each.added_at for each in register.entries} if register else {}
    since = {each.person_id: added.get(each.person_id, assembly.convened_at) for each in assembly.members}
    return find_departures(connection, assembly.community, since)
