"""A stairwell's finished vote on paper, and a running vote in which the demo's resident can take part."""

from collections.abc import Mapping
from typing import Any

from demo.actors import Actors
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


def announce_finished(actors: Actors, days: Days) -> None:
    """Announce the stairwell's vote."""
    _announce(actors, _FINISHED, days, opens=-22, closes=-20)


def collect_finished(actors: Actors, _days: Days) -> None:
    """Take in the stairwell's envelopes."""
    vote = _ensure_vote(actors, _FINISHED)
    actors.post(CLERK, f"{vote}/hand-outs", {"handed_out": len(_SLIPS) + 1})
    roll = actors.get(COMMITTEE, vote)["roll"]["roll_id"]
    for entry in actors.get(CLERK, f"/rolls/{roll}/entries?limit={len(_SLIPS)}")["items"]:
        envelope = {"entitlement_id": entry["entitlement_id"], "channel": "paper"}
        actors.post(CLERK, f"{vote}/hand-ins", envelope)


def count_finished(actors: Actors, _days: Days) -> None:
    """Have two clerks enter the stairwell's slips, and publish the result."""
    vote = _ensure_vote(actors, _FINISHED)
    actors.post(COMMITTEE, f"{vote}/count", {})
    for clerk in (CLERK, f"clerk2-{SETTLED}"):
        for number, choice in enumerate(_SLIPS, 1):
            actors.post(clerk, f"{vote}/slips", {"number": number, "choice": [choice]})
    actors.post(COMMITTEE, f"{vote}/count/end", {})
    actors.post(COMMITTEE, f"{vote}/publication", {})


def certify_finished(actors: Actors, _days: Days) -> None:
    """Make the stairwell's result final."""
    actors.post(COMMITTEE, f"{_ensure_vote(actors, _FINISHED)}/certification", {})


def announce_running(actors: Actors, days: Days) -> None:
    """Announce the grid's vote."""
    _announce(actors, _RUNNING, days, opens=-4, closes=4)


def hand_out_running(actors: Actors, _days: Days) -> None:
    """Hand out paper ballots. None comes back, so that a visitor can count without entering slips."""
    actors.post(CLERK, f"{_ensure_vote(actors, _RUNNING)}/hand-outs", {"handed_out": 60})


def _ensure_vote(actors: Actors, draft: Mapping[str, Any]) -> str:
    """Return the path of a vote, which the first call drafts."""
    return f"/votes/{actors.post(COMMITTEE, '/votes', draft)['vote_id']}"


def _announce(actors: Actors, draft: Mapping[str, Any], days: Days, *, opens: int, closes: int) -> None:
    vote = _ensure_vote(actors, draft)
    actors.post(COMMITTEE, f"{vote}/rule", {"rule": "CN-2026.residents"})
    actors.post(COMMITTEE, f"{vote}/roll", {"as_of": days.on(opens)})
    actors.wait_until_past(COMMITTEE, vote, "roll_requested")
    actors.post(COMMITTEE, f"{vote}/roll/freeze", {})
    actors.post(
        COMMITTEE, f"{vote}/notice", {"opens_at": days.at(opens, 8), "closes_at": days.at(closes, 20)}
    )
