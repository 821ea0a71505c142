"""短信额度: the text messages that a community's announcements may take in a month."""

from datetime import date

import msgspec
import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.table_store import TableStore
from contracts.registry.views.announcements import TextAllowance
from services.registry.messaging.announcements.repository import text_allowances

DEFAULT_MONTHLY_TEXTS = 10_000
# A community has no row to lock before its first announcement.
_LOCK = sa.text("SELECT pg_advisory_xact_lock(hashtext('text allowances'))")
_COMMUNITIES = sa.text("""
SELECT code FROM place WHERE tier = 'community' AND (valid_to IS NULL OR :on < valid_to) ORDER BY code
""")


class Allowance(msgspec.Struct, frozen=True, kw_only=True):
    """A community's monthly allowance of text messages.

    `used` counts the messages of the month that begins on the date `month`.
    """

    community: str
    monthly_texts: int = DEFAULT_MONTHLY_TEXTS
    month: date | None = None
    used: int = 0

    @property
    def left(self) -> int:
        """How many text messages remain."""
        return max(self.monthly_texts - self.used, 0)

    @property
    def view(self) -> TextAllowance:
        """The allowance as the API shows it."""
        return TextAllowance(community=self.community, monthly_texts=self.monthly_texts, used=self.used)


class Allowances(TableStore[str, Allowance], table=text_allowances):
    """The allowances by community, locked."""

    def load_many(self, keys: list[str]) -> dict[str, Allowance]:
        """Wait for other writers, then load."""
        self.connection.execute(_LOCK)
        return super().load_many(keys)

    def load_current(self, community: str, *, on: date) -> Allowance:
        """Return a community's allowance in the month of a day."""
        return _reset_if_new_month(self.get(community), community, on)

    def reserve(self, community: str, texts: int, *, on: date) -> bool:
        """Deduct text messages from the allowance. If too few are left, deduct nothing and return False."""
        found = self.load_current(community, on=on)
        if texts > found.left:
            return False
        self.put(community, replace(found, used=found.used + texts))
        return True


def list_allowances(connection: Connection, day: date) -> dict[str, Allowance]:
    """Return the allowance of every community in the month of a day."""
    codes = list(connection.scalars(_COMMUNITIES, {"on": day}))
    stored = Allowances.find(connection, codes)
    return {code: _reset_if_new_month(stored.get(code), code, day) for code in codes}


def _reset_if_new_month(stored: Allowance | None, community: str, day: date) -> Allowance:
    found = stored or Allowance(community=community)
    month = day.replace(day=1)
    return found if found.month == month else replace(found, month=month, used=0)
