# The words of the public site. Names in braces are filled in.

site: { zh: "桥头", en: "Qiaotou" }
skip: { zh: "跳到正文", en: "Skip to the content" }
other: { zh: "English", en: "中文" }
privacy: { zh: "隐私声明", en: "Privacy notice" }
run_by: { zh: "主办单位：{authority}", en: "Run by {authority}" }
manual: { zh: "使用手册", en: "User manual" }
manual_leave: { zh: "回到桥头", en: "Back to Qiaotou" }
manual_sections: { zh: "本页内容", en: "On this page" }
report: { zh: "上报一件事", en: "Report something" }
nav: { zh: "公开内容", en: "What is public" }
figures: { zh: "数据", en: "Figures" }
nearby: { zh: "身边事", en: "Nearby" }
decisions: { zh: "议事", en: "Decisions" }
services: { zh: "办事指南", en: "Services" }
services_how: { zh: "带上材料到社区服务中心窗口办理。缺什么，窗口会一次告诉您。出门不便的，可以请网格员代办。", en: "Bring the papers to your community's service centre. If any are missing, you get one complete list. If you cannot come, ask your grid worker to go for you." }
service_example: { zh: "示例，本区尚未核定，请以窗口答复为准。", en: "An example that the district has not checked. Please ask at the window." }
service_who: { zh: "谁可以办：", en: "Who qualifies:" }
service_papers: { zh: "带什么：", en: "What to bring:" }
service_at_once: { zh: "材料齐全的，社区当场出具。", en: "With all papers, the community issues it at once." }
service_decided: { zh: "由{department}办理，材料齐全后{days}个工作日内答复。", en: "Decided by: {department}. Working days once the papers are complete: {days}." }
notices: { zh: "公示", en: "Notices" }
data: { zh: "公开数据", en: "Open data" }
more: { zh: "更早的", en: "Earlier ones" }
all: { zh: "全部", en: "All" }
none: { zh: "现在没有。", en: "There is none now." }
show: { zh: "查看", en: "Show" }
district: { zh: "全区", en: "Whole district" }
community: { zh: "社区", en: "Community" }
department: { zh: "部门", en: "Department" }
category: { zh: "类别", en: "Category" }
as_of: { zh: "截至{at}", en: "As of {at}" }
anyone: { zh: "这些数字，任何人都可以用公开数据重新计算。", en: "Anybody can compute these figures again from the open data." }

headline: { zh: "半年里上报常规案件{reported}件，已结案{closed}件。", en: "In half a year, {reported} ordinary cases were reported and {closed} of them closed." }
headline_of: { zh: "{since}至{until}；矛盾纠纷、信访和当场解决的另计", en: "From {since} to {until}; disputes, petitions and matters settled on the spot are counted apart" }
dot: { zh: "已结案（一个点是一件事）", en: "Closed (one dot is one case)" }
dots: { zh: "已结案（一个点是{each}件事）", en: "Closed (one dot is {each} cases)" }
still_open: { zh: "在办的常规案件{count}件", en: "Open ordinary cases: {count}" }
not_accepted: { zh: "不予受理{count}件", en: "Not accepted: {count}" }
valid_reports:
  zh: "有效诉求共{all}件：常规案件{ordinary}件，矛盾纠纷{disputes}件，信访{petitions}件，当场解决{spot}件。"
  en: "Valid reports: {all}. Ordinary cases: {ordinary}; disputes: {disputes}; petitions: {petitions}; settled on the spot: {spot}."
valid_reports_how: { zh: "并案和撤销的不计。比率只舍不入。", en: "Merged and cancelled reports are not counted. Rates are rounded down." }
case_reported: { zh: "待分类", en: "To be classified" }
case_awaiting_reporter: { zh: "待补充", en: "Waiting for the reporter" }
case_classified: { zh: "待签收", en: "To be signed" }
latest_results: { zh: "最新表决、选举和会议结果", en: "Latest results of votes, elections and assemblies" }
point_result: { zh: "{verdict}：{question}（{present}票中{yes}票赞成）", en: "{verdict}: {question} ({yes} of {present} present in favour)" }
decided: { zh: "决定了什么，办得怎样", en: "What was decided, and what became of it" }
announcement: { zh: "通知", en: "Announcement" }
incident_open: { zh: "正在处置", en: "Ongoing incident" }
incident_partly_restored: { zh: "部分恢复", en: "Partly restored" }
still_affected: { zh: "仍未恢复：{places}", en: "Still cut off: {places}" }
restored: { zh: "已恢复：{places}", en: "Restored: {places}" }
incident_planned: { zh: "计划{at}开始", en: "Planned from {at}" }
estimate: { zh: "预计{at}恢复", en: "Expected to be fixed by {at}" }
estimate_passed: { zh: "原预计{at}恢复，时间已过，正在等待新的预计时间", en: "The estimate of {at} has passed; a new one has been requested" }
no_estimate: { zh: "恢复时间尚未确定", en: "No estimate yet" }
incident_households: { zh: "{count}户反映", en: "Households that reported it: {count}" }
my_home_too: { zh: "我家也是", en: "My home too" }
earlier_announcements: { zh: "较早的通知", en: "Earlier announcements" }
warning: { zh: "紧急通知", en: "Warning" }
places_in_all: { zh: "共{count}处", en: "{count} places in all" }
near: { zh: "近期的投票和听证", en: "Votes and hearings to come" }
done: { zh: "办好了", en: "Done" }
vote_ends: { zh: "投票截止", en: "The vote ends" }
vote_begins: { zh: "投票开始", en: "The vote begins" }
hearing_at: { zh: "听证会", en: "Hearing" }
assembly_at: { zh: "会议", en: "Assembly" }

