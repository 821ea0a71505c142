"""The drawn cases of a new demo cell: some months in every community but its resident's. Pure.

Each case gets its steps as if time went on, and those that would lie in the future are left out. A case that
remains open is therefore recent, or has been left lying by its department.
"""

from collections.abc import Iterator
from datetime import datetime, timedelta
from itertools import count, cycle, groupby, pairwise
from random import Random

from msgspec.structs import replace

from chassis import working_time
from chassis.working_calendar import Calendar
from contracts.procedures import Procedure, Remedy
from demo.district.streets import CABLES, OFFICES
from demo.plans.locations import draw_location, list_grids
from demo.plans.matters import Matter, Matters, draw
from demo.plans.moments import Moments
from demo.plans.sample_case import SampleCase, Turn
from services.registry.demo import SETTLED
from services.registry.places.reference_data import ReferenceData

# Above the rows of `last_days.csv`.
_FIRST_NUMBER = 1000
# Reports on the day of last year and on the first of the compared days.
_IN_YEAR, _COMPARED = 2, (16, 14, 10)
# Settled on the spot on each of the compared days.
_SMALL_COMPARED = 5
# The compared days begin with the matters that the scripted cases repeat, so that these have not grown.
_STEADY = ("0101", "0202", "0205", "0305", "0206", "0101", "0202", "0102", "0101", "0506")
# In each older month, all settled on the spot: those take a single moment.
_IN_OLDER = 3
# Reports at one moment; the latest have most of the open cases.
_DAILY, _LATEST_MOMENTS = (2, 1, 3, 2, 1, 2, 2), 12
# What has grown: calls from one community, whose property company is pulling out.
_WAVE, _WAVE_IN, _WAVE_CALLS = "0305", "c06", 11
_WAVE_TEXTS = (
    "物业的保洁撤走了，楼道一个星期没人打扫",
    "门岗没人值班，外来车辆随便进出",
    "物业电话一直打不通，报修没人管",
    "楼道灯坏了好几盏，物业说没有人手",
    "刚交了全年物业费，物业办公室却锁着门",
)
# A community is ranked from ten reports of its grid workers on. These get most of the older cases.
_BUSY, _IN_BUSY = ("c01", "c03", "c04", "c05"), 0.75
_ON_THE_SPOT = 0.08
# The share of the hotline. The completion rate counts only what grid workers report.
_BY_HOTLINE_IF_CLOSED, _BY_HOTLINE_IF_OPEN = 0.05, 0.9
# A department is ranked from ten answers on. These take turns; None stands for one of the small ones.
_DEPARTMENTS = ("GAF", "MZJ", "RSJ", None, "COM", "MZJ", "GAF", "RSJ", None, "COM", "MZJ", None)
# The scripted cases and the steady matters are mostly theirs.
_LARGEST = ("CGJ", "ZJJ")
# Small matters that need no photos.
_SMALL = ("1201", "1205")
_LATE, _LEFT_LYING = 0.02, 0.05
# On the compared days, the district did worse: every third answer was late, and every fifth did not satisfy.
_LATE_BEFORE, _DISSATISFIED_BEFORE = (True, *[False] * 2), (True, *[False] * 4)
_SCORES, _SCORE_WEIGHTS = (5, 4, 3), (62, 35, 3)
# The share of its time limit that a punctual department takes.
_TAKEN = (0.7, 1.0)
# The clock runs on during a moment, so nothing is done just before its deadline.
_MARGIN = timedelta(minutes=30)
# Longer than any holiday. A result is not given before a longer gap, since nobody would check it.
_MAX_GAP = timedelta(days=11)

_LOOP = ("report", "sign", "complete", "check", "satisfied")

Steps = list[tuple[datetime, str]]


