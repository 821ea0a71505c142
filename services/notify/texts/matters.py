"""The texts about matters: incidents, topics, courtyards, elections, committees, tasks, conferences. Pure.

In the app, the gateway puts the title of the matter in front of them.
"""

from enum import StrEnum

from contracts.text import Text


class MatterTemplate(StrEnum):
    """The key of a text: the kind of matter, and the news as its event names it."""

    INCIDENT_PROPOSED = "incident.proposed"
    INCIDENT_PLANNED = "incident.planned"
    INCIDENT_HELD = "incident.held"
    INCIDENT_OPENED = "incident.opened"
    INCIDENT_UPDATED = "incident.updated"
    INCIDENT_ESTIMATE_PASSED = "incident.estimate_passed"
    INCIDENT_ANSWERED = "incident.answered"
    INCIDENT_ENDED = "incident.ended"
    INCIDENT_DISMISSED = "incident.dismissed"
    INCIDENT_SILENT = "incident.silent"
    INCIDENT_PROPOSAL_OVERDUE = "incident.proposal_overdue"
    INCIDENT_UPDATE_OVERDUE = "incident.update_overdue"
    INCIDENT_OBJECTED = "incident.objected"
    INCIDENT_OBJECTION_OVERDUE = "incident.objection_overdue"
    INCIDENT_END_OVERDUE = "incident.end_overdue"
    INCIDENT_ROLL_CALL_MISSING = "incident.roll_call_missing"
    INCIDENT_UNREACHED = "incident.unreached"
    ROLL_CALL_UNFINISHED = "roll_call.unfinished"
    INCIDENT_ORDERS_JOINED = "incident.orders_joined"
    ROLL_CALL_OVERDUE = "roll_call.overdue"
    ROLL_CALL_STARTED = "roll_call.started"
    HELP_REQUESTED = "help.requested"
    TOPIC_ADMITTED = "topic.admitted"
    TOPIC_DECLINED = "topic.declined"
    TOPIC_CONSULTED = "topic.consulted"
    TOPIC_HEARING_ANNOUNCED = "topic.hearing_announced"
    TOPIC_HEARING_CANCELLED = "topic.hearing_cancelled"
    TOPIC_HEARD = "topic.heard"
    TOPIC_HANDED_ON = "topic.handed_on"
    TOPIC_NO_ACTION = "topic.no_action"
    TOPIC_ADOPTED = "topic.adopted"
    TOPIC_REJECTED = "topic.rejected"
    TOPIC_COMPLETED = "topic.completed"
    TOPIC_WORK_ENDED = "topic.work_ended"
    COURTYARD_ASKED = "courtyard.asked"
    COURTYARD_INVITED = "courtyard.invited"
    COURTYARD_MOVED = "courtyard.moved"
    COURTYARD_CANCELLED = "courtyard.cancelled"
    ELECTION_JOINED = "election.joined"
    ELECTION_ROLL_CONTESTED = "election.roll_contested"
    ELECTION_RESULT_CONTESTED = "election.result_contested"
    ELECTION_CONDUCT_CONTESTED = "election.conduct_contested"
    ELECTION_UPHELD = "election.upheld"
    TASK_GIVEN = "task.given"
    TASK_DONE = "task.done"
    TASK_REOPENED = "task.reopened"
    TASK_DISPUTED = "task.disputed"
    TASK_RETRACTED = "task.retracted"
    TASK_REFERRED = "task.referred"
    TASK_RULED = "task.ruled"
    TASK_RELEASED = "task.released"
    COMMITTEE_ELECTED = "committee.elected"
    COMMITTEE_RE_ELECTED = "committee.re_elected"
    COMMITTEE_RIGHTS_ENDED = "committee.rights_ended"
    COMMITTEE_LETTER_PRINTED = "committee.letter_printed"
    COMMITTEE_TOOK_OFFICE = "committee.took_office"
    COMMITTEE_NO_WINNERS = "committee.no_winners"
    COMMITTEE_UNATTENDED = "committee.unattended"
    COMMITTEE_HANDOVER_DUE = "committee.handover_due"
    COMMITTEE_HANDOVER_OVERDUE = "committee.handover_overdue"
    COMMITTEE_SUPERVISOR_CHOSEN = "committee.supervisor_chosen"
    COMMITTEE_SUPERVISOR_REPLACED = "committee.supervisor_replaced"
    COMMITTEE_HANDOVER_BEGUN = "committee.handover_begun"
    COMMITTEE_SUPERVISOR_TERM_ENDED = "committee.supervisor_term_ended"
    COMMITTEE_SUPERVISOR_APPRAISAL_DUE = "committee.supervisor_appraisal_due"
    COMMITTEE_MEMBER_RECALLED = "committee.member_recalled"
    COMMITTEE_MEMBER_LEAVING = "committee.member_leaving"
    COMMITTEE_MEMBER_STAYS = "committee.member_stays"
    COMMITTEE_MEMBER_FAILED = "committee.member_failed"
    COMMITTEE_MEMBER_CLEARED = "committee.member_cleared"
    COMMITTEE_MEMBER_LOST = "committee.member_lost"
    COMMITTEE_MEMBER_MOVED = "committee.member_moved"
    COMMITTEE_MEMBER_BACK = "committee.member_back"
    COMMITTEE_DISSOLVED = "committee.dissolved"
    COMMITTEE_SUPERVISOR_LEFT = "committee.supervisor_left"
    COMMITTEE_SUPERVISOR_VACANCY = "committee.supervisor_vacancy"
    COMMITTEE_SUPERVISOR_BACK = "committee.supervisor_back"
    COMMITTEE_SUPERVISOR_DISSOLVED = "committee.supervisor_dissolved"
    PARTY_OFFER_ENDED = "party.offer_ended"
    PARTY_OFFER_RESUMED = "party.offer_resumed"
    PARTY_SECRETARY_LEFT = "party.secretary_left"
    PARTY_SECRETARY_DISSOLVED = "party.secretary_dissolved"
    REGISTER_DISSOLVED = "register.dissolved"
    ELECTION_DISSOLVED = "election.dissolved"
    REGISTER_PERSON_DEPARTED = "register.person_departed"
    REGISTER_PERSON_BACK = "register.person_back"
    ASSEMBLY_PERSON_DEPARTED = "assembly.person_departed"
    ASSEMBLY_PERSON_BACK = "assembly.person_back"
    HEARING_PERSON_DEPARTED = "hearing.person_departed"
    HEARING_PERSON_BACK = "hearing.person_back"
    VOTE_PERSON_DEPARTED = "vote.person_departed"
    VOTE_PERSON_BACK = "vote.person_back"
    ELECTION_PERSON_DEPARTED = "election.person_departed"
    ELECTION_PERSON_BACK = "election.person_back"
    MANDATE_RECORDED = "mandate.recorded"
    MANDATE_PERSON_DEPARTED = "mandate.person_departed"
    MANDATE_PERSON_BACK = "mandate.person_back"
    MEETING_CONVENED = "meeting.convened"
    MEETING_CORRECTED = "meeting.corrected"
    MEETING_REPLIED = "meeting.replied"
    MEETING_CLOSED = "meeting.closed"
    MEETING_CALLED_OFF = "meeting.called_off"
    MEDIATION_MEETING = "mediation.meeting"
    MEDIATION_AGREEMENT = "mediation.agreement"
    MEDIATION_BROKEN = "mediation.broken"


