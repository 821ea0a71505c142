"""Finds mentions of local staff in a text: by post, by local organisation or by name. Pure.

`posts.json` has a pattern for each group of posts, written for folded text.
"""

import json
import re
from functools import lru_cache
from importlib.resources import files

from chassis.folding import fold_name, fold_text
from services.staff_names import MAX_CACHED_PLACES

_GROUPS = json.loads(files("services.intake.case.access").joinpath("posts.json").read_bytes())
_POSTS = re.compile("|".join(_GROUPS.values()))
_STREET = re.compile(_GROUPS["street"])
# People put these inside a word, by accident or to get past a filter.
_FILLERS = re.compile(r"(?<=[\u4e00-\u9fff])[\s*·._\-]+(?=[\u4e00-\u9fff])")
_CHINESE = re.compile(r"[\u3400-\u9fff\U00020000-\U0003ffff]{2,}")
_REMARK = re.compile(r"[(（].*[)）]")
# Not 先生, 女士, 大爷 or 奶奶: those are the caller herself, or the neighbour who needs help.
_TITLE = "[大小阿]?(?:[姐哥姨叔婶嫂]|师傅|老师|同志|主任|书记|某(?![些个一种]))"
_ENDS_PLACE = "家?[庄村屯寨](?![里干])|家[沟湾营坡岗桥]|[路街巷](?![过上道])|小区"
# The everyday words that are 小 or 老 and a surname.
_EVERYDAY = "[小老][区路房楼门车]|小[于时康商段]|小石[子块头]|小马路|小黄车|老[师年家公]|(?<=养)老"


def names_post(text: str) -> bool:
    """Return whether a text mentions a staff post or a local organisation, whatever it says about them."""
    return _occurs(_POSTS, text)


def names_street(text: str) -> bool:
    """Return whether a text mentions a street office, a town government or their heads.

    A street or a town that is only part of an address does not count.
    """
    return _occurs(_STREET, text)


def names_person(text: str, names: tuple[str, ...]) -> bool:
    """Return whether a text mentions one of these people: as 赵海燕, 赵姐, 海燕姐, 小赵 or 姓赵的."""
    return bool(text and names) and _occurs(_compile_names(names), text)


def _occurs(pattern: re.Pattern[str], text: str) -> bool:
    """Return whether a pattern occurs in a text, ignoring separators between Chinese characters."""
    plain = fold_text(text)
    joined = _FILLERS.sub("", plain)
    return bool(pattern.search(plain) or (joined != plain and pattern.search(joined)))


def _strip_remark(name: str) -> str:
    """Return a name without its remark: `赵海涛（11号楼）` becomes `赵海涛`.

    After a job title, the brackets hold the name, so `网格员（王芳）` stays whole.
    """
    bare = _REMARK.sub("", name)
    return name if not bare or names_post(bare) else bare


@lru_cache(maxsize=MAX_CACHED_PLACES)
def _compile_names(account_names: tuple[str, ...]) -> re.Pattern[str]:
    """Return a pattern that finds these people in a text, by full name or by a form such as 小赵 or 赵姐.

    The name of an account may have a remark or blanks: `王 芳（代班）`.
    """
    names = [_strip_remark(each) for each in account_names]
    spellings = [fold(name) for name in names for fold in (fold_text, fold_name)]
    chinese = {part for spelling in spellings for part in _CHINESE.findall(spelling)}
    # Nothing says whether a surname has one character or two, as 欧阳 has.
    surnames = "|".join({name[:length] for name in chinese for length in (1, 2)})
    given = "|".join({name[-2:] for name in chinese})
    latin = [fold_text(name).split() for name in names if not _CHINESE.search(fold_name(name))]
    # A name in Latin letters matches as a whole, with or without blanks between its words.
    forms = [
        rf"(?<![a-z]){r'\s*'.join(map(re.escape, words))}(?![a-z])"
        for words in latin
        if len("".join(words)) > 1
    ]
    if chinese:
        full_names = "|".join(chinese)
        with_prefix = f"(?=[小老阿姓])(?!{_EVERYDAY}).(?:{surnames})"  # 小赵, but not 小区
        with_title = f"(?:{surnames}|{given}){_TITLE}"  # 赵姐 or 海燕姐
        forms += [f"(?:{full_names}|{with_prefix})(?!{_ENDS_PLACE})", with_title]
    # `(?!)` matches nothing, whereas an empty pattern would match every text.
    return re.compile("|".join(forms) or "(?!)")
