"""Why money is not moved. Pure."""

from chassis.refusal import Refusal


class NotEnoughMoney(Refusal):
    """A community would pay more than a fund holds."""

    code = "not_enough_money"


class MoneyNotLate(Refusal):
    """The money of a task has arrived, or is not due yet."""

    code = "money_not_late"
