"""Persons whom an open vote or election names, although they have died or left."""

from enum import StrEnum

import msgspec

from contracts.changes import Departure


class NamedAs(StrEnum):
    """The capacity in which a vote or an election names a person."""

    CANDIDATE = "candidate"  # 候选人
    WINNER = "winner"  # 当选人
    GIVER = "giver"  # 委托人
    HOLDER = "holder"  # 受委托人
    PRESIDING = "presiding"  # 居民选举委员会成员


class DepartedPerson(msgspec.Struct, frozen=True, kw_only=True):
    """A person named in a vote or an election who has died or left. `name` is the published one."""

    name: str
    named_as: NamedAs
    departure: Departure
