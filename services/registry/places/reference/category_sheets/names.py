"""Guesses from a category's names that fewer people should read its cases. Nothing else is guessed. Pure."""

import re
from collections.abc import Sequence

from contracts.procedures import Procedure

_COMPLAINT = re.compile(
    "作风|失职|渎职|违纪|纪律|党纪|政纪|纪检|效能|廉政|廉洁|贪污|腐败|受贿|滥用职权|[不乱慢]作为|以权谋私|吃拿卡要"
    "|检举|控告|(警务|执法)督察|(投诉|举报).*(工作人员|干部|网格员)|(工作人员|干部|网格员).*(投诉|举报|态度)"
)
_DISPUTE = re.compile("纠纷|争议|调解")
_PETITION = re.compile("信访|上访|申诉|积案|意见建议")
_PERSONAL = re.compile(
    "低保|最低生活|特困|五保|[贫帮解]困|困难|扶贫|救助|救济|[补津]贴|补助|抚恤|优抚|退役|复退|军转|残疾|孤儿|留守|独居"
    "|关爱|关怀|精神(?!文明)|心理|自杀|传染|艾滋|家暴|家庭暴力|婚姻|收养|计生|生育|[吸戒]毒|矫正|刑满|重点人"
)
_PRIVATE = re.compile(
    "色情|涉黄|扫黄|卖淫|嫖|淫秽|毒品|[吸贩涉禁制]毒|赌|传销|邪教|涉黑|黑恶|涉嫌|疑似|可疑|举报|线索|治安|维稳|刑"
    "|人员|人口|私搭|乱建|违建|违[法章].*建|纠纷|信访|出租屋|室内"
)


def guess_procedure(names: Sequence[str]) -> Procedure:
    """Guess a category's procedure from its `names`: those of its groups, followed by its own."""
    if any(map(_COMPLAINT.search, names)):
        return Procedure.COMPLAINT
    # A top group such as 信访维稳 holds all sorts of things.
    for name in reversed(names[-2:]):
        if _DISPUTE.search(name):
            return Procedure.DISPUTE
        if _PETITION.search(name):
            return Procedure.PETITION
    return Procedure.REPAIR


def is_personal(names: Sequence[str]) -> bool:
    """Return whether a category is about somebody's income, health or family, judging by its name.

    `names` are those of its groups, followed by its own. Only its own and its nearest group's count.
    """
    return any(map(_PERSONAL.search, names[-2:]))


def is_private(names: Sequence[str]) -> bool:
    """Return whether a category's cases may point at a person or a home, so that none may be listed."""
    return is_personal(names) or any(map(_PRIVATE.search, names))


def is_renamed(old: str, new: str) -> bool:
    """Return whether two names are so alike that they mean the same."""
    one, other = _list_pairs(old), _list_pairs(new)
    # Alike means that they share more than half of their pairs of adjacent characters, on average.
    return old == new or 4 * len(one & other) > len(one) + len(other)


def _list_pairs(text: str) -> set[str]:
    return {pair for at in range(len(text) - 1) if (pair := text[at : at + 2]).isalnum()}
