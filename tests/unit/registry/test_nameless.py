"""A restore leaves nothing behind that a destroyed key has encrypted."""

import re

from services.registry.privacy import key_rotation, nameless


def test_every_encrypted_column_is_removed_or_replaced() -> None:
    statements = (*nameless._REMOVALS, nameless._CALLERS.text)
    removed = {
        (table, column)
        for statement in statements
        for table, condition in re.findall(r"(?:FROM|UPDATE) (\w+) .*?WHERE (.*) < :oldest", statement)
        for column in re.findall(r"\w+", condition)
    }
    replaced = {(table, column) for table, _, column, _ in nameless._REPLACEMENTS}
    encrypted = {(each.table, column) for each in key_rotation._TABLES for column in each.columns}
    assert encrypted - removed - replaced == set()
