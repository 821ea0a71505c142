"""Reads a person's facts from a roster's row. Only whole, known words count: 非低保 is no 低保. Pure."""

import re
from typing import Any

from chassis.tables.cells import compact
from chassis.tables.errors import Unreadable
from chassis.tables.reader import Line
from chassis.tables.values import is_phone, normalise_phone
from contracts.registry.views.facts import MAX_CONTACT_NAME_LENGTH, HomeTenure, Hukou, PersonFacts, Sex
from services.registry.residents.people.facts import CARE_NEEDS
from services.wording import is_printable_line

_HEADINGS = {
    "sex": "性别 gender",
    "hukou": "户籍类型 户籍情况 户籍状况 户籍 人口类型 是否本地户籍 是否本社区户籍",
    "tenure": "居住类型 居住性质 居住方式 住房情况 自住/租住 业主/租户",
    "lives_alone": "是否独居 独居 独居老人 是否独居老人",
    "has_disability": "是否残疾 残疾 残疾人 是否残疾人 残疾情况",
    "disability_grade": "残疾等级 残疾类别 残疾类型 残疾类别及等级",
    "limited_mobility": "是否行动不便 行动不便 是否失能 失能",
    "needs_power": "是否依赖用电医疗设备 依赖用电医疗设备 用电医疗设备",
    "on_allowance": "是否低保 低保 低保户 是否低保户 低保或特困 低保/特困",
    "destitute": "是否特困 特困 特困供养 特困人员 是否五保 五保",
    "child_without_carer": "是否无人照护儿童 无人照护儿童 事实无人抚养儿童 是否事实无人抚养儿童",
    "categories": "人员类别 人员类型 人员标签 人群类别 特殊人群 关怀需求",
    "emergency_name": "紧急联系人 紧急联系人姓名",
    "emergency_phone": "紧急联系电话 紧急联系人电话 紧急联系人手机 紧急联系人手机号 "
    "紧急联系人联系电话 紧急联系方式 紧急联系人联系方式",
}
FACT_COLUMNS = {column: tuple(headings.split()) for column, headings in _HEADINGS.items()}
_FIELD_OF_COLUMN = {"disability_grade": "has_disability", "destitute": "on_allowance"}

_GRADE = "[一二三四壹贰叁肆1-4]级|[轻中重]度"
_DISABILITY = f"(?:{_GRADE}|肢体|视力|听力|言语|智力|精神|多重)"
_WORDS = tuple(
    (field, value, re.compile(pattern))
    for field, value, pattern in (
        ("sex", Sex.MALE, "男性?|m|male"),
        ("sex", Sex.FEMALE, "女性?|f|female"),
        ("hukou", Hukou.LOCAL, "本(地|区|社区)(户籍|户口)?|户籍(人口)?|人户一致|local"),
        (
            "hukou",
            Hukou.ELSEWHERE,
            "(外[地省市区]|非本地)(户籍|户口)?|(流动|外来|非户籍)(人口|人员)?|人在户不在|elsewhere",
        ),
        ("tenure", HomeTenure.OWNER, "自[住有购](房|住房)?|业主|房主|owner"),
        ("tenure", HomeTenure.TENANT, "租[住户房客赁]|[承合]租|tenant"),
        ("lives_alone", True, "(高龄)?独居(老人|人员)?"),
        ("has_disability", True, f"{_DISABILITY}*残疾(人员?)?{_DISABILITY}*|重残"),
        ("limited_mobility", True, "(行动不便|半?失能|(长期)?卧床)(老人|人员)?|坐?轮椅"),
        ("needs_power", True, "(依赖|使用)?(用电医疗设备|呼吸机|制氧机)"),
        ("on_allowance", True, "(低保|特困|五保)(供养)?(户|人员|对象|家庭|老人)?"),
        ("child_without_carer", True, "(事实)?无人(照护|抚养|监护)儿童"),
    )
)
_DISABILITY_ALONE = re.compile(f"{_DISABILITY}+|[一二三四1-4]")
_ANSWERS = dict.fromkeys(["是", "有", "√", "✓", "✔", "☑", "1", "y", "yes", "true"], True) | dict.fromkeys(
    ["否", "不是", "×", "✗", "✘", "x", "0", "n", "no", "false"], False
)
_SEPARATORS = re.compile(r"[\s,，、;；/|+()（）。]+")
_ORDINARY = re.compile("(普通|一般|常住)(居民|人员|人口)?")
_ENDED = re.compile("取消|停[发保止]|退[出保]|注销|申请|待|^(否|不是)$")
_DOUBTED = re.compile("[?？否非曾原]|疑似|以前|已停|康复|(?<!\\w)无(?!\\w)|[夫妻父母兄弟姐妹]")
_PHONE = re.compile(r"\+?\d[\d -]{6,}\d")


