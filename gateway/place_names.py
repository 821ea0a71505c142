"""Finds the district's places in the words of a report. Pure."""

import re
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from chassis.tables.addresses import BUILDING, make_searchable
from contracts.registry.events import Tier
from contracts.registry.views.reference import PlaceView
from contracts.vocabulary import MentionSource, PlaceMention
from gateway.area_names import AreaNames, Mention, Role
from gateway.gazetteer import Gazetteer, NumberIndex

NAMED_TIERS = (Tier.DISTRICT, Tier.STREET, Tier.COMMUNITY, Tier.GRID, Tier.BUILDING)
_ESTATE = "小区"
_NUMBER = f"(?<![0-9])(?:[a-z]?[0-9]+|[a-z]){BUILDING}"
_NUMBERED = re.compile(f"(.+?) ?({_NUMBER})")
# A number that follows the name of an estate or a street belongs to that one, known or not.
_LONE_NUMBER = re.compile(f"(?:(?<=[们咱本该]{_ESTATE})|(?<![区园苑院里村城期路街巷舍a-z])){_NUMBER}")
_BRACKETS = re.compile("[(（]([^()（）]*)[)）]$")
_ALIASES = re.compile("(?:又名|俗称|原名)[:：]?(.+)")
# Without a number, 幸福 is a word rather than 幸福小区.
_MIN_ESTATE_LENGTH = 3


class Reading(NamedTuple):
    """The code of the narrowest place that some texts name for certain, with the `words` that name it.

    `position` says which of the texts has them.
    """

    code: str
    position: int
    words: str


