"""Checks that registry's reference data has reached every service that mirrors it."""

import time
from collections.abc import Mapping

import psycopg

from contracts.streams import STREAMS
from ops.cell import SERVICES
from ops.errors import OperatorError
from ops.servers.databases import Databases

SOURCE = "registry"
_PAUSE_S = 0.1
_MIRRORED = f"{SOURCE}.#"
_SENT = "SELECT id FROM outbox WHERE exchange = 'qiaotou.events'"
_MISSING = (
    "SELECT count(*) FROM unnest(%s::uuid[]) AS wanted(id) "
    "WHERE NOT EXISTS (SELECT FROM inbox WHERE inbox.event_id = wanted.id) "
    "AND NOT EXISTS (SELECT FROM inbox_parked WHERE inbox_parked.message_key = wanted.id::text)"
)


def wait_for_reference_data(databases: Databases, *, seconds: float) -> None:
    """Wait until every service has received registry's events.

    Raises: OperatorError after `seconds` without progress.
    """
    urls = {service: databases.url(service) for service in SERVICES}
    before = count_missing(urls)
    until = time.monotonic() + seconds
    while any(before.values()):
        time.sleep(_PAUSE_S)
        if (behind := count_missing(urls)) != before:
            before = behind
            until = time.monotonic() + seconds
        elif time.monotonic() > until:
            late = ", ".join(f"{service} misses {number}" for service, number in behind.items() if number)
            raise OperatorError(f"Reference data have not reached every service yet: {late}. Try again.")


def count_missing(urls: Mapping[str, str]) -> dict[str, int]:
    """Return, for each service, how many of registry's events it has neither applied nor parked."""
    with psycopg.connect(urls[SOURCE]) as connection:
        emitted = [row[0] for row in connection.execute(_SENT)]
    found = {}
    for service, followed in STREAMS.items():
        if _MIRRORED not in followed:
            continue
        with psycopg.connect(urls[service]) as connection:
            row = connection.execute(_MISSING, (emitted,)).fetchone()
            found[service] = int(row[0]) if row else 0
    return found
