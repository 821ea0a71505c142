"""Records revoked access, so that a restore can revoke it again. Stored in the file of period keys. Pure.

A grant is anything that lets somebody in: an open account, a password, a role at a place, a token. The record
knows each only by a hash, so it holds no personal data, and it can take access away but never give any.
"""

from collections.abc import Iterable, Mapping
from datetime import date, datetime
from hashlib import sha256
from uuid import UUID

import msgspec
from msgspec.structs import replace

# The first and the last day of a grant.
type Span = tuple[date, date]


def hash_grant(*parts: object) -> str:
    """Return the hash under which the access record knows a grant, such as a token or a role at a place."""
    return sha256("\0".join(map(str, parts)).encode()).hexdigest()[:24]


class AccessRecord(msgspec.Struct, frozen=True, kw_only=True):
    """Which grants (accounts, passwords, roles and tokens) are valid, and which have been revoked.

    - `since` and `until` are the first and the last observation, in real time; None before the first.
    - `epoch` is the cell's epoch at `until`. A restore begins a new one.
    - `held` has the hashes of the grants that were valid at `until`; for a role, with its first and last day.
    - `ended` has those that were revoked. They never expire, as a backup of any age can bring them back.
    - `marks` has the cases that became confidential after they were reported, with the role that marked each.
    """

    since: datetime | None = None
    until: datetime | None = None
    epoch: int = 0
    held: dict[str, Span | None] = {}
    ended: frozenset[str] = frozenset()
    marks: dict[UUID, str] = {}

    def observe(
        self, held: dict[str, Span | None], marks: Mapping[UUID, str | None], *, epoch: int, at: datetime
    ) -> AccessRecord:
        """Return the record updated with the grants `held` at the time `at`; those that are gone have ended.

        A case whose value in `marks` is None has lost its confidentiality, and is dropped.
        """
        # Grants that are missing after a restore were not revoked; a newer backup may bring them back.
        before = self.held if epoch == self.epoch else {}
        return AccessRecord(
            since=self.since or at,
            until=at,
            epoch=epoch,
            held=held,
            ended=self.ended.union(before).difference(held),
            marks={case_id: by for case_id, by in {**self.marks, **marks}.items() if by is not None},
        )

    def end(self, passwords: Iterable[str]) -> AccessRecord:
        """Return the record with these broker passwords added to `ended`.

        No database holds such passwords, so `observe` never sees them end.
        """
        return replace(self, ended=self.ended.union(map(hash_grant, passwords)))

    def merge(self, own: AccessRecord) -> AccessRecord:
        """Merge this record, which comes from a backup's key file, with the restoring cell's `own`."""
        ended = self.ended | own.ended
        if self.until is None or own.until is None:
            # A record that has observed nothing contributes only its ended grants.
            return replace(own if self.until is None else self, ended=ended)
        if self.epoch != own.epoch:
            # The two histories have diverged since a restore, so the backup's list of held grants wins.
            return replace(self, ended=ended, marks=own.marks | self.marks)
        later = own if own.until > self.until else self
        return replace(later, ended=ended.difference(later.held))

    def list_gaps(self, backup: datetime | None, now: datetime) -> list[tuple[datetime | None, datetime]]:
        """Return the periods between the time of a `backup` and `now` that the record does not cover.

        `backup` is None if its time is unknown; the first period then begins with None.
        """
        if self.since is None or self.until is None or (backup is not None and self.until <= backup):
            return [(backup, now)]
        if backup is None or backup < self.since:
            return [(backup, self.since), (self.until, now)]
        return [(self.until, now)]
