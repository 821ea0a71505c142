"""A report's title, and the words by which lists call a report. Pure.

A title is the first line of the report's text, after a label. So it has the readers of the text, and whatever
searches, screens or erases the text does the same with the title.
"""

import re

from contracts.limits import EXCERPT_CHARACTERS, MAX_TEXT_LENGTH

TITLE_LABEL = "【标题】"

_STOPS = r"\s，。：；！？、,.:;!?~"
_WORD = f"[^{_STOPS}]"
_ADDRESSEE = "(?:领导|[市县区省局镇乡]长|书记|主任|同志|先生|女士|负责人|工作人员|部门|政府)们?"
_HELLO = "(?:[你您]们?|大家|[上中下]午|[早晚]上|新年)好+"
_COURTESIES = (
    f"{_WORD}{{0,14}}{_ADDRESSEE}[{_STOPS}]*{_HELLO}",
    f"(?:尊敬|敬爱|亲爱)的?{_WORD}{{0,20}}?(?:{_ADDRESSEE})+好?(?=[{_STOPS}我本])",
    f"(?:尊敬|敬爱|亲爱)的{_WORD}{{1,20}}(?=[：:])",
    f"{_WORD}{{0,8}}{_ADDRESSEE}(?:好?(?=[：:])|好(?=[{_STOPS}]))",
    f"(?:各位|{_WORD})?(?:领导|市长|书记)们?(?:好(?=我)|(?=[，,]))",
    f"{_HELLO}(?:{_WORD}{{0,4}}?(?:{_ADDRESSEE})+(?=[{_STOPS}我]))?",
    f"(?:首先[，,]?)?{_WORD}{{0,4}}(?:感谢|谢谢|麻烦|抱歉|打扰){_WORD}{{0,8}}百忙{_WORD}{{0,20}}(?=[{_STOPS}])",
    r"(?i:dear [a-z. ]{1,30}|hello|hi)(?=[,:!])",
)
_GREETING = re.compile(f"(?:(?:{'|'.join(_COURTESIES)})[{_STOPS}]*){{0,6}}")


def add_title(title: str, body: str) -> str:
    """Return the text of a report with its title on a labelled first line.

    The title is cut if the whole would be too long. If either is empty, or both are the same, there is no
    such line.
    """
    room = max(0, MAX_TEXT_LENGTH - len(f"{TITLE_LABEL}\n{body}"))
    line = " ".join(title.split())[:room]
    if line and body and line != body:
        return f"{TITLE_LABEL}{line}\n{body}"
    return body or line


def split_title(text: str) -> tuple[str, str]:
    """Return a report's title, which may be empty, and the rest of its text."""
    line, _, body = text.partition("\n")
    return (line.removeprefix(TITLE_LABEL), body) if body and line.startswith(TITLE_LABEL) else ("", text)


def build_headline(text: str) -> str:
    """Return what lists show of a report: its title, or else the start of its words after the greeting."""
    title, body = (_GREETING.sub("", each, count=1) for each in split_title(text))
    return (title or body or text)[:EXCERPT_CHARACTERS]
