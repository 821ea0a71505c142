"""Election committees and their rulings on a roll."""

from chassis.features import Feature, NoOpenMatters, erased, kept
from services.registry.hooks import DELETE_ROWS, DELETE_UNREADABLE, ENCRYPTED_TABLES, EncryptedTable
from services.registry.residents.electors import handlers, queries

ELECTORS = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    tables=(erased("roll_ruling"), kept("election_committee")),
    matters=NoOpenMatters(
        "A ruling is a decision on record, which is applied to the register whenever a roll is compiled. "
        "The election committees are a copy of governance's."
    ),
    hooks=(
        DELETE_ROWS.attach("DELETE FROM roll_ruling WHERE person_id = ANY(:ids)"),
        ENCRYPTED_TABLES.attach(EncryptedTable("roll_ruling", "ruling_id", ("grounds",))),
        DELETE_UNREADABLE.attach("UPDATE roll_ruling SET grounds = NULL WHERE grounds < :oldest"),
    ),
)