class PlaceNames:
    """The streets, communities, grids and buildings, indexed by every name that people use for them."""

    def __init__(self, places: Iterable[PlaceView]) -> None:
        given = list(places)
        self._places = {each.code: each for each in given if each.tier in {Tier.GRID, Tier.BUILDING}}
        streets = {each.code for each in given if each.tier == Tier.STREET}
        self._parents = {
            each.code: each.parent if each.code in self._places or each.parent in streets else None
            for each in given
            if each.tier != Tier.DISTRICT
        }
        areas = (each for each in given if each.code not in self._places)
        self._areas = AreaNames((name, each) for each in areas for name in _list_names(each))
        self._numbered = NumberIndex((each.number, each.code) for each in given if each.tier != Tier.BUILDING)
        self._by_number: dict[str, set[str]] = defaultdict(set)
        self._by_estate: dict[str, set[str]] = defaultdict(set)
        self._estates_of_grid: dict[str, set[str]] = defaultdict(set)
        names: list[tuple[str, str]] = []
        for code, place in self._places.items():
            for name in map(make_searchable, _list_names(place)):
                names.append((name, code))
                if place.tier == Tier.BUILDING and (found := _NUMBERED.fullmatch(name)):
                    estate = found[1].removesuffix(_ESTATE) or _ESTATE
                    number = found[2]
                    self._by_number[number].add(code)
                    self._by_estate[estate].add(code)
                    self._estates_of_grid[get_grid_code(place)].add(estate)
                    names += ((each, code) for each in _list_spellings(estate, number))
        self._gazetteer = Gazetteer(names)

    def read(self, texts: Sequence[str], *, within: str | None = None) -> Reading | None:
        """Return the narrowest place that is certainly the place of the matter, or None.

        The place that is named first counts, unless it is the writer's home and the matter is said to be
        elsewhere. Other names only narrow it down. Namesakes, a list of places or an estate in several grids
        give the place that contains them all. With `within`, only what lies inside that place is returned.
        """
        area, role = self._choose_area([self._areas.read(each) for each in texts], within)
        inside = self._read_buildings(texts, area.code if area else within)
        return inside or (self._read_buildings(texts, within) if role is Role.HOME else None) or area

    def read_cell(self, cell: str) -> str | None:
        """Return the code of the place that a spreadsheet's cell gives by number, code or name, or None."""
        if numbered := self._numbered.find(cell):
            return self._to_area(numbered)
        if cell and cell in self._parents:
            return self._to_area(cell)
        area, _ = self._choose_area([self._areas.read_cell(cell)], None)
        found = self._read_buildings([cell], area.code if area else None) or area
        return found.code if found else None

    def find_mention(
        self, parts: Mapping[MentionSource, str], *, within: str | None = None
    ) -> PlaceMention | None:
        """Return the place that the parts of a report name, and where they name it."""
        if (found := self.read(list(parts.values()), within=within)) is None:
            return None
        source, text = list(parts.items())[found.position]
        start, end = _locate(found.words, text)
        return PlaceMention(code=found.code, source=source, start=start, end=end)

    def _contains(self, outer: str | None, inner: str) -> bool:
        """Return whether the place `inner` is `outer` or lies in it; None stands for the whole district."""
        return outer is None or outer in self._list_with_ancestors(inner)

    def _choose_area(
        self, mentions: Sequence[Iterable[Mention]], within: str | None
    ) -> tuple[Reading | None, Role | None]:
        """Return the street or community where the matter is, and why the text names it; or two Nones.

        `mentions` has the place names of each text. The first name counts, unless it is the writer's home and
        another is said to be the place of the matter. Only places inside `within` are considered.
        """
        groups = self._group(mentions, within)
        if not groups:
            return None, None
        position, chosen = groups[0]
        if chosen.role is Role.HOME:
            of_matter = ((at, each) for at, each in groups if each.role is Role.MATTER)
            position, chosen = next(of_matter, groups[0])
        code = self._find_common_ancestor(chosen.codes)
        if code is None or code == within:
            return None, None
        # Another name can narrow down a single place, but not a list of places.
        if len(chosen.codes) == 1:
            for other_position, other in groups:
                inner = self._find_common_ancestor(other.codes)
                if inner and inner != code and self._contains(code, inner):
                    return Reading(inner, other_position, other.words), chosen.role
        return Reading(code, position, chosen.words), chosen.role

    def _group(self, mentions: Sequence[Iterable[Mention]], within: str | None) -> list[tuple[int, Mention]]:
        """Return the mentions inside `within`, each with the index of its text.

        If several places share a name, those are preferred that the texts also name unambiguously,
        themselves or by their town. Names that are listed together, as in 甲村和乙村, become one mention.
        """
        named = [(at, each) for at, found in enumerate(mentions) for each in found]
        certain = {code for _, each in named if len(each.codes) == 1 for code in each.codes}
        groups: list[tuple[int, Mention]] = []
        for at, mention in named:
            inside = {each for each in mention.codes if each != within and self._contains(within, each)}
            preferred = {each for each in inside if not certain.isdisjoint(self._list_with_ancestors(each))}
            codes = preferred or inside
            if mention.is_joined and groups:
                earlier_at, earlier = groups[-1]
                groups[-1] = earlier_at, earlier._replace(codes=earlier.codes | codes)
            elif codes:
                groups.append((at, mention._replace(codes=frozenset(codes))))
        return groups

    def _read_buildings(self, texts: Sequence[str], within: str | None) -> Reading | None:
        """Return the narrowest place that contains all the buildings that the texts name inside `within`.

        If they name no building, the grids that they name are used. The result is None unless it is narrower
        than `within`.
        """
        named = [each for each in self.find(texts) if self._contains(within, each.code)]
        buildings = {each.code for each in named if each.tier == Tier.BUILDING}
        codes = buildings or {each.code for each in named}
        code = self._find_common_ancestor(map(self._to_area, codes))
        if code is None or code == within:
            return None
        # Point at the first words that name one of them.
        mentions = ((at, each) for at, text in enumerate(texts) for each in self._gazetteer.mentions(text))
        return next(Reading(code, at, words) for at, (words, meant) in mentions if meant & codes)

    def _to_area(self, code: str) -> str:
        """Return a building's grid, and any other place's code unchanged."""
        return get_grid_code(self._places[code]) if code in self._places else code

    def _find_common_ancestor(self, codes: Iterable[str]) -> str | None:
        """Return the narrowest place below the district that contains all the given ones."""
        lineages = [self._list_with_ancestors(each) for each in codes]
        if not lineages:
            return None
        first, *others = lineages
        return next((code for code in first if all(code in each for each in others)), None)

    def _list_with_ancestors(self, code: str | None) -> list[str]:
        """Return a place and those above it, without the district."""
        return [code, *self._list_with_ancestors(self._parents.get(code))] if code else []

    def find(self, texts: Sequence[str], *, near: str | None = None) -> list[PlaceView]:
        """Return the places that the texts may refer to, in the order in which they are named.

        An estate stands for all its buildings. An earlier text takes priority: later texts only narrow its
        matches down. A building number without an estate is looked up in the estates that the texts name, or
        else in the estates of the grid `near`.
        """
        numbers = {number for text in texts for number in _LONE_NUMBER.findall(make_searchable(text))}
        numbered = {code for number in numbers for code in self._by_number.get(number, ())}
        named: list[str] = []
        for text in texts:
            found = self._find_named(text, numbered)
            named = _narrow(named, set(found)) or found
        estates = self._estates_of_grid.get(near or "", ())
        nearby = {code for estate in estates for code in self._by_estate[estate] & numbered}
        return [self._places[code] for code in named or sorted(nearby)]

    def contradict(self, texts: Sequence[str], *, grid: str, building: str | None = None) -> bool:
        """Return whether a text names places, none of which is the place where the report is filed."""

        def agrees(place: PlaceView) -> bool:
            return place.code in {grid, building} if building else self._contains(grid, place.code)

        named = (self.find([text], near=grid) for text in texts)
        if any(places and not any(map(agrees, places)) for places in named):
            return True
        area, _ = self._choose_area([self._areas.read(each) for each in texts], None)
        return area is not None and not (self._contains(area.code, grid) or self._contains(grid, area.code))

    def _find_named(self, text: str, numbered: set[str]) -> list[str]:
        """Return the codes of the places that a text names.

        An estate or a grid is left out if the text also names a place inside it.
        """
        mentions = dict(self._gazetteer.mentions(text)).values()
        by_member = defaultdict[str, list[set[str]]](list)
        for each in mentions:
            by_member[min(each)].append(each)
        narrowest = (
            each for each in mentions if not any(other < each for code in each for other in by_member[code])
        )
        places = {code: self._places[code] for each in narrowest for code in _narrow(sorted(each), numbered)}
        inside = [code for code, place in places.items() if place.parent in places]
        return inside or list(places)


