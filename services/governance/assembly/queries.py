"""Public queries on assemblies."""

from chassis.data.engine import Database
from chassis.processing.queries import answer_anyone
from contracts.governance.queries import GetAssembly, ListAssemblies
from contracts.governance.views.assemblies import AssemblyPage, AssemblyView
from services.governance import paging
from services.governance.assembly import reads
from services.governance.assembly.errors import UnknownAssembly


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


QUERIES = (answer_anyone(ListAssemblies, assemblies), answer_anyone(GetAssembly, assembly))