by_month: { zh: "按月", en: "By month" }
by_month_how: { zh: "各月按自然月统计，起止日期与近半年不同，所以相加不一定等于近半年的数。", en: "These are calendar months, so they need not add up to the last half-year, which begins on another day." }
street: { zh: "街道（镇）", en: "Street or town" }
district_total: { zh: "全区合计", en: "District total" }
unknown_place: { zh: "地点不明", en: "Place unknown" }
without_village: { zh: "{street}（未具体到村）", en: "{street} (no particular village)" }
without_community: { zh: "{street}（未具体到社区）", en: "{street} (no particular community)" }
rest_community: { zh: "不计入社区的", en: "For no community" }
rest_community_how: { zh: "保密的上报不计入任何社区，以免看出上报人住在哪里。", en: "Confidential reports count for no community, so that nobody can tell where their reporters live." }
rest_department: { zh: "不计入承办单位的", en: "For no department" }
rest_department_how:
  zh: "还没有承办单位的案件不计入任何单位。超期后改派的案件，在前后两个单位的按期办结率里各算一次，所以各单位相加可能多于全区。"
  en: "A case without a lead counts for no department. One that changed hands when overdue counts in “Answered in time” for both, so the departments can add up to more than the district."
rest_category: { zh: "未分类", en: "Not classified" }
rest_category_how: { zh: "还没有类别的案件计入“未分类”。", en: "Cases without a category count as “Not classified”." }
month: { zh: "月份", en: "Month" }
period: { zh: "{since}至{until}上报的案件", en: "Cases reported from {since} to {until}" }
figure: { zh: "指标", en: "Figure" }
value: { zh: "数值", en: "Value" }
formula: { zh: "怎样计算", en: "How it is computed" }
no_value: { zh: "暂无数据", en: "no data yet" }
half_year: { zh: "近半年", en: "The last half-year" }
few: { zh: "不足{least}件的，比率仅供参考。", en: "A rate of fewer than {least} cases says little." }
provisional: { zh: "有一年的工作日历尚未公布，数字为暂定。", en: "The calendar of a year is not published yet, so the figures are provisional." }

conferences: { zh: "联席会议", en: "Joint conferences" }
conference_present: { zh: "应到{members}人，实到{present}人", en: "{present} of {members} members" }
conference_cases: { zh: "上会案件", en: "Cases" }
conference_outcomes: { zh: "交部门办理{adopted}件，不再办理{declined}件，留待下次会议{deferred}件", en: "{adopted} given to a department, {declined} ended, {deferred} left for the next meeting" }
conference_case: { zh: "交部门办理的第{number}件案件", en: "Case {number} that was given to a department" }
conference_task_withdrawn: { zh: "撤销委托事项：{text}", en: "Task withdrawn: {text}" }
conference_task_confirmed: { zh: "维持委托事项：{text}", en: "Task confirmed: {text}" }
conference_task_funded: { zh: "为委托事项追加经费：{text}", en: "More funding for a task: {text}" }
courtyards: { zh: "楼院里的事", en: "In the courtyards" }
consultation: { zh: "楼院议事", en: "Consultation" }
small_hearing: { zh: "楼院听证", en: "Small hearing" }
consultation_limits: { zh: "这是征求意见，不是法定表决。每户算一份。", en: "This is a consultation, not a statutory vote. Each household counts once." }
small_hearing_limits: { zh: "这是邻里之间的商量，不代替表决前须举行的正式听证会。", en: "This is a talk among neighbours. It does not replace the formal hearing before a vote." }
courtyard_open: { zh: "征求意见中", en: "Open" }
courtyard_closed: { zh: "已结束", en: "Ended" }
courtyard_cancelled: { zh: "已取消", en: "Cancelled" }
courtyard_announced: { zh: "已通知", en: "Announced" }
courtyard_recorded: { zh: "已有结果", en: "Held" }
courtyard_concerned: { zh: "范围", en: "Concerns" }
courtyard_heard: { zh: "大家的意见", en: "What was said" }
courtyard_agreement: { zh: "商定的办法", en: "What was agreed" }
courtyard_erased: { zh: "原文含个人信息，已删除。", en: "The earlier text held personal data and was erased." }
courtyard_corrected: { zh: "{at}更正：{reason}（展开看原文）", en: "Corrected {at}: {reason} (open for the earlier text)" }

