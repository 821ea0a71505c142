"""Read-only queries about assemblies. The views contain no accounts."""

from datetime import datetime
from typing import Any
from uuid import UUID

from sqlalchemy import Connection

from chassis.data.clock import cell_now
from contracts.governance.views.assemblies import (
    AssemblyObjectionView,
    AssemblyPage,
    AssemblySummary,
    AssemblyView,
    PointView,
)
from services.governance import paging
from services.governance.assembly.actions import list_open_steps
from services.governance.assembly.assembly import AgendaPoint, Assembly
from services.governance.assembly.deciding import list_doubted_subjects
from services.governance.assembly.repository import Assemblies
from services.governance.decided_work import reads as work_reads
from services.governance.paging import CURSORS, Cursor

_ALIKE = tuple(
    name for name in AssemblySummary.__struct_fields__ if name not in {"assembly_id", "open_steps"}
)
_OF_POINT = tuple(
    name for name in PointView.__struct_fields__ if name not in {"point_id", "doubted_subjects"}
)


def read_page(
    connection: Connection, *, community: str | None, behind: Cursor | None, limit: int
) -> AssemblyPage:
    """Return a page of assemblies, newest first."""
    query = paging.select_page(
        Assemblies.select(), Assemblies.table.c.convened_at, community=community, behind=behind, limit=limit
    )
    found = Assemblies.fetch(connection, query)
    now = cell_now(connection)
    items, next_cursor = CURSORS.page(found, limit, lambda last: Cursor(last.convened_at, last.id))
    return AssemblyPage(
        items=tuple(AssemblySummary(**_get_summary_fields(each, now)) for each in items),
        next_cursor=next_cursor,
    )


def find_view(connection: Connection, assembly_id: UUID) -> AssemblyView | None:
    """Return the view of an assembly with its resulting work, or None."""
    assembly = Assemblies.find(connection, [assembly_id]).get(assembly_id)
    if assembly is None:
        return None
    return AssemblyView(
        **_get_summary_fields(assembly, cell_now(connection)),
        counts=assembly.counts,
        agenda=tuple(map(_build_point_view, assembly.agenda)),
        objections=tuple(
            AssemblyObjectionView(
                objection_id=each.id, at=each.at, text=each.text, answer=each.answer, upheld=each.upheld
            )
            for each in assembly.objections
        ),
        reason=assembly.reason,
        entitled=assembly.entitled,
        signed_in=assembly.signed_in,
        appraisals=assembly.appraisals,
        work=work_reads.list_for_decisions(connection, [point.id for point in assembly.agenda]),
    )


def _get_summary_fields(assembly: Assembly, now: datetime) -> dict[str, Any]:
    stored = {name: getattr(assembly, name) for name in _ALIKE}
    return {"assembly_id": assembly.id, "open_steps": list_open_steps(assembly, now=now), **stored}


def _build_point_view(point: AgendaPoint) -> PointView:
    stored = {name: getattr(point, name) for name in _OF_POINT}
    return PointView(point_id=point.id, doubted_subjects=list_doubted_subjects(point), **stored)
