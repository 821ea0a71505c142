"""The rarity of words in the district's latest reports, which each process keeps for a short time."""

from collections import defaultdict
from datetime import date
from time import monotonic
from weakref import WeakKeyDictionary

from sqlalchemy import Connection, Engine

from chassis.data import direct
from chassis.local_time import local_day
from services.intake.case.lists.conditions import IS_CONFIDENTIAL
from services.intake.case.search.wording import COMPARED_CHARACTERS, Rarity

_REPORTS = 1000
# Fewer reports are counted again sooner: it costs less, and each new one changes more.
_KEPT_S = 120.0
_LATEST = f"""
SELECT c.reported_at, c.grid, left(c.text, %(characters)s::int)
FROM (SELECT * FROM cases ORDER BY reported_at DESC LIMIT %(most)s) AS c WHERE NOT ({IS_CONFIDENTIAL})
"""  # noqa: S608 - our own words
_CACHE: WeakKeyDictionary[Engine, tuple[float, Rarity]] = WeakKeyDictionary()


def district_rarity(connection: Connection) -> Rarity:
    """Return the rarity of words in the latest reports, except confidential ones.

    The reports of one day and grid are a group, so that a flood of them does not make its words common.
    """
    expires_s, rarity = _CACHE.get(connection.engine, (0.0, Rarity()))
    if monotonic() < expires_s:
        return rarity
    rows = list(direct.rows(connection, _LATEST, {"characters": COMPARED_CHARACTERS, "most": _REPORTS}))
    groups: dict[tuple[date, str], list[str]] = defaultdict(list)
    for reported_at, grid, text in rows:
        groups[local_day(reported_at), grid].append(text)
    rarity = Rarity(groups[key] for key in sorted(groups))
    _CACHE[connection.engine] = (monotonic() + _KEPT_S * (len(rows) / _REPORTS) ** 2, rarity)
    return rarity
