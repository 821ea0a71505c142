"""Finds streets, towns, communities and villages in a text, by how Chinese addresses are written. Pure."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from enum import Enum, IntEnum, auto
from typing import NamedTuple

from chassis.pinyin import to_pinyin
from chassis.tables.addresses import make_searchable
from contracts.registry.events import Tier
from contracts.registry.views.reference import PlaceView
from gateway.gazetteer import Gazetteer

# A town becomes a street and a village a community, and people go on using the old word.
_ENDINGS = {
    Tier.STREET: ("街道", "街办", "办事处", "镇", "乡", "苏木"),
    Tier.COMMUNITY: ("社区", "村", "居委", "嘎查"),
}
_OFFICIAL = {
    Tier.STREET: re.compile(
        "(.+?)(?:街道(?:办事处|办)?|地区(?:办事处)?|办事处|镇|(?:.族)*民?族?乡|苏木|街)?(?:人民政府)?"
    ),
    Tier.COMMUNITY: re.compile("(.+?)(?:社区|村|嘎查)?(?:[村居]委会|(?:[村居]民)?委员会|工作站)?"),
}
_ENDING = re.compile("村|社区|[镇乡]|街道")
_CLAUSES = re.compile(r"[，,。；;！!？?\n]")
# Every pattern looks at this much on one side of a name, so that the time is linear in the text.
_WINDOW = 16

# What stands before a name.
_UNIT = "[省市县区旗镇乡道办处]"
_START = re.compile(
    rf"(?:^|{_UNIT}的?|[住是系为于在到至自从往去和与及的们原]|反[映应]|投诉|举报|地[址点]|\d)$"
)
_ADDRESS = re.compile(f"(?:^|{_UNIT}|住|(?<![正现])在|位于|[我们人]是|来自|地[址点])$")
_PART_OF_OTHER_NAME = re.compile("[上下东西南北前后大小新老里外]$")
_PRAISE = re.compile("(?:建设|打造|[创构共争]建|争创|[成评]为)$")
_COUNTY = re.compile(
    r"(\w\w(?<![我本该全贵小社辖城片园景山地校厂市郊灾库])[县区旗]|\w[县旗](?<![我本该全贵]县))的?(\w{1,4}(?:镇|乡|街道办?))?$"
)
_HOME = re.compile(r"(?:住|家在|[我们人][是系]|来自|户[籍口]|老家|[祖原]籍)\w{0,14}$")
_MATTER = re.compile(r"(?:位于|地处|反[映应]|投诉|举报|地点|发现|路过|途经|事发|(?<![住家现籍口])在)\w{0,8}$")
_COMPARISON = re.compile("(?:隔壁|[邻临]近|相邻|邻村|毗邻|比如|例如|不如|像)的?$")
_JOINING = frozenset({"", *"和与及至到"})
# What stands between a town and a village in it.
_LEADING_INTO = frozenset({"", "办", "办事处", "的"})

# What follows a name.
_ROAD = re.compile(
    r"[东西南北中一二三四五]?(?:路(?![灯面边况])|大?街|大道|巷)|高速|(?:地铁|公交|火车|高铁|收费)?站(?!点)"
)
_ROAD_AFTER_ENDING = re.compile(r"[东西南北中]路|路[\d口与]|大[道街]|(?:地铁|火车|高铁|收费)?站(?!点)")
_LANDMARK = re.compile(
    r"\w{0,2}(?:[小中大]学|学[校院]|医院|公司|银行|[广市商]场|[公花家]园|小区|大[厦桥]|酒店|超市|水库)|[河湖山桥苑园县市区]"
)
_OFFICE = re.compile("办|政府|派出所|卫生院|司法所|人(?!民)|的?[村居]民")
_GROUP = re.compile(r"第?[一二三四五六七八九十\d]{1,3}[组队社](?!区)|的?村民")
_SOME_VILLAGE = re.compile(r"\w{1,3}(?:村|社区)")
_ELSEWHERE_BY_DAY = re.compile(r"\w{0,4}(?:上[学班]|读书|工作|打工|务工|住院)")

# Before 社区 or 街道 these are also verbs: 建设社区食堂.
_VERBS = frozenset(["建设", "新建", "联合", "团结", "振兴", "发展", "解放", "中心"])
# Most counties have a place of such a name, and most texts use the word otherwise.
_WIDESPREAD = re.compile(
    f"{'|'.join(_VERBS)}|城[关东西南北郊中]|[东西南北][关街城门]|"
    "和平|幸福|胜利|新华|人民|红旗|光明|前进|太平|平安|和谐|文明|文化|朝阳|向阳|东风|新城|新兴|公园|.+[站场院区]"
)
_USUAL_LENGTH, _MAX_MISTYPED_LENGTH = 2, 4


class Role(IntEnum):
    """Why a text names a place. The members are ordered by how likely the matter is to be there."""

    MATTER = auto()
    UNSAID = auto()
    HOME = auto()


class Mention(NamedTuple):
    """A place name in a text: its normalised `words`, and the `codes` of all places with that name.

    `is_joined` says that it is listed together with the name before it.
    """

    codes: frozenset[str]
    words: str
    role: Role = Role.UNSAID
    is_joined: bool = False


class _Form(Enum):
    FULL = auto()  # 槐坪村
    BARE = auto()  # 槐坪
    FORMER_TOWN = auto()  # 槐坪乡: a town that is merged into another usually stays as a village.


class _Spelling(NamedTuple):
    """One way to write the name of a `place`. `stem` is the name without its ending: 槐坪 for 槐坪村."""

    place: PlaceView
    stem: str
    form: _Form


class _Context(NamedTuple):
    """The text `before` and `after` a place name, and what its neighbouring names say.

    `above` has the codes of the place that is named directly before it. `confirmed` has the codes of the
    towns that contain the village named directly after it.
    """

    before: str
    after: str
    above: frozenset[str]
    confirmed: set[str | None]


class AreaNames:
    """The streets and communities of a district, by their official names and the usual short forms."""

    def __init__(self, names: Iterable[tuple[str, PlaceView]]) -> None:
        self._spellings = defaultdict[str, list[_Spelling]](list)
        self._district, self._towns = set[str](), set[str]()
        for written, place in names:
            if not (name := make_searchable(written)):
                continue
            if place.tier == Tier.STREET:
                self._towns.add(place.code)
            if place.tier == Tier.DISTRICT:
                # Keep only the end, such as 青石县, since the full name may begin with its city.
                self._district.add(name[-3:])
            elif place.tier in _ENDINGS:
                for each, spelling in dict(_list_spellings(name, place)).items():
                    self._spellings[each].append(spelling)
        self._by_sound = defaultdict[str, list[str]](list)
        # `_correct_typos` looks up full names by their pinyin.
        for each, (first, *_) in self._spellings.items():
            if first.form is _Form.FULL and len(first.stem) >= _USUAL_LENGTH:
                self._by_sound[to_pinyin(each)].append(each)
        self._gazetteer = Gazetteer((each, "") for each in self._spellings)

    def read(self, text: str) -> Iterator[Mention]:
        """Yield the streets and communities that a text names, in its order.

        A town that is followed by one of its villages counts as that village.
        """
        clauses = [make_searchable(each) for each in _CLAUSES.split(text)]
        names_district = any(name in each for name in self._district for each in clauses)
        follows_home = False
        for clause in filter(None, clauses):
            found = self._read_clause(clause, names_district=names_district, follows_home=follows_home)
            follows_home = any(each.role is Role.HOME for each in found)
            yield from found

    def read_cell(self, cell: str) -> list[Mention]:
        """Return the places in a spreadsheet's place cell. Unlike in a sentence, a bare name is enough."""
        spellings = self._spellings.get(make_searchable(cell), ())
        codes = _prefer_towns([each for each in spellings if each.form is not _Form.FORMER_TOWN])
        return [Mention(codes, cell)] if codes else list(self.read(cell))

    def _correct_typos(self, clause: str) -> str:
        """Correct names with one wrong character of the right sound: 怀坪村 for 槐坪村.

        A name is corrected only where an address is expected, and only if exactly one known name fits.
        """
        letters = list(clause)
        for ending in _ENDING.finditer(clause):
            starts = range(max(0, ending.start() - _MAX_MISTYPED_LENGTH), ending.start() - 1)
            names = {start: clause[start : ending.end()] for start in starts}
            if not self._spellings.keys().isdisjoint(names.values()):
                continue  # A known name already ends here.
            for start, name in names.items():
                alike = [each for each in self._by_sound.get(to_pinyin(name), ()) if _differ_once(each, name)]
                if len(alike) == 1 and _ADDRESS.search(clause[max(0, start - _WINDOW) : start]):
                    letters[start : ending.end()] = alike[0]
                    break
        return "".join(letters)

    def _read_clause(self, typed: str, *, names_district: bool, follows_home: bool) -> list[Mention]:
        """Return the places that one clause names. A town and the village right after it become one mention.

        `names_district` says that some clause names our district. `follows_home` says that the previous
        clause gave the writer's home; a place that opens this clause is then where the matter is.
        """
        clause = self._correct_typos(typed)
        found = list[Mention]()
        last_end = 0
        end_by_start = dict(self._gazetteer.find_spans(clause))
        for start, end in end_by_start.items():
            before, after = clause[max(0, start - _WINDOW) : start], clause[end : end + _WINDOW]
            # The text between the previous name and this one; None if there is no such name nearby.
            gap = clause[last_end:start] if found and start - last_end < _WINDOW else None
            spellings = self._spellings[clause[start:end]]
            above = found[-1].codes if gap in _LEADING_INTO else frozenset()
            following = self._spellings[clause[end : end_by_start[end]]] if end in end_by_start else ()
            context = _Context(before, after, above, {each.place.parent for each in following})
            inside = [each for each in spellings if each.place.parent in above]
            meant = [
                each
                for each in inside or spellings
                if self._is_meant(each, context)
                and not self._is_foreign(each, context, strictly=names_district)
            ]
            codes = _prefer_towns(meant)
            # A village that follows a town other than its own is an unlisted village with the same name.
            is_unlisted_village = above & self._towns and not inside and codes.isdisjoint(self._towns)
            if not codes or is_unlisted_village:
                continue
            if inside:
                found[-1] = found[-1]._replace(codes=codes, words=found[-1].words + typed[last_end:end])
            else:
                role = Role.MATTER if follows_home and not before else _find_role(context)
                found.append(Mention(codes, typed[start:end], role, is_joined=gap in _JOINING))
            last_end = end
        return found

    def _is_meant(self, spelling: _Spelling, context: _Context) -> bool:
        """Return whether a name stands for its place here, and is not a word or part of another name."""
        if _COMPARISON.search(context.before):
            return False
        if spelling.place.code in context.confirmed:
            return True
        if spelling.form is _Form.BARE:
            return not _ROAD.match(context.after) and self._is_bare_name_meant(spelling, context)
        return not _ROAD_AFTER_ENDING.match(context.after) and self._is_full_name_meant(spelling, context)

    def _is_full_name_meant(self, spelling: _Spelling, context: _Context) -> bool:
        """Return whether a name with its ending, such as 槐坪村, stands for its place here.

        It does after its town or the district. Elsewhere, a name that could be ordinary words needs more
        evidence from the text before it.
        """
        place, stem, form = spelling
        before = context.before
        if place.parent in context.above or self._follows_district(before):
            return True
        if stem in _VERBS:
            return bool(_ADDRESS.search(before))
        if len(stem) < _USUAL_LENGTH or form is _Form.FORMER_TOWN:
            return bool(_START.search(before))
        is_in_longer_name = _PART_OF_OTHER_NAME.search(before) and _START.search(before[:-1])  # 上槐坪村
        is_slogan = _WIDESPREAD.fullmatch(stem) and _PRAISE.search(before)  # 创建文明社区
        return not (is_in_longer_name or is_slogan)

    def _is_bare_name_meant(self, spelling: _Spelling, context: _Context) -> bool:
        """Return whether a name without its ending is an address, and not that of a school or a firm."""
        place, stem, _ = spelling
        before, after, above, _ = context
        is_town = place.tier == Tier.STREET
        is_distinctive = not _WIDESPREAD.fullmatch(stem)
        # What follows shows a town (青石派出所) or a village (槐坪三组).
        has_telling_suffix = (_OFFICE if is_town else _GROUP).match(after)
        if has_telling_suffix and (is_distinctive or _ADDRESS.search(before)):
            return is_town or bool(_START.search(before)) or self._follows_district(before)
        if is_distinctive and place.parent in above:
            return True
        if not is_distinctive or _LANDMARK.match(after):
            return False
        if is_town:
            is_address = before.endswith(("县", "区", "住", "住在", "家在", "位于", "来自"))
            return is_address or self._follows_district(before) or bool(_SOME_VILLAGE.match(after))
        # Without any such sign, a village's name of two characters is too likely an ordinary word.
        return len(stem) > _USUAL_LENGTH and bool(_ADDRESS.search(before) or self._follows_district(before))

    def _follows_district(self, before: str) -> bool:
        """Return whether `before` ends with the district's name, with or without its 县 or 区."""
        return any(before.endswith((each, each[:-1])) for each in self._district if len(each) > _USUAL_LENGTH)

    def _is_foreign(self, spelling: _Spelling, context: _Context, *, strictly: bool) -> bool:
        """Return whether a name follows that of another county, and so means a place outside our district.

        Pass `strictly` if the text also names our district; the other county's name is then enough. Otherwise
        it is not, because people in a development zone write the district around it, and a renamed county's
        old name is used for years. There must then also be a town in between, or the name must be a common
        one.
        """
        county = _COUNTY.search(context.before)
        if not county or spelling.place.parent in context.above:
            return False
        county_name, town_between = county.groups()
        # Compare without the last character, since a 县 may have become a 区.
        if any(county_name[:-1].endswith(each[:-1]) for each in self._district):
            return False
        is_doubtful = town_between or _WIDESPREAD.fullmatch(spelling.stem)
        return strictly or bool(is_doubtful and spelling.place.code not in context.confirmed)


