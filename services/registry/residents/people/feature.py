"""The register of persons and their homes, and noted callers."""

from chassis.features import Every, Feature, erased, impersonal, kept
from services.registry.residents.people import (
    caller_handlers,
    case_persons,
    correction_handlers,
    fact_handlers,
    homes,
    queries,
    search,
)
from services.registry.residents.people.settings import person_settings

PEOPLE = Feature(
    commands=(*caller_handlers.COMMANDS, *correction_handlers.COMMANDS, *fact_handlers.COMMANDS),
    queries=(
        *queries.QUERIES,
        *case_persons.QUERIES,
        *search.QUERIES,
        *homes.QUERIES,
        *correction_handlers.QUERIES,
        *fact_handlers.QUERIES,
    ),
    timers=(Every("forget_old_callers", caller_handlers.forget_old_callers, seconds=3600.0),),
    tables=(
        erased("noted_caller", "person", "person_correction", "phone_change", "residence", "sign_out"),
        kept("caller_reveal", "reveal"),
        kept("account_review", why="it queues the ids of accounts to update, and empties within seconds"),
        impersonal("account_revision"),
    ),
    startup_checks=(person_settings,),
)
