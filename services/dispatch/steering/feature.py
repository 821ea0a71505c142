"""Notes on orders, supervision and duty phones."""

from chassis.features import NAMES_STAFF, NO_DEADLINE, Every, Feature, erased, kept
from services.blackout import TextTable
from services.dispatch.hooks import CASE_TEXTS
from services.dispatch.steering import handlers, queries, reminders, supervision_handlers, todos
from services.dispatch.steering.matters import MATTERS

STEERING = Feature(
    commands=(*handlers.COMMANDS, *supervision_handlers.COMMANDS),
    queries=queries.QUERIES,
    events=(*handlers.EVENTS, *supervision_handlers.EVENTS),
    timers=(Every("remind_of_supervisions", reminders.send_due, seconds=30.0, wakes_at=NO_DEADLINE),),
    tables=(erased("supervision", "work_order_note"), kept("duty_phone", "staff_unit", why=NAMES_STAFF)),
    hooks=(
        CASE_TEXTS.attach(
            TextTable("work_order_note", "note_id", ("text",)),
            TextTable("supervision", "case_id", ("text", "instructed_by", "entries")),
        ),
    ),
    matters=MATTERS,
    todos=todos.TODOS,
)
