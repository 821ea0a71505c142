"""The dispatchers' desk, suggested categories and automatic dispatch."""

from chassis.features import AfterChanges, Every, Feature, NoOpenMatters, impersonal, kept
from services.intake.triage import desk
from services.intake.triage.automatic import handlers as automatic_handlers
from services.intake.triage.automatic.dispatching import dispatch_all
from services.intake.triage.learning import build_training_job

TRAINER = build_training_job()

TRIAGE = Feature(
    commands=automatic_handlers.COMMANDS,
    queries=(*desk.QUERIES, *automatic_handlers.QUERIES),
    timers=(
        AfterChanges("dispatch_clear_reports", dispatch_all, seconds=3.0),
        Every("learn_categories", TRAINER.tick, seconds=20.0, exclusive=True),
    ),
    tables=(
        kept("automatic_setting"),
        impersonal("automatic_decision", "learned_category", "learned_cursor", "suggestion_model"),
    ),
    matters=NoOpenMatters("It holds settings, and what was learnt from past cases."),
)
