"""A restore leaves nothing behind that a destroyed key has encrypted."""

import re

from services.registry.hooks import DELETE_UNREADABLE, ENCRYPTED_TABLES
from services.registry.privacy import nameless


def test_every_encrypted_column_is_removed_or_replaced() -> None:
    statements = (*DELETE_UNREADABLE.collect(), nameless._CALLERS.text)
    removed = {
        (table, column)
        for statement in statements
        for table, condition in re.findall(r"(?:FROM|UPDATE) (\w+) .*?WHERE (.*) < :oldest", statement)
        for column in re.findall(r"\w+", condition)
    }
    replaced = {(each.name, column) for each in ENCRYPTED_TABLES.collect() for column in each.replacements}
    encrypted = {(each.name, column) for each in ENCRYPTED_TABLES.collect() for column in each.columns}
    assert encrypted - removed - replaced == set()
