"""The register of persons and their homes, and noted callers."""

from chassis.features import Every, Feature, erased, impersonal, kept
from chassis.features.matters import Matter
from contracts.changes import BOUNDARY_CHANGES, LOCAL_MOVES, Change
from services.registry.hooks import (
    DELETE_ROWS,
    DELETE_UNREADABLE,
    ENCRYPTED_TABLES,
    ERASE_MENTIONS,
    EncryptedTable,
)
from services.registry.residents.people import (
    caller_handlers,
    case_persons,
    correction_handlers,
    fact_handlers,
    homes,
    keeping,
    lookup,
    queries,
    search,
)
from services.registry.residents.people.settings import get_person_settings

PEOPLE = Feature(
    commands=(*caller_handlers.COMMANDS, *correction_handlers.COMMANDS, *fact_handlers.COMMANDS),
    queries=(
        *queries.QUERIES,
        *case_persons.QUERIES,
        *keeping.QUERIES,
        *search.QUERIES,
        *lookup.QUERIES,
        *homes.QUERIES,
        *correction_handlers.QUERIES,
        *fact_handlers.QUERIES,
    ),
    timers=(Every("forget_old_callers", caller_handlers.delete_expired_callers, seconds=3600.0),),
    tables=(
        erased("noted_caller", "person", "person_correction", "phone_change", "residence", "sign_out"),
        kept("caller_reveal", "reveal"),
        kept("account_review", why="it queues the ids of accounts to update, and empties within seconds"),
        impersonal("account_revision"),
    ),
    matters=(
        Matter(
            name="household",
            owner="service centre",
            follows=(Change.DEATH_UNDONE, *BOUNDARY_CHANGES),
            asks=(Change.DEATH, *LOCAL_MOVES, Change.MOVE_AWAY, Change.DELETION),
            stays=(Change.STAFF_DEPARTURE,),
            note="If the head goes and others remain, a register update asks for the new head. It is "
            "withdrawn once the household has a head again, or no members.",
        ),
    ),
    hooks=(
        ERASE_MENTIONS.attach(fact_handlers.keep_survivors_alone),
        DELETE_ROWS.attach(
            "DELETE FROM noted_caller WHERE caller_id = ANY(:callers)",
            "DELETE FROM person_correction WHERE person_id = ANY(:ids)",
            "DELETE FROM phone_change WHERE person_id = ANY(:ids)",
            "DELETE FROM sign_out WHERE person_id = ANY(:ids)",
            "DELETE FROM residence WHERE person_id = ANY(:ids)",
            "DELETE FROM person WHERE person_id = ANY(:ids)",
        ),
        # Persons also have hashes of their numbers, so key rotation saves them through their store.
        ENCRYPTED_TABLES.attach(
            EncryptedTable("noted_caller", "caller_id", ("phone", "name")),
            EncryptedTable("person_correction", "correction_id", ("earlier",)),
            EncryptedTable("phone_change", "change_id", ("old_number",)),
        ),
        DELETE_UNREADABLE.attach(
            "DELETE FROM person_correction WHERE earlier < :oldest",
            "UPDATE person SET facts = NULL WHERE facts < :oldest AND name >= :oldest",
            "UPDATE phone_change SET old_number = NULL WHERE old_number < :oldest",
        ),
    ),
    startup_checks=(get_person_settings,),
)