MATTER_TEXTS: dict[MatterTemplate, Text] = {
    MatterTemplate.INCIDENT_PROPOSED: Text(
        "Many households are reporting the same thing. Check now whether it is one incident.",
        "短时间内多户反映同类问题，请立即确认是否为突发事件。",
    ),
    MatterTemplate.ROLL_CALL_STARTED: Text(
        "There is an incident. Check now that each resident on your list is safe.",
        "发生突发事件，请立即按名单逐一确认关爱对象是否平安。",
    ),
    MatterTemplate.HELP_REQUESTED: Text(
        "A home in an incident needs help. Open your to-do list now.",
        "突发事件中有住户需要帮助，请立即到待办里处理。",
    ),
    MatterTemplate.INCIDENT_PLANNED: Text(
        "An outage is planned in your area of work. See its time and places.",
        "您负责的范围内有计划停供或施工，请查看时间和地点。",
    ),
    MatterTemplate.INCIDENT_HELD: Text(
        "A planned outage overlaps a running incident. Its order waits for a dispatcher's decision.",
        "计划停供的范围内有同类事件正在处置，暂未派单，等调度员确认是否并入。",
    ),
    MatterTemplate.INCIDENT_OPENED: Text(
        "There is an incident in your area of work. See its places and estimate.",
        "您负责的范围内发生突发事件，请查看影响范围和预计恢复时间。",
    ),
    MatterTemplate.INCIDENT_UPDATED: Text(
        "There is news of an incident in your area of work.", "您负责范围内的突发事件有新进展。"
    ),
    MatterTemplate.INCIDENT_ESTIMATE_PASSED: Text(
        "An incident's estimate is missing or has passed, and residents are waiting. Post a new one.",
        "突发事件的预计恢复时间已过或尚未给出，居民还在等待，请发布新的预计时间。",
    ),
    MatterTemplate.INCIDENT_ANSWERED: Text(
        "The lead has completed an incident's order. End the incident, so that each household is asked.",
        "突发事件的工单已办结。请结束事件，以便逐户确认是否恢复。",
    ),
    MatterTemplate.INCIDENT_ENDED: Text(
        "An incident has ended. Each household is asked whether it is fixed.",
        "突发事件已结束，正在逐户确认是否恢复。",
    ),
    MatterTemplate.INCIDENT_DISMISSED: Text(
        "An incident was called off. Its reports are handled one by one.",
        "突发事件已撤销，相关上报将分别办理。",
    ),
    MatterTemplate.INCIDENT_SILENT: Text(
        "Residents have had no news of an incident for 12 hours. Post an update.",
        "突发事件已12小时没有新进展，居民还在等待，请发布进展。",
    ),
    MatterTemplate.INCIDENT_PROPOSAL_OVERDUE: Text(
        "No dispatcher has reviewed a possible incident in time.",
        "有一起待确认的事件，调度员尚未处理，已超期。",
    ),
    MatterTemplate.INCIDENT_UPDATE_OVERDUE: Text(
        "An incident's update is overdue, and residents are still waiting for it.",
        "突发事件的进展超期未发布，居民还在等待。",
    ),
    MatterTemplate.INCIDENT_OBJECTED: Text(
        "A household says that it is not restored. Find out whether its whole building is still cut off.",
        "突发事件中有住户反映仍未恢复，请核实是否整栋楼都没恢复。",
    ),
    MatterTemplate.INCIDENT_OBJECTION_OVERDUE: Text(
        "A household said hours ago that it is not restored, and is still waiting.",
        "突发事件中有住户反映仍未恢复，已过数小时，还没有处理完。",
    ),
    MatterTemplate.INCIDENT_END_OVERDUE: Text(
        "An incident's order is completed, but nobody has ended it, so no household has been asked.",
        "突发事件的工单已办结，但事件超期未结束，还没有逐户确认是否恢复。",
    ),
    MatterTemplate.INCIDENT_ROLL_CALL_MISSING: Text(
        "An incident has been open for hours, and no dispatcher has started its roll call.",
        "突发事件已持续数小时，调度员尚未发起关爱对象排查。",
    ),
    MatterTemplate.INCIDENT_UNREACHED: Text(
        "An incident's roll call is overdue. See where people have not been reached.",
        "关爱对象排查已超期，请查看哪些楼栋还有人未联系上。",
    ),
    MatterTemplate.ROLL_CALL_UNFINISHED: Text(
        "Some residents on your roll call have not been reached. Check now that they are safe.",
        "排查名单上还有关爱对象未联系上，请立即确认是否平安。",
    ),
    MatterTemplate.ROLL_CALL_OVERDUE: Text(
        "Your roll call is overdue, and the district has been told. Check now on those not reached.",
        "关爱对象排查已超期，并已报告区里。请立即确认未联系上的人是否平安。",
    ),
    MatterTemplate.INCIDENT_ORDERS_JOINED: Text(
        "Some of your orders have joined an incident. Carry on with the work under the incident's order.",
        "贵单位的相关工单已并入突发事件，请按事件的工单继续处置，无需逐件办结。",
    ),
    MatterTemplate.TOPIC_ADMITTED: Text(
        "The committee has admitted a topic that you raised or supported.", "居委会已受理您提出或附议的议题。"
    ),
    MatterTemplate.TOPIC_DECLINED: Text(
        "The committee has declined a topic that you raised or supported. See its reason.",
        "居委会没有受理您提出或附议的议题，请查看理由。",
    ),
    MatterTemplate.TOPIC_CONSULTED: Text(
        "The households concerned are being asked about a topic that you raised or supported.",
        "您提出或附议的议题正在向相关住户征求意见。",
    ),
    MatterTemplate.TOPIC_HEARING_ANNOUNCED: Text(
        "There will be a hearing on a topic that you raised or supported. See when and where.",
        "您提出或附议的议题要开听证会，请查看时间和地点。",
    ),
    MatterTemplate.TOPIC_HEARING_CANCELLED: Text(
        "The hearing on a topic that you raised or supported was cancelled.",
        "您提出或附议的议题，原定的听证会已取消。",
    ),
    MatterTemplate.TOPIC_HEARD: Text(
        "A topic that you raised or supported has had its hearing. The result is published.",
        "您提出或附议的议题已开过听证会，结果已公布。",
    ),
    MatterTemplate.TOPIC_HANDED_ON: Text(
        "After its hearing, a topic that you raised or supported was handed on to be carried out.",
        "您提出或附议的议题，听证后已交部门办理。",
    ),
    MatterTemplate.TOPIC_NO_ACTION: Text(
        "After its hearing, no action is taken on a topic that you raised or supported. See why.",
        "您提出或附议的议题，听证后决定不作处理，请查看理由。",
    ),
    MatterTemplate.TOPIC_ADOPTED: Text(
        "A topic that you raised or supported was adopted.", "您提出或附议的议题已表决通过。"
    ),
    MatterTemplate.TOPIC_REJECTED: Text(
        "A topic that you raised or supported was not adopted.", "您提出或附议的议题，表决未通过。"
    ),
    MatterTemplate.TOPIC_COMPLETED: Text(
        "All the work on a topic that you raised or supported is completed.",
        "您提出或附议的议题，交办的事已全部办结。",
    ),
    MatterTemplate.TOPIC_WORK_ENDED: Text(
        "The work on a topic that you raised or supported has ended; some was dropped or merged.",
        "您提出或附议的议题，交办的事已结束，其中有的未办理或已并入其他案件。",
    ),
    MatterTemplate.COURTYARD_ASKED: Text(
        "The committee has a question for your household. Please answer before it closes.",
        "居委会有件事想听听您家的意见，请在截止前答复。",
    ),
    MatterTemplate.COURTYARD_INVITED: Text(
        "The committee invites you to a small hearing with your neighbours. See when and where.",
        "居委会请您参加楼院听证，请查看时间和地点。",
    ),
    MatterTemplate.COURTYARD_MOVED: Text(
        "The time or venue of the small hearing has changed, or who is invited.",
        "楼院听证的时间、地点或范围有变，请重新查看。",
    ),
    MatterTemplate.COURTYARD_CANCELLED: Text("The small hearing was cancelled.", "原定的楼院听证已取消。"),
    MatterTemplate.ELECTION_JOINED: Text(
        "You are now a member of your community's election committee. See what it has to do next.",
        "您已被推选为本社区居民选举委员会成员，请查看下一步要办的事。",
    ),
    MatterTemplate.ELECTION_ROLL_CONTESTED: Text(
        "Somebody has objected to the roll of the election. The election committee has three days to answer.",
        "有人对选民名单提出异议，请居民选举委员会在3日内答复。",
    ),
    MatterTemplate.ELECTION_RESULT_CONTESTED: Text(
        "Somebody has objected to the result of a committee's election. Please answer within ten days.",
        "有人对居委会选举的结果提出异议，请在10日内答复。",
    ),
    MatterTemplate.ELECTION_UPHELD: Text(
        "The district has upheld an objection to the election. Read its answer, and see what to do next.",
        "区指导中心认定对选举的异议成立，请查看答复和下一步要办的事。",
    ),
    MatterTemplate.ELECTION_CONDUCT_CONTESTED: Text(
        "Somebody has complained about how a committee's election is run. Please answer within ten days.",
        "有人对居委会选举的过程提出投诉，请在10日内答复。",
    ),
    MatterTemplate.TASK_GIVEN: Text(
        "A department has given your community a task. See when it is due.",
        "有部门委托社区办一件事，请查看完成期限。",
    ),
    MatterTemplate.TASK_DONE: Text(
        "The community reports that the task is done.", "社区报告，委托的事项已办完。"
    ),
    MatterTemplate.TASK_DISPUTED: Text(
        "A committee disputes a task. Its clock is stopped until the district rules.",
        "居委会对一件委托事项提出异议，已停止计时，等待区里裁定。",
    ),
    MatterTemplate.TASK_RETRACTED: Text(
        "The committee has taken back its dispute. The task goes on.", "居委会已撤回异议，委托事项继续办理。"
    ),
    MatterTemplate.TASK_REFERRED: Text(
        "A disputed task is on the agenda of a joint conference, which will decide it.",
        "有异议的委托事项已列入联席会议议程，由会议决议。",
    ),
    MatterTemplate.TASK_RULED: Text(
        "The district has ruled on a disputed task. See the ruling.",
        "区里已对有异议的委托事项作出裁定，请查看。",
    ),
    MatterTemplate.TASK_RELEASED: Text(
        "The service centre has released the list that you asked for.",
        "社区服务中心已提供所需名单，请及时查看。",
    ),
    MatterTemplate.TASK_REOPENED: Text(
        "A task is not done after all. See why.", "一件委托事项还没办完，请查看原因。"
    ),
    MatterTemplate.COMMITTEE_ELECTED: Text(
        "You have been elected to the residents' committee. Collect your committee account.",
        "您已当选居委会成员，请领取居委会工作账号。",
    ),
    MatterTemplate.COMMITTEE_RE_ELECTED: Text(
        "You have been elected to the residents' committee again, and keep your committee account.",
        "您已再次当选居委会成员，原工作账号继续使用。",
    ),
    MatterTemplate.COMMITTEE_RIGHTS_ENDED: Text(
        "Your time on the residents' committee has ended, and so have its rights in your account.",
        "您在居委会的任职已结束，账号的居委会权限已终止。",
    ),
    MatterTemplate.COMMITTEE_LETTER_PRINTED: Text(
        "The letter for your committee account has been printed. "
        "If it does not reach you, collect the account yourself.",
        "您的居委会工作账号通知书已打印。如未收到，请自行领取账号。",
    ),
    MatterTemplate.COMMITTEE_TOOK_OFFICE: Text(
        "Newly elected members of a residents' committee have taken office.",
        "一个社区新当选的居委会成员已就职。",
    ),
    MatterTemplate.COMMITTEE_NO_WINNERS: Text(
        "None of an election's winners is on the register any more. "
        "The old committee goes on; please arrange a new election.",
        "一次选举的当选人均已不在居民名册中，原居委会继续履职，请安排重新选举。",
    ),
    MatterTemplate.COMMITTEE_UNATTENDED: Text(
        "Nobody can sign in for a residents' committee. "
        "Please help its members to open their accounts, or arrange a by-election.",
        "一个社区的居委会目前无人能登录。请协助成员启用账号，或安排补选。",
    ),
    MatterTemplate.COMMITTEE_HANDOVER_DUE: Text(
        "The handover to the new committee is due soon. Please record what it has received.",
        "居委会工作移交即将到期，请登记已接收的事项。",
    ),
    MatterTemplate.COMMITTEE_HANDOVER_OVERDUE: Text(
        "The handover to a new residents' committee is overdue. See what is missing.",
        "新一届居委会的工作移交已超期，请查看未完成的事项。",
    ),
    MatterTemplate.COMMITTEE_SUPERVISOR_CHOSEN: Text(
        "You are on the supervisory committee, and can read the community's accounts.",
        "您已登记为居务监督委员会成员，可以查阅社区账目。",
    ),
    MatterTemplate.COMMITTEE_SUPERVISOR_REPLACED: Text(
        "You are no longer on the supervisory committee. If that is wrong, tell the district.",
        "您已不再是居务监督委员会成员。如有异议，请向区指导中心反映。",
    ),
    MatterTemplate.COMMITTEE_HANDOVER_BEGUN: Text(
        "The result is announced, and the handover is due within ten days. Your election committee presides.",
        "选举结果已宣布，工作移交应在十日内完成，请选举委员会主持并登记。",
    ),
    MatterTemplate.COMMITTEE_SUPERVISOR_TERM_ENDED: Text(
        "A new residents' committee has taken office, so your term on the supervisory committee has ended.",
        "新一届居委会已就职，您在居务监督委员会的任期随之届满。",
    ),
    MatterTemplate.COMMITTEE_SUPERVISOR_APPRAISAL_DUE: Text(
        "The yearly appraisal of the residents' committee is due soon. Please preside and record it.",
        "居委会成员的年度民主评议即将到期，请居务监督委员会主持并登记结果。",
    ),
    MatterTemplate.COMMITTEE_MEMBER_RECALLED: Text(
        "A member of a residents' committee was recalled, so the post has ended.",
        "一名居委会成员已被罢免，其职务终止。",
    ),
    MatterTemplate.COMMITTEE_MEMBER_LEAVING: Text(
        "The end of a committee member's post was recorded. It waits for a second person to confirm it.",
        "一名居委会成员的职务终止已登记，须由另一人核对确认后才生效。",
    ),
    MatterTemplate.COMMITTEE_MEMBER_STAYS: Text(
        "The recorded end of a committee member's post was not confirmed, and has been dropped.",
        "一名居委会成员的职务终止登记未获确认，已撤销。",
    ),
    MatterTemplate.COMMITTEE_MEMBER_FAILED: Text(
        "A member of a residents' committee was found not competent twice in a row, so the post has ended. "
        "The district can correct a wrong record.",
        "一名居委会成员连续两次被评议不称职，其职务终止。登记有误的，可由区指导中心更正。",
    ),
    MatterTemplate.COMMITTEE_MEMBER_CLEARED: Text(
        "The appraisal that ended a committee member's post was corrected. See who is in office now.",
        "导致一名居委会成员职务终止的评议结果已更正，请查看现任成员。",
    ),
    MatterTemplate.COMMITTEE_MEMBER_LOST: Text(
        "A member of a residents' committee has died or is no longer on record, so the post has ended. "
        "See whether a by-election is needed.",
        "一名居委会成员已去世或个人信息已删除，其任职已终止。请查看是否需要补选。",
    ),
    MatterTemplate.COMMITTEE_MEMBER_MOVED: Text(
        "A member of a residents' committee no longer lives in its community. The post goes on unless "
        "the district ends it.",
        "一名居委会成员已不在本社区居住。区指导中心登记离任前，其任职继续有效。",
    ),
    MatterTemplate.COMMITTEE_MEMBER_BACK: Text(
        "The death of a member of a residents' committee was recorded by mistake. The post goes on, "
        "unless an election has been held since.",
        "一名居委会成员的死亡登记已撤销。如此后未举行选举，其任职已恢复。",
    ),
    MatterTemplate.COMMITTEE_DISSOLVED: Text(
        "Your community has been dissolved, and your post on its residents' committee has ended with it.",
        "原社区已撤销，您在该社区居委会的任职随之结束。",
    ),
    MatterTemplate.COMMITTEE_SUPERVISOR_LEFT: Text(
        "A member of a supervisory committee has died or left. The community's assembly can choose another.",
        "一名居务监督委员会成员已去世或迁出，可由居民会议另行推选。",
    ),
    MatterTemplate.COMMITTEE_SUPERVISOR_VACANCY: Text(
        "A member of a community's supervisory committee has died or left. "
        "Please see that its assembly chooses another.",
        "一个社区的居务监督委员会成员已去世或迁出，请督促居民会议另行推选。",
    ),
    MatterTemplate.COMMITTEE_SUPERVISOR_BACK: Text(
        "The death of a member of a supervisory committee was recorded by mistake. They are still a member.",
        "一名居务监督委员会成员的死亡登记已撤销，其成员身份不变。",
    ),
    MatterTemplate.COMMITTEE_SUPERVISOR_DISSOLVED: Text(
        "Your community has been dissolved, and its supervisory committee has ended with it.",
        "原社区已撤销，其居务监督委员会随之终止。",
    ),
    MatterTemplate.PARTY_OFFER_ENDED: Text(
        "A member has died or left the community, so their offer of service has ended.",
        "一名党员已去世或迁出本社区，其报到服务已结束。",
    ),
    MatterTemplate.PARTY_OFFER_RESUMED: Text(
        "A member's death was recorded by mistake. Their offer of service stands again.",
        "一名党员的死亡登记已撤销，其报到服务已恢复。",
    ),
    MatterTemplate.PARTY_SECRETARY_LEFT: Text(
        "A Party secretary no longer works for their unit. Please record the new secretary, because "
        "members' offers wait for one.",
        "一名党组织书记已离开原单位。请登记新任书记，以便接收党员报到。",
    ),
    MatterTemplate.PARTY_SECRETARY_DISSOLVED: Text(
        "Your community has been dissolved, and your post as its Party secretary has ended with it.",
        "原社区已撤销，您在该社区的党组织书记职务随之结束。",
    ),
    MatterTemplate.REGISTER_DISSOLVED: Text(
        "A community that yours has taken over had representatives, whose seats have ended with it. Add "
        "those who are to serve in yours.",
        "并入本社区的原社区有居民代表，其代表资格已随原社区撤销而终止。请将继续任职的代表登记到本社区名册。",
    ),
    MatterTemplate.ELECTION_DISSOLVED: Text(
        "The community of this election has been dissolved. The district centre should call the election "
        "off.",
        "本次选举所在的社区已撤销，请区指导中心终止选举。",
    ),
    MatterTemplate.REGISTER_PERSON_DEPARTED: Text(
        "A member of the representative assembly has died or left. Check the register, and remove or "
        "replace them.",
        "一名居民代表会议成员已去世或迁出，请核对居民代表名册，予以移出或补选。",
    ),
    MatterTemplate.REGISTER_PERSON_BACK: Text(
        "A member of the representative assembly is on record here again. If you removed them, you can "
        "add them back.",
        "一名居民代表会议成员已恢复为本社区居民。如已移出名册，可以重新登记。",
    ),
    MatterTemplate.ASSEMBLY_PERSON_DEPARTED: Text(
        "A member of this assembly has died or left. Check the register, and then the number entitled to "
        "attend.",
        "本次会议的一名成员已去世或迁出，请先核对居民代表名册，再更正应到人数。",
    ),
    MatterTemplate.ASSEMBLY_PERSON_BACK: Text(
        "A member of this assembly is on record here again. Check the number entitled to attend.",
        "本次会议的一名成员已恢复为本社区居民，请核对应到人数。",
    ),
    MatterTemplate.HEARING_PERSON_DEPARTED: Text(
        "Somebody who registered for this hearing has died or left. Check the list of participants.",
        "本次听证会的一名报名人已去世或迁出，请核对参加人名单。",
    ),
    MatterTemplate.HEARING_PERSON_BACK: Text(
        "Somebody who registered for this hearing is on record here again, and can take part.",
        "本次听证会的一名报名人已恢复为本社区居民，可以照常参加。",
    ),
    MatterTemplate.VOTE_PERSON_DEPARTED: Text(
        "A candidate, or a party to a mandate, has died or left. See who, and decide what follows.",
        "一名候选人或委托投票的当事人已去世或迁出，请查看并处理。",
    ),
    MatterTemplate.VOTE_PERSON_BACK: Text(
        "A candidate, or a party to a mandate, is on record here again. Check what you have changed since.",
        "一名候选人或委托投票的当事人已恢复为本社区居民，请核对此前所作的处理。",
    ),
    MatterTemplate.ELECTION_PERSON_DEPARTED: Text(
        "A member of the election committee, a candidate or a party to a mandate has died or left. See "
        "who, and decide what follows.",
        "一名居民选举委员会成员、候选人或委托投票的当事人已去世或迁出，请查看并处理。",
    ),
    MatterTemplate.ELECTION_PERSON_BACK: Text(
        "Somebody whom the election names is on record here again. Check what you have changed since.",
        "本次选举涉及的一名人员已恢复为本社区居民，请核对此前所作的处理。",
    ),
    MatterTemplate.MANDATE_RECORDED: Text(
        "A proxy was recorded to vote for you. If you did not appoint one, revoke the mandate on the vote's "
        "page or at the service centre.",
        "已登记您委托他人代为投票。如非本人委托，请在投票页面或到社区服务中心撤回。",
    ),
    MatterTemplate.MANDATE_PERSON_DEPARTED: Text(
        "Your proxy can no longer vote for you. Please vote yourself, or ask the committee to record "
        "another proxy before the vote opens.",
        "您的受委托人已无法代您投票。请亲自投票，或在投票开始前另行办理委托。",
    ),
    MatterTemplate.MANDATE_PERSON_BACK: Text(
        "Your proxy can vote for you again.",
        "您的受委托人可以继续代您投票。",
    ),
    MatterTemplate.MEETING_CONVENED: Text(
        "Your committee is invited to a joint conference. Please see the agenda and reply.",
        "联席会议邀请您的社区参加，请查看议程并回复。",
    ),
    MatterTemplate.MEETING_CORRECTED: Text(
        "The notice of a joint conference was corrected. See when and where it meets.",
        "联席会议的通知有更正，请查看时间和地点。",
    ),
    MatterTemplate.MEETING_REPLIED: Text(
        "A committee has replied to the notice of a joint conference.", "有居委会回复了联席会议的通知。"
    ),
    MatterTemplate.MEETING_CLOSED: Text(
        "The joint conference is closed. See what it decided for your community.",
        "联席会议已闭会，请查看涉及您社区的决议。",
    ),
    MatterTemplate.MEETING_CALLED_OFF: Text(
        "The joint conference was called off.", "原定的联席会议不再召开。"
    ),
    # A dispute is private, so these do not say what they are about.
    MatterTemplate.MEDIATION_MEETING: Text(
        "There is a new record in a matter that concerns you. Please open it.",
        "与您有关的一件事有新的记录，请打开查看。",
    ),
    MatterTemplate.MEDIATION_AGREEMENT: Text(
        "A matter that concerns you has a result. Please read it, and tell the staff of any mistake.",
        "与您有关的一件事已有结果，请打开核对；内容有出入的，请告诉经办人。",
    ),
    MatterTemplate.MEDIATION_BROKEN: Text(
        "A matter that concerns you has a new record. Please read it, and tell the staff if you disagree.",
        "与您有关的一件事有新的记录，请打开查看；有不同意见的，请告诉经办人。",
    ),
}