def parse_facts(line: Line, *, demo: bool) -> tuple[PersonFacts, list[str]]:
    """Return the facts that a row states, and the columns with something that was left out."""
    facts, unread = _parse_contact(line, demo=demo)
    for column, cell in line.cells.items():
        if column not in FACT_COLUMNS or column.startswith("emergency_"):
            continue
        stated = _parse_cell(_FIELD_OF_COLUMN.get(column, column), cell.text)
        if None in stated:
            unread.append(column)
        for field, value in filter(None, stated):
            # A yes outweighs a no, and somebody who is not 特困 may still get 低保.
            if value or column not in _FIELD_OF_COLUMN:
                facts[field] = facts.get(field) or value
    return PersonFacts(**facts), unread


def split_remark(text: str) -> tuple[dict[str, str], str]:
    """Split a remark into the facts that its first words state, by field, and the remaining text."""
    words = [word for word in _SEPARATORS.split(text) if word]
    stated: dict[str, str] = {}
    if not _DOUBTED.search(text) and not any(map(_ENDED.search, words)):
        while words and (fact := _parse_word("remark", words[0])) and fact[0] != "sex":
            stated[fact[0]] = words.pop(0)
    return stated, " ".join(words)


def mentions_care(text: str) -> bool:
    """Return whether a text mentions anybody's care need."""
    return any(pattern.search(text) for field, _, pattern in _WORDS if field in CARE_NEEDS)


def _parse_cell(field: str, text: str) -> list[tuple[str, Any] | None]:
    """Return the field and value for each word of a cell; None for an unknown word."""
    words = [compact(word).lower() for word in _SEPARATORS.split(text) if word]
    if len(words) > 1 and any(map(_ENDED.search, words)):
        return [None]
    return [_parse_word(field, word) for word in words if not _ORDINARY.fullmatch(word)]


def _parse_word(field: str, word: str) -> tuple[str, Any] | None:
    """Return the field and the value that one word of a cell states, or None if the word is unknown."""
    if field in CARE_NEEDS and word in _ANSWERS:
        return field, _ANSWERS[word]
    if field == "hukou" and word in _ANSWERS and not word.isdigit():
        return field, Hukou.LOCAL if _ANSWERS[word] else Hukou.ELSEWHERE
    if field == "has_disability" and _DISABILITY_ALONE.fullmatch(word):
        return field, True
    return next(((name, value) for name, value, pattern in _WORDS if pattern.fullmatch(word)), None)


def _parse_contact(line: Line, *, demo: bool) -> tuple[dict[str, Any], list[str]]:
    """Return the emergency contact, whose name and phone may share a cell, and the unreadable columns."""
    name = line.text("emergency_name") or ""
    phone = line.text("emergency_phone")
    if phone is None and (number := _PHONE.search(name)):
        name = name.replace(number[0], "").strip(" ,，:：/")
        phone = number[0]
    contact: dict[str, Any] = {}
    if name := " ".join(name.split()):
        is_name = is_printable_line(name, MAX_CONTACT_NAME_LENGTH) and not name.startswith("#")
        contact["emergency_name"] = name if is_name else None
    if phone:
        contact["emergency_phone"] = _parse_phone(phone, demo=demo)
    return contact, [column for column, value in contact.items() if value is None]


def _parse_phone(text: str, *, demo: bool) -> str | None:
    numbers = _PHONE.findall(text)
    try:
        phone = normalise_phone(numbers[0] if len(numbers) == 1 else text)
    except Unreadable:
        return None
    return phone if phone and is_phone(phone, demo=demo) else None
