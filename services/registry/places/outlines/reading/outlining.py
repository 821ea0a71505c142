"""Turns the layers of a file into the outlines of places, in WGS-84."""

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from functools import partial

from pyproj import CRS

from contracts.registry.events import Tier
from contracts.registry.views.outlines import MeridianChoice, Position, PreviewedOutline
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.outlines.degrees import convert_degrees, is_in_metres
from services.registry.places.outlines.jobs import (
    OutlinesRead,
    ReadOutlines,
    Unproject,
    Unprojected,
)
from services.registry.places.outlines.reading import projection
from services.registry.places.outlines.reading.layer import Feature, Layer
from services.registry.places.outlines.reading.matching import Match, Matcher
from services.registry.places.outlines.reading.thinning import simplify_polygons

_Convert = Callable[[str, Position], Position]
_Polygon = list[list[Position]]


def build_outlines(layers: Sequence[Layer], job: ReadOutlines) -> OutlinesRead:
    """Return the outlines in some layers. Several features of the same place are merged into one outline.

    Raises: ReferenceDataError.
    """
    systems = [projection.parse_system(each.system, each.name or "the file") for each in layers]
    samples = [_find_middle_position(each) for each in layers]
    choices = _list_meridian_choices(list(zip(samples, systems, strict=True)))
    meridian = (job.meridian_deg or projection.find_meridian_near(choices, job.known)) if choices else None
    if choices and meridian is None:
        return OutlinesRead(in_metres=True, meridians=choices)
    converters: list[_Convert] = [
        projection.Unprojection(system, meridian)
        if is_in_metres(sample)
        else partial(convert_degrees, coordinates=job.coordinates)
        for sample, system in zip(samples, systems, strict=True)
    ]
    return OutlinesRead(
        outlines=tuple(_iter_outlines(layers, converters, job)),
        in_metres=all(map(is_in_metres, samples)),
        meridian_deg=meridian,
        meridians=choices,
    )


def unproject_positions(job: Unproject) -> Unprojected:
    """Return the positions of a table in WGS-84. Raises: ReferenceDataError."""
    choices = _list_meridian_choices([(position, None) for _, position in job.positions])
    convert = projection.Unprojection(None, projection.find_meridian_near(choices, job.known))
    return Unprojected(positions=tuple(convert(*each) for each in job.positions))


def _list_meridian_choices(positions: Sequence[tuple[Position, CRS | None]]) -> tuple[MeridianChoice, ...]:
    """Return the central meridians to choose from; none if every position's zone is known."""
    unzoned = sorted(
        position for position, system in positions if projection.needs_meridian(position, system)
    )
    return projection.list_meridian_choices(unzoned[len(unzoned) // 2]) if unzoned else ()


def _find_middle_position(layer: Layer) -> Position:
    """Return a position that is typical of a layer, even if some features lie far from the rest."""
    rings = (ring for feature in layer.features for polygon in feature.polygons for ring in polygon if ring)
    firsts = sorted((ring[0][0], ring[0][1]) for ring in rings)
    return firsts[len(firsts) // 2] if firsts else (0, 0)


def _iter_outlines(
    layers: Sequence[Layer], converters: Sequence[_Convert], job: ReadOutlines
) -> Iterator[PreviewedOutline]:
    """Match each feature with a place, and yield one outline for each place or unmatched feature."""
    found: dict[str, tuple[Match, list[_Polygon]]] = {}
    unmatched = Counter[str]()
    for layer, convert in zip(layers, converters, strict=True):
        matcher = Matcher(job.places, layer.features)
        for feature in layer.features:
            match = matcher.match(feature)
            subject = match.label or f"{layer.name} feature {feature.number}".lstrip()
            if match.place is None:
                # Features of one name may be grids of different communities, so each is assigned separately.
                unmatched[subject] += 1
                subject += f" ({unmatched[subject]})" if unmatched[subject] > 1 else ""
                match = _find_assigned_match(subject, job) or match
            key = subject if match.place is None else f"#{match.place.code}"
            _, polygons = found.setdefault(key, (match._replace(label=subject), []))
            polygons += _convert_polygons(feature, partial(convert, subject))
    for match, polygons in found.values():
        kept = simplify_polygons(polygons)
        place = match.place
        if place is not None and not kept:
            raise ReferenceDataError(match.label, "no_area")
        yield PreviewedOutline(
            label=match.label,
            code=None if place is None else place.code,
            tier=None if place is None else place.tier,
            unmatched=match.why,
            polygons=kept,
        )


def _find_assigned_match(label: str, job: ReadOutlines) -> Match | None:
    """Return the match that the operator has chosen for a feature, if any. Raises: ReferenceDataError."""
    if label not in job.assigned:
        return None
    outlined = (each for each in job.places if each.tier is not Tier.STREET)
    place = next((each for each in outlined if each.code == job.assigned[label]), None)
    if place is None:
        raise ReferenceDataError(label, "not_outlined")
    return Match(label, place)


def _convert_polygons(feature: Feature, convert: Callable[[Position], Position]) -> list[_Polygon]:
    return [[[convert((each[0], each[1])) for each in ring] for ring in rings] for rings in feature.polygons]
