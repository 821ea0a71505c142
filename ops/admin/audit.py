"""Verifies the audit hash chain: each entry against its hash, and the hashes against registry's log."""

import gzip
from collections.abc import Iterator
from pathlib import Path

import msgspec
import psycopg
from psycopg.rows import class_row

from chassis.processing.chain import hash_entry

_HEAD = b'"audit.head"'
_LOGS = ("registry.log*", "registry-*.log*")
_UTC = "SET timezone TO 'UTC'"
_EPOCH = "SELECT coalesce(max(epoch), 1) FROM source_epoch WHERE source = 'registry'"
# As the database links them: see services/registry/migrations/versions/0027_audit_chain.py.
_ALL = """
SELECT l.position, coalesce(l.source, e.source) AS source, coalesce(l.entry, e.position) AS entry,
       coalesce(l.hash, '') AS hash, e.source || jsonb_strip_nulls(e.facts)::text AS text
FROM audit_link l FULL JOIN (
    SELECT 'reveal' AS source, position, to_jsonb(r) AS facts FROM reveal r
    UNION ALL SELECT 'caller_reveal', position, to_jsonb(c) FROM caller_reveal c
    UNION ALL SELECT 'list_reveal', position, to_jsonb(s) || jsonb_build_object(
        'person_ids', encode(sha256(convert_to(person_ids::text, 'UTF8')), 'hex')
    ) FROM list_reveal s
    UNION ALL SELECT 'account_entry', position, to_jsonb(a) FROM account_entry a
) AS e ON e.source = l.source AND e.position = l.entry
ORDER BY l.position NULLS LAST, 2, 3
"""


class AuditEntry(msgspec.Struct, frozen=True, kw_only=True):
    """An audit entry from the table `source`, with its position in the chain (None if it is unlinked).

    `fault` describes what is wrong with it, and is empty for an intact entry.
    """

    position: int | None
    source: str
    entry: int
    hash: bytes
    text: str | None
    fault: str = ""

    @property
    def stands(self) -> bool:
        """Whether the entry is intact: it matches its hash and its position."""
        return not self.fault


class _HeadLogLine(msgspec.Struct):
    """A line of registry's log that records the latest hash of the audit chain."""

    event: str
    hash: str
    epoch: int


def read(connection: psycopg.Connection) -> Iterator[AuditEntry]:
    """Yield the entries in the order of the chain, and then those that are not in it."""
    connection.execute(_UTC)
    with connection.cursor(row_factory=class_row(AuditEntry)) as cursor:
        found = cursor.execute(_ALL).fetchall()
    last, position = b"", 0
    for each in found:
        yield msgspec.structs.replace(each, fault=_describe_fault(each, last, position))
        last, position = each.hash, each.position or position


def _describe_fault(entry: AuditEntry, last: bytes, position: int) -> str:
    if entry.position is None:
        return "was added without a link"
    if entry.position != position + 1:
        return "follows entries that were removed"
    if entry.text is None:
        return "was removed"
    return "" if entry.hash == hash_entry(last, entry.text) else "was changed, or is not in its place"


def read_logged_heads(connection: psycopg.Connection, folder: Path) -> list[str]:
    """Return the chain-head hashes (hex) that registry has logged since the last restore."""
    row = connection.execute(_EPOCH).fetchone()
    epoch = row[0] if row else 1
    files = {path for pattern in _LOGS for path in folder.glob(pattern)}
    found = (
        msgspec.json.decode(line, type=_HeadLogLine)
        for path in sorted(files)
        for line in _iter_head_log_lines(path)
    )
    return list(dict.fromkeys(each.hash for each in found if each.epoch == epoch))


def _iter_head_log_lines(path: Path) -> Iterator[bytes]:
    with gzip.open(path) if path.suffix == ".gz" else path.open("rb") as lines:
        for line in lines:
            if _HEAD in line and line.endswith(b"}\n"):
                yield line
