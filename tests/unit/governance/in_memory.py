"""The conference, topics, hearings and assemblies with their handlers, and no database."""

from typing import Any

from services.governance.assembly import handlers as assembly
from services.governance.assembly.repository import SignIns
from services.governance.decided_work.repository import WorkItems
from services.governance.hearing import handlers as hearing
from services.governance.hearing import people_handlers
from services.governance.hearing.lifecycle import OVER
from services.governance.hearing.repository import Hearings, Registrations
from services.governance.ledger.repository import Ledger
from services.governance.meeting import handlers as meeting
from services.governance.meeting.repository import Items
from services.governance.task.repository import Tasks
from services.governance.topic import handlers as topic
from services.governance.topic.repository import Supports, Topics
from tests.support.memory import MemoryService


def governance(tables: dict[type[Any], list[Any]]) -> MemoryService:
    """Return the service with what stands in its tables."""

    def under_way(_: Any, topic_id: Any) -> bool:
        hearings = service.tables[Hearings].values()
        return any(each.topic_id == topic_id and each.state not in OVER for each in hearings)

    def all_items(store: Any, *_: Any) -> list[Any]:
        return [store.get(key) for key in service.tables[Items]]

    def of_hearing(store: Any, _: Any) -> tuple[Any, ...]:
        return tuple(store.get(key) for key in list(service.tables[Registrations]))

    service = MemoryService(
        "governance",
        events=(),
        commands=(
            *meeting.COMMANDS,
            *topic.COMMANDS,
            *hearing.COMMANDS,
            *people_handlers.COMMANDS,
            *assembly.COMMANDS,
        ),
        methods={
            Items: {"lock_waiting": all_items, "lock_for_meeting": all_items},
            Ledger: {"lock": lambda *_: None},
            Tasks: {"list_for_meeting": lambda *_: []},
            SignIns: {"list_present": lambda *_: []},
            Hearings: {"has_open_hearing": under_way},
            Registrations: {"list_active": of_hearing},
            WorkItems: {"list_for_decision": lambda *_: [], "list_for_decisions": lambda *_: []},
            Topics: {"is_under_way": under_way},
            Supports: {"list_supporters": lambda *_: set()},
        },
    )
    for store, rows in tables.items():
        service.tables[store].update({each.id: each for each in rows})
    return service
