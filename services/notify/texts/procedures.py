"""What applications, mediations and petitions say in place of the texts for a repair. Pure.

A text is chosen by its template and an occasion, which is the name of one of the message's figures. The
occasion "" is the template's usual text.
"""

from collections.abc import Iterable

from contracts.intake.events import CERTIFICATE_VOIDED, CONCLUSION_CORRECTED
from contracts.procedures import Finding, Procedure
from contracts.text import Text
from contracts.vocabulary import DeadlineReason
from services.notify.texts.templates import Template

Texts = dict[tuple[Template, str], Text]

# The occasion of a refusal by a community, which is no administrative act and so has no appeal.
REFUSED_LOCALLY = "refused_locally"
_AGAIN = DeadlineReason.REOPENING

# How a procedure names a resident's own case, in place of "your case" and 您反映的问题.
NAMES = {
    Procedure.APPLICATION: Text("application", "您的申请"),
    Procedure.DISPUTE: Text("dispute", "您的调解事项"),
    Procedure.PETITION: Text("petition", "您的信访事项"),
}
_NEUTRAL_NAME = Text("case", "您的事项")
_CORRECTION = Text("This corrects our earlier message. ", "此前的结论已更正。")

# These name no procedure, so a confidential case has only these.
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

# 行政复议法 20 and 行政诉讼法 46.
_APPEAL = Text(
    "You can ask for administrative reconsideration within 60 days, or go to court within 6 months.",
    "如不服，可在60日内申请行政复议，或在6个月内向人民法院起诉。",
)
_APPLICATION: Texts = {
    (Template.ANSWERED, Finding.APPROVED): Text(
        "Your application {subject} has been approved. Open it to read the decision.",
        "您的申请{subject}已批准，请打开查看决定。",
    ),
    (Template.ANSWERED, Finding.DISCONTINUED): Text(
        "Your application {subject} has been discontinued. Open it to read why.",
        "您的申请{subject}已终止办理，请打开查看原因。",
    ),
    (Template.ANSWERED, Finding.REFUSED): Text(
        f"Your application {{subject}} has been refused; open it to read why. {_APPEAL.en} "
        "You can also apply again.",
        f"您的申请{{subject}}未获批准，理由请打开查看。{_APPEAL.zh}也可以重新申请。",
    ),
    (Template.ANSWERED, REFUSED_LOCALLY): Text(
        "Your application {subject} has been refused; open it to read why. "
        "You can object to the residents' committee or the guidance centre, or apply again.",
        "您的申请{subject}未获批准，理由请打开查看。如有异议，可向居委会或区指导中心反映，也可以重新申请。",
    ),
    (Template.PROCEEDED, CERTIFICATE_VOIDED): Text(
        "The certificate from your application {subject} is no longer valid. Open it to read why.",
        "您的申请{subject}开具的证明已作废，不能再使用。请打开查看原因。",
    ),
    (Template.REWORKED, ""): Text(
        "The decision on your application {subject} had a mistake, and will be made again.",
        "您的申请{subject}的决定有差错，将重新作出。",
    ),
    (Template.TO_CHECK, ""): Text(
        "Application {subject} has its answer; please hand it over to the applicant.",
        "申请{subject}已有结果，请送达申请人。",
    ),
}
_MEDIATED_AGAIN = Text(
    "Your dispute {subject} will be mediated again. The mediator will contact you.",
    "您的调解事项{subject}将再次调解，调解员会与您联系。",
)
_AGREED = Text(
    "An agreement was reached in your dispute {subject}. Open it to read the terms.",
    "您的调解事项{subject}已达成协议，请打开查看。",
)
_NOT_AGREED = Text(
    "The mediation of your dispute {subject} has ended without an agreement. "
    "You can turn to arbitration, the authorities or a court.",
    "您的调解事项{subject}未达成协议，调解结束。您可以依法通过仲裁、行政或司法途径维护权益。",
)
_DISPUTE: Texts = {
    (Template.STARTED, ""): Text(
        "The mediation of your dispute {subject} has begun.", "您的调解事项{subject}已开始调解。"
    ),
    (Template.ANSWERED, Finding.AGREED_ORALLY): _AGREED,
    (Template.ANSWERED, Finding.AGREED_IN_WRITING): _AGREED,
    (Template.ANSWERED, Finding.NOT_AGREED): _NOT_AGREED,
    (Template.ANSWERED, Finding.DECLINED): _NOT_AGREED,
    (Template.ANSWERED, Finding.DISCONTINUED): _NOT_AGREED,
    (Template.REWORKED, ""): _MEDIATED_AGAIN,
    (Template.REOPENED, ""): _MEDIATED_AGAIN,
    (Template.TO_CHECK, ""): Text(
        "The mediation of dispute {subject} has ended; please follow up with the parties on time.",
        "纠纷{subject}调解结束，请按期回访当事人。",
    ),
    (Template.ORDER_OFFERED, _AGAIN): Text(
        "Dispute {subject} needs more mediation. Please read why, and sign for the order on time.",
        "再次调解：纠纷{subject}需要再调解。请查看原因，按时签收。",
    ),
}
# 信访工作条例 35 and 36. The answer itself says whether a review is left.
_PETITION: Texts = {
    (Template.ANSWERED, ""): Text(
        "Your petition {subject} has been answered. Unless the answer is final, "
        "you can ask for a review within 30 days of receiving it.",
        "您的信访事项{subject}已答复，请打开查看。除复核意见外，不服的可自收到之日起30日内请求复查或复核。",
    ),
    (Template.REWORKED, ""): Text(
        "Your petition {subject} will be answered again.", "您的信访事项{subject}将重新答复。"
    ),
    (Template.TO_CHECK, ""): Text(
        "Petition {subject} has been answered; please deliver the answer.",
        "信访事项{subject}已答复，请送达信访人。",
    ),
}
_OWN = {Procedure.APPLICATION: _APPLICATION, Procedure.DISPUTE: _DISPUTE, Procedure.PETITION: _PETITION}


def reword(usual: Text, template: Template, figures: Iterable[str], *, is_confidential: bool) -> Text:
    """Return a text in the words of the procedure that its figures name, or else the `usual` one."""
    occasions = (*figures, "")
    procedure = next((each for each in NAMES if each in occasions), None)
    if procedure is None:
        return usual
    tables = (_SHARED,) if is_confidential else (_OWN[procedure], _SHARED)
    found = (table[template, each] for table in tables for each in occasions if (template, each) in table)
    text, name = next(found, usual), _NEUTRAL_NAME if is_confidential else NAMES[procedure]
    if CONCLUSION_CORRECTED in occasions and template is Template.ANSWERED:
        text = Text(_CORRECTION.en + text.en, _CORRECTION.zh + text.zh)
    return Text(text.en.replace("our case", f"our {name.en}"), text.zh.replace("您反映的问题", name.zh))
