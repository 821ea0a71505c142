"""The effective time of a step that was taken offline and reached the server later. Pure."""

from datetime import UTC, datetime, timedelta

from msgspec import UnsetType

from chassis.refusal import Invalid

MAX_AGE = timedelta(hours=72)


def resolve_offline_time(
    done_at: datetime | UnsetType | None, *, after: datetime, now: datetime
) -> datetime | None:
    """Return the time to record for an offline step, or None if its time of arrival applies.

    `done_at` is accepted if it follows the previous step (`after`) and is at most 72 hours old. Raises:
    Invalid for a time without a zone.
    """
    if not isinstance(done_at, datetime):
        return None
    if done_at.tzinfo is None:
        raise Invalid("a time needs a time zone", field="done_at")
    return done_at.astimezone(UTC) if after < done_at <= now <= done_at + MAX_AGE else None