topics: { zh: "议题", en: "Topics" }
hearings: { zh: "听证会", en: "Hearings" }
assemblies: { zh: "居民会议和代表会议", en: "Assemblies" }
votes: { zh: "投票", en: "Votes" }
topic: { zh: "议题", en: "Topic" }
hearing: { zh: "听证会", en: "Hearing" }
assembly: { zh: "会议", en: "Assembly" }
of_residents: { zh: "居民会议", en: "Residents’ meeting" }
of_representatives: { zh: "居民代表会议", en: "Representative assembly" }
corrected_from: { zh: "更正前：{earlier}", en: "Before the correction: {earlier}" }
vote: { zh: "投票", en: "Vote" }
work: { zh: "交办的事", en: "Work that was assigned" }
work_due: { zh: "{day}前完成", en: "Due by {day}" }
supporters: { zh: "{count}人附议", en: "{count} in support" }
hearing_needed: { zh: "决定之前要先听证。", en: "A hearing comes before the decision." }
reason: { zh: "理由", en: "Reason" }
venue: { zh: "地点", en: "Place" }
when: { zh: "时间", en: "Time" }
state: { zh: "进度", en: "Progress" }
present: { zh: "到会", en: "Present" }
seats: { zh: "代表席位", en: "Seats" }
registered: { zh: "报名", en: "Registered" }
hearing_register_by: { zh: "报名截止", en: "Register by" }
hearing_register: { zh: "用手机报名，也可到社区服务中心或居委会报名", en: "Register here, or in person at the service centre or the committee" }
hearing_all_seated: { zh: "报名的人都是代表，没有抽签。", en: "Everybody who registered has a seat; there was no draw." }
hearing_drawn: { zh: "代表由抽签确定，依据：{source}", en: "The panel is drawn by lot, using: {source}" }
hearing_draw_if: { zh: "报名人数超过席位时才抽签，依据：{source}", en: "Lots are drawn only if more register than there are seats, using: {source}" }
hearing_added: { zh: "签署笔录后补记", en: "Added after the minutes were signed" }
hearing_answer_adopted: { zh: "采纳", en: "Adopted" }
hearing_answer_partly: { zh: "部分采纳", en: "Partly adopted" }
hearing_answer_no: { zh: "不采纳", en: "Not adopted" }
hearing_signatures: { zh: "{signed}人签署，{refused}人拒签，{absent}人签署时不在场。", en: "{signed} signed, {refused} refused, {absent} had left." }
opinions: { zh: "意见和答复", en: "Opinions and their answers" }
opinion: { zh: "意见", en: "Opinion" }
answer: { zh: "答复", en: "Answer" }
not_answered: { zh: "尚未答复", en: "Not answered yet" }
minutes: { zh: "笔录", en: "Minutes" }
summary: { zh: "听证报告", en: "Report" }
follow_up: { zh: "落实情况", en: "What became of it" }
agenda: { zh: "议程", en: "Agenda" }
assembly_entitled: { zh: "应到", en: "Entitled" }
assembly_households: { zh: "户", en: "households" }
assembly_registered: { zh: "应到数来自名册，在册{registered}。", en: "The number entitled comes from the register, which lists {registered}." }
assembly_typed: { zh: "居委会填写的应到数为{typed}，名册上为{registered}。原因：{reason}", en: "The committee typed {typed} as entitled; the register lists {registered}. Reason: {reason}" }
assembly_typed_representatives: { zh: "其中居民代表填写为{typed}人，名册上为{registered}人。", en: "Representatives: {typed} typed, {registered} in the register." }
assembly_unregistered: { zh: "应到数由居委会填写，未与名册核对。", en: "The committee typed the number entitled; it was not checked against a register." }
assembly_entitled_before: { zh: "更正前的应到数：{earlier}", en: "The number entitled before it was corrected: {earlier}" }
assembly_signed_in: { zh: "按姓名签到{number}人。", en: "{number} signed in by name." }
assembly_counted: { zh: "到会人数由工作人员清点后填写。", en: "Staff counted those present and typed the number." }
assembly_hands: { zh: "同意{yes}人，占到会人数的{share}%，{reach}", en: "{yes} in favour, {share}% of those present, {reach}" }
assembly_earlier: { zh: "更正前：到会{present}人，同意{yes}人，反对{no}人，弃权{abstain}人。更正原因：{reason}", en: "Before the correction: {present} present, {yes} in favour, {no} against, {abstain} abstained. Reason: {reason}" }
assembly_owner: { zh: "由{owner}负责，{day}前完成。", en: "{owner} is responsible, by {day}." }
assembly_others: { zh: "反对{no}人，弃权{abstain}人", en: "{no} against, {abstain} abstained" }
in_favour: { zh: "同意", en: "Yes" }
against: { zh: "不同意", en: "No" }
abstained: { zh: "弃权", en: "Abstained" }
passed: { zh: "通过", en: "Passed" }
rejected: { zh: "未通过", en: "Not passed" }
invalid: { zh: "未达法定人数", en: "Too few took part" }
options: { zh: "选项", en: "Options" }
ballots: { zh: "选票", en: "Ballots" }
area: { zh: "面积（平方米）", en: "Area (m²)" }
on_roll: { zh: "名册上", en: "On the roll" }
took_part: { zh: "参加投票", en: "Took part" }
open_mode: { zh: "记名投票：谁怎样投的有记录，不保密。", en: "An open vote: who voted how is on record, and not secret." }
doubted: { zh: "此事项可能涉及“{subjects}”。这类事项须先听证或由业主按法定比例表决，本次未按此办理。", en: "This may be about “{subjects}”, which needs a hearing or a majority of the owners. This vote is not held to that." }
secret_mode: { zh: "无记名投票：公布谁投了票，不公布投了什么。", en: "A secret vote: it is published who voted, not how." }
how_counted: { zh: "计票方法", en: "How it is counted" }
share_took_part: { zh: "参加投票{amount}，占全部的{percent}%，{verdict}。", en: "Took part: {amount}, {percent}% of all, {verdict}." }
share_agreed: { zh: "同意{amount}，占参加投票的{percent}%，{verdict}。", en: "In favour: {amount}, {percent}% of those who took part, {verdict}." }
in_households: { zh: "{number}户", en: "{number} of the households" }
in_people: { zh: "{number}人", en: "{number} of the voters" }
in_area: { zh: "的面积{number}平方米", en: "{number} m² of floor area" }
above: { zh: "超过{share}", en: "more than {share}" }
not_above: { zh: "未超过{share}", en: "not more than {share}" }
at_least: { zh: "达到{share}", en: "at least {share}" }
not_at_least: { zh: "未达{share}", en: "less than {share}" }
half: { zh: "半数", en: "half" }
a_third: { zh: "三分之一", en: "a third" }
two_thirds: { zh: "三分之二", en: "two thirds" }
three_quarters: { zh: "四分之三", en: "three quarters" }
candidate: { zh: "候选人", en: "Candidate" }
candidate_withdrawn: { zh: "已退出", en: "Withdrawn" }
elected: { zh: "当选", en: "Elected" }
elected_are: { zh: "{names}当选", en: "Elected: {names}" }
seats_vacated: { zh: "；{names}已退出，名额空缺", en: "; {names} withdrew, leaving a vacancy" }
nobody_elected: { zh: "无人当选", en: "Nobody was elected" }
tied: { zh: "票数相同，须再次投票", en: "Tied; another vote decides" }
spoiled: { zh: "废票", en: "Invalid" }
vote_again: { zh: "此事尚未决定，居委会可以重新组织表决，届时另行公告。", en: "The matter is still open. The committee can announce a new vote." }
elect_again: { zh: "须重新选举，日期由居委会另行公告。", en: "The election must be held again. The committee will announce the day." }
not_carried_out: { zh: "按此结果，该事项不予实施。协商修改方案后，可以再次提请表决。", en: "On this result the proposal does not go ahead. It can be revised and put to a new vote." }
stays_in_office: { zh: "按此结果，罢免不成立，当事人继续任职。", en: "On this result the recall fails, and the member stays in office." }
next_round: { zh: "居委会已发起下一轮投票。", en: "The committee has begun the next round." }
run_off_follows: { zh: "空缺的{seats}个名额将另行选举，日期由居委会公告。", en: "Seats still to fill: {seats}. The committee will announce a run-off." }
turnout_needed: { zh: "参加投票的{shares}，结果才有效。", en: "The result is valid only with a turnout of {shares}." }
turnout_area: { zh: "面积须{bar}", en: "{bar} of the floor area" }
turnout_people: { zh: "人数须{bar}", en: "{bar} of the voters" }
turnout_households: { zh: "户数须{bar}", en: "{bar} of the households" }
fewest_people: { zh: "（至少{count}人）", en: " ({count} or more)" }
fewest_households: { zh: "（至少{count}户）", en: " ({count} or more)" }
result_is_void: { zh: "本次表决已宣告无效，以下计票结果不生效。", en: "This vote was declared void. The count below has no effect." }
corrections: { zh: "更正记录", en: "Corrections" }
ballots_for: { zh: "{name}{number}票", en: "{name} {number}" }
count_before: { zh: "更正前：{ballots}；{verdict}。", en: "Before the correction: {ballots}. {verdict}." }
changed_by_nobody: { zh: "选票有过改动，但没有人作出决定。", en: "Ballots were changed although nobody decided so." }
rule: { zh: "规则", en: "Rule" }
closes: { zh: "截止", en: "Closes" }
opens: { zh: "开始", en: "Opens" }
history: { zh: "经过", en: "Course" }
recount: { zh: "自己重新计票", en: "Recount it yourself" }
recount_how: { zh: "在您自己的设备上核对全部选票。", en: "Check every ballot on your own device." }
objections: { zh: "异议和答复", en: "Objections and their answers" }
object_until:
  zh: "公示到{at}。有异议的，请在此之前到社区服务中心窗口或居委会提出，也可以用手机登录，在“议事”中提出。"
  en: "Published until {at}. Until then you can object at the service centre, to the committee, or on your phone at Decide."
