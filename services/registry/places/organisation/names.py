"""Finds streets, communities and grids by their names, in the spellings that people type. Pure."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence

from chassis.folding import fold_text
from chassis.tables.cells import compact
from chassis.tables.own_numbers import normalise_own_number
from chassis.tables.values import normalise_name
from contracts.registry.events import Tier
from services.registry.places.organisation.place import Place

# A remark in brackets is no part of a heading, so 镇 stands for 镇（街道） too.
STREET_HEADINGS = (
    *("街道", "街道名称", "所属街道", "所在街道", "街道办事处", "街道办", "办事处", "STREET_NAME"),
    *("镇街", "街镇", "乡镇", "乡镇街道", "街道/乡镇", "乡镇/街道", "镇/街道", "街道/镇", "镇", "乡", "镇办"),
    *("镇名称", "乡名称", "乡镇名称", "镇街名称", "所属镇", "所属乡镇", "所在乡镇", "所属镇街"),
)
VILLAGE_HEADINGS = ("村", "村居", "村名", "村名称", "行政村", "所在村", "所属村", "村/社区", "社区/村")
_OF_COMMUNITY = re.compile(r"(?<=.)(社区)?(居民委员会|居委会)?$")
_OF_VILLAGE = re.compile(r"(?<=.)村?村(民委员会|委会)$")
_COMMITTEE = re.compile(r"(?<=.)(社区)?(居民委员会|居委会)$")
_OFFICE = re.compile(r"(?<=.)(街道办|(街道)?办事处)$")
_GOVERNMENT = re.compile(r"(?<=.[镇乡])(人民)?政府$")
_OF_STREET = re.compile(r"(?<=.)(街道|镇|乡)$")
_STREET_BEFORE = re.compile(r"^.+?(街道办事处|街道办|街道|镇|乡)(?=..)")
_AFTER_STREET = re.compile(r"^(街道|镇|乡)?(办事处|办)?")
_OF_GRID = re.compile(r"^网格(?=.)|(?<=.)网格$")
_COMMUNITY_AS_UNIT = re.compile(
    r"(.{2,}?社区)(?:工作站|党群服务中心|居民委员会|居委会)?|(.{2,}?)(?:居民委员会|居委会)|(.+?村)村?(?:民委员会|委会)"
)
_REMARK = re.compile(r"(?<=.)[(（].*")
_SIGNS = "-_/·,、"
_MAX_LENGTH = 120
_MAX_ORDINAL_LENGTH = 3
_DIGITS = dict(zip("一二三四五六七八九", range(1, 10), strict=True))
_DIGIT = "[一二三四五六七八九]"
# Spreadsheets write 12 as 12.0 or 1.2E+01 too.
_NUMBERED = re.compile(
    rf"第?(?:(?P<arabic>[0-9]{{1,4}}(?:\.[0-9]+)?(?:e\+?0?[0-3])?)"
    rf"|(?P<tens>{_DIGIT}?十)?(?P<ones>{_DIGIT})?)[号#]?"
)


def make_community_key(name: str) -> str:
    """Return a key that is the same for all spellings of a community's name: `东风` for `东风社区居委会`."""
    return _OF_COMMUNITY.sub("", _OF_VILLAGE.sub("村", fold_text(compact(name))), count=1)


def make_short_community_key(name: str) -> str:
    """Return a community's key without a remark in brackets: `东风` for `东风社区(筹)`."""
    return make_community_key(_REMARK.sub("", name))


def parse_community_unit(name: str) -> str | None:
    """Return the community that a unit's name means: `东风社区` for `东风社区工作站（城关街道办事处）`."""
    found = _COMMUNITY_AS_UNIT.fullmatch(_REMARK.sub("", compact(name)))
    return found and next(filter(None, found.groups()))


def make_grid_key(name: str, community: str = "") -> str:
    """Return a key that is the same for all spellings of a grid's name within the named community.

    The key is `1` for `第一网格`, `一网格`, `01`, `1号网格`, `网格1` and `东风社区第1网格`.
    """
    text = fold_text(compact(name))
    own = make_community_key(community)
    # 三 is a community's key too, and 三网格 is its third grid.
    if own and _parse_number(text) is None:
        spellings = f"{re.escape(own)}|{re.escape(make_short_community_key(community))}"
        rest = re.sub(rf"^({spellings})(社区)?", "", text).lstrip(_SIGNS)
        text = text if rest in ("", "网格") else rest
    number = _parse_number(text)
    return _OF_GRID.sub("", text) if number is None else str(number)