def plan_history(moments: Moments, data: ReferenceData) -> Iterator[Turn]:
    """Yield the turns of these cases; the same moments give the same cases."""
    rng = Random(0)
    cases, courses = _Cases(data, rng), _Courses(moments, Calendar.of(data.years), rng)
    for at in sorted(moments.older * _IN_OLDER + moments.compared * _SMALL_COMPARED):
        yield Turn(at, cases.draw_small(), ("spot",))
    steady = iter(_STEADY)
    for at in _iter_report_times(moments):
        if at not in moments.compared and rng.random() < _ON_THE_SPOT:
            yield Turn(at, cases.draw_small(), ("spot",))
            continue
        matter = cases.draw_matter(at, next(steady, None) if at in moments.compared else None)
        steps = courses.draw(matter, at)
        yield from _plan_case(cases.draw_usual(matter, is_closed=steps[-1][1] == "satisfied"), steps)
    # Last month's bulletin has a table of streets.
    yield from _plan_case(
        cases.draw_for_street(), list(zip(sorted(moments.month * 2)[1:], _LOOP, strict=True))
    )
    for at, text in zip(moments.recent[::2][:_WAVE_CALLS], cycle(_WAVE_TEXTS)):
        call = cases.draw_call(text)
        yield from _plan_case(call, courses.draw(call.matter, at))


def _plan_case(case: SampleCase, course: Steps) -> Iterator[Turn]:
    for moment, steps in groupby(course, key=lambda step: step[0]):
        yield Turn(moment, case, tuple(_choose_step(case.matter, name) for _, name in steps))


def _choose_step(matter: Matter, name: str) -> str:
    """Return the step for a matter: an application ends with a decision."""
    return "approve" if name == "complete" and matter.traits.procedure is Procedure.APPLICATION else name


def _iter_report_times(moments: Moments) -> Iterator[datetime]:
    yield from [moments.year[0]] * _IN_YEAR
    for at, number in (*zip(moments.compared, _COMPARED, strict=False), *zip(moments.daily, cycle(_DAILY))):
        yield from [at] * number
    yield from moments.recent[1:-_LATEST_MOMENTS:2]
    yield from moments.recent[-_LATEST_MOMENTS:]


