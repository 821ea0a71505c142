"""The texts that are about neither a case nor a vote, Chinese first. Pure."""

from enum import StrEnum

from contracts.text import Text


class CommunityTemplate(StrEnum):
    """The key of a text about an announcement, the register, care or the weekly summary."""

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
    UPDATE_ASKED = "update.asked"
    UPDATE_DROPPED = "update.dropped"
    WATCH_MISSED = "watch.missed"
    WATCH_WORKER = "watch.worker_called"
    WATCH_ENDED = "watch.ended"
    WATCH_DELETED = "watch.deleted"
    WATCH_ABSENCE = "watch.long_absence"
    WATCH_NEIGHBOUR_LEFT = "watch.neighbour_left"
    WATCH_OVER = "watch.over"
    CARE_ARRIVED = "care.arrived"
    CARE_HANDED_OVER = "care.handed_over"
    CARE_HANDED_OVER_FROM = "care.handed_over_from"
    CARE_HOUSEHOLD_CHANGED = "care.household_changed"
    CARE_ENDED = "care.ended"
    CARE_TO_DECIDE = "care.to_decide"
    CARE_RESUMED = "care.resumed"
    CARE_DELETED = "care.deleted"
    CARE_PAPERS_TO_HAND_OVER = "care.papers_to_hand_over"
    CARE_PAPERS_TO_RETURN = "care.papers_to_return"
    CARE_WATCH_ARRIVED = "watch.watch_arrived"
    CARE_NEIGHBOURS_NEEDED = "watch.neighbours_needed"
    CARE_NO_LONGER_NEAR = "watch.no_longer_near"
    CARE_NEAR_AGAIN = "watch.near_again"
    CARE_TASK_OFF = "team.task_off"
    CARE_TASK_CHANGED = "team.task_changed"
    CARE_VOLUNTEER_LEFT = "team.volunteer_left"
    CARE_MEMBER_LEFT = "team.member_left"
    CARE_LEADER_LEFT = "team.leader_left"
    CARE_CANVASS_ARRIVED = "care.canvass_arrived"
    CARE_OFF_THE_LIST = "care.off_the_list"
    CARE_ROLL_CALL_ARRIVED = "care.roll_call_arrived"
    CARE_HOME_NEEDS_HELP = "care.home_needs_help"
    CARE_SUPPLIES_NEEDED = "care.supplies_needed"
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
    CommunityTemplate.UPDATE_ASKED: Text(
        "A household needs a new head, or a flat a new owner. See the register updates.",
        "有住户需要确定新户主，或有房屋需要登记继承人，请查看居民变动。",
    ),
    CommunityTemplate.UPDATE_DROPPED: Text(
        "A waiting update was removed, because the resident's data has been deleted.",
        "有居民的个人信息已删除，与其有关的一条待确认变动随之删除。",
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
    CommunityTemplate.CARE_ARRIVED: Text(
        "Visits, promises, errands or requests for help have come to you with a resident's new address. "
        "See today's list.",
        "有居民的住址或所属网格变了，相关的走访、承诺、代办或求助现由您负责，请查看今日清单。",
    ),
    CommunityTemplate.CARE_HANDED_OVER: Text(
        "A resident in your care now belongs to another grid. Its worker has been told, and takes over.",
        "您照看的一位居民已归其他网格，相关事项已转给那里的网格员。",
    ),
    CommunityTemplate.CARE_HANDED_OVER_FROM: Text(
        "A resident of {building_en} in your care now belongs to another grid, whose worker takes over.",
        "您在{building_zh}照看的居民已归其他网格，相关事项已转给那里的网格员。",
    ),
    CommunityTemplate.CARE_HOUSEHOLD_CHANGED: Text(
        "Somebody has left a household in your care. Please check whether what was agreed still fits.",
        "您照看的一户人家成员有变动，请核实原来的约定是否还合适。",
    ),
    CommunityTemplate.CARE_ENDED: Text(
        "Visits or a request for help have ended, because the resident has died or left. See today's list.",
        "因居民去世或迁出本区，一项走访或求助已结束，请查看今日清单。",
    ),
    CommunityTemplate.CARE_TO_DECIDE: Text(
        "A resident has died or left, and a promise or an errand is still open. Please finish or end it.",
        "一位居民已去世或迁出本区，还有承诺或代办未了结，请办结或结束。",
    ),
    CommunityTemplate.CARE_RESUMED: Text(
        "A resident is back on the register, so their visits, watch or request for help go on.",
        "一位居民已恢复登记，原来的走访、守望或求助继续进行。",
    ),
    CommunityTemplate.CARE_DELETED: Text(
        "Visits, a promise, an errand or a request for help have ended: the person's data was deleted.",
        "一位居民的个人信息已删除，相关的走访、承诺、代办或求助随之结束。",
    ),
    CommunityTemplate.CARE_PAPERS_TO_HAND_OVER: Text(
        "An errand has gone to another grid. "
        "Give its original papers to that grid's worker or to their owner.",
        "一项代办已转到其他网格。请把手中的原件交给那里的网格员，或退还本人。",
    ),
    CommunityTemplate.CARE_PAPERS_TO_RETURN: Text(
        "An errand has ended because the person's data was deleted. Please give back its original papers.",
        "一位居民的个人信息已删除，代办随之结束。请退还手中的原件。",
    ),
    CommunityTemplate.CARE_WATCH_ARRIVED: Text(
        "A neighbour watch has come to you with a resident's new address or grid. Its alarms now reach you.",
        "一位受守望居民的住址或所属网格变了，守望现由您负责，提醒会发给您。",
    ),
    CommunityTemplate.CARE_NEIGHBOURS_NEEDED: Text(
        "A resident has moved away from the neighbours of their watch. Please stand in, and find new ones.",
        "一位受守望的居民搬家后，原来的邻居已不在附近。请先代为查看，再重新结对。",
    ),
    CommunityTemplate.CARE_NO_LONGER_NEAR: Text(
        "The neighbour whom you looked after has moved. The grid worker takes over. Thank you.",
        "您守望的邻居已搬家，今后由网格员另行安排，您不用再去查看。谢谢您。",
    ),
    CommunityTemplate.CARE_NEAR_AGAIN: Text(
        "A neighbour watch that you took part in goes on. Please look in as agreed.",
        "您参加过的一户邻里守望已恢复，请继续按约定查看。",
    ),
    CommunityTemplate.CARE_TASK_OFF: Text(
        "A task that you signed up for is off. You need not go.",
        "您报名的一项志愿服务已取消，不用再去。",
    ),
    CommunityTemplate.CARE_TASK_CHANGED: Text(
        "A task that you signed up for has changed. Please check it before you go.",
        "您报名的一项志愿服务有变化，出发前请再看一下。",
    ),
    CommunityTemplate.CARE_VOLUNTEER_LEFT: Text(
        "A volunteer who signed up for a task is no longer in the community. Please find another.",
        "一位已报名的志愿者已不在本社区，请另找人手。",
    ),
    CommunityTemplate.CARE_MEMBER_LEFT: Text(
        "A team of volunteers has lost a member, who is no longer in the community.",
        "志愿服务队的一位队员已不在本社区，已从名单中移除。",
    ),
    CommunityTemplate.CARE_LEADER_LEFT: Text(
        "The leader of a team of volunteers is no longer in the community. Please name another.",
        "志愿服务队的一位队长已不在本社区，请另行指定。",
    ),
    CommunityTemplate.CARE_CANVASS_ARRIVED: Text(
        "A door-to-door check has more to visit in your grid. See today's list.",
        "一项排查在您的网格新增了对象，请查看今日清单。",
    ),
    CommunityTemplate.CARE_OFF_THE_LIST: Text(
        "Somebody is off the list of a door-to-door check, because their data was deleted.",
        "一位居民的个人信息已删除，已从排查名单中移除。",
    ),
    CommunityTemplate.CARE_ROLL_CALL_ARRIVED: Text(
        "Somebody on a roll call now belongs to your grid and has not been reached. "
        "Please check on them now.",
        "关爱对象排查中有居民转入您的网格，还没有联系上，请马上确认是否平安。",
    ),
    CommunityTemplate.CARE_HOME_NEEDS_HELP: Text(
        "A home in the incident's area needs help. Open the roll call and check on it now.",
        "突发事件中有住户需要帮助，请打开排查名单，马上确认是否平安。",
    ),
    CommunityTemplate.CARE_SUPPLIES_NEEDED: Text(
        "A roll call has found a home that needs supplies. Please arrange the delivery.",
        "排查中发现有住户需要物资，请在待办里查看并安排送上门。",
    ),
    CommunityTemplate.WEEK: Text(
        "Last week: {reported} reports received, {closed} cases closed. Now: {open} open, {late} overdue.",
        "上周全区收到上报{reported}件，期间结案{closed}件。现在在办{open}件，其中超期{late}件。",
    ),
}
# The page that each kind of message leads to.
PATHS = {
    "care": "/today",
    "team": "/volunteers",
    "announcement": "/messages",
    "watch": "/watches",
    "week": "/cockpit/review#unit=week",
}
