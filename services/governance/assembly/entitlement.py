"""The number entitled to attend 应到人数. It comes from the register or the roster, or is typed in. Pure."""

from collections.abc import Sequence

from msgspec.structs import replace

from chassis.refusal import Invalid
from contracts.governance.commands.assemblies import ConveneAssembly, CorrectEntitled
from contracts.governance.views.assemblies import AssemblyMember, Entitled, Seat
from contracts.governance.views.rules import Counts, DecisionRule, Electorate
from contracts.registry.views.people import RollPreview
from services.governance.assembly.assembly import Assembly
from services.governance.assembly.errors import ContradictsRegister
from services.governance.rule.deciding import decide_quorum
from services.governance.rule.rules import get_rule
from services.wording import fit_text

MIN_REASON_LENGTH, MAX_REASON_LENGTH = 2, 500
_Command = ConveneAssembly | CorrectEntitled


def set_number_entitled(assembly: Assembly, command: _Command, members: Sequence[AssemblyMember]) -> Assembly:
    """Return the assembly with the number entitled to attend, and the source of that number.

    `members` is the register of representatives. A typed number that differs from the register or the roster
    must be confirmed with a reason.

    Raises: ContradictsRegister, Invalid, MissingCount, ImpossibleCounts, TextTooShort, TextTooLong.
    """
    rule = get_rule(assembly.rule)
    typed = replace(command.counts, p=None, y=None)
    electorate = _choose_electorate(rule, command)
    if electorate is not Electorate.REPRESENTATIVES or all(each.seat is Seat.COMMITTEE for each in members):
        members = ()
    registered = _count_from_register(members) or _count_from_roster(electorate, command.roster)
    counts = registered if registered is not None and typed == Counts() else typed
    # Check now that the rule has all the numbers that it needs before the meeting.
    decide_quorum(rule, replace(counts, p=0))
    reason = None
    if registered is not None and _contradicts_register(counts, registered):
        if not (command.confirmed and command.counts_reason):
            raise ContradictsRegister(field="counts", registered=registered.m or registered.n)
        reason = fit_text(command.counts_reason, "counts_reason", MIN_REASON_LENGTH, MAX_REASON_LENGTH)
    return replace(
        assembly,
        counts=counts,
        entitled=Entitled(electorate=electorate, registered=registered, reason=reason),
        members=tuple(AssemblyMember(person_id=each.person_id, seat=each.seat) for each in members),
    )


def _choose_electorate(rule: DecisionRule, command: _Command) -> Electorate:
    """Return the electorate that the command names, or else infer the electorate.

    If the typed number equals the number of households, the electorate is the households. Otherwise it is the
    first electorate that the rule lists.

    Raises: Invalid.
    """
    if command.electorate:
        if command.electorate not in rule.electorates:
            raise Invalid("this rule is not for that electorate", field="electorate")
        return command.electorate
    is_of_households = command.roster is not None and command.counts.n == command.roster.households
    if is_of_households and Electorate.HOUSEHOLDS in rule.electorates:
        return Electorate.HOUSEHOLDS
    return rule.electorates[0]


def _count_from_register(members: Sequence[AssemblyMember]) -> Counts | None:
    representatives = sum(each.seat is Seat.REPRESENTATIVE for each in members)
    return Counts(m=len(members), reps=representatives) if members else None


def _count_from_roster(electorate: Electorate, roster: RollPreview | None) -> Counts | None:
    if roster is None:
        return None
    number = {Electorate.ADULTS: roster.adults, Electorate.HOUSEHOLDS: roster.households}.get(electorate)
    return Counts(n=number) if number else None


def _contradicts_register(counts: Counts, registered: Counts) -> bool:
    """Return whether typed numbers contradict the register.

    A higher number of members is accepted, because committee members who live elsewhere cannot be registered.
    """
    if registered.m is None:
        return counts.n != registered.n or counts.m not in (None, counts.n)
    return counts.reps != registered.reps or (counts.m or 0) < registered.m
