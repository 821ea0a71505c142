"""Generates a district's cases: any number, the same for the same seed.

Subjects, places and their frequencies are in `data/reports.toml`. One case in ten mentions a street lamp
路灯, as many rubbish 垃圾; names of shops provide rare words.
"""

import tomllib
from collections import Counter
from collections.abc import Iterator
from datetime import datetime, timedelta
from pathlib import Path
from random import Random
from typing import Any
from uuid import UUID

from chassis.local_time import to_local_day
from contracts.intake.events import Closure
from contracts.intake.views.cases import Channel
from contracts.registry.events import Tier
from contracts.vocabulary import MediaKind, Point
from services.intake.case.model.case import Case, CaseId, build_case
from services.intake.case.model.states import By, State
from services.intake.case.model.values import Document, Stage
from services.registry.demo import derive_account_id
from services.registry.places.reference_data import ReferenceData

A_YEAR = 17_500
RESIDENTS = 8_000
_WORDS: dict[str, Any] = tomllib.loads((Path(__file__).parent / "reports.toml").read_text(encoding="utf-8"))
_OPEN_WITHIN = timedelta(days=30)
_STILL_OPEN_SHARE, _ASIDE_SHARE = 0.01, 0.02
_OPEN_STATES = (
    State.REPORTED,
    State.CLASSIFIED,
    State.IN_PROGRESS,
    State.SUSPENDED,
    State.ANSWERED,
    State.CHECKED,
)
_ASIDE_STATES = (State.MERGED, State.REFUSED, State.CANCELLED)
_CORNER, _WIDTH_DEG = Point(longitude_deg=113.55, latitude_deg=37.84), 0.06


class Reports:
    """Generates a district's cases at its yearly rate, oldest first, up to the time `until`."""

    def __init__(self, number: int, known: ReferenceData, *, until: datetime, seed: int = 2012) -> None:
        self._number = number
        self._until = until
        self._random = Random(seed)
        self._district = known.district
        self._cases_by_day: Counter[str] = Counter()
        self._grids = {place.code: place.parent or "" for place in known.places if place.tier is Tier.GRID}
        self._grid_weights = [self._random.uniform(0.5, 2) for _ in self._grids]
        kinds = {category.code: category for category in known.categories}
        self._subjects = [(kinds[code], words) for code, words in _WORDS["categories"].items()]
        self._weights = [words["weight"] for _, words in self._subjects]
        # The demo's resident reports twenty times as often as the others.
        self._residents = [derive_account_id("resident")] * 20 + [self._draw_id() for _ in range(RESIDENTS)]

    def __iter__(self) -> Iterator[Case]:
        """Yield the cases."""
        span = timedelta(days=365) * (self._number / A_YEAR)
        for age in sorted((self._random.random() for _ in range(self._number)), reverse=True):
            yield self._draw_case(self._until - span * age)

    def _draw_case(self, at: datetime) -> Case:
        ((category, words),) = self._random.choices(self._subjects, self._weights)
        (grid,) = self._random.choices(list(self._grids), self._grid_weights)
        by, reporter = self._draw_reporter(grid)
        day = f"{to_local_day(at):%Y%m%d}"
        self._cases_by_day[day] += 1
        return build_case(
            case_id=CaseId(self._draw_id()),
            number=f"{self._district}-{day}-{self._cases_by_day[day]:06d}",
            community=self._grids[grid],
            grid=grid,
            text=self._draw_text(words),
            address=self._draw_address(),
            point=self._draw_point(),
            occurred_at=at - timedelta(hours=1),
            channel=Channel.APP,
            reported_by=by,
            reporter_id=reporter,
            reported_at=at,
            category=category.code,
            kind=category.kind,
            urgency=category.urgency,
            stated_traits=category.traits,
            lead=category.department,
            order_id=self._draw_id(),
            documents=tuple(map(self._draw_document, (Stage.REPORT, Stage.RESULT, Stage.CHECK))),
            version=7,
            emitted=6,
            **self._draw_state_fields(at),
        )

    def _draw_text(self, words: dict[str, Any]) -> str:
        """Return a report's text from a category's `words`: place, trouble, details, contact and request."""
        choose = self._random.choice
        text = choose(_WORDS["openings"]) + self._draw_place()
        text += choose(words["things"]) + choose(words["troubles"])
        (details,) = self._random.choices((0, 1, 2, 3), weights=(20, 40, 30, 10))
        text += "".join(f"，{choose(_WORDS['details'])}" for _ in range(details))
        if self._random.random() < 0.15:
            text += f"，联系人{choose(_WORDS['surnames'])}{choose(('先生', '女士', '大爷', '阿姨'))}"
        return f"{text}。{choose(_WORDS['requests'])}"

    def _draw_place(self) -> str:
        """Return the words for a place, sometimes with a building and doorway, sometimes with a shop."""
        choose = self._random.choice
        place = str(choose(_WORDS["places"]))
        if self._random.random() < 0.35:
            place += f"{self._random.randint(1, 40)}号楼{self._random.randint(1, 6)}单元"
        if self._random.random() < 0.25:
            name = self._random.choices(_WORDS["shop_characters"], k=choose((2, 2, 3)))
            place += f"{''.join(name)}{choose(_WORDS['shops'])}门前"
        return place

    def _draw_address(self) -> str:
        number, door = self._random.randint(1, 200), self._random.randint(101, 604)
        return f"{self._random.choice(_WORDS['places'])}{number}号{door % 6 + 1}单元{door}室"

    def _draw_point(self) -> Point:
        return Point(
            longitude_deg=_CORNER.longitude_deg + _WIDTH_DEG * self._random.random(),
            latitude_deg=_CORNER.latitude_deg + _WIDTH_DEG * self._random.random(),
        )

    def _draw_reporter(self, grid: str) -> tuple[By, UUID | None]:
        """Return a reporter's role and id: 70% grid workers, 22% residents, 5% hotline, 3% without an id."""
        way = self._random.random()
        if way < 0.70:
            return By.GRID_WORKER, derive_account_id(f"worker-{grid}")
        if way < 0.92:
            return By.RESIDENT, self._random.choice(self._residents)
        if way < 0.97:
            return By.HOTLINE, derive_account_id("hotline")
        return By.RESIDENT, None

    def _draw_state_fields(self, at: datetime) -> dict[str, Any]:
        """Return a state and its fields for a case that was reported at the time `at`.

        Recent cases are open. Of the older ones, a few are open or set aside, and the rest are archived.
        """
        then = at + timedelta(days=2)
        fields: dict[str, Any] = {"updated_at": then, "state_since": then}
        draw = self._random.random()
        if self._until - at < _OPEN_WITHIN or draw < _STILL_OPEN_SHARE:
            return fields | {"state": self._random.choice(_OPEN_STATES)}
        if draw < _STILL_OPEN_SHARE + _ASIDE_SHARE:
            return fields | {"state": self._random.choice(_ASIDE_STATES), "aside_at": then}
        (score,) = self._random.choices((5, 4, 3, 2), weights=(60, 25, 10, 5))
        return fields | {
            "state": State.ARCHIVED,
            "closure": Closure.SATISFIED,
            "score": score,
            "resolved": True,
            "closed_at": then,
            "archived_at": at + timedelta(days=17),
            "seal": self._random.randbytes(32).hex(),
        }

    def _draw_document(self, stage: Stage) -> Document:
        digest = self._random.randbytes(32).hex()
        return Document(media_id=self._draw_id(), sha256=digest, kind=MediaKind.PHOTO, stage=stage, cycle=1)

    def _draw_id(self) -> UUID:
        return UUID(int=self._random.getrandbits(128), version=4)
