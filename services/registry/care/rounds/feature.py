"""Grid workers' rounds, diaries and commitments."""

from chassis.features import Every, Feature, erased, impersonal
from services.registry.care.rounds import cards, cover, directory, handlers, queries

ROUNDS = Feature(
    commands=(*cover.COMMANDS, *handlers.COMMANDS),
    queries=(*directory.QUERIES, *queries.QUERIES, *cards.QUERIES),
    timers=(Every("forget_left_homes", handlers.forget_left_homes, seconds=3600.0),),
    tables=(erased("commitment", "diary_entry", "diary_version"), impersonal("service_card")),
)
