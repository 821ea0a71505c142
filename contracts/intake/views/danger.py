"""Views of dangers to life 生命危险 and the rules that recognise them."""

from datetime import datetime
from enum import StrEnum
from typing import Annotated
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.limits import Code, described, limited
from contracts.vocabulary import Name

MAX_RULES, MAX_LINES, MAX_LISTS, MAX_WORD_LIST_LENGTH = 50, 100, 200, 2_000
MAX_LEVELS = 5
_Name = Annotated[str, limited(minLength=1, maxLength=40)]
_Words = Annotated[str, limited(maxLength=MAX_WORD_LIST_LENGTH)]


class DangerStatus(StrEnum):
    """The review status of a danger."""

    SUSPECTED = "suspected"  # 疑似: recognised in the words; only the dispatchers have been woken
    ALERTED = "alerted"  # 已告警: the grid worker has been woken too; no dispatcher has answered yet
    CONFIRMED = "confirmed"  # 已确认
    DISMISSED = "dismissed"  # 已排除


class OpenDanger(msgspec.Struct, frozen=True, kw_only=True):
    """A danger that no dispatcher has confirmed or dismissed.

    `words` are the words in the report that triggered the alert; None if only the reporter declared the
    danger. `rule` is the rule that the words match; None if they only resemble the examples. `confirms_at` is
    when the danger is confirmed automatically. `lead` is the department that has the case or, until the case
    is classified, the department that would get it. If `withheld` is true, the report is confidential, and
    the department cannot read it until it is redacted. `moves_to` is the rescuer whom a confirmation would
    send besides the `lead`; once sent, `lead` is the rescuer and `rescue_id` its case. A danger with
    `beyond_limit` was reported by a guest after the day's limit, and is never confirmed automatically. An
    `anonymous` report has no reporter to call. `denied` is true if the danger is not `certain` and its
    reporter has said that nobody is in danger.

    If `transcribed` is true, the danger was recognised only in a machine's transcript of a recording. `text`
    then ends with that transcript, and the danger is never confirmed automatically.

    `unconfirmed_place` is where the rescuer goes although nobody has stated it. With `lacks_directions` the
    rescuer would get neither a place nor words, and is not sent until a dispatcher gives one of them.
    """

    case_id: UUID
    number: str
    version: int
    state: str
    status: DangerStatus
    text: str
    address: str
    withheld: bool
    community: str
    grid: str
    reported_at: datetime
    confirms_at: datetime | None
    unconfirmed_place: str | msgspec.UnsetType = msgspec.UNSET
    lacks_directions: bool | msgspec.UnsetType = msgspec.UNSET
    rule: str | None
    words: str | None
    lead: str | None
    moves_to: str | None = None
    beyond_limit: bool = False
    anonymous: bool = False
    certain: bool = True
    denied: bool = False
    rescue_id: UUID | None = None
    transcribed: bool | UnsetType = UNSET


class OpenDangers(msgspec.Struct, frozen=True, kw_only=True):
    """Up to 100 dangers that await a dispatcher's review.

    Dangers that are `certain` come first, then those that are only possible, then those that were reported in
    a burst of many. Each group is sorted by the time of automatic confirmation.
    """

    items: tuple[OpenDanger, ...]
    names: dict[str, Name] = {}


class LiveDanger(msgspec.Struct, frozen=True, kw_only=True):
    """A danger for which no rescuer has reported a result yet.

    `kind` and `community` are None if the case is private.
    """

    case_id: UUID
    kind: str | None
    community: str | None
    since: datetime
    certain: bool
    rescuer: str | None
    signed: bool


class DutyLevel(msgspec.Struct, frozen=True, kw_only=True):
    """One level of the duty list: whom to alert if no rescuer has signed for a danger.

    The `accounts` are alerted when the danger has waited `after_min` minutes. If `accounts` is empty, all
    inspectors are alerted.
    """

    after_min: Annotated[int, limited(minimum=5, maximum=120)]
    accounts: Annotated[tuple[UUID, ...], limited(maxItems=20)]


class DutyList(msgspec.Struct, frozen=True, kw_only=True):
    """The duty list 值班表, earliest level first. `saved_at` is None while the default applies."""

    levels: tuple[DutyLevel, ...]
    saved_at: datetime | None = None


class DangerRule(msgspec.Struct, frozen=True, kw_only=True):
    """One kind of emergency. A text matches the rule if it matches any of its lines."""

    name: _Name
    category: Annotated[Code, described("Where a confirmed danger goes if nobody classifies it.")] | None
    lines: Annotated[
        tuple[_Words, ...],
        limited(maxItems=MAX_LINES),
        described(
            "Such as `{燃气}*泄漏、漏气 + 楼道、家里 - 轮胎`. `、` separates alternatives, `*` stands for "
            "a few characters, and `{燃气}` for any word of that list. What follows `+` must stand nearby "
            "too, and what follows `-` must not."
        ),
    ]
    public: Annotated[
        bool | UnsetType,
        described(
            "True for a danger to everybody nearby, which the community may read. False for a danger to a "
            "person, which is private even if a public rule matches too. If absent, the built-in rule of "
            "this name decides; without one, the danger is private unless a public rule matches too."
        ),
    ] = UNSET


class WordList(msgspec.Struct, frozen=True, kw_only=True):
    """A named list of words, separated by `、` or commas."""

    name: _Name
    words: _Words


class ContextWords(msgspec.Struct, frozen=True, kw_only=True):
    """The words around a match that say whether the event is real and present."""

    denial: Annotated[_Words, described("Directly before the event: 没有漏气.")]
    possibility: Annotated[_Words, described("Earlier in its clause: 万一着火.")]
    topic: Annotated[_Words, described("Directly after it: 火灾演练.")]
    past: Annotated[_Words, described("Earlier in its clause: 去年起火.")]
    recent: Annotated[_Words, described("As `past`, unless a word of `present` stands nearby: 昨天.")]
    over: Annotated[_Words, described("Soon after it: 已经扑灭.")]
    present: Annotated[_Words, described("Ends the effect of `possibility`, `past` and `over`: 现在.")]
    urgency: Annotated[_Words, described("Nearby, outweighs all but `denial` and `topic`: 快来人.")]
    harmless: Annotated[_Words, described("Never read as part of a match: 打不着火.")]


class DangerRules(msgspec.Struct, frozen=True, kw_only=True):
    """A district's danger rules. Each of `misspellings` is a word with its common misspellings."""

    rules: Annotated[tuple[DangerRule, ...], limited(maxItems=MAX_RULES)]
    lists: Annotated[tuple[WordList, ...], limited(maxItems=MAX_LISTS)]
    misspellings: Annotated[tuple[WordList, ...], limited(maxItems=MAX_LISTS)]
    context: ContextWords
    examples: Annotated[
        bool, described("Whether a text that meets no rule counts if it resembles the built-in examples.")
    ]
    category: Annotated[Code, described("Where a confirmed danger goes if no rule names a category.")] | None


class DangerRulesView(msgspec.Struct, frozen=True, kw_only=True):
    """A version of the rules. Version 1 is built in, and each save adds one."""

    version: int
    latest: int
    saved_at: datetime | None
    rules: DangerRules


class DangerRulesReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The version that was saved."""

    version: int


class DangerTrial(msgspec.Struct, frozen=True, kw_only=True):
    """Whether a text counts as a danger, and the words that matched.

    `rule` is None if the words match no rule and only resemble the examples. The reporter of a danger that is
    not `certain` is asked whether somebody really is in danger.
    """

    danger: bool
    rule: str | None
    words: str | None
    certain: bool = False
