"""Finds what may be the name of a place in a text, without a register. Pure."""

import re
from collections import Counter
from collections.abc import Sequence

# Grammar and directions, which are no part of a name.
_LETTER = r"[^\W_的了是在我们你您他这那该本此个每各些于至到从把被对与及或有没不无为位住近旁边条号栋]"
# A 街道 is a whole subdistrict, and a 路灯 a lamp.
_ENDING = "街(?!道)|路(?!灯)|[巷苑园城村庄湾滩府庭郡寓院厂站场桥坪沟湖港]"
_KEY = re.compile(rf"(?=({_LETTER}{{2}}(?:小区|大厦|大道|[中小大]学|[一二三四五]期|{_ENDING})))")
_COMMON_NOUN = re.compile(
    "(?:[道马线电铁公修走堵铺水管断短]路|[政学]府|[农乡]村|[法出]院|[现当在车]场|[网车交铁油圾点末]站|[临沿]街|"
    "[水管]沟|[县进]城|[家开法]庭|[儿办入校]园|菜市场|(?:健身|小)广场|国务院|家属院|"
    "(?:居民|住宅|老旧|安置|影响)小区)$"
)
# Somebody's own yard or workshop, and the name that follows a word for a person.
_PERSONAL = re.compile(r"家(?![具电])\w{0,2}[院场厂]|(?:邻居|房东|租户)\w{2,3}")
_NAME_LETTER = re.compile(_LETTER)
_PHONE = re.compile(r"\d{7,}")
_MAX_NAME_LENGTH = 16
_AGREEMENT = 0.7


def find_name_endings(text: str) -> set[str]:
    """Return the last characters of each place name in a text, such as 柳新城 for 翠柳新城."""
    return {key for key in _KEY.findall(_PERSONAL.sub(" ", text)) if not _COMMON_NOUN.search(key)}


def extend_to_full_name(key: str, texts: Sequence[str]) -> str:
    """Extend a name's ending to the left while most texts agree, stopping at a phone number."""
    name = key
    while len(name) < _MAX_NAME_LENGTH:
        before = Counter(text[at - 1] for text in texts if (at := text.find(name)) > 0)
        letter, count = before.most_common(1)[0] if before else ("", 0)
        if count < _AGREEMENT * len(texts) or not _NAME_LETTER.match(letter):
            break
        name = letter + name
    return _PHONE.split(name)[-1]