upheld: { zh: "成立", en: "Upheld" }
not_upheld: { zh: "不成立", en: "Not upheld" }

committee_elections: { zh: "居委会选举", en: "Committee elections" }
election_of: { zh: "{community}居民委员会选举", en: "{community}: election of the residents’ committee" }
by_election_of: { zh: "{community}居民委员会补选", en: "{community}: by-election to the residents’ committee" }
whole_election: { zh: "本次选举的全过程", en: "The whole election" }
election_preparing: { zh: "筹备中", en: "Being prepared" }
election_voting: { zh: "选举中", en: "Under way" }
election_decided: { zh: "结果已确认", en: "Certified" }
election_in_office: { zh: "已就职", en: "In office" }
election_called_off: { zh: "已终止", en: "Called off" }
in_office_since: { zh: "就职日期", en: "In office since" }
election_warning_size: { zh: "居委会应由五至九人组成，目前的人数不符合这一要求。", en: "A committee must have five to nine members; as things stand, it would not." }
election_warning_no_woman: { zh: "居委会成员中应当有妇女，目前还没有。", en: "A committee must include a woman; as things stand, it would not." }
election_warning_few_presiding: { zh: "居民选举委员会已不足三人，需要补足。", en: "Fewer than three members are left on the election committee." }
election_next_run_off: { zh: "空缺的名额将另行选举，日期由居民选举委员会公告。", en: "Seats are still vacant. The election committee will announce a run-off." }
election_next_repetition: { zh: "须重新选举，日期由居民选举委员会公告。", en: "The election must be held again. The election committee will announce the day." }
next_round_of_election: { zh: "居民选举委员会已发起下一轮投票。", en: "The election committee has begun the next round." }
winners: { zh: "当选人", en: "Elected" }
vacated_seats: { zh: "当选后未就职，名额空缺", en: "Elected, but the seat stays empty" }
vacated_withdrew: { zh: "已退出", en: "Has withdrawn" }
vacated_died: { zh: "已去世", en: "Has died" }
vacated_left: { zh: "已不在本社区", en: "No longer in the community" }
vacated_relative: { zh: "近亲属回避", en: "Gives way to a close relative" }
winners_not_final: { zh: "公示期满、结果确认以后才是最终结果。", en: "A result is final once it has been on display and is certified." }
rounds: { zh: "各轮投票", en: "Rounds" }
run_off: { zh: "另行选举", en: "Run-off" }
no_round_yet: { zh: "选举日还没有公布。", en: "The day of the election has not been announced." }
election_committee: { zh: "居民选举委员会", en: "Election committee" }
election_chair: { zh: "主任", en: "Chair" }
chosen_by_assembly: { zh: "由会议推选产生，{day}登记", en: "Chosen by an assembly, and recorded on {day}" }
recorded_by_district: { zh: "由区指导中心于{day}登记", en: "Recorded by the district centre on {day}" }
left_committee: { zh: "{day}退出：{reason}", en: "Left on {day}: {reason}" }
election_complaints: { zh: "对选举过程的投诉和对结果的异议，由区指导中心答复。", en: "The district centre answers complaints about the election and objections to its result." }
object_to_presiding:
  zh: "公示到{at}。对名单有异议的，请在此之前向居民选举委员会提出，也可以用手机登录，在“议事”中提出。"
  en: "Published until {at}. Until then you can object to the election committee, or on your phone at Decide."
