"""Searches every table of some databases for planted values."""

import json
from collections.abc import Mapping

import psycopg
from psycopg import sql


def dump_tables(url: str) -> dict[str, bytes]:
    """Every table of a database as text; what is binary stands there in hex."""
    dumps = {}
    with psycopg.connect(url) as connection:
        tables = connection.execute("SELECT tablename FROM pg_tables WHERE schemaname = 'public'").fetchall()
        for (table,) in tables:
            with connection.cursor().copy(sql.SQL("COPY {} TO STDOUT").format(sql.Identifier(table))) as copy:
                dumps[table] = b"".join(copy)
    return dumps


def has_text(dump: bytes, text: str) -> bool:
    """Whether a text stands in a dump as it is, in hex, or escaped as JSON may be."""
    forms = (text.encode(), text.encode().hex().encode(), json.dumps(text)[1:-1].encode())
    return any(form in dump for form in forms)


def find_tables(urls: Mapping[str, str], *texts: str) -> set[str]:
    """The tables that have any of the texts, as `database.table`."""
    return {
        f"{name}.{table}"
        for name, url in urls.items()
        for table, dump in dump_tables(url).items()
        if any(has_text(dump, text) for text in texts)
    }
