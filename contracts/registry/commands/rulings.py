"""Rulings of an election committee on its roll. Articles are those of 居委会组织法 (2026)."""

from datetime import date
from typing import Annotated, ClassVar
from uuid import UUID

from contracts.limits import described, limited, one_of, words
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.electors import RulingReceipt

MIN_REASON_LENGTH, MAX_REASON_LENGTH = 2, 300


class RulingCommand(RegistryCommand[RulingReceipt]):
    """The base class of commands on one ruling. Rulings take effect when the roll is compiled again."""

    command_id: UUID
    election_id: UUID
    ruling_id: UUID
    reason: Annotated[str, words(MIN_REASON_LENGTH, MAX_REASON_LENGTH, more=", which the person can read")]


class AddElector(RulingCommand):
    """补登选民: add somebody who lives elsewhere to an election's roll (article 16).

    The election committee may send this command. A person who is not on the register is added to it. An
    existing record is not changed.
    """

    method: ClassVar[str] = "add_elector"
    ground: Annotated[str, one_of("hukou", "community_worker")]
    name: Annotated[str, limited(minLength=1, maxLength=64)]
    id_number: Annotated[str, limited(minLength=1, maxLength=32)]
    phone: Annotated[str, limited(minLength=1, maxLength=32)] | None = None
    working_since: Annotated[
        date | None, described("A community worker's first day here, six months or more before the election.")
    ] = None


class StrikeElector(RulingCommand):
    """不予登记: strike a resident from an election's roll.

    The election committee may send this command.
    """

    method: ClassVar[str] = "strike_elector"
    person_id: UUID
    ground: Annotated[str, one_of("votes_elsewhere", "deprived_of_rights", "moved", "died")]


class RevokeRuling(RulingCommand):
    """撤销决定: revoke a ruling on an election's roll. The ruling stays on record.

    The election committee may send this command.
    """

    method: ClassVar[str] = "revoke_ruling"
