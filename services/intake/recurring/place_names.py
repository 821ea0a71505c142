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
# A common surname that seldom begins another word, unless a place is named after its family, as 李家沟 is.
PERSON = re.compile(
    "[王李张刘陈杨赵吴徐孙朱胡郭何郑谢宋冯邓曹彭肖董袁潘蒋蔡魏吕沈姚卢崔谭廖贾邹孟邱尹薛闫郝龚邵](?![家庄村府营寨屯])"
)
# Somebody's own yard or workshop, the name after a word for a person, and a name that ends like a place.
_PERSONAL = re.compile(
    rf"家(?![具电])\w{{0,2}}[院场厂]|(?:邻居|房东|租户|我叫|姓名|联系人)\w{{2,3}}"
    rf"|{PERSON.pattern}(?:\w[园苑城庭]|\w{{1,2}}院[子里内门])"
)
_NAME_LETTER = re.compile(_LETTER)
# A phone's number, or a door's before a name. That of a bus or a factory is the name itself.
_NUMBER = re.compile(r"\d{7,}|\d+[室户]|\d+(?=\D{3})")
_MAX_NAME_LENGTH = 16
_AGREEMENT = 0.7


def find_name_endings(text: str) -> set[str]:
    """Return the last characters of each place name in a text, such as 柳新城 for 翠柳新城."""
    return {key for key in _KEY.findall(_PERSONAL.sub(" ", text)) if not _COMMON_NOUN.search(key)}


def extend_to_full_name(key: str, texts: Sequence[str]) -> str:
    """Extend a name's ending to the left while most texts agree, stopping at a number or a person."""
    name = key
    while len(name) < _MAX_NAME_LENGTH:
        before = Counter(text[at - 1] for text in texts if (at := text.find(name)) > 0)
        letter, count = before.most_common(1)[0] if before else ("", 0)
        if count < _AGREEMENT * len(texts) or not _NAME_LETTER.match(letter):
            break
        name = letter + name
    return key if PERSON.search(name.removesuffix(key)) else _NUMBER.split(name)[-1]