class _Cases:
    """Draws what is reported, and where. The communities take turns, so that each has some cases."""

    def __init__(self, data: ReferenceData, rng: Random) -> None:
        self._rng, self._numbers, self._matters = rng, count(_FIRST_NUMBER), Matters(data.categories)
        # An urgent matter would ring the duty phones.
        usual = [each for each in self._matters.usual() if not each.urgent]
        # Photos take longest to load, so matters that need them are drawn half as often.
        self._usual = [replace(each, weight=each.weight // 2) if each.visible else each for each in usual]
        grids = [each for each in list_grids(data.places) if each.community != SETTLED]
        rng.shuffle(grids)
        communities = list(dict.fromkeys(each.community for each in grids))
        self._grids = {
            code: cycle([each for each in grids if each.community == code]) for code in communities
        }
        self._anywhere, self._busy = cycle(communities), cycle(_BUSY)
        self._departments = cycle(_DEPARTMENTS)
        # No building has two cases, which might look like one that was reported twice.
        self._used: set[str] = set()

    def draw_small(self) -> SampleCase:
        """Return a matter that a grid worker settles on the spot."""
        return self._make_case(self._matters[self._rng.choice(_SMALL)], next(self._anywhere), "worker")

    def draw_matter(self, at: datetime, code: str | None) -> Matter:
        """Return the matter with a code, or else one that is in season."""
        if code:
            return self._matters[code]
        department = next(self._departments)
        own = [each for each in self._usual if each.department == department]
        fitting = own or [each for each in self._usual if each.department not in {*_DEPARTMENTS, *_LARGEST}]
        matter = draw(fitting, at.date(), self._rng)
        assert matter is not None, "these departments have matters that occur all year"
        return matter

    def draw_usual(self, matter: Matter, *, is_closed: bool) -> SampleCase:
        """Return a case of a matter, reported by a grid worker or through the hotline."""
        by_hotline = _BY_HOTLINE_IF_CLOSED if is_closed else _BY_HOTLINE_IF_OPEN
        reporter = "hotline" if self._rng.random() < by_hotline else "worker"
        is_busy = is_closed and reporter == "worker" and self._rng.random() < _IN_BUSY
        return self._make_case(matter, next(self._busy if is_busy else self._anywhere), reporter)

    def draw_call(self, text: str) -> SampleCase:
        """Return one of the calls that have grown in number."""
        return self._make_case(replace(self._matters[_WAVE], reports=(text,)), _WAVE_IN, "hotline")

    def draw_for_street(self) -> SampleCase:
        """Return a hotline case about a broadband box, which the first street office leads."""
        # The list of matters has none about cables, so the one about exercise equipment is reworded.
        words = {"reports": ("楼前的宽带箱门坏了，一直关不上",), "result": "已联系运营商装好箱门"}
        matter = replace(self._matters["0206"], code=CABLES, department=OFFICES[0].code, calm="", **words)
        return self._make_case(matter, "c07", "hotline")

    def _make_case(self, matter: Matter, community: str, reporter: str) -> SampleCase:
        grid = next(self._grids[community])
        location = draw_location(grid, self._rng)
        while location.building in self._used:
            grid = next(self._grids[community])
            location = draw_location(grid, self._rng)
        self._used.add(location.building)
        return SampleCase(
            number=next(self._numbers),
            matter=matter,
            grid=grid.grid,
            building=None,
            location=location,
            reporter=reporter,
            text=f"{location.building}：{matter.calm or self._rng.choice(matter.reports)}。",
            result=f"{matter.result}。",
            score=self._rng.choices(_SCORES, _SCORE_WEIGHTS)[0],
        )


class _Courses:
    """Draws the steps of a case, and their moments."""

    def __init__(self, moments: Moments, calendar: Calendar, rng: Random) -> None:
        self._moments, self._calendar, self._rng = moments, calendar, rng
        self._all = moments.all()
        self._before_gaps = {at for at, later in pairwise(self._all) if later - at > _MAX_GAP}
        self._compared_until = moments.compared[-1] + timedelta(days=1)
        self._late_before, self._dissatisfied_before = cycle(_LATE_BEFORE), cycle(_DISSATISFIED_BEFORE)

    def draw(self, matter: Matter, reported_at: datetime) -> Steps:
        """Return the steps of a case in the order of time."""
        steps, later = [(reported_at, "report")], self._list_moments_after(reported_at)
        if not later:
            return steps
        # The next moment would be too late for the signature if a day has only one.
        is_alone = reported_at not in self._moments.recent and later[0].date() > reported_at.date()
        steps.append((reported_at if is_alone else later[0], "sign"))
        completed_at = self._draw_completion(matter, reported_at)
        if completed_at is None:
            return steps
        return [*steps, (completed_at, "complete"), *self._draw_follow_up(matter, completed_at)]

    def _draw_completion(self, matter: Matter, reported_at: datetime) -> datetime | None:
        """Return when the department completes its order; None if it has not yet."""
        due = working_time.compute_due(reported_at, matter.limit, self._calendar).at
        possible = [each for each in self._list_moments_after(reported_at) if each not in self._before_gaps]
        if reported_at in self._moments.recent and self._rng.random() < _LEFT_LYING:
            return None
        is_compared = reported_at in self._moments.compared and due < self._compared_until
        if next(self._late_before) if is_compared else self._rng.random() < _LATE:
            return next((each for each in possible if each > due), None)
        aim = reported_at + self._rng.uniform(*_TAKEN) * (due - _MARGIN - reported_at)
        if aim > self._all[-1]:
            return None
        if reported_at == self._moments.compared[0]:
            # The last compared day is for the check, so that these cases close in their own period.
            aim = min(aim, self._moments.compared[-2])
        # On a day with one moment, the next one may be too late.
        is_urgent = reported_at not in self._moments.recent and possible[0] > due - _MARGIN
        earliest = reported_at if is_urgent and reported_at not in self._before_gaps else possible[0]
        return max((each for each in possible if each <= aim), default=earliest)

    def _draw_follow_up(self, matter: Matter, completed_at: datetime) -> Steps:
        """Return the check, the return visit and any rework, as far as they have happened."""
        rounds = ["check", "satisfied"] if completed_at in self._moments.recent else ["check satisfied"]
        may_object = (
            completed_at in self._moments.compared[:-1] and matter.rules.remedy is Remedy.ANOTHER_CYCLE
        )
        if may_object and next(self._dissatisfied_before):
            rounds = ["check dissatisfied", "sign complete", *rounds]
        taken = zip(self._list_moments_after(completed_at), rounds, strict=False)
        return [(at, step) for at, steps in taken for step in steps.split()]

    def _list_moments_after(self, at: datetime) -> list[datetime]:
        return [each for each in self._all if each > at]
