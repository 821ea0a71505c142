"""An unfinished handover, as the to-do of the new committee's members."""

from collections.abc import Iterator
from datetime import datetime

from sqlalchemy import Connection

from chassis.features import ListedTodos
from chassis.local_time import get_day_start
from chassis.principal import Principal
from contracts.todos import Todo, TodoKind
from contracts.vocabulary import Role
from services.registry.committees.reads import Incumbents
from services.registry.committees.repository import list_committees
from services.todos import build_todo, get_day_end


def _find(connection: Connection, principal: Principal, _now: datetime) -> Iterator[Todo]:
    own = [each for each in list_committees(connection) if each.community in principal.communities]
    if not own:
        return
    incumbents = Incumbents(connection, own)
    for committee in own:
        for term in committee.sitting:
            handover = incumbents.build_handover_view(committee, term, principal)
            if (
                handover
                and handover.may_record
                and (left := sum(not each.received for each in handover.items))
            ):
                yield build_todo(
                    TodoKind.COMMITTEE_HANDOVER,
                    term.election_id,
                    get_day_start(term.first_day),
                    community=committee.community,
                    due_at=get_day_end(handover.due_on),
                    count=left,
                )


TODOS = (ListedTodos((TodoKind.COMMITTEE_HANDOVER,), (Role.COMMITTEE,), _find),)