def normalise_street_name(typed: str) -> str:
    """Return a street's name, also for that of its office: `城关街道` for `城关街道办事处`."""
    return _OFFICE.sub("街道", _GOVERNMENT.sub("", normalise_name(typed)), count=1)


def normalise_community_name(typed: str) -> str:
    """Return a community's name, also for that of its committee: `王家村` for `王家村村委会`."""
    return _COMMITTEE.sub("社区", _OF_VILLAGE.sub("村", normalise_name(typed)), count=1)


def find_streets(typed: str, streets: Iterable[Place]) -> list[Place]:
    """Return the streets with this name.

    `城关` matches both 城关镇 and 城关街道, but those two do not match each other.
    """
    typed_key = _make_street_key(typed)
    keys = [(each, _make_street_key(each.name_zh)) for each in streets]
    if exact := [each for each, key in keys if key == typed_key]:
        return exact
    return [
        each
        for each, key in keys
        if _OF_STREET.sub("", key) == typed_key or _OF_STREET.sub("", typed_key) == key
    ]


def _make_street_key(name: str) -> str:
    return fold_text(compact(normalise_street_name(name)))


def map_qualifiers(places: Sequence[Place]) -> dict[str, str]:
    """Map each community whose name is ambiguous to the name of its street."""
    streets = {each.code: each.name_zh for each in places if each.tier is Tier.STREET}
    communities = [each for each in places if each.tier is Tier.COMMUNITY]
    names_with_parents = {(each.name_zh, each.parent) for each in communities}
    parents_per_name = Counter(name for name, _ in names_with_parents)
    return {
        each.code: streets[each.parent]
        for each in communities
        if each.parent in streets and parents_per_name[each.name_zh] > 1
    }


def normalise_grid_name(typed: str, community: str) -> str:
    """Return a grid's name as it is stored, with its community's name in front.

    It is `东风社区第一网格` for `1` in `东风社区`.
    """
    if (number := _parse_number(make_grid_key(typed, community))) is not None:
        return f"{community}第{_format_numeral(number)}网格"
    name = normalise_name(typed)
    name = name if "网格" in name else f"{name}网格"
    return (
        name if fold_text(compact(name)).startswith(make_short_community_key(community)) else community + name
    )


def _format_numeral(number: int) -> str:
    tens, ones = divmod(number, 10)
    words = ("", *_DIGITS)
    if not number or tens >= len(words):
        return str(number)
    return (words[tens] if tens > 1 else "") + ("十" if tens else "") + words[ones]


def _parse_number(text: str) -> int | None:
    """Parse a grid's number from Arabic or Chinese numerals; None if the text is not a number."""
    found = _NUMBERED.fullmatch(_OF_GRID.sub("", text))
    if found is None or not any(found.groups()):
        return None
    if found["arabic"]:
        number = float(found["arabic"])
        return int(number) if number.is_integer() else None
    tens = _DIGITS.get(found["tens"][0], 1) if found["tens"] else 0
    return 10 * tens + _DIGITS.get(found["ones"], 0)


