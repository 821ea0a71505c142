"""A stairwell's finished vote on paper, and a running vote in which the demo's resident can take part."""

from collections.abc import Mapping
from typing import Any

from demo.life.actors import Actors
from demo.life.setting import BUILDING, Days
from services.registry.demo import CLERK, COMMITTEE, HOME_GRID, SETTLED

_HOUSEHOLDS = {"place": HOME_GRID, "roll_kind": "households", "mode": "secret"}
_FINISHED = {
    **_HOUSEHOLDS,
    "places": [f"{BUILDING}-d5"],
    "title": "11号楼5单元轮流打扫楼道",
    "text": "从下个月起各户轮流打扫楼道，每户一周，家有八十岁以上老人的不排班。是否同意？",
}
_RUNNING = {
    **_HOUSEHOLDS,
    "title": "大门晚上十一点关",
    "text": "小区大门每晚十一点关闭，凭门卡进出，是否同意？",
}
_SLIPS = ("yes", "yes", "no", "yes", "yes", "yes", "yes", "yes")
_HANDED_OUT, _HANDED_IN = 60, 14


def announce_finished(actors: Actors, days: Days) -> None:
    """Announce the stairwell's vote."""
    _announce(actors, _FINISHED, days, opens=-22, closes=-20)


def collect_finished(actors: Actors, _days: Days) -> None:
    """Take in the stairwell's envelopes."""
    _collect(actors, _FINISHED, handed_out=len(_SLIPS) + 1, handed_in=len(_SLIPS))


def count_finished(actors: Actors, _days: Days) -> None:
    """Have two clerks enter the stairwell's slips, and publish the result."""
    vote = _path(actors, _FINISHED)
    actors.post(COMMITTEE, f"{vote}/count", {})
    for clerk in (CLERK, f"clerk2-{SETTLED}"):
        for number, choice in enumerate(_SLIPS, 1):
            actors.post(clerk, f"{vote}/slips", {"number": number, "choice": [choice]})
    actors.post(COMMITTEE, f"{vote}/count/end", {})
    actors.post(COMMITTEE, f"{vote}/publication", {})


def certify_finished(actors: Actors, _days: Days) -> None:
    """Make the stairwell's result final."""
    actors.post(COMMITTEE, f"{_path(actors, _FINISHED)}/certification", {})


def announce_running(actors: Actors, days: Days) -> None:
    """Announce the grid's vote."""
    _announce(actors, _RUNNING, days, opens=-4, closes=6)


def collect_running(actors: Actors, _days: Days) -> None:
    """Take in the first envelopes of the grid's vote."""
    _collect(actors, _RUNNING, handed_out=_HANDED_OUT, handed_in=_HANDED_IN)


def _path(actors: Actors, draft: Mapping[str, Any]) -> str:
    """Return the path of a vote, which the first call drafts."""
    return f"/votes/{actors.post(COMMITTEE, '/votes', draft)['vote_id']}"


def _announce(actors: Actors, draft: Mapping[str, Any], days: Days, *, opens: int, closes: int) -> None:
    vote = _path(actors, draft)
    actors.post(COMMITTEE, f"{vote}/rule", {"rule": "CN-2026.residents"})
    actors.post(COMMITTEE, f"{vote}/roll", {"as_of": days.on(opens)})
    actors.wait_until_past(COMMITTEE, vote, "roll_requested")
    actors.post(COMMITTEE, f"{vote}/roll/freeze", {})
    actors.post(
        COMMITTEE, f"{vote}/notice", {"opens_at": days.at(opens, 8), "closes_at": days.at(closes, 20)}
    )


def _collect(actors: Actors, draft: Mapping[str, Any], *, handed_out: int, handed_in: int) -> None:
    """Register the envelopes of the first households on the roll; the resident's comes later."""
    vote = _path(actors, draft)
    actors.post(CLERK, f"{vote}/hand-outs", {"handed_out": handed_out})
    roll = actors.get(COMMITTEE, vote)["roll"]["roll_id"]
    for entry in actors.get(CLERK, f"/rolls/{roll}/entries?limit={handed_in}")["items"]:
        actors.post(
            CLERK, f"{vote}/hand-ins", {"entitlement_id": entry["entitlement_id"], "channel": "paper"}
        )
