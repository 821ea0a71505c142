"""Guesses from its names what a district's category is. It proposes nothing when it is unsure. Pure."""

import re
from collections import Counter
from collections.abc import Collection, Mapping, Sequence

from contracts.categories import Purpose
from contracts.procedures import Procedure

_COMPLAINT = re.compile(
    "作风|失职|渎职|违纪|纪律|党纪|政纪|纪检|效能|廉政|廉洁|贪污|腐败|受贿|滥用职权|[不乱慢]作为|以权谋私|吃拿卡要"
    "|检举|控告|(警务|执法)督察|(投诉|举报).*(工作人员|干部|网格员)|(工作人员|干部|网格员).*(投诉|举报|态度)"
)
_DISPUTE = re.compile("纠纷|争议|调解")
_PETITION = re.compile("信访|上访|申诉|积案|意见建议")
_APPLICATION = re.compile("申请|申领|申办|补贴|津贴|补助|救助|低保|证明|身份认定|资格认[定证]|政策咨询")
# Words that report a fault, and so rule out an application.
_FAULT = re.compile("违|非法|不规范|不符|未|无证|无照|擅自|投诉|举报|隐患|问题|骗|拖欠|损")
_PRIVATE = re.compile(
    "色情|涉黄|扫黄|卖淫|嫖|淫秽|毒品|[吸贩涉禁制]毒|赌|传销|邪教|涉黑|黑恶|涉嫌|疑似|可疑|举报|线索|治安|维稳|刑"
    "|人员|人口|家暴|精神|传染|私搭|乱建|违建|违[法章].*建|纠纷|信访|关爱|救助|出租屋|室内"
)
_PURPOSES = {
    Purpose.GAS_LEAK: re.compile("(燃气|煤气|天然气|管道气|液化气).*(泄[漏露]|漏气|破裂|事故|抢险)"),
    Purpose.LIFT_RESCUE: re.compile("电梯.*(困|救援|事故)|困.*电梯"),
    Purpose.FIRE: re.compile("(火灾|火警|火情|爆炸)(?!.*(隐患|物|品|预防|宣传))"),
    Purpose.DISASTER: re.compile(
        "(洪水|洪涝|汛情|内涝|滑坡|泥石流|自然灾害|地质险情)(?!.*(隐患|预防|宣传|救助))"
    ),
    Purpose.VIOLENCE: re.compile("暴力(?!执法)|行凶|斗殴|轻生|自杀"),
    Purpose.RESCUE: re.compile("(紧急|应急)(救援|求助)(?!.*(物资|队伍|演练))"),
    Purpose.STAFF_COMPLAINT: re.compile("检举|工作人员|工作作风|干部作风|违纪|失职|渎职|不作为"),
    Purpose.GENERAL_ENQUIRY: re.compile("^(政策|业务|办事|一般|综合)?咨询$"),
    Purpose.ERRAND: re.compile("代办"),
    Purpose.HOUSEHOLD_SERVICE: re.compile("家政"),
    Purpose.NEIGHBOUR_DISPUTE: re.compile("邻里(纠纷|矛盾)"),
}
# Words of administration, which say nothing about the subject.
_EMPTY = re.compile(
    "其[他它]|问题|管理|服务|设施|公共|安全|隐患|违法|违规|非法|行为|登记|建设|规划|政策|企业|经营|监督|活动|纠纷"
)
_SYNONYMS = {"噪声": "噪音", "其它": "其他", "通讯": "通信"}
# The evidence is counted in characters of their name that occur in ours, or in our sample words.
_ENOUGH, _AHEAD, _GROUP_WEIGHT = 2.6, 1.2, 0.4
# A piece of our name, such as 房屋 in 出租房屋管理, says less than a sample word.
_NAME_WEIGHT = 0.55


def guess_procedure(names: Sequence[str]) -> Procedure | None:
    """Return the procedure that the names of a category's groups and its own name show, if they do."""
    if any(map(_COMPLAINT.search, names)):
        return Procedure.COMPLAINT
    # A top group such as 信访维稳 holds all sorts of things.
    for name in reversed(names[-2:]):
        if _DISPUTE.search(name):
            return Procedure.DISPUTE
        if _PETITION.search(name):
            return Procedure.PETITION
    return Procedure.APPLICATION if _APPLICATION.search(names[-1]) and may_be_application(names) else None


def may_be_application(names: Sequence[str]) -> bool:
    """Return whether nothing in the names reports a fault."""
    return not any(map(_FAULT.search, names[-2:]))


def is_private(names: Sequence[str]) -> bool:
    """Return whether a category's cases may point at a person or a home, so that none may be listed."""
    return any(map(_PRIVATE.search, names))


def guess_purposes(name: str) -> list[Purpose]:
    """Return the purposes that a category's name states."""
    return [purpose for purpose, pattern in _PURPOSES.items() if pattern.search(name)]


def is_renamed(old: str, new: str) -> bool:
    """Return whether two names are so alike that they mean the same."""
    one, other = _list_pairs(old), _list_pairs(new)
    return old == new or 4 * len(one & other) > len(one) + len(other)


def shares_subject(one: str, other: str) -> bool:
    """Return whether two names have a word in common that says something about the subject."""
    first, second = (_list_pairs(_EMPTY.sub(" ", _simplify(each))) for each in (one, other))
    return one == other or not first.isdisjoint(second)


class Matcher:
    """Finds the standard category that a name resembles; it is given their names and sample words by code."""

    def __init__(self, names: Mapping[str, str], samples: Mapping[str, str]) -> None:
        self._names = {code: _simplify(name) for code, name in names.items()}
        self._pairs = {code: _list_pairs(_EMPTY.sub(" ", name)) for code, name in self._names.items()}
        self._words = {
            code: {word for word in _simplify(samples.get(code, "")).split() if _EMPTY.sub("", word)}
            for code in names
        }
        self._uses = Counter(each for code in names for each in self._words[code] | self._pairs[code])

    def find(self, names: Sequence[str], among: Collection[str]) -> str | None:
        """Return the code that clearly fits best; `names` are those of the groups, and then its own."""
        own, group = _simplify(names[-1]), _simplify(names[-2])
        scores = []
        for code in among:
            if own == self._names[code]:
                return code
            if score := self._score(own, code):
                scores.append((score + _GROUP_WEIGHT * self._score(group, code), code))
        (best, found), (second, _) = sorted([*scores, (0.0, ""), (0.0, "")], reverse=True)[:2]
        return found if best >= _ENOUGH and best >= _AHEAD * second else None

    def _score(self, text: str, code: str) -> float:
        """Weigh each character by the most telling word that covers it, and favour a text covered whole."""
        weights = [0.0] * len(text)
        for word in self._words[code] | self._pairs[code]:
            if (at := text.find(word)) >= 0:
                is_sample, is_in_name = word in self._words[code], word in self._pairs[code]
                weight = self._uses[word] ** -0.5 * (is_sample + _NAME_WEIGHT * is_in_name)
                for each in range(at, at + len(word)):
                    weights[each] = max(weights[each], weight)
        for empty in _EMPTY.finditer(text):
            weights[empty.start() : empty.end()] = [0.0] * len(empty[0])
        covered = min(1.0, sum(map(bool, weights)) / max(1, len(_EMPTY.sub("", text))))
        return sum(weights) * (0.75 + 0.75 * covered)


def _simplify(text: str) -> str:
    for word, usual in _SYNONYMS.items():
        text = text.replace(word, usual)
    return text


def _list_pairs(text: str) -> set[str]:
    return {pair for at in range(len(text) - 1) if (pair := text[at : at + 2]).isalnum()}
