"""财随事走: the money transfers that a reorganisation causes. Pure."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from contracts.governance.views.funds import EntryKind, Fund
from contracts.registry.events import ReorganisationInForce
from services.governance.ledger.ledger import BUDGET, Account, Transfer, apply_transfers, split_amount


def plan_transfers(
    event: ReorganisationInForce, balances: Mapping[Account, int], *, undone: Sequence[Transfer] = ()
) -> list[Transfer]:
    """Return the transfers of a reorganisation, which leave every dissolved unit without money.

    `undone` holds the transfers of an earlier reorganisation that this one undoes. These transfers are
    reversed first, up to the amount that is still left.
    """
    back = list(_plan_reversals(event, balances, undone))
    left = apply_transfers(balances, back)
    ended = {each.community: each.heir for each in event.ended}
    parts = defaultdict[str, dict[str, int]](dict)
    for share in event.shares:
        if event.undoes is None or share.giver in ended:
            parts[share.giver][share.taker] = share.parts
    shared = []
    for account in sorted(left, key=str):
        # The money of a task stays with the task, which goes to the heir.
        heir = {ended[account.holder]: 1} if account.holder in ended else {}
        takers = heir if account.fund is Fund.TASK else parts[account.holder] or heir
        for taker, amount in split_amount(left[account], takers).items():
            shared.append(_build_transfer(event, account, taker, amount))
    return [each for each in (*back, *shared) if each.amount_fen and each.giver != each.taker]


def _plan_reversals(
    event: ReorganisationInForce, balances: Mapping[Account, int], undone: Sequence[Transfer]
) -> Iterator[Transfer]:
    """Yield the transfers that pay back the budget moved by `undone`, up to the amount that is still left."""
    ended = {each.community for each in event.ended}
    for account in sorted({Account(each.taker, each.fund) for each in undone if each.fund in BUDGET}):
        given = defaultdict[str, int](int)
        for each in undone:
            if (each.taker, each.fund) == account[:2] and each.giver not in ended:
                given[each.giver] += each.amount_fen
        amount = min(sum(given.values()), balances.get(account, 0))
        for giver, part in split_amount(amount, given).items():
            yield _build_transfer(event, account, giver, part)


def _build_transfer(event: ReorganisationInForce, account: Account, taker: str, amount_fen: int) -> Transfer:
    return Transfer(
        entry_id=event.reorganisation_id,
        day=event.on,
        kind=EntryKind.REORGANISATION,
        giver=account.holder,
        taker=taker,
        fund=account.fund,
        task_id=account.task_id,
        amount_fen=amount_fen,
    )
