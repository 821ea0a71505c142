"""The queries about the money of communities."""

from typing import Annotated, ClassVar

from contracts.commands.funds import Accounts, Balances, CivicEffects
from contracts.events.registry import ReorganisationInForce
from contracts.limits import Code, Cursor, PageSize, limited
from contracts.queries.governance import GovernanceQuery

_Year = Annotated[int, limited(minimum=2000, maximum=2099)]


class ListBalances(GovernanceQuery[Balances]):
    """The work budget and the balance of each community."""

    method: ClassVar[str] = "balances"


class GetAccounts(GovernanceQuery[Accounts]):
    """A community's accounts in a year, this one by default. Payments to persons show their amount only."""

    method: ClassVar[str] = "accounts"
    code: Code
    year: _Year | None = None
    cursor: Cursor | None = None
    limit: PageSize = 50


class GetBooks(GovernanceQuery[Accounts]):
    """The same with the payments to persons, for the community's committee and for inspectors."""

    method: ClassVar[str] = "books"
    code: Code
    year: _Year | None = None
    cursor: Cursor | None = None
    limit: PageSize = 50


class GetCivicEffects(GovernanceQuery[CivicEffects]):
    """What a reorganisation does, or has done, to money and decisions."""

    method: ClassVar[str] = "civic_effects"
    event: ReorganisationInForce
