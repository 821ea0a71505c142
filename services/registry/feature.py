"""What concerns the whole of registry: the audit chain and the nightly clean-up."""

from chassis.features import NO_DEADLINE, Every, Feature, impersonal
from contracts.todo_queries import ListRegistryTodos
from services import parked, retention
from services.registry import audit
from services.todos import answer_todos

AUDIT = audit.HeadLog()

GENERAL = Feature(
    queries=(answer_todos(ListRegistryTodos),),
    timers=(
        Every("delete_old", retention.delete_nightly, seconds=3600.0),
        Every("log_audit_head", AUDIT.write, seconds=5.0, eager=True, wakes_at=NO_DEADLINE),
    ),
    tables=(impersonal("audit_link"),),
    todos=(parked.declare_todos("registry"),),
)
