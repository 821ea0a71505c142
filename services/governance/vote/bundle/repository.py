"""Signed bundles in PostgreSQL."""

from datetime import datetime
from typing import NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data import bulk
from contracts.governance.views.votes import Audience, BundleView
from services.governance.vote.bundle.content import File
from services.governance.vote.models import bundle, bundle_part

_UNSIGNED = sa.text("""
SELECT v.id FROM vote v
WHERE v.counted_at IS NOT NULL AND v.state <> 'counting' AND NOT EXISTS (
    SELECT 1 FROM bundle b WHERE b.vote_id = v.id AND b.counted_at = v.counted_at)
-- A vote that was voided during the recount of a box no longer has the sheets of its count.
AND NOT (v.state = 'voided' AND v.polls_open_at IS NOT NULL AND EXISTS (
    SELECT 1 FROM vote_correction c WHERE c.vote_id = v.id AND c.decided_at > v.counted_at))
ORDER BY v.counted_at, v.id
""")
_SIGNED = sa.text(
    "SELECT counted_at, digest, ballots_root FROM bundle WHERE vote_id = :vote_id AND audience = 'public'"
)
_DROP = (
    sa.text("DELETE FROM bundle_part WHERE vote_id = :vote_id"),
    sa.text("DELETE FROM bundle WHERE vote_id = :vote_id"),
)
_VIEW = sa.text(
    "SELECT vote_id, audience, digest, ballots_root, key, sha256, size_bytes, parts "
    "FROM bundle WHERE vote_id = :vote_id AND audience = :audience "
    "AND counted_at = (SELECT counted_at FROM vote WHERE id = :vote_id)"
)
_PART = sa.text(
    "SELECT content FROM bundle_part WHERE vote_id = :vote_id AND audience = :audience AND number = :number"
)


class BundleSummary(NamedTuple):
    """The count time, digest and ballot root of a vote's newest bundle."""

    counted_at: datetime
    digest: str
    ballots_root: str


def find_latest_summary(connection: Connection, vote_id: UUID) -> BundleSummary | None:
    """Return the summary of a vote's newest bundle, or None."""
    row = connection.execute(_SIGNED, {"vote_id": vote_id}).one_or_none()
    return None if row is None else BundleSummary(*row)


def list_unsigned(connection: Connection) -> list[UUID]:
    """Return the votes whose newest count has no bundle yet, oldest first."""
    return list(connection.scalars(_UNSIGNED))


def save(connection: Connection, files: list[File]) -> None:
    """Save the files of one vote, replacing those of an earlier count."""
    for statement in _DROP:
        connection.execute(statement, {"vote_id": files[0].vote_id})
    bulk.insert(connection, bundle, [_to_file_row(each) for each in files])
    for each in files:
        named = {"vote_id": each.vote_id, "audience": each.audience}
        for number, content in enumerate(each.parts):
            bulk.insert(connection, bundle_part, [{**named, "number": number, "content": content}])


def find_view(connection: Connection, vote_id: UUID, audience: Audience) -> BundleView | None:
    """Return a bundle's metadata; None until the vote's newest count has been signed."""
    params = {"vote_id": vote_id, "audience": audience.value}
    row = connection.execute(_VIEW, params).mappings().one_or_none()
    return None if row is None else msgspec.convert(row, BundleView)


def read_part(connection: Connection, vote_id: UUID, audience: Audience, number: int) -> bytes | None:
    """Return one part of a bundle's file."""
    params = {"vote_id": vote_id, "audience": audience.value, "number": number}
    found = connection.scalar(_PART, params)
    return None if found is None else bytes(found)


def _to_file_row(file: File) -> dict[str, object]:
    return {
        "vote_id": file.vote_id,
        "audience": file.audience.value,
        "counted_at": file.counted_at,
        "digest": file.digest,
        "ballots_root": file.ballots_root,
        "key": file.key,
        "sha256": file.sha256,
        "size_bytes": len(file.content),
        "parts": sum(1 for _ in file.parts),
    }
