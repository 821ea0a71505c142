"""Finds the community or grid that a feature stands for, whatever its attributes are called. Pure.

An attribute counts by its name, such as `WGMC`, or because it holds names of places.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Sequence
from functools import cache
from typing import NamedTuple

from contracts.registry.events import Tier
from contracts.registry.views.outlines import Unmatched
from services.registry.places.organisation.names import PlaceNames
from services.registry.places.organisation.place import Place
from services.registry.places.outlines.reading.layer import Feature

# A shapefile cuts the name of an attribute at ten bytes, which leaves U+FFFD.
_NAME = r"_?(mc|name|名称|名\ufffd*)?"
_NUMBER = r"_?(bm|dm|bh|h|id|no|code|编码|代码|编号|序号|号|[编代序]\ufffd*)"
_GRID, _COMMUNITY = "(ss|dy|所属|单元|基础)?(wg|网格|grid)", "(ss|所属)?(sq|社区|居委会|community)"
_GRID_NAME, _GRID_NUMBER = re.compile(_GRID + _NAME), re.compile(_GRID + _NUMBER)
_COMMUNITY_NAME = re.compile(_COMMUNITY + _NAME)
_OWN_NAME = re.compile("name|name_zh|名称|mc|placemark")
_OWN_CODE = re.compile("code|编码|代码")
_STREET = re.compile("(ss|所属)?(jd|xz(?!q)|街道|乡镇|镇|street|town).*")
_LIKE_A_GRID = re.compile(r".*(第.+|[0-9一二三四五六七八九十]号?)网格")


class Match(NamedTuple):
    """A feature's label, and the place that it matches or the reason why it matches none."""

    label: str
    place: Place | None = None
    why: Unmatched | None = None


class Matcher:
    """Matches the features of one layer."""

    def __init__(self, places: Sequence[Place], features: Iterable[Feature]) -> None:
        self._names = names = PlaceNames(places)
        self._by_code = {each.code.lower(): each for each in places if each.tier is not Tier.STREET}
        self._communities, self._grids = cache(names.find_communities), cache(names.find_grids)
        communities = defaultdict[str, set[str]](set)
        grids = set[str]()
        for feature in features:
            above = next(
                (each.code for each in self._find_named_communities(feature, feature.attributes)), None
            )
            for key, value in _get_text_attributes(feature).items():
                if self._communities(value):
                    communities[key].add(value)
                elif _LIKE_A_GRID.fullmatch(value) or self._grids(value, community=above):
                    grids.add(key)
        # A street office may be called like one of its communities, but its attribute names fewer of them.
        self._of_communities = sorted(
            communities, key=lambda key: (not _COMMUNITY_NAME.fullmatch(key), -len(communities[key]))
        )
        self._of_grids = grids

    def match(self, feature: Feature) -> Match:
        """Return the place that a feature describes.

        A feature that names a grid is matched as a grid, even if that grid is unknown. Any other feature is
        matched as a community.
        """
        coded = self._find_by_code(feature)
        if coded is not None:
            return Match(coded.name_zh, coded)
        stated = _get_values(feature, _COMMUNITY_NAME)[:1]
        above = (
            self._communities(stated[0])
            if stated
            else self._find_named_communities(feature, self._of_communities)
        )
        labels = self._list_grid_labels(feature, is_community=bool(above or stated))
        if not labels:
            words = [*stated, *_get_values(feature, _OWN_NAME), *_get_values(feature, _OWN_CODE)]
            label = next(iter(words or _get_text_attributes(feature).values()), "")
            return _choose_match(self._settle(above, feature), label)
        if not (stated or above):
            above = next(filter(None, map(self._communities, feature.folders)), [])
        within = [each.code for each in above] if stated or above else [None]
        found = ([grid for each in within for grid in self._grids(label, community=each)] for label in labels)
        community = next(iter(stated or [each.name_zh for each in above]), "")
        label = labels[0] if labels[0].startswith(community) else f"{community} {labels[0]}"
        return _choose_match(self._settle(next(filter(None, found), []), feature), label)

    def _settle(self, found: list[Place], feature: Feature) -> list[Place]:
        """Narrow the places that match a feature to those in the street that the feature names.

        The names of its folders are used as street names too, but only if several places match.
        """
        for street in (*_get_values(feature, _STREET), *(feature.folders if len(found) > 1 else ())):
            found = self._names.keep_in_street(found, street)
        return found

    def _find_by_code(self, feature: Feature) -> Place | None:
        """Find a grid by a code in any attribute, or a community by the feature's own code."""
        own = _get_values(feature, _OWN_CODE)
        for value in (*own, *_get_text_attributes(feature).values()):
            place = self._by_code.get(value.lower())
            if place is not None and (place.tier is Tier.GRID or value in own):
                return place
        return None

    def _find_named_communities(self, feature: Feature, keys: Iterable[str]) -> list[Place]:
        words = _get_text_attributes(feature)
        named = (self._communities(words[key]) for key in keys if key in words)
        return next(filter(None, named), [])

    def _list_grid_labels(self, feature: Feature, *, is_community: bool) -> list[str]:
        """Return what could be the name of a feature's grid, the likeliest first."""
        others = [
            value
            for key, value in _get_text_attributes(feature).items()
            if (key in self._of_grids or (is_community and _OWN_NAME.fullmatch(key)))
            and not self._communities(value)
            and value not in _get_values(feature, _COMMUNITY_NAME)
        ]
        if not is_community and any(map(self._communities, feature.folders)):
            others += _get_values(feature, _OWN_NAME)
        named = [*_get_values(feature, _GRID_NAME), *others]
        # An unknown name is not made up for by a number, which may count something else.
        return named or [each for each in _get_values(feature, _GRID_NUMBER) if each != "0"]


def _get_text_attributes(feature: Feature) -> dict[str, str]:
    """Return the attributes that may name a place; a mere number, such as `OBJECTID`, does not."""
    return {
        key: value
        for key, value in feature.attributes.items()
        if not (value.replace(".", "").isdigit() or _STREET.fullmatch(key))
    }


def _get_values(feature: Feature, called: re.Pattern[str]) -> list[str]:
    return [value for key, value in feature.attributes.items() if called.fullmatch(key)]


def _choose_match(found: Sequence[Place], label: str) -> Match:
    if len(found) == 1:
        return Match(label, found[0])
    if found:
        return Match(label, why=Unmatched.AMBIGUOUS)
    return Match(label, why=Unmatched.UNKNOWN if label else Unmatched.UNNAMED)
