"""The rarity of words in the district's latest reports, which each process keeps for a short time."""

from collections import defaultdict
from datetime import date
from time import monotonic
from weakref import WeakKeyDictionary

import sqlalchemy as sa
from sqlalchemy import Connection, Engine

from chassis.local_time import to_local_day
from services.intake.case.model.expressions import IS_CONFIDENTIAL
from services.intake.case.model.tables import cases
from services.intake.search.wording import COMPARED_CHARACTERS, Rarity

_REPORTS = 1000
# Fewer reports are counted again sooner: it costs less, and each new one changes more.
_KEPT_S = 120.0
_LATEST = (
    sa.select(cases.c.reported_at, cases.c.grid, cases.c.text, IS_CONFIDENTIAL.label("confidential"))
    .order_by(cases.c.reported_at.desc())
    .limit(sa.bindparam("most"))
    .subquery("latest")
)
_TEXTS = sa.select(
    _LATEST.c.reported_at, _LATEST.c.grid, sa.func.left(_LATEST.c.text, COMPARED_CHARACTERS)
).where(~_LATEST.c.confidential)
_CACHE: WeakKeyDictionary[Engine, tuple[float, Rarity]] = WeakKeyDictionary()


def load_district_rarity(connection: Connection) -> Rarity:
    """Return the rarity of words in the latest reports, except confidential ones.

    The reports of one day and grid are a group, so that a flood of them does not make its words common.
    """
    expires_s, rarity = _CACHE.get(connection.engine, (0.0, Rarity()))
    if monotonic() < expires_s:
        return rarity
    rows = connection.execute(_TEXTS, {"most": _REPORTS}).all()
    groups: dict[tuple[date, str], list[str]] = defaultdict(list)
    for reported_at, grid, text in rows:
        groups[to_local_day(reported_at), grid].append(text)
    rarity = Rarity(groups[key] for key in sorted(groups))
    _CACHE[connection.engine] = (monotonic() + _KEPT_S * (len(rows) / _REPORTS) ** 2, rarity)
    return rarity
