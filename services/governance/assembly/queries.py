"""Queries on assemblies and on the register of representatives."""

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
from services.governance.assembly.errors import UnknownAssembly
from services.governance.assembly.register import Register
from services.governance.assembly.repository import Assemblies, Registers, signed_in
from services.governance.authority import authorize, community_of

_STAFF = (Role.COMMITTEE, Role.CLERK)


def assemblies(database: Database, query: ListAssemblies) -> AssemblyPage:
    """Return the assemblies, newest first. Raises: Invalid, MalformedCursor."""
    behind, limit = paging.decode(query.cursor), paging.checked_limit(query.limit)
    with database.reading() as connection:
        return reads.page(connection, community=query.community, behind=behind, limit=limit)


def assembly(database: Database, query: GetAssembly) -> AssemblyView:
    """Return an assembly with the work that resulted from it. Raises: UnknownAssembly."""
    with database.reading() as connection:
        found = reads.view_by_id(connection, query.assembly_id)
    if found is None:
        raise UnknownAssembly
    return found


def record(database: Database, principal: Principal, query: GetAssemblyRecord) -> AssemblyRecord:
    """Return an assembly's members, sign-ins and minutes. Raises: UnknownAssembly, Forbidden."""
    with database.snapshot() as connection:
        found = Assemblies.find(connection, [query.assembly_id]).get(query.assembly_id)
        if found is None:
            raise UnknownAssembly
        authorize(principal, found.community, *_STAFF)
        present = tuple(each.person_id for each in signed_in(connection, found))
    return AssemblyRecord(members=found.members, signed_in=present, minutes=found.minutes)


def representatives(
    database: Database, principal: Principal, _query: GetRepresentatives
) -> RepresentativeRegister:
    """Return the register of the caller's community. Raises: Forbidden."""
    community = community_of(principal, *_STAFF)
    with database.reading() as connection:
        return Registers.find(connection, [community]).get(community, Register(community=community)).view


QUERIES = (
    answer_anyone(ListAssemblies, assemblies),
    answer_anyone(GetAssembly, assembly),
    answer(GetAssemblyRecord, record),
    answer(GetRepresentatives, representatives),
)
