"""The outlines of today's places, from those that were loaded before reorganisations. Pure."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from datetime import date
from itertools import pairwise

from contracts.registry.events import Tier
from contracts.vocabulary import Point
from services.registry.places.organisation.place import Place
from services.registry.places.outlines.containment import contains
from services.registry.places.outlines.outline import Outline


def draw_present(loaded: Iterable[Outline], places: Mapping[str, Place], today: date) -> list[Outline]:
    """Return the outlines of today's places, sorted by code.

    A successor also covers the outline of a place that has ended, unless another outline covers it already.
    If a community has gained or lost a grid and its outline does not show that, it is replaced by the
    outlines of its grids, provided that each has one.
    """
    current = {code: each for code, each in places.items() if each.exists_on(today)}
    stored = {each.code: each for each in loaded}
    own = {code: each for code, each in stored.items() if code in current}
    # The stored outlines that together make up each present place.
    parts = defaultdict(list, {code: [each] for code, each in own.items()})
    grids = {code: each for code, each in current.items() if each.tier is Tier.GRID}
    # The outlines of grids that may have changed community, each with its present community.
    moved = [(own[code], each.parent) for code, each in grids.items() if each.parent_since and code in own]
    # Hand the outlines of ended places to their successors, the most recently ended first.
    ended = stored.keys() - own.keys()
    for code in sorted(ended, key=lambda each: places[each].valid_to or today, reverse=True):
        heir = places[code]
        point = _find_inner_point(stored[code])
        while heir.code not in current and heir.successor:
            heir = places[heir.successor]
        same_tier = (each for key, drawn in parts.items() if current[key].tier is heir.tier for each in drawn)
        if heir.code in current and not _covers(same_tier, point):
            parts[heir.code].append(stored[code])
            if heir.tier is Tier.GRID:
                moved.append((stored[code], heir.parent))
    _redraw_communities(parts, current, moved)
    return [
        Outline(
            code=code,
            polygons=tuple(polygon for each in drawn for polygon in each.polygons),
            fictional=any(each.fictional for each in drawn),
        )
        for code, drawn in sorted(parts.items())
        if drawn
    ]


def _redraw_communities(
    parts: defaultdict[str, list[Outline]],
    current: Mapping[str, Place],
    moved: Iterable[tuple[Outline, str | None]],
) -> None:
    """Replace each outdated outline of a community in `parts` by those of its grids, if all have one.

    `moved` pairs grids' outlines with their present communities. A community's outline is outdated if it
    misses such a grid of its own, or covers one of another community.
    """
    points = [(_find_inner_point(each), community) for each, community in moved]
    grids = {code: each for code, each in current.items() if each.tier is Tier.GRID}
    communities = [code for code, each in current.items() if each.tier is Tier.COMMUNITY]
    for code in communities:
        is_outdated = any(_covers(parts[code], point) != (owner == code) for point, owner in points)
        if is_outdated:
            of_grids = [parts[key] for key, each in grids.items() if each.parent == code]
            if of_grids and all(of_grids):
                parts[code] = [each for drawn in of_grids for each in drawn]


def _covers(outlines: Iterable[Outline], point: Point) -> bool:
    return any(contains(each.polygons, point) for each in outlines)


def _find_inner_point(outline: Outline) -> Point:
    """Return a point inside an outline, even a concave one.

    A horizontal line is drawn through the first polygon at half its height. The point lies midway between the
    two westernmost places where that line crosses an edge.
    """
    rings = outline.polygons[0]
    heights = [y for _, y in rings[0]]
    y = (min(heights) + max(heights)) / 2
    west, east, *_ = sorted(
        x1 + (x2 - x1) * (y - y1) / (y2 - y1)
        for ring in rings
        for (x1, y1), (x2, y2) in pairwise(ring)
        if (y1 > y) != (y2 > y)
    )
    return Point(longitude_deg=(west + east) / 2, latitude_deg=y)