object_to_district:
  zh: "公示到{at}。有异议的，请在此之前用手机登录，在“议事”中提出，由区指导中心答复。"
  en: "Published until {at}. Until then you can object on your phone at Decide; the district centre answers."
objection_about_roll: { zh: "对选民名单的异议", en: "Objection to the roll" }
objection_about_result: { zh: "对结果的异议", en: "Objection to the result" }
objection_about_conduct: { zh: "对选举过程的投诉", en: "Complaint about the election" }
post_director: { zh: "主任", en: "Director" }
post_deputy: { zh: "副主任", en: "Deputy director" }
post_member: { zh: "委员", en: "Member" }
post_seats: { zh: "{post}（应选{seats}人）", en: "{post}: {seats} to be elected" }
for_post: { zh: "{name}（{post}）", en: "{name} ({post})" }
write_in: { zh: "{name}（另选他人）", en: "{name} (write-in)" }
a_write_in: { zh: "另选他人", en: "a write-in" }
won_higher_post: { zh: "已当选更高职务", en: "Elected to a higher post" }
votes_won: { zh: "得票", en: "Votes" }
seats_vacant: { zh: "空缺{seats}个名额。", en: "Seats left vacant: {seats}." }
secret_by_box: { zh: "无记名投票，各票箱当众开箱计票。", en: "A secret vote. Each box is opened and counted in public." }
spoiled_or_blank: { zh: "废票和空白票", en: "Invalid or blank" }
recount_boxes_how: { zh: "在您自己的设备上核对各票箱的合计数；纸质选票本身无法这样核对。", en: "Check the sums of the boxes on your own device. This does not check the papers." }
polling_places: { zh: "投票地点和时间", en: "Where and when to vote" }
polls_open: { zh: "现场投票：{since}至{until}。", en: "At the polls: {since} to {until}." }
online_open: { zh: "线上投票：{since}至{until}；已在线上投票的，不再领纸质选票。", en: "Online: {since} to {until}. Whoever has voted online gets no ballot paper." }
online_minimum: { zh: "线上选票不足{number}张的，为了保密，不拆看、全部销毁，并通知本人改投纸质选票。", en: "If fewer than {number} vote online, their ballots are destroyed unopened to keep them secret, and each is told to vote on paper." }
online_destroyed: { zh: "线上选票只有{number}张，已按公告全部销毁，没有拆看。这些人仍在签到名册上，以纸质选票为准。", en: "Only {number} voted online, so their ballots were destroyed unopened, as announced. They stay on the signing lists, and only their paper ballots count." }
paper_only: { zh: "本次不设线上投票。", en: "There is no online voting." }
box: { zh: "票箱", en: "Box" }
box_polling_place: { zh: "投票站", en: "Polling place" }
box_mobile: { zh: "流动票箱", en: "Mobile box" }
box_for_all: { zh: "全体选民", en: "all electors" }
box_for_others: { zh: "不在其他票箱名册上的选民", en: "everybody who is on no other list" }
box_mixed: { zh: "与“{other}”合并计票", en: "counted together with {other}" }
subtotals: { zh: "各票箱的票数", en: "Votes by box" }
subtotals_how: { zh: "可以对照现场签字的计票单。为保守投票秘密，不足10张的与其他票箱合并公布。", en: "Compare these with the signed tally sheets. For secrecy, fewer than ten ballots are published together with another box." }
online_ballots: { zh: "线上投票", en: "Online" }
box_listed: { zh: "名册人数", en: "On the list" }
box_issued: { zh: "发出", en: "Issued" }
box_returned: { zh: "收回", en: "Returned" }
box_invalid: { zh: "废票", en: "Invalid" }
box_blank: { zh: "空白票", en: "Blank" }
box_recounts: { zh: "重新计票的票箱", en: "Boxes that were counted again" }