def get_grid_code(place: PlaceView) -> str:
    """Return the code of a grid, or of a building's grid."""
    return place.parent if place.tier == Tier.BUILDING and place.parent else place.code


def _locate(words: str, text: str) -> tuple[int, int]:
    """Return the range of the original text that normalises to `words`, or an empty range."""
    if (start := text.find(words)) >= 0:
        return start, start + len(words)
    # Find the shortest prefix that contains the words, and then the latest start within it.
    end = bisect_left(range(len(text) + 1), 1, key=lambda at: words in make_searchable(text[:at]))
    if end > len(text):
        return 0, 0
    return bisect_left(range(end), 1, key=lambda at: words not in make_searchable(text[at:end])) - 1, end


def _narrow(codes: list[str], to: set[str]) -> list[str]:
    return [each for each in codes if each in to] or codes


def _list_names(place: PlaceView) -> Iterator[str]:
    """Yield the present and earlier names, and the aliases in one such as `1号楼（又名红楼、专家楼）`."""
    yield place.name_en
    for name in (place.name_zh, *(each.name_zh for each in place.earlier_names)):
        yield name
        if remark := _BRACKETS.search(name):
            yield name[: remark.start()]
            if aliases := _ALIASES.fullmatch(remark[1]):
                yield from re.split("[、，,]", aliases[1])


def _list_spellings(estate: str, number: str) -> Iterator[str]:
    for name in (estate, estate + _ESTATE):
        yield f"{name} {number}"
        if len(name) >= _MIN_ESTATE_LENGTH:
            yield name
