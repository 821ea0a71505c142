"""Queries on assemblies and on the register of representatives."""

from msgspec import UNSET

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from contracts.governance.queries import GetAssembly, GetAssemblyRecord, GetRepresentatives, ListAssemblies
from contracts.governance.views.assemblies import (
    AssemblyPage,
    AssemblyRecord,
    AssemblyView,
    RepresentativeRegister,
)
from contracts.vocabulary import Role
from services.governance import paging
from services.governance.assembly import reads
from services.governance.assembly.actions import list_actions
from services.governance.assembly.departed import build_register_view, find_departed_members
from services.governance.assembly.errors import UnknownAssembly
from services.governance.assembly.register import Register
from services.governance.assembly.repository import Assemblies, Registers, list_sign_ins
from services.governance.authority import authorize, require_community

_STAFF = (Role.COMMITTEE, Role.CLERK)


def list_assemblies(database: Database, query: ListAssemblies) -> AssemblyPage:
    """Return the assemblies, newest first. Raises: Invalid, MalformedCursor."""
    behind = paging.decode(query.cursor)
    limit = paging.validate_limit(query.limit)
    with database.reading() as connection:
        return reads.read_page(connection, community=query.community, behind=behind, limit=limit)


def get_assembly(database: Database, query: GetAssembly) -> AssemblyView:
    """Return an assembly with the work that resulted from it. Raises: UnknownAssembly."""
    with database.reading() as connection:
        found = reads.find_view(connection, query.assembly_id)
    if found is None:
        raise UnknownAssembly
    return found


def get_assembly_record(database: Database, principal: Principal, query: GetAssemblyRecord) -> AssemblyRecord:
    """Return an assembly's members, sign-ins, minutes and next steps. Raises: UnknownAssembly, Forbidden."""
    with database.snapshot() as connection:
        found = Assemblies.find(connection, [query.assembly_id]).get(query.assembly_id)
        if found is None:
            raise UnknownAssembly
        role = authorize(principal, found.community, *_STAFF)
        # The committee can take every step that a clerk can.
        by = Role.COMMITTEE if principal.has(Role.COMMITTEE) else role
        actions = list_actions(found, by, now=cell_now(connection))
        present = tuple(each.person_id for each in list_sign_ins(connection, found))
        departures = find_departed_members(connection, found) or UNSET
    return AssemblyRecord(
        members=found.members,
        signed_in=present,
        minutes=found.minutes,
        departures=departures,
        actions=actions,
    )


def list_representatives(
    database: Database, principal: Principal, query: GetRepresentatives
) -> RepresentativeRegister:
    """Return the register of a community, by default the caller's. Raises: Forbidden."""
    community = query.community or require_community(principal, *_STAFF)
    authorize(principal, community, *_STAFF, Role.DISPATCHER)
    with database.reading() as connection:
        register = Registers.find(connection, [community]).get(community, Register(community=community))
        return build_register_view(connection, register)


QUERIES = (
    answer_anyone(ListAssemblies, list_assemblies),
    answer_anyone(GetAssembly, get_assembly),
    answer(GetAssemblyRecord, get_assembly_record),
    answer(GetRepresentatives, list_representatives),
)