roll_notice: { zh: "名册公示，可以提出异议", en: "The roll is published; you can object to it" }
vote_notice: { zh: "投票公告", en: "A vote is announced" }
result_notice: { zh: "结果公示，可以提出异议", en: "The result is published; you can object to it" }
hearing_notice: { zh: "听证公告，可以报名", en: "A hearing is announced; you can register" }
until: { zh: "至{at}", en: "Until {at}" }
days_left: { zh: "还有{days}天", en: "{days} days left" }
last_day: { zh: "最后一天", en: "Last day" }

feed: { zh: "订阅更新", en: "Feed of what is new" }
data_about: { zh: "这里的内容都可以用程序读取，不用登录。没有个人信息。", en: "Programs can read all of this without signing in. There are no personal data." }
data_what: { zh: "内容", en: "What" }
data_where: { zh: "地址", en: "Address" }
data_form: { zh: "格式", en: "Form" }
data_figures: { zh: "全部指标，按区、社区、部门和类别", en: "Every figure, of the district, by community, department and category" }
data_rows: { zh: "逐案明细：每件案件计入了哪些指标", en: "A row for each case: what it adds to the figures" }
data_rows_how: { zh: "把某项指标的分子（numerator）和分母（denominator）两列分别求和，再相除，就是网站上的比率；先按社区或类别筛选，就是各社区、各类别的比率。纠纷、申请、信访、保密件和未分类的案件不标社区，所以按社区筛选的结果可能与网站不同。并案住户的评价不逐条公开，所以从明细只能算出回访满意率。", en: "Add up a figure’s numerator and denominator columns and divide them to get the rate on this site. Filter by community or category first to get theirs. Private and unclassified matters name no community, so a community’s rows may not add up to its rate. Joined households’ ratings are not listed, so the rows give the satisfaction at return visits only." }
data_rows_departments: { zh: "部门的按期办结率用lead_on_time两列；案件转走前已在某部门超期的（见missed_by），该部门的分母再加一。", en: "A department’s on-time rate uses the lead_on_time columns, and adds one to the denominator for each case of another department that names it in missed_by." }
data_places: { zh: "社区和网格", en: "Communities and grids" }
data_outlines: { zh: "社区和网格的边界", en: "Outlines of communities and grids" }
data_categories: { zh: "案件类别", en: "Categories of cases" }
data_topics: { zh: "议题", en: "Topics" }
data_hearings: { zh: "听证会", en: "Hearings" }
data_assemblies: { zh: "居民会议", en: "Assemblies" }
data_votes: { zh: "投票和结果", en: "Votes and their results" }
data_work: { zh: "决定交办的事和进度", en: "Work that decisions have led to, and how it stands" }
data_log: { zh: "全部已归档案件的封存码", en: "The seals of all archived cases" }
data_api: { zh: "全部接口的说明", en: "The description of the whole API" }
data_api_viewer: { zh: "浏览全部接口", en: "The whole API, to browse" }
data_api_departments: { zh: "浏览部门软件用的接口", en: "The API for departments’ software, to browse" }
data_feed: { zh: "新的议题、听证、投票和结果", en: "New topics, hearings, votes and results" }

not_found: { zh: "没有这个页面", en: "There is no such page" }
not_found_how: { zh: "它可能还没有公开。", en: "It may not be public yet." }
away: { zh: "现在打不开", en: "Not available now" }
away_how: { zh: "请过一会儿再试。", en: "Please try again in a while." }