class PlaceNames:
    """The communities and grids among some places, by name, code or the district's own number.

    Each search returns all that fit: none for an unknown name, several for an ambiguous one. The streets
    among the places tell namesakes apart.
    """

    def __init__(self, places: Iterable[Place]) -> None:
        places = list(places)
        streets = (each for each in places if each.tier is Tier.STREET)
        self._streets = {each.code: each for each in sorted(streets, key=lambda each: -len(each.name_zh))}
        self._by_code = {each.code: each for each in places if each.tier in (Tier.COMMUNITY, Tier.GRID)}
        self._communities = defaultdict[str, list[Place]](list)
        without_remark = defaultdict[str, list[Place]](list)
        self._grids = defaultdict[tuple[str | None, str], list[Place]](list)
        for each in self._by_code.values():
            if each.tier is Tier.COMMUNITY:
                self._communities[make_community_key(each.name_zh)].append(each)
                without_remark[make_short_community_key(each.name_zh)].append(each)
            else:
                key = make_grid_key(each.name_zh, self._get_name(each.parent))
                self._grids[each.parent, key].append(each)
                self._grids[None, key].append(each)
        self._numbered = defaultdict[tuple[Tier, str | None], list[Place]](list)
        for each in self._by_code.values():
            self._numbered[each.tier, each.number].append(each)
        for key, alike in without_remark.items():
            self._communities.setdefault(key, alike)

    def find_communities(self, typed: str) -> list[Place]:
        """Return the communities with this name, which may have their street before it or in brackets."""
        key = make_community_key(typed)
        found = self._communities.get(key) or self._find_with_street(typed)
        found = found or self._find_by_number(typed, Tier.COMMUNITY)
        return _prefer_exact(found or self._find_by_code(typed, Tier.COMMUNITY), typed)

    def keep_in_street(self, places: list[Place], street: str) -> list[Place]:
        """Return those of the communities or grids that lie in the named street.

        If none does, return those that lie in no street at all. If no street has that name, return all the
        places.
        """
        named = {each.code for each in find_streets(street, self._streets.values())}
        if not named:
            return places
        # A grid's street is its community's parent; a community's street is its own parent.
        above = [(each, self._by_code.get(each.parent or "", each).parent) for each in places]
        in_street = [each for each, parent in above if parent in named]
        return in_street or [each for each, parent in above if parent not in self._streets]

    def _find_with_street(self, typed: str) -> list[Place]:
        """Return the communities that a text names together with a street, such as `青石镇槐坪村`."""
        text = fold_text(compact(typed))[:_MAX_LENGTH]
        for street in self._streets.values():
            before, street_name, after = text.partition(_make_street_key(street.name_zh))
            if not street_name:
                continue
            # The community follows the street or, as in 槐坪村(青石镇), comes before it.
            rest = _AFTER_STREET.sub("", after).strip(f"{_SIGNS}()") or before.strip(f"{_SIGNS}()")
            if found := self._communities.get(make_community_key(rest)):
                return self.keep_in_street(found, street.name_zh)
        # No known street has helped, so drop whatever looks like a street's name from the start.
        return self._communities.get(_STREET_BEFORE.sub("", make_community_key(typed)), [])

    def find_grids(self, typed: str, *, community: str | None = None) -> list[Place]:
        """Return the grids with this name in a community, or in the whole district if none is given.

        The community's name may stand before the grid's.
        """
        if coded := self._find_by_code(typed, Tier.GRID):
            return [each for each in coded if community in (None, each.parent)]
        found = self._grids.get((community, make_grid_key(typed, self._get_name(community))), [])
        numbered = [
            each for each in self._find_by_number(typed, Tier.GRID) if community in (None, each.parent)
        ]
        # In a community, 3 is its third grid, whichever grid has the number 3.
        if numbered and not (found and len(compact(typed)) <= _MAX_ORDINAL_LENGTH):
            return numbered
        if found or community is not None:
            return [each for each in found if compact(each.name_zh) == compact(typed)] or list(found)
        text = compact(typed)[:_MAX_LENGTH]
        for end in range(len(text) - 1, 0, -1):
            above = self.find_communities(text[:end])
            key = make_grid_key(text[end:].lstrip(_SIGNS))
            if found := [grid for each in above for grid in self._grids.get((each.code, key), [])]:
                return found
        return []

    def find(self, typed: str) -> list[Place]:
        """Return the communities with this name, or else the grids."""
        return self.find_communities(typed) or self.find_grids(typed)

    def _get_name(self, code: str | None) -> str:
        found = self._by_code.get(code or "")
        return "" if found is None else found.name_zh

    def _find_by_number(self, typed: str, tier: Tier) -> list[Place]:
        return self._numbered.get((tier, normalise_own_number(typed)), [])

    def _find_by_code(self, typed: str, tier: Tier) -> list[Place]:
        found = self._by_code.get(compact(typed).lower())
        return [found] if found is not None and found.tier is tier else []


def _prefer_exact(found: list[Place], typed: str) -> list[Place]:
    """Drop each place that has a sibling whose name is spelled exactly as typed."""
    exact = [each for each in found if compact(each.name_zh) == compact(typed)]
    parents = {each.parent for each in exact}
    return [each for each in found if each in exact or each.parent not in parents]