def _list_spellings(name: str, place: PlaceView) -> Iterator[tuple[str, _Spelling]]:
    """Yield each way in which people write a place's name, with the form of that spelling."""
    tier = Tier(place.tier)
    stem = found[1] if (found := _OFFICIAL[tier].fullmatch(name)) else name
    # 杏岭村村委会 is the committee of 杏岭村, and 青石街社区 is also called 青石社区.
    short = stem.removesuffix("村") if tier is Tier.COMMUNITY else stem
    stems = {stem, short or stem}
    if stem.endswith("街") and len(stem) > _USUAL_LENGTH:
        stems.add(stem[:-1])
    for each in sorted(stems, key=len):
        if len(each) >= _USUAL_LENGTH:
            yield each, _Spelling(place, each, _Form.BARE)
            if tier is Tier.COMMUNITY and place.parent and not _WIDESPREAD.fullmatch(each):
                yield from ((each + end, _Spelling(place, each, _Form.FORMER_TOWN)) for end in "镇乡")
    for each in sorted(stems, key=len, reverse=True):
        # 新村 is a village, but 新社区 is any new community.
        endings = (end for end in _ENDINGS[tier] if len(each) > 1 or each + end in name or end == "村")
        yield from ((each + end, _Spelling(place, each, _Form.FULL)) for end in endings)
    if name != stem:
        yield name, _Spelling(place, short or stem, _Form.FULL)


def _differ_once(one: str, other: str) -> bool:
    return len(one) == len(other) and sum(map(str.__ne__, one, other, strict=True)) == 1


def _prefer_towns(spellings: list[_Spelling]) -> frozenset[str]:
    """Return the codes of the places that a name means: the towns if there are any, else the villages.

    A village that is written like a town (槐坪乡) gives the town that it lies in.
    """
    towns = {each.place.code for each in spellings if each.place.tier == Tier.STREET}
    villages = {
        each.place.parent if each.form is _Form.FORMER_TOWN else each.place.code for each in spellings
    }
    return frozenset(towns or filter(None, villages))


def _find_role(context: _Context) -> Role:
    """Return whether the words around a name make it the place of the matter, a home, or neither."""
    before, after, *_ = context
    home = _HOME.search(before)
    matter = _MATTER.search(before)
    is_home_nearer = home and matter and home.start() > matter.start()
    is_work_or_school = _ELSEWHERE_BY_DAY.match(after)
    if matter and not is_home_nearer and not is_work_or_school:
        return Role.MATTER
    names_residents = after.startswith(("村民", "居民", "的村民", "的居民"))
    return Role.HOME if home or names_residents else Role.UNSAID
