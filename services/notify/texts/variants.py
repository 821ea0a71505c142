"""Texts that replace a template's own where its event says more. Pure.

The template stays the same, so programs and the approved texts of channels still know the message.
"""

from collections.abc import Mapping
from datetime import UTC, datetime

from chassis.local_time import SHANGHAI
from contracts.dispatch import events as dispatch
from contracts.intake import events as intake
from contracts.procedures import UNRESTRICTED
from contracts.text import Text
from contracts.vocabulary import DeadlineReason
from services.notify.texts import procedures
from services.notify.texts.templates import CATALOGUE, Template

_DUE = "due_at_s"
# How many later reminders about the same unit a message stands for.
MORE = "more"
_MONTHS = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")

# By the template and the name of a figure that the message has.
VARIANTS: dict[tuple[Template, str], Text] = {
    (Template.ORDER_OFFERED, DeadlineReason.REWORK): Text(
        "Rework: case {subject} is not fixed yet. Please read why, and sign for the order on time.",
        "返工：案件{subject}还没有处理好，由贵单位重新办理。请查看原因，按时签收。",
    ),
    (Template.PART_OFFERED, DeadlineReason.REWORK): Text(
        "Rework: case {subject} is not fixed yet. Please read why, and complete your part on time.",
        "返工：案件{subject}还没有处理好，由贵单位协办。请查看原因，按时办结。",
    ),
    (Template.ORDER_OFFERED, DeadlineReason.REOPENING): Text(
        "Reopened: case {subject} is not solved yet. Please read why, and sign for the order on time.",
        "重新办理：案件{subject}仍未解决，由贵单位主办。请查看原因，按时签收。",
    ),
    (Template.PART_OFFERED, DeadlineReason.REOPENING): Text(
        "Reopened: case {subject} is not solved yet. Please read why, and complete your part on time.",
        "重新办理：案件{subject}仍未解决，由贵单位协办。请查看原因，按时办结。",
    ),
    **{
        (template, intake.AbsenceNews.ALARM_REPEATED): Text(
            "Danger to life: the resident of case {subject} has missed another check-in. Go now.",
            "危及生命：案件{subject}的居民又一次没有报平安，需要立即上门。",
        )
        for template in (Template.DANGER, Template.DANGER_ORDER)
    },
    (Template.ORDER_EXTENDED, _DUE): Text(
        "Case {subject} has been extended; please complete it by {due}.",
        "案件{subject}准予延期，请在{due}前办结。",
    ),
    (Template.EXTENDED, _DUE): Text(
        "Your case {subject} needs more time. It is now due by {due}.",
        "您反映的问题{subject}还需要一些时间，新的期限是{due}。",
    ),
    (Template.ORDER_CORRECTED, _DUE): Text(
        "The category of case {subject} was corrected; please complete it by {due}.",
        "案件{subject}的类别已更正，请在{due}前办结。",
    ),
    (Template.ORDER_RESUMED, _DUE): Text(
        "The clock of case {subject} is running again; please complete it by {due}.",
        "案件{subject}的工单已恢复计时，请在{due}前办结。",
    ),
}


def extract_figures(event: object) -> dict[str, int] | None:
    """Return the figures that choose and fill the variants of an event's messages."""
    figures = _extract_details(event)
    procedure = (getattr(event, "restriction", None) or UNRESTRICTED).procedure
    return {**(figures or {}), procedure.value: 1} if procedure in procedures.OWN_TEXTS else figures


def _extract_details(event: object) -> dict[str, int] | None:
    if isinstance(event, intake.CaseProceeded) and event.news == intake.CONCLUSION_CORRECTED:
        return {event.news: 1}
    if isinstance(event, intake.CaseAbsenceNoted) and event.news is intake.AbsenceNews.ALARM_REPEATED:
        return {event.news.value: 1}
    if isinstance(event, dispatch.WorkOrderOffered) and (Template.ORDER_OFFERED, event.reason) in VARIANTS:
        return {event.reason.value: event.cycle}
    if isinstance(
        event, dispatch.WorkOrderExtended | dispatch.WorkOrderCorrected | dispatch.WorkOrderResumed
    ):
        return {_DUE: int(event.due_at.timestamp())}
    return None


def format_moment(at: datetime) -> Text:
    """Return a day and a time by the district's clock."""
    local = at.astimezone(SHANGHAI)
    return Text(
        f"{local.day} {_MONTHS[local.month - 1]} {local:%H:%M}", f"{local.month}月{local.day}日{local:%H:%M}"
    )


def render(template: Template, subject: Text, figures: Mapping[str, int | str], *, is_named: bool) -> Text:
    """Return a message's text in both languages."""
    variants = (VARIANTS[template, name] for name in figures if (template, name) in VARIANTS)
    usual = next(variants, CATALOGUE[template])
    text = procedures.reword(usual, template, figures, is_named=is_named)
    if more := figures.get(MORE):
        text = Text(
            f"{text.en} Further reminders about this unit: {more}. The orders are in your to-dos.",
            f"{text.zh}该单位另有{more}条同类提醒，工单都在待办里。",
        )
    due = format_moment(datetime.fromtimestamp(int(figures.get(_DUE, 0)), UTC))
    return Text(
        text.en.format(subject=subject.en, due=due.en), text.zh.format(subject=subject.zh, due=due.zh)
    )
