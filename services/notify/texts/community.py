"""The texts that are about neither a case nor a vote, Chinese first. Pure."""

from enum import StrEnum

from contracts.text import Text


class CommunityTemplate(StrEnum):
    """The key of a text about an announcement, the register, a neighbour watch or the weekly summary."""

    ANNOUNCED = "announcement.made"
    OVER = "announcement.over"
    WARNED = "announcement.danger"
    DANGER_OVER = "announcement.danger_over"
    UPDATE_SUBMITTED = "update.submitted"
    UPDATE_OVERDUE = "update.overdue"
    UPDATE_CORRECTED = "update.corrected"
    UPDATE_DECLINED = "update.declined"
    UPDATE_UNDONE = "update.undone"
    UPDATE_MERGED = "update.merged"
    UPDATE_RETRACTED = "update.retracted"
    WATCH_MISSED = "watch.missed"
    WATCH_WORKER = "watch.worker_called"
    WATCH_ENDED = "watch.ended"
    WATCH_DELETED = "watch.deleted"
    WATCH_ABSENCE = "watch.long_absence"
    WATCH_NEIGHBOUR_LEFT = "watch.neighbour_left"
    WATCH_OVER = "watch.over"
    WEEK = "week.figures"


COMMUNITY_TEXTS: dict[CommunityTemplate, Text] = {
    CommunityTemplate.ANNOUNCED: Text(
        "There is an announcement for where you live.", "您住的地方有一条通知。"
    ),
    CommunityTemplate.OVER: Text("What we announced is over.", "之前通知您的事已经结束。"),
    CommunityTemplate.WARNED: Text("Urgent: there is danger where you live.", "紧急：您住的地方有危险。"),
    CommunityTemplate.DANGER_OVER: Text("The danger is over.", "危险已经解除。"),
    CommunityTemplate.UPDATE_SUBMITTED: Text(
        "A grid worker has handed in an update to the register. Please confirm it.",
        "网格员报来一条居民变动，请确认。",
    ),
    CommunityTemplate.UPDATE_OVERDUE: Text(
        "An update to the register is overdue. Please confirm or decline it.",
        "一条居民变动已超过确认期限，请尽快确认或退回。",
    ),
    CommunityTemplate.UPDATE_CORRECTED: Text(
        "The service centre has corrected and confirmed an update from your grid.",
        "您网格的一条居民变动已由服务中心更正后确认。",
    ),
    CommunityTemplate.UPDATE_DECLINED: Text(
        "The service centre has declined an update from your grid. See why.",
        "您网格的一条居民变动被退回，请查看原因。",
    ),
    CommunityTemplate.UPDATE_UNDONE: Text(
        "An update from your grid was undone. See why, and check the household's visits and watch.",
        "您网格的一条居民变动已撤销。请查看原因，并核对该户的走访和守望。",
    ),
    CommunityTemplate.UPDATE_MERGED: Text(
        "An update from your grid is closed, because the register shows it already.",
        "您网格报送的一条居民变动已有登记，现已一并办结。",
    ),
    CommunityTemplate.UPDATE_RETRACTED: Text(
        "The check behind a confirmed update was corrected. Please undo the update if it is wrong.",
        "一条已确认的居民变动所依据的排查结果已更正。请核对，如有误请撤销。",
    ),
    CommunityTemplate.WATCH_MISSED: Text(
        "Nobody has seen your neighbour today. Please go and look. In danger, call 120 or 110 first.",
        "您守望的邻居今天还没报平安，请去看一看。有危险先打120或110。",
    ),
    CommunityTemplate.WATCH_WORKER: Text(
        "There is no sign of somebody in a neighbour watch. Please go there now; Qiaotou has the address.",
        "一位受守望的居民没有报平安，请马上上门。地址见桥头。",
    ),
    CommunityTemplate.WATCH_ENDED: Text(
        "A neighbour watch in your care has ended and raises no more alarms. See why, and visit if needed.",
        "您负责的一户邻里守望已结束，不会再有提醒。请查看原因，必要时上门确认。",
    ),
    CommunityTemplate.WATCH_DELETED: Text(
        "A neighbour watch in your care has ended because the person's data was deleted.",
        "一位受守望居民的个人信息已删除，守望随之结束，不会再有提醒。",
    ),
    CommunityTemplate.WATCH_ABSENCE: Text(
        "A long absence was reported in a neighbour watch, which pauses its alarms. Please confirm it.",
        "一位受守望的居民登记了长时间外出，期间不会提醒。请核实。",
    ),
    CommunityTemplate.WATCH_NEIGHBOUR_LEFT: Text(
        "A neighbour watch has lost a neighbour. Please stand in, and find another.",
        "一户邻里守望少了一位邻居。请先代为查看，再重新结对。",
    ),
    CommunityTemplate.WATCH_OVER: Text(
        "A neighbour watch that you took part in has ended. Ask the grid worker if you did not expect this.",
        "您参加的一户邻里守望已结束，不会再有提醒。如有疑问，请联系网格员。",
    ),
    CommunityTemplate.WEEK: Text(
        "Cases last week: {reported} reported, {closed} closed. Now: {open} open, {late} late.",
        "上周全区上报{reported}件，结案{closed}件。现在未结{open}件，其中逾期{late}件。",
    ),
}
# The page that each kind of message leads to.
PATHS = {"announcement": "/messages", "watch": "/watches", "week": "/desk/report"}
