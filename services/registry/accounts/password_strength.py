"""Recognises passwords that are easy to guess. Pure."""

import re
from collections.abc import Iterable
from unicodedata import normalize

# zxcvbn's score for at least 10^8 guesses.
_MIN_SCORE = 3
# Its time grows quickly with the length, and the service waits meanwhile.
_JUDGED_LENGTH = 40
_MIN_DISTINCT_CHARACTERS = 5
# Its own lists are English.
_LOCAL_WORDS = (
    *("qiaotou", "admin", "woaini", "mima", "shequ", "wangge", "jiedao", "zhengwu", "zhongguo", "guanliyuan"),
    *("5201314", "1314520", "1314", "520", "桥头", "密码", "社区", "一二三四五六七八九十"),
)


def is_trivial(password: str, names: Iterable[str]) -> bool:
    """Return whether a password is a number, or made of common words, patterns and its owner's `names`."""
    from zxcvbn import zxcvbn  # noqa: PLC0415 - its word lists are large, and rarely needed

    typed = normalize("NFKC", password).lower()
    if len(set(typed)) < _MIN_DISTINCT_CHARACTERS or _strip_punctuation(typed).isdigit():
        return True
    known = [*(_strip_punctuation(name) for name in names), *_LOCAL_WORDS]
    # The @ of Admin@123456 adds nothing, whereas many symbols or the spaces of a sentence do.
    spellings = {typed, re.sub(r"[^\w ]|_", "", typed, count=2)}
    return any(zxcvbn(each[:_JUDGED_LENGTH], known)["score"] < _MIN_SCORE for each in spellings)


def _strip_punctuation(text: str) -> str:
    return re.sub(r"[\W_]", "", text)
