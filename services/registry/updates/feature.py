"""Updates to the register that staff hand in."""

from chassis.features import NO_DEADLINE, Every, Feature, erased
from services.registry.hooks import (
    APPLY_PERSON_CHANGES,
    DELETE_PLACE_ROWS,
    DELETE_ROWS,
    DELETE_UNREADABLE,
    ENCRYPTED_TABLES,
    ERASE_MENTIONS,
    HAND_IN_FINDING,
    RETRACT_FINDING,
    TRANSFER_BUILDINGS,
    EncryptedTable,
)
from services.registry.updates import (
    deletion,
    findings,
    following,
    handlers,
    queries,
    questions,
    repeated_deaths,
    todos,
)
from services.registry.updates.matters import MATTERS

UPDATES = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    timers=(
        Every("remind_of_updates", handlers.remind_of_overdue, seconds=600.0),
        Every("close_register_questions", questions.close_answered, seconds=30.0, wakes_at=NO_DEADLINE),
    ),
    matters=MATTERS,
    tables=(erased("register_update"),),
    hooks=(
        APPLY_PERSON_CHANGES.attach(
            repeated_deaths.apply_deaths, following.follow_persons, questions.ask_about_changes
        ),
        TRANSFER_BUILDINGS.attach(following.follow_buildings),
        HAND_IN_FINDING.attach(findings.hand_in_finding),
        RETRACT_FINDING.attach(findings.retract_finding),
        ERASE_MENTIONS.attach(deletion.delete_updates_about, questions.ask_for_deleted_head),
        DELETE_ROWS.attach("DELETE FROM register_update WHERE person_id = ANY(:ids)"),
        DELETE_PLACE_ROWS.attach("DELETE FROM register_update WHERE building = ANY(:codes)"),
        ENCRYPTED_TABLES.attach(EncryptedTable("register_update", "update_id", ("content",))),
        DELETE_UNREADABLE.attach("DELETE FROM register_update WHERE content < :oldest"),
    ),
    todos=todos.TODOS,
)