organisation: { zh: "组织", en: "Organisation" }
chart_how: { zh: "区直管社区：每个社区一个党委、一个居委会、一个服务中心。", en: "The district governs its communities directly. Each has a Party committee, a residents' committee and a service centre." }
party_committee: { zh: "党委", en: "Party committee" }
residents_committee: { zh: "居委会", en: "Residents' committee" }
officer_director: { zh: "主任", en: "Director" }
officer_deputy: { zh: "副主任", en: "Deputy director" }
officer_member: { zh: "委员", en: "Member" }
term_of_office: { zh: "任期：{first}至{last}", en: "In office from {first} to {last}" }
rest_of_term: { zh: "任期：{first}至本届任期届满", en: "In office from {first} until the sitting committee's term ends" }
supervisory_committee: { zh: "居务监督委员会", en: "Supervisory committee" }
supervisors_chosen: { zh: "{day}推选", en: "chosen on {day}" }
appraisal: { zh: "民主评议", en: "Appraisal of the committee" }
appraisal_votes: { zh: "称职{competent}票，基本称职{basically}票，不称职{incompetent}票", en: "Competent {competent}, basically competent {basically}, not competent {incompetent}" }
appraisal_failed: { zh: "评议为不称职", en: "Found not competent" }
appraisal_withdrawn: { zh: "评议结果已撤回。", en: "The appraisal was withdrawn." }
appraisal_by_supervisors: { zh: "居务监督委员会于{at}登记", en: "Recorded by the supervisory committee, {at}" }
appraisal_by_district: { zh: "区指导中心于{at}登记", en: "Recorded by the district, {at}" }
appraisal_by_staff: { zh: "居委会或服务中心于{at}登记，不是居务监督委员会的登记", en: "Recorded by the committee or its staff, {at}, and not by the supervisory committee" }
appraisal_earlier: { zh: "更正前的结果（更正原因：{reason}）", en: "Before a correction (reason: {reason})" }
service_centre: { zh: "服务中心", en: "Service centre" }
street_office: { zh: "街道办事处", en: "Street office" }
grids: { zh: "{count}个网格", en: "{count} grids" }
people: { zh: "{count}人", en: "{count} staff" }
grids_with_branch: { zh: "{all}个网格中{part}个有党支部", en: "{part} of {all} grids have a Party branch" }
buildings_with_group: { zh: "{all}栋楼中{part}栋有党小组", en: "{part} of {all} buildings have a Party group" }
goes_on: { zh: "最早于{day}撤销；新居委会选出之前照常履职。", en: "Ends on {day} at the earliest, and goes on until the new committees are elected." }
closing: { zh: "{unit}已撤销，正在交接。", en: "{unit} has ended and is handing over." }
no_representatives: { zh: "居民代表尚未选出，不能召开居民代表会议。", en: "Its representatives are not elected yet, so they cannot meet." }
reorganisations: { zh: "区划调整", en: "Reorganisations" }
effective: { zh: "{day}生效", en: "From {day}" }
comments: { zh: "{day}之前不会批准。有意见请告诉居委会，或在手机上提出议题。", en: "It will not be approved before {day}. Tell your residents' committee what you think, or raise a topic on your phone." }
old_go_on: { zh: "新社区选出居委会之前，原居委会照常履职，调整不会生效。", en: "The old committees go on, and nothing changes, until the new ones are elected." }
handover_open: { zh: "还有{count}项正在交接", en: "Still to be handed over: {count}" }
handover_overdue: { zh: "{count}项超过30天未交接", en: "Not handed over after 30 days: {count}" }
before: { zh: "调整前", en: "Before" }
after: { zh: "调整后", en: "After" }
grid: { zh: "网格", en: "Grids" }
staff: { zh: "人员", en: "Staff" }
rooms: { zh: "用房 m²", en: "Rooms m²" }
activity: { zh: "其中活动", en: "For activities" }
to_district: { zh: "到区直部门", en: "To departments" }
total: { zh: "合计", en: "Total" }
figures_before: { zh: "按调整前的社区看数据", en: "Figures by the old communities" }
figures_after: { zh: "按调整后的社区看数据", en: "Figures by the new communities" }
cut_on: { zh: "各网格按{day}所属的社区计算。", en: "Each grid counts for the community that it belonged to on {day}." }
ended_unit: { zh: "{unit}（已撤销）", en: "{unit} (ended)" }
elections: { zh: "选举", en: "Elections" }
elected_committee: { zh: "居民委员会", en: "Residents' committee" }
elected_representatives: { zh: "居民代表", en: "Representatives" }
not_elected: { zh: "尚未选出", en: "Not elected yet" }
where_to: { zh: "网格、楼栋和用房的去向", en: "Where grids, buildings and rooms go" }
is_new: { zh: "新设", en: "new" }
ends: { zh: "撤销", en: "ends" }

