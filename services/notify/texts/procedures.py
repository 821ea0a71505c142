"""What applications, mediations and petitions say in place of the texts for a repair. Pure.

A text is chosen by its template and an occasion, which is the name of one of the message's figures. The
occasion "" is the template's usual text.
"""

from collections.abc import Iterable

from contracts.intake.events import CONCLUSION_CORRECTED
from contracts.procedures import Procedure
from contracts.text import Text
from contracts.vocabulary import DeadlineReason
from services.notify.texts.templates import Template

Texts = dict[tuple[Template, str], Text]

_AGAIN = DeadlineReason.REOPENING
_CORRECTION = Text("This corrects our earlier message. ", "此前的结论已更正。")

# These name no procedure, so a case that goes by its number has only these.
_SHARED: Texts = {
    (Template.REPORTED, ""): Text("We have received your case {subject}.", "您反映的问题{subject}已收到。"),
    (Template.ANSWERED, ""): Text(
        "Your case {subject} has a result. Open it to read the result and what you can do next.",
        "您反映的问题{subject}已有结果，请打开查看结果和后续途径。",
    ),
    (Template.CHECKED, ""): Text(
        "Please rate our service in your case {subject}. A rating does not change the result.",
        "请就您反映的问题{subject}评价我们的服务。评价不改变办理结果。",
    ),
    (Template.CLOSED, ""): Text(
        "Your case {subject} is closed. Open it to read the result.",
        "您反映的问题{subject}已办结，结果可以打开查看。",
    ),
    (Template.REWORKED, ""): Text(
        "Your case {subject} is being taken up again.", "您反映的问题{subject}将继续办理。"
    ),
    (Template.OUTCOME_ASKED, ""): Text(
        "The case that yours {subject} was merged with has a result. Please read it and reply.",
        "您反映的问题{subject}合并办理后已有结果，请打开查看并答复。",
    ),
    (Template.MERGED, ""): Text(
        "Your case {subject} was merged with another about the same matter. Open it to follow the progress.",
        "您反映的问题{subject}与另一案件是同一件事，已合在一起办理。请打开查看进展。",
    ),
    (Template.NOT_ANSWERED, ""): Text(
        "We did not get what we asked for, so your case {subject} has ended. You can submit it again.",
        "没有按时收到补充，您反映的问题{subject}已结束办理。您可以重新提出。",
    ),
    (Template.SETTLED, ""): Text(
        "Case {subject}, which you dealt with on the spot, is recorded and closed.",
        "您当场办理的事项{subject}已登记结案。",
    ),
    (Template.SUPPORTED_ANSWERED, ""): Text(
        "Case {subject}, which you follow, has a result.", "您关注的案件{subject}已有结果。"
    ),
    (Template.SUPPORTED_MERGED, ""): Text(
        "Case {subject}, which you follow, was merged with another. Follow the main case for progress.",
        "您关注的案件{subject}已与另一件合在一起办理。请打开查看进展。",
    ),
    (Template.SUPPORTED_ENDED, ""): Text(
        "Case {subject}, which you follow, has ended.", "您关注的案件{subject}已终止。"
    ),
    (Template.TO_CHECK, ""): Text(
        "Case {subject} has a result; please follow it up.", "案件{subject}已有结果，请跟进。"
    ),
    (Template.TO_VISIT, ""): Text(
        "Please ask the resident in case {subject} to rate our service.",
        "案件{subject}还没有服务评价，请回访。",
    ),
    (Template.ORDER_OFFERED, _AGAIN): Text(
        "Case {subject} has come back to you. Please read why, and sign for the order on time.",
        "案件{subject}需要贵单位继续办理。请查看原因，按时签收。",
    ),
    (Template.PART_OFFERED, _AGAIN): Text(
        "Case {subject} has come back to you. Please read why, and complete your part on time.",
        "案件{subject}需要贵单位继续协办。请查看原因，按时办结。",
    ),
}

# Only staff read these, since a resident's message must not say what kind of matter it is about.
OWN_TEXTS: dict[Procedure, Texts] = {
    Procedure.APPLICATION: {
        (Template.TO_CHECK, ""): Text(
            "Application {subject} has its answer; please hand it over to the applicant.",
            "申请{subject}已有结果，请送达申请人。",
        ),
    },
    Procedure.DISPUTE: {
        (Template.TO_CHECK, ""): Text(
            "The mediation of dispute {subject} has ended; please follow up with the parties on time.",
            "纠纷{subject}调解结束，请按期回访当事人。",
        ),
        (Template.ORDER_OFFERED, _AGAIN): Text(
            "Dispute {subject} needs more mediation. Please read why, and sign for the order on time.",
            "再次调解：纠纷{subject}需要再调解。请查看原因，按时签收。",
        ),
    },
    Procedure.PETITION: {
        (Template.TO_CHECK, ""): Text(
            "Petition {subject} has been answered; please deliver the answer.",
            "信访事项{subject}已答复，请送达信访人。",
        ),
    },
}


def reword(usual: Text, template: Template, figures: Iterable[str], *, is_named: bool) -> Text:
    """Return the text that is specific to the procedure named in `figures`, or else the `usual` text."""
    occasions = (*figures, "")
    procedure = next((each for each in OWN_TEXTS if each in occasions), None)
    if procedure is None:
        return usual
    tables = (OWN_TEXTS[procedure], _SHARED) if is_named else (_SHARED,)
    found = (table[template, each] for table in tables for each in occasions if (template, each) in table)
    text = next(found, usual)
    if CONCLUSION_CORRECTED in occasions and template is Template.ANSWERED:
        text = Text(_CORRECTION.en + text.en, _CORRECTION.zh + text.zh)
    return Text(text.en, text.zh.replace("您反映的问题", "您的事项"))
