"""Agreements between communities and local organisations."""

from chassis.features import Feature, NoOpenMatters, kept
from services.registry.care.agreements import handlers, queries
from services.registry.deleted_persons import NOBODY
from services.registry.hooks import ENCRYPTED_TABLES, EncryptedTable

AGREEMENTS = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    tables=(kept("agreement"),),
    matters=NoOpenMatters(
        "An agreement is between a community and an organisation, whose contact is not on the register. It "
        "goes to the heir of a dissolved community."
    ),
    hooks=(
        ENCRYPTED_TABLES.attach(
            EncryptedTable(
                "agreement", "agreement_id", ("contact",), replacements={"contact": lambda: NOBODY}
            )
        ),
    ),
)
