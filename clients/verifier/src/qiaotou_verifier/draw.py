"""Repeats the draw of a hearing's panel by the rules in `docs/reference/decisions.md`."""

from collections.abc import Mapping
from hashlib import sha256
from typing import Any, NamedTuple

REPRESENTING = ("interested", "public")


class Redrawn(NamedTuple):
    """The published result of a draw, and the result of repeating the draw."""

    seed: str
    panel: list[str]
    published_seed: str
    published_panel: list[str]

    @property
    def holds(self) -> bool:
        """Whether both results are equal."""
        return (self.seed, self.panel) == (self.published_seed, self.published_panel)


def redraw(draw: Mapping[str, Any]) -> Redrawn:
    """Repeat a draw from the JSON of `GET /hearings/{id}/draw`.

    Raises: KeyError, TypeError, ValueError where that cannot be read or nothing was drawn yet.
    """
    value = draw["public_value"]
    if value is None and draw["seed"] is None and draw["panel"]:
        return _without_draw(draw)
    if value is None:
        raise ValueError("nothing was drawn yet")
    capacity = {str(each["id"]): each["capacity"] for each in draw["registrations"]}
    ids = sorted(capacity)
    seed = sha256("\n".join([draw["hearing_id"], value, *ids]).encode()).hexdigest()
    order = sorted(ids, key=lambda each: sha256(f"{seed}:{each}".encode()).hexdigest())
    size = min(int(draw["seats"]), len(ids))
    third = [each for each in order if capacity[each] in REPRESENTING][: (size + 2) // 3]
    panel = (third + [each for each in order if each not in third])[:size]
    return Redrawn(seed, panel, str(draw["seed"]), [str(each) for each in draw["panel"]])


def _without_draw(draw: Mapping[str, Any]) -> Redrawn:
    """Check a panel that was not drawn: it is everybody who registered, and there are seats enough."""
    ids = sorted(str(each["id"]) for each in draw["registrations"])
    return Redrawn("", ids if len(ids) <= int(draw["seats"]) else [], "", sorted(map(str, draw["panel"])))
