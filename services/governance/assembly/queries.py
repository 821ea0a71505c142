"""What everybody may ask about assemblies."""

from chassis.data.engine import Database
from chassis.processing.queries import answer_anyone
from contracts.governance.queries import GetAssembly, ListAssemblies
from contracts.governance.views.assemblies import AssemblyPage, AssemblyView
from services.governance import paging
from services.governance.assembly import reads
from services.governance.assembly.errors import UnknownAssembly


def assemblies(database: Database, query: ListAssemblies) -> AssemblyPage:
    """Return the assemblies, newest first. Raises: Invalid, MalformedCursor."""
    behind, most = paging.decode(query.cursor), paging.checked(query.limit)
    with database.reading() as connection:
        return reads.page(connection, community=query.community, behind=behind, limit=most)


def assembly(database: Database, query: GetAssembly) -> AssemblyView:
    """Return one assembly with what it has led to. Raises: UnknownAssembly."""
    with database.reading() as connection:
        found = reads.one(connection, query.assembly_id)
    if found is None:
        raise UnknownAssembly
    return found


QUERIES = (answer_anyone(ListAssemblies, assemblies), answer_anyone(GetAssembly, assembly))