money: { zh: "经费", en: "Money" }
money_how: { zh: "单位：元。每一笔收支都长期公开；付给个人的只公开金额。", en: "In yuan. Every entry stays on display; of a payment to a person, only the amount." }
all_received: { zh: "各社区累计收到", en: "Received by all communities" }
all_paid: { zh: "累计支出", en: "Paid" }
budget: { zh: "{year}年工作经费", en: "Work budget of {year}" }
for_party: { zh: "其中基层党建", en: "Of it for Party-building" }
money_on_time: { zh: "事项经费按期到账", en: "Money of tasks that came in time" }
accounts_of: { zh: "{community}{year}年账目（元）", en: "{community}: the accounts of {year}, in yuan" }
fund: { zh: "经费类别", en: "Fund" }
fund_work: { zh: "日常工作", en: "Daily work" }
fund_party: { zh: "基层党建", en: "Party-building" }
fund_task: { zh: "委托事项", en: "Tasks of departments" }
opening_balance: { zh: "年初", en: "Opening" }
received: { zh: "收入", en: "Received" }
paid: { zh: "支出", en: "Paid" }
transferred: { zh: "区划调整划转", en: "Transferred" }
closing_balance: { zh: "结余", en: "Balance" }
promised: { zh: "{day}前应到{amount}元，已到{arrived}元", en: "{amount} promised by {day}, {arrived} arrived" }
money_late: { zh: "经费超期", en: "The money is overdue" }
paused: { zh: "经费超期，已暂停", en: "Paused: the money is overdue" }
entries: { zh: "明细", en: "Entries" }
entry_budget: { zh: "工作经费", en: "Work budget" }
entry_arrival: { zh: "事项经费到账", en: "Money for a task" }
entry_spending: { zh: "支出", en: "Payment" }
entry_return: { zh: "退回结余", en: "Given back" }
entry_reorganisation: { zh: "区划调整划转", en: "By a reorganisation" }
reversal: { zh: "冲正", en: "Reversal" }
to_person: { zh: "付给个人", en: "Paid to a person" }
affairs: { zh: "居务公开", en: "Community reports" }
affairs_year: { zh: "{year}年度居务报告", en: "Report for {year}" }
affairs_quarter: { zh: "{year}年第{quarter}季度居务报告", en: "Report for quarter {quarter} of {year}" }
affairs_period: { zh: "统计时段：{first}至{last}", en: "Covers {first} to {last}" }
affairs_display: { zh: "公示期：{first}至{last}", en: "On display from {first} to {last}" }
affairs_ask: { zh: "如有疑问或意见，请向居民委员会提出。", en: "Bring questions and objections to the residents’ committee." }
affairs_phone: { zh: "社区电话：", en: "The community’s phone: " }
affairs_notes:
  zh: "常规案件不含矛盾纠纷、信访和当场解决的，保密的上报不计入社区。网格员上报办结率不含居民和热线的上报，按期办结率只算已结案或已超期的，满意率按回访和并案住户的评价计算；比率只舍不入。关爱和服务的数字很小时不写确数，以免看出是哪一户。"
  en: "Ordinary cases leave out disputes, petitions and matters settled on the spot, and confidential reports count for no community. The rates count grid workers’ cases, closed or overdue cases, and ratings with those of joined households, in that order, and are rounded down. Small counts of care are not exact, so that no household can be recognised."
affairs_replaces: { zh: "这是更正版，取代{community}于{at}公示的版本。", en: "This replaces the report that {community} posted on {at}." }
affairs_earlier: { zh: "更正前的版本，{at}公示", en: "An earlier version, posted on {at}" }
affairs_withdrawn: { zh: "文字说明已撤下：{reason}", en: "The texts were withdrawn: {reason}" }
affairs_ledger: { zh: "逐笔账目", en: "Every entry of the accounts" }
affairs_on_overview: { zh: "总体情况", en: "Overview" }
affairs_on_cases: { zh: "居民反映的事", en: "Reported problems" }
affairs_on_decisions: { zh: "议事和决定", en: "Decisions" }
affairs_on_money: { zh: "经费收支（元）", en: "Money, in yuan" }
affairs_on_disputes: { zh: "纠纷调解", en: "Mediation" }
affairs_on_care: { zh: "关爱和服务", en: "Care and services" }
affairs_on_plans: { zh: "下一步打算", en: "Plans" }
affairs_reported: { zh: "常规案件（件）", en: "Ordinary cases" }
affairs_accepted: { zh: "其中已受理（件）", en: "Of these, accepted" }
affairs_answered: { zh: "其中承办单位已办完（件）", en: "Of these, reported as done" }
affairs_solved: { zh: "回访确认已解决（件）", en: "Confirmed as solved" }
affairs_spot: { zh: "另有当场解决（件）", en: "Others settled on the spot" }
affairs_consultations: { zh: "征求意见（次）", en: "Consultations" }
affairs_hearings: { zh: "听证（场）", en: "Hearings" }
affairs_work_decided: { zh: "议定要办的事（件）", en: "Work decided" }
affairs_work_done: { zh: "其中已办结（件）", en: "Of this, finished" }
affairs_vote: { zh: "表决：{title}", en: "Vote: {title}" }
affairs_assembly: { zh: "会议：{title}", en: "Assembly: {title}" }
affairs_opening: { zh: "期初结余", en: "Opening balance" }
affairs_received: { zh: "收入", en: "Received" }
affairs_paid_work: { zh: "日常工作支出", en: "Paid for daily work" }
affairs_paid_party: { zh: "基层党建支出", en: "Paid for Party-building" }
affairs_paid_task: { zh: "委托事项支出", en: "Paid for departments’ tasks" }
affairs_transferred: { zh: "区划调整划转", en: "Transferred in a reorganisation" }
affairs_closing: { zh: "期末结余", en: "Closing balance" }
affairs_disputes: { zh: "纠纷（件）", en: "Disputes" }
affairs_disputes_settled: { zh: "调解成功（件）", en: "Settled by agreement" }
affairs_agreements_kept: { zh: "协议已履行（件）", en: "Agreements kept" }
affairs_visits: { zh: "上门或电话走访（次）", en: "Visits and calls to households" }
affairs_promises: { zh: "答应居民并已办到（件）", en: "Promises kept" }
affairs_errands: { zh: "民事代办（件）", en: "Errands run" }
affairs_help: { zh: "志愿服务（次）", en: "Volunteers’ tasks done" }
affairs_applications: { zh: "办事申请（件）", en: "Applications" }
affairs_few: { zh: "少于{count}（保护隐私）", en: "fewer than {count} (for privacy)" }
agreement_expired: { zh: "已到期", en: "Expired" }
agreements: { zh: "共驻共建协议", en: "Agreements with local units" }
pledges_kept: { zh: "到期的{all}个事项办到了{part}个。", en: "{part} of {all} promises that were due have been kept." }
pledge_late: { zh: "已超期", en: "Overdue" }
