"""Dangers to life, the rules that recognise them, and the duty list."""

from functools import partial

from chassis.features import NAMES_STAFF, Feature, NoOpenMatters, WhenDue, kept
from services.intake.case.hooks import (
    AFTER_EVENT,
    BEFORE_SAVE,
    EXTEND_CLASSIFICATION,
    EXTEND_REPORT,
    REPEAT_STEP,
)
from services.intake.danger import duty_list, handlers, rescues, rule_handlers, timers
from services.intake.danger.directions import move_to_mention
from services.intake.danger.escalation import update_marks

DANGERS = Feature(
    commands=(*handlers.COMMANDS, *rule_handlers.COMMANDS, *duty_list.COMMANDS),
    queries=(*handlers.QUERIES, *rule_handlers.QUERIES, *duty_list.QUERIES),
    timers=(
        WhenDue("confirm_dangers", timers.confirm_all_overdue, wakes_at=timers.NEXT_CONFIRMATION),
        WhenDue("escalate", timers.alert_all, wakes_at=timers.NEXT_ALERT),
    ),
    tables=(kept("danger_rules", "duty_list", why=NAMES_STAFF),),
    hooks=(
        BEFORE_SAVE.attach(rescues.resume_rescue),
        BEFORE_SAVE.attach(move_to_mention),
        BEFORE_SAVE.attach(lambda step, before, uow: update_marks(step, before, now=uow.now)),
        EXTEND_REPORT.attach(rescues.rescue_complainant),
        EXTEND_CLASSIFICATION.attach(partial(rescues.send_rescuer, is_chosen=True)),
        AFTER_EVENT.attach(rescues.merge_back),
        REPEAT_STEP.attach(rescues.repeat_on_rescue),
    ),
    matters=NoOpenMatters(
        "A danger is a report. An alarm skips whoever has left their post, and reaches the inspectors "
        "if nobody is left."
    ),
)
