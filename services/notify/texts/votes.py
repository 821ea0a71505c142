"""The texts about votes, Chinese first. The gateway puts the title of the vote in front of them."""

from enum import StrEnum

from contracts.text import Text


class VoteTemplate(StrEnum):
    """The key of a text about a vote."""

    ROLL_OBJECTION_UPHELD = "vote.roll_objection_upheld"
    ROLL_OBJECTION_DISMISSED = "vote.roll_objection_dismissed"
    RESULT_OBJECTION_UPHELD = "vote.result_objection_upheld"
    RESULT_OBJECTION_DISMISSED = "vote.result_objection_dismissed"
    COMPLAINT_UPHELD = "vote.complaint_upheld"
    COMPLAINT_DISMISSED = "vote.complaint_dismissed"
    NOT_COUNTED = "vote.not_counted"
    ANNOUNCED = "vote.announced"
    NOTICE_CORRECTED = "vote.notice_corrected"
    NOTICE_VOIDED = "vote.notice_voided"
    BALLOT_DESTROYED = "vote.ballot_destroyed"
    VOIDED = "vote.voided"
    RESULT_PUBLISHED = "vote.result_published"


VOTE_TEXTS: dict[VoteTemplate, Text] = {
    VoteTemplate.ROLL_OBJECTION_UPHELD: Text(
        "Your objection to the roll of the vote was upheld. "
        "A new roll will be made, or the vote declared void.",
        "您对投票名册提出的异议成立，将重新编制名册，或宣告该次投票无效。",
    ),
    VoteTemplate.ROLL_OBJECTION_DISMISSED: Text(
        "Your objection to the roll of the vote was not upheld. The reason is published with the vote.",
        "您对投票名册提出的异议不成立，理由已随该次投票公布。",
    ),
    VoteTemplate.RESULT_OBJECTION_UPHELD: Text(
        "Your objection to the result of the vote was upheld. "
        "The votes will be counted again, or the vote declared void.",
        "您对投票结果提出的异议成立，将重新计票，或宣告该次投票无效。",
    ),
    VoteTemplate.RESULT_OBJECTION_DISMISSED: Text(
        "Your objection to the result of the vote was not upheld. The reason is published with the vote.",
        "您对投票结果提出的异议不成立，理由已随该次投票公布。",
    ),
    VoteTemplate.COMPLAINT_UPHELD: Text(
        "The district has upheld your complaint about the election. Its answer is published with the vote.",
        "区指导中心认定您对选举过程的投诉成立，答复已随该次投票公布。",
    ),
    VoteTemplate.COMPLAINT_DISMISSED: Text(
        "The district has not upheld your complaint about the election. "
        "The reason is published with the vote.",
        "区指导中心认定您对选举过程的投诉不成立，理由已随该次投票公布。",
    ),
    VoteTemplate.NOT_COUNTED: Text(
        "The vote ended a day ago, and nobody has begun the count. "
        "Please begin it, so that the result can be published.",
        "投票已结束一天，还没有开始计票。请开始计票，之后才能公示结果。",
    ),
    VoteTemplate.ANNOUNCED: Text(
        "The vote was announced, and you may take part. Please see when it opens and ends.",
        "投票已公告，您可以参加。请查看起止时间，按时投票。",
    ),
    VoteTemplate.NOTICE_CORRECTED: Text(
        "The notice of the vote was corrected. "
        "Please read again what it is about, and when it opens and ends.",
        "投票公告已更正，请重新查看内容和起止时间。",
    ),
    VoteTemplate.NOTICE_VOIDED: Text(
        "The notice of the vote is void, because its roll has to be corrected. "
        "The vote will be announced again.",
        "因名册需要更正，原投票公告作废。名册编好后会重新公告。",
    ),
    VoteTemplate.BALLOT_DESTROYED: Text(
        "Too few voted online, so the online ballots were destroyed unopened to keep them secret. "
        "Please vote again, on paper. If you cannot come, ask the service centre before the polls open "
        "for the mobile box, or for a proxy if this vote allows one.",
        "网上投票的人太少，为了保密，网上选票已全部销毁，没有拆看。请到现场用纸质选票重新投票。"
        "不能到场的，请在现场投票开始前找服务中心登记流动票箱；允许委托的，也可以办理委托。",
    ),
    VoteTemplate.VOIDED: Text(
        "The vote was declared void. The reason is published.",
        "投票已宣告无效，原因已公布。",
    ),
    VoteTemplate.RESULT_PUBLISHED: Text(
        "The result of the vote is published. "
        "If you object to it, please do so during the days of publication.",
        "投票结果正在公示。如有异议，请在公示期内提出。",
    ),
}
