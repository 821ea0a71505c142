"""The scenarios of disputes and backlog petitions, which have procedures of their own. Pure."""

from chassis.principal import COMMUNITY_WORK
from contracts.procedures import Finding
from demo.plans import open_scenarios, steps
from demo.plans.case_builder import CaseBuilder
from demo.plans.matters import Matter
from demo.plans.planned_case import ActionKind, FinalState
from demo.plans.scenarios import Scenario, archive_sometimes, extend, report_and_classify

_JUSTICE_BUREAU = "SFJ"
_LEADERS = ("分管城建的副区长", "分管民政的副区长", "区委政法委书记")
_MET = "双方当面陈述了情况，都愿意各让一步。"
_ORAL_TERMS = "双方当面说开，约定一周内把事情办妥。"
_BROKEN = "到了约定的日子，一方没有照协议办。"


def _is_community_work(matter: Matter) -> bool:
    return matter.department == COMMUNITY_WORK


def _choose_handler(case: CaseBuilder) -> str:
    """Return who acts for the lead: the committee mediates, so that a clerk can follow up."""
    is_local = case.lead == COMMUNITY_WORK
    return f"committee-{case.details.community}" if is_local else f"officer-{case.lead.lower()}"


def _take_up(case: CaseBuilder) -> None:
    """The community records the parties and meets them; a bureau keeps that in its own files."""
    if case.lead != COMMUNITY_WORK:
        steps.sign(case)
        return
    case.wait_for_working_slots()
    case.add(ActionKind.OPEN_MEDIATION, _choose_handler(case), body={"violence": False})
    case.wait_for_working_slots(1, 4)
    case.add(ActionKind.MEET, _choose_handler(case), body={"on": case.today.isoformat(), "text": _MET})


def _conclude(case: CaseBuilder, finding: Finding = Finding.AGREED_IN_WRITING) -> None:
    case.wait_for_working_slots()
    case.wait_until_done(late=False)
    case.add(
        ActionKind.CONCLUDE,
        _choose_handler(case),
        body={"finding": finding.value, "text": f"{case.matter.result}。"},
    )


def _follow_up_and_close(case: CaseBuilder) -> None:
    case.wait_for_working_slots(1, 4)
    case.add(ActionKind.KEPT, case.details.verifier, body={"holds": True})
    steps.record_satisfied(case)
    archive_sometimes(case)


def _settle(case: CaseBuilder) -> None:
    _take_up(case)
    _conclude(case)
    _follow_up_and_close(case)


def _plan_running_mediation(case: CaseBuilder) -> None:
    report_and_classify(case)
    _take_up(case)


def _plan_mediation(case: CaseBuilder) -> None:
    report_and_classify(case)
    _settle(case)


def _plan_mediation_at_door(case: CaseBuilder) -> None:
    steps.mediate_at_door(case, _ORAL_TERMS)
    _follow_up_and_close(case)


def _plan_broken_agreement(case: CaseBuilder) -> None:
    _plan_running_mediation(case)
    _conclude(case)
    case.wait_for_working_slots(4, 8)
    case.add(ActionKind.BROKEN, case.details.verifier, body={"holds": False, "text": _BROKEN})
    case.start_next_cycle(case.matter.limit)
    _settle(case)


def _plan_referral(case: CaseBuilder) -> None:
    _plan_running_mediation(case)
    steps.return_(case, _JUSTICE_BUREAU)
    steps.redirect(case, _JUSTICE_BUREAU)
    _settle(case)


def _accept(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    case.wait_for_working_slots(1, 6)
    case.add(ActionKind.ACCEPT_PETITION, _choose_handler(case), body={"leader_post": case.choose(_LEADERS)})


def _plan_answered_petition(case: CaseBuilder) -> None:
    _accept(case)
    _conclude(case, case.rng.choice((Finding.UPHELD, Finding.PARTLY_UPHELD)))
    _follow_up_and_close(case)


def _plan_extended_petition(case: CaseBuilder) -> None:
    _accept(case)
    extend(case)


SCENARIOS = {
    each.name: each
    for each in (
        Scenario("mediated", _plan_mediation),
        Scenario("mediated at the door", _plan_mediation_at_door, _is_community_work),
        Scenario("agreement broken", _plan_broken_agreement),
        Scenario("referred", _plan_referral, _is_community_work),
        open_scenarios.SCENARIOS["in progress"]._replace(name="in mediation", build=_plan_running_mediation),
        Scenario("petition answered", _plan_answered_petition),
        Scenario("petition extended", _plan_extended_petition, final_state=FinalState.OPEN),
    )
}
