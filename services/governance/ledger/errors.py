"""Refusals of ledger commands. Pure."""

from chassis.refusal import Refusal


class NotEnoughMoney(Refusal):
    """The payment would overdraw one of the community's funds."""

    code = "not_enough_money"


class MoneyNotLate(Refusal):
    """The money of a task has arrived, or is not due yet."""

    code = "money_not_late"
