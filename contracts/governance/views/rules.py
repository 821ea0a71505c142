"""Views of the rules by which residents and owners decide.

docs/reference/decision-rules.md explains them field by field.
"""

from datetime import date
from enum import StrEnum
from typing import Annotated, NamedTuple

import msgspec
from msgspec import Meta

# The largest integer that every JSON reader keeps exactly.
MAX_COUNT = 2**53 - 1
Count = Annotated[int, Meta(ge=0, le=MAX_COUNT)]


class Electorate(StrEnum):
    """The group that votes. `adults`, `households` and `owners` are also kinds of rolls."""

    ADULTS = "adults"  # 成年居民
    HOUSEHOLDS = "households"  # 户的代表
    DELEGATES = "delegates"  # 居民小组选举的代表
    REPRESENTATIVES = "representatives"  # 居民代表
    OWNERS = "owners"  # 业主


class Subject(StrEnum):
    """The kind of a decision."""

    QUESTION = "question"  # 议题
    ELECTION = "election"  # 选举
    RUN_OFF = "run_off"  # 另行选举
    RECALL = "recall"  # 罢免


class Comparison(StrEnum):
    """How two whole numbers are compared: 以上 includes the number, 超过 and 过半数 exclude it."""

    MORE = ">"
    AT_LEAST = ">="
    AT_MOST = "<="


class Term(NamedTuple):
    """One side of an inequality: a multiple of a count."""

    times: int
    name: str


class Inequality(msgspec.Struct, frozen=True, kw_only=True):
    """A comparison of two counts without a division: 2p > n. It never holds if the right count is 0."""

    left: Term
    op: Comparison
    right: Term


class DecisionRule(msgspec.Struct, frozen=True, kw_only=True):
    """A decision rule 议事规则.

    Residents can require that a decision be held if any inequality in `demand` holds. The decision is valid
    if all inequalities in `valid_if` hold, and passes if all in `passes_if` hold.

    Periods are in calendar days, and 0 if the law requires none. The roll is published `roll_days` before
    voting. Residents can object to the roll for `objection_days`, and are answered within `ruling_days`. A
    result is published for `publication_days`. `proxies` is the number of mandates that one elector may hold.
    """

    code: str
    set: str
    name_zh: str
    name_en: str
    effective_from: date
    subject: Subject
    electorates: tuple[Electorate, ...]
    notice_days: int
    roll_days: int
    objection_days: int
    ruling_days: int
    publication_days: int
    proxies: int
    demand: tuple[Inequality, ...]
    valid_if: tuple[Inequality, ...]
    passes_if: tuple[Inequality, ...]
    sources: tuple[str, ...]


class Counts(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, omit_defaults=True):
    """The counts that rules refer to by letter; None where a rule does not need one. Areas are in 0.01 m2."""

    n: Count | None = None  # eligible
    m: Count | None = None  # members of the assembly
    p: Count | None = None  # present, or valid ballots; abstentions stay in
    y: Count | None = None  # yes
    N: Count | None = None  # eligible residents or households, `a` of whom demand the decision
    a: Count | None = None
    reps: Count | None = None  # representatives, `r` of whom demand it
    r: Count | None = None
    groups: Count | None = None  # resident groups, `g` of which demand it
    g: Count | None = None
    owners: Count | None = None  # owners, `s` of whom demand it
    s: Count | None = None
    T_area: Count | None = None  # the roll's total
    P_area: Count | None = None  # taking part
    Y_area: Count | None = None  # yes
    T_heads: Count | None = None
    P_heads: Count | None = None
    Y_heads: Count | None = None


class Judged(msgspec.Struct, frozen=True, kw_only=True):
    """An evaluated inequality: the values of its two sides, and whether it holds."""

    inequality: str
    left: int
    right: int
    holds: bool


class Outcome(msgspec.Struct, frozen=True, kw_only=True):
    """The outcome of a decision. `passed` is None if it is not valid: then nothing was decided.

    `decided_by` names the inequality with both sides: `2p > n: 374 > 280`.
    """

    valid: bool
    passed: bool | None
    decided_by: str
    inequalities: tuple[Judged, ...]


class Demand(msgspec.Struct, frozen=True, kw_only=True):
    """Whether enough people have asked for a decision to be held.

    `met` is true if at least one of the rule's `inequalities` holds.
    """

    met: bool
    decided_by: str
    inequalities: tuple[Judged, ...]


class RuleView(msgspec.Struct, frozen=True, kw_only=True):
    """A rule and its hash, to which a vote is bound: the SHA-256 (hex) of its canonical JSON (RFC 8785)."""

    rule: DecisionRule
    rule_hash: str


class Verdict(msgspec.Struct, frozen=True, kw_only=True):
    """The result of applying a rule to hypothetical counts.

    `demand` and `outcome` are each None if the counts that they need were not given. Without the number of
    yes votes, `outcome.passed` is None, and the outcome says only whether enough people take part.
    """

    rule: str
    demand: Demand | None
    outcome: Outcome | None


class DecisionRules(msgspec.Struct, frozen=True, kw_only=True):
    """The rules that are in force on a day."""

    on: date
    items: tuple[RuleView, ...]
