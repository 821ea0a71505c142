"""The Chinese for the English sentences of refusals. Pure.

`{}` stands for a number, a code or a list of them, and `{field}` for the name of the refused field.
"""

import re

SENTENCES = {
    "3 to 64 of a-z, 0-9, dot, dash and underscore": (
        "账号应为3到64位，只能用小写字母、数字、点、短横线和下划线"
    ),
    "32 random bytes, as 64 hex digits": "随机数应为64位十六进制数",
    "64 hex digits": "应为64位十六进制数",
    "a backlog case needs a responsible leader; name the post": "历史积案须有包案领导，请填写其职务",
    "a browser's session is used from its own pages alone": "请直接打开本系统的页面再操作",
    "a candidate cannot hold a mandate": "候选人不能受托投票",
    "a candidate has to be on the roll": "候选人须在选民名册上",
    "a candidate or a close relative of one cannot be a member": "候选人及其近亲属不能担任选举委员会成员",
    "a candidate's code has lower-case letters, digits and hyphens": "候选人代码只用小写字母、数字和连字符",
    "a member of the residents' committee cannot supervise it; choose somebody else": (
        "居委会成员不能担任居务监督委员会成员，请另选他人"
    ),
    "a danger cannot wait to be passed down; handle it yourselves": "险情不能转派，请本单位直接处置",
    "choose one of your street's communities": "请选择本街道（乡镇）的村或社区",
    "only a street office can pass an order down": "只有街道（乡镇）可以转派工单",
    "only your unit's approvers may do this": "只有本单位的审核人可以这样做",
    "this answer has been replaced or reviewed; read the order again": (
        "这份答复已重新提交或已审核，请重新打开工单"
    ),
    "this community already has its own part of the order; wait for its result": (
        "该村（社区）已是这张工单的协办单位，请等它的办理结果"
    ),
    "this matter is private or concerns local staff; handle it yourselves": (
        "此事涉及隐私或基层工作人员，不能转派，请本单位直接办理"
    ),
    "your answer needs no approval; complete the order": "您的答复无须审核，请直接办结",
    "add a photo of at least one paper": "请至少添加一份材料的照片",
    "apply for yourself or your household; others apply at the service centre": (
        "只能为本人或同户的家人申请，其他人请到社区服务中心办理"
    ),
    "nobody else could check this answer; choose another unit, or have an account opened": (
        "代录之后没有别人可以核查，请改交其他单位，或请管理员开通账号"
    ),
    "the applicant has died; discontinue the application, or pass it on as it is": (
        "申请人已去世，请终止办理，或按现有材料转交承办单位"
    ),
    "this service has just been approved for this person; open the decision in your records": (
        "这项申请已经批准，不必再申请。请在“记录”中查看决定"
    ),
    "this application is already under way; open it in your records": ("这项申请已在办理，请在“记录”中打开"),
    "to apply, sign in as a registered resident, or go to the service centre": (
        "请先以登记居民的身份登录再申请，或到社区服务中心办理"
    ),
    "another department has decided these applications; only the counts can be given": (
        "这些申请是其他部门审批的，只能提供人数"
    ),
    "choose the service whose approvals the list is about": "请先选择要看哪个事项的批准情况",
    "only the service centre's clerks can list who is approved for a service": (
        "只有服务中心工作人员能按批准情况查名单"
    ),
    "appraise every member of the committee who is in office": ("请对每一位在任的居委会成员进行评议"),
    "choose an assembly that has ended and has passed the choice": ("请选择已闭会并表决通过了人选的会议"),
    "each member needs at least one vote, and no more than there are people present": (
        "每位成员至少应有一票，且总票数不能多于到会人数"
    ),
    "name adults of this community, each once": ("请选择本社区的成年居民，不要重复"),
    "on the last day before the polls, only add mobile boxes, rename, or move single electors": (
        "现场投票前一天之内，只能增设流动票箱、改名称或调整个别选民"
    ),
    "no list of supervisors waits to be confirmed; reload the page": "没有待确认的监督委员会名单，请刷新页面",
    "another list of supervisors waits; ask the district to confirm or drop it first": (
        "已有一份监督委员会名单等待确认，请区指导中心先确认或撤销"
    ),
    "a second person confirms this; ask a colleague": "须由登记人以外的人确认，请找同事办理",
    "only a later assembly replaces the supervisory committee; ask the district to correct a mistake": (
        "更换居务监督委员会须另行召开会议；登记有误的，请区指导中心更正"
    ),
    "only the election committee and the new members record the handover, each with their own sign-in": (
        "工作移交须由选举委员会或新一届成员本人登录后登记"
    ),
    "the case is handled in this way already; choose the other": "现在就是这种办理方式，请选另一种",
    "the supervisory committee records the appraisal; its members sign in with their own phones": (
        "民主评议由居务监督委员会登记，请其成员用本人手机号登录"
    ),
    "supervisors or the district have recorded this appraisal; ask them to correct it": (
        "评议结果已由居务监督委员会或区指导中心登记，请他们更正"
    ),
    "the assembly met more than 30 days ago; ask the district to record or correct its appraisal": (
        "会议已过30天，请区指导中心登记或更正评议结果"
    ),
    "this assembly was cancelled before it had a result; choose another": (
        "这次会议没有结果即已取消，请另选会议"
    ),
    "name each member of the committee once": "每位居委会成员只能登记一次",
    "supervisors end with the committee's term; choose an assembly that met after the election": (
        "居务监督委员会与居委会任期相同，请选择换届选举之后召开的会议"
    ),
    "choose the member to be recalled from those in office": "请从在任成员中选择被提出罢免的人",
    "a recall is put to those who elected the member; choose the form of that election": (
        "罢免须按该成员当选时的选举方式投票，请选择那次选举的方式"
    ),
    "the end of this post is recorded already; it waits for a second person": (
        "这位成员的离任已经登记，正等待另一人确认"
    ),
    "nothing waits to be confirmed for this post; reload the page": (
        "这位成员没有待确认的离任登记，请刷新页面"
    ),
    "a second person confirms this; ask a supervisor or somebody else at the district": (
        "须由登记人以外的人确认，请找监督委员会成员或区里的其他人员"
    ),
    "you cannot reject this; ask the supervisors or the district to correct it": (
        "您不能撤销这项登记，请居务监督委员会或区指导中心更正"
    ),
    "this account holds an elected post; ask a dispatcher to record the departure first": (
        "这是在任居委会成员的账号，请先由调度员登记离任"
    ),
    "a committee cannot call off a recall; ask the district centre to void it": (
        "居委会不能自行撤销罢免，请区指导中心宣告无效"
    ),
    "the district leads this recall now; ask the district centre": (
        "这次罢免已由区指导中心主持，请联系区指导中心"
    ),
    "a recall ends within 60 days of its start; choose an earlier time": (
        "罢免的投票须在发起后60天内结束，请选择更早的时间"
    ),
    "a joint conference decides this dispute; record it on that meeting's page": (
        "这项异议由联席会议决议，请在该次会议的页面上登记"
    ),
    "the meeting's day has not come; if it was held earlier, correct the notice first": (
        "还没到开会的日期；会议提前召开的，请先更正通知"
    ),
    "this meeting was held already; choose today or an earlier day": (
        "这次会议已经召开，请选择今天或更早的日期"
    ),
    "you cannot run your own recall; ask another member of the committee": (
        "不能经办对本人的罢免，请由居委会其他成员办理"
    ),
    "a recall is put to the whole community": "罢免须在全社区范围内投票",
    "the title of a recall names the member; to recall somebody else, have the district void it": (
        "罢免的标题写明了被罢免人，不能更改；对象有误的，请区指导中心宣告无效后重新发起"
    ),
    "this account is in use; the district's operator resets a lost password": (
        "该账号已启用；忘记密码的，请区里的运维人员重置"
    ),
    "this post has ended, so its account needs no invitation": ("该成员已离任，不再发放邀请"),
    "collect the invitation with your own confirmed phone, or ask the election committee for a letter": (
        "请当选人用本人已确认的手机号登录后领取，或向选举委员会索取通知书"
    ),
    "a check is answered with counts; ask for a list if you need names": (
        "排查只反馈汇总数；需要姓名的，请另行委托名单"
    ),
    "a clerk has entered this box; a member of the election committee enters it next": (
        "工作人员已录入一次，另一次须由选举委员会成员录入"
    ),
    "a community or a grid has this code already": "已有社区或网格用了这个编码，请核对行政区划代码",
    "a community worker needs six months here by election day; check the first day of work": (
        "社区工作者到选举日须在本社区工作满六个月，请核对开始工作的日期"
    ),
    "a complaint about staff is merged only with another about the same people": (
        "对工作人员的投诉只能与投诉对象相同的投诉并案"
    ),
    "a department can only list its own orders": "只能查看本部门的工单",
    "a dispatcher or an inspector who has not proposed it must decide": "须由申请人以外的调度员或督查员复核",
    "a district's code has six digits, such as 110101": "行政区划代码是6位数字，如110101",
    "a hash is 64 hexadecimal digits": "文件的校验值应为64位十六进制数",
    "a JSON object of the documented form is expected": "应为接口文档所述格式的 JSON 对象",
    "a review is merged only with another review of the same departments' answers": (
        "复查、复核只能与针对同一单位答复的复查、复核并案，请单独办理"
    ),
    "choose an owner on the roll, and somebody else as the proxy": "委托人须是名册上的业主，受托人须是其他人",
    "a mandate is written: add its scan": "委托须有书面材料，请附上扫描件",
    "a new committee needs a director; only a by-election leaves one out": (
        "换届须选出主任；只有补选可以不选主任"
    ),
    "a round is running; void it first": "还有一轮选举正在进行，请先宣告其无效",
    "a vote with ballot boxes cannot be extended": "设票箱的投票不能延长，请不要填延长时间",
    "an election gives no work to departments": "选举结果不能附带交办事项",
    "ask that member or the chair to record this": "请由该成员本人或选举委员会主任登记",
    "ballots are cast on paper now; go to your polling place": "现在只能现场投票，请到您所在的投票站",
    "call the election first": "请先确定选举办法",
    "certify the round before this run-off first": "请先确认上一轮的选举结果",
    "choose no more names for a post than it has seats": "每个职务所选人数不能超过应选名额",
    "each post needs more candidates than seats": "每个职务的候选人都须多于应选名额",
    "fewer than ten representatives are registered; complete their register": (
        "登记在册的居民代表不足十人，请居委会先补全代表名册"
    ),
    "name the candidates of all posts on the page of the election": "请在选举页面一并提名各职务的候选人",
    "no election is running here; report it as a complaint about staff instead": (
        "这里没有正在进行的选举；如要反映问题，请改用投诉"
    ),
    "no run-off or repetition is due": "目前不需要另行选举或重新选举",
    "online voting has to end after it begins": "线上投票的截止时间须晚于开始时间",
    "online voting has to end at least two days before the polls open": (
        "线上投票须比现场投票开始至少早两天结束"
    ),
    "this elector's online ballot was not destroyed; ask the committee for the mobile box": (
        "这位选民没有被销毁的线上选票；需要流动票箱的，请找组织投票的委员会调整票箱"
    ),
    "voting has begun; only somebody whose online ballot was destroyed can still give a mandate": (
        "投票已经开始，只有线上选票被销毁的人还能办理委托"
    ),
    "the polls are open, and the signing lists are fixed": "现场投票已经开始，签到名册不能再改",
    "online voting has to end at least an hour before the polls open, to print the lists": (
        "线上投票须比现场投票开始至少早一小时结束，以便打印签到名册"
    ),
    "representatives decide in an assembly, and vote only to elect or recall a committee": (
        "居民代表在代表会议上议事，只有选举或罢免居委会成员时才投票"
    ),
    "seats are still empty; hold the run-off, or confirm that they stay so": (
        "还有名额空缺；请另行选举，或确认暂时空缺"
    ),
    "set up the ballot boxes before you announce their hours": "请先设置票箱，再公告现场投票时间",
    "a member of the election committee, or a close relative of one, is among the candidates; "
    "that member has to leave the committee first": (
        "候选人中有选举委员会成员或其近亲属，请该成员先退出选举委员会"
    ),
    "a winner has died, has left or shares a household with another member; "
    "the district decides who takes office": (
        "有当选人已去世、已迁出，或与其他成员同户；请区指导中心核实后登记就职"
    ),
    "a winner has died, has left or shares a household with another member; say who takes no office": (
        "有当选人已去世、已迁出，或与其他成员同户；请核实后写明谁不就职"
    ),
    "a winner who has died cannot take office; leave them out, or have the register corrected": (
        "已去世的当选人不能就职；请将其列为不就职，登记有误的请先更正居民档案"
    ),
    "only a winner who has died, has left, or gives way to a relative who serves can be left out": (
        "只有已去世、已迁出，或因近亲属任职而回避的当选人，才能列为不就职"
    ),
    "no winner is left to take office; call the election off": "已没有可以就职的当选人，请终止这次选举",
    "this person has left the community, and gives and holds no mandate; they can vote in person": (
        "此人已迁出本社区，不能委托或受托投票；可以由本人投票"
    ),
    "a name, a phone or an identity number": "请输入姓名、手机号或证件号",
    "a new one needs this": "新增时必须填写这一项",
    "a plan lasts a year at most; choose an earlier day": "计划最长一年，请改选日期",
    "a plan waits for a season or a budget; suspend this for up to 30 days": (
        "等季节或预算的才能列入计划，其他原因可挂起，最长30天"
    ),
    "a promise has a day": "答应的事和办好的日期要一起填写",
    "a random UUID, version 4": "选票编号应为随机生成的第4版 UUID",
    "a reorganisation has ended it; only another one can undo that": (
        "它已因区划调整撤销，只能通过新的区划调整恢复"
    ),
    "a report of wrongdoing is always confidential": "对工作人员的投诉一律保密，不能取消",
    "a rescue needs a rescue category; to call it off, dismiss the danger": (
        "救援案件只能改为其他救援类别；不再需要救援的，请点“不是危险”"
    ),
    "a residence cannot begin in the future": "入住日期不能晚于今天",
    "a resolution needs an account that is responsible for it": "请用本人账号登录后记录决议",
    "a return needs one, of at most {} characters": "退回须写明职责依据，最多{}个字",
    "a review has been requested already; add your words to that case": (
        "已经请求过复查，有话请到复查案件里补充"
    ),
    "a run-off has the place and the electors of its election": "另行选举的地点和选民须与原选举相同",
    "a run-off takes over its candidates; name nobody": "另行选举沿用上次的候选人，不用再填写",
    "a task covers the community; name buildings in its text": (
        "委托事项以整个社区为范围，具体楼栋请写在要求里"
    ),
    "a third member of staff has to resolve it": "须由第三名工作人员核定",
    "a time needs a time zone": "时间须带时区",
    "a visit is one to a household": "请选择走访的住户",
    "a window code cannot change an earlier report; make a new report, or sign in by phone": (
        "用窗口登录码不能改动以前的上报；有新情况或危险请重新上报，也可以用手机验证码登录后办理"
    ),
    "a window code only lets you report and follow reports; sign in by phone, or ask at the window": (
        "用窗口登录码登录，只能上报和查看办理进展；其他事项请用手机验证码登录，或到社区服务中心办理"
    ),
    "a word or a number": "请输入楼栋名称或门牌号",
    "accept the petition first, so that the petitioner gets the notice": "请先点“受理”告知信访人，再作答复",
    "a decided application is not reopened; appeal as the decision explains, or apply again": (
        "已作出决定的申请不再重新办理。不服的，请按告知的途径提出；也可以重新申请"
    ),
    "an answered petition is not reopened; ask for a review, as the answer explains": (
        "已答复的信访事项不再重新办理。不服的，请按答复中的告知请求复查或复核"
    ),
    "add a photo of the signed tally sheet": "请附上已签字的计票单照片",
    "addresses end with the format, xml or json": "地址须以格式结尾：xml 或 json",
    "all lines add up to {} votes, fewer than the {} valid papers; papers without a mark are blank": (
        "各项合计{}票，少于{}张有效票；未作任何标记的选票应计为空白票"
    ),
    "already made, or too many": "这条异议已提交过，或异议数量已达上限",
    "already recorded, or too many": "这条意见已记录过，或意见数量已达上限",
    "an election committee needs at least three different people": "选举委员会至少须有三人，且不能重复",
    "an election has one to nine seats": "选举名额为一至九名",
    "an emblem is a PNG file of at most 512 by 512 pixels and 512 KB": (
        "标志须是 PNG 图片，最大512×512像素、512 KB"
    ),
    "an Idempotency-Key has 1 to 255 visible ASCII characters": (
        "Idempotency-Key 应为1到255个可见的 ASCII 字符"
    ),
    "an import is undone without a file or a dry run": "撤销导入时不能附带文件，也不能试导入",
    "an open ballot needs its household, a secret one only its number": (
        "记名选票请选择住户，无记名选票只填编号"
    ),
    "an upload needs a Content-Length": "上传须带 Content-Length",
    "another number is on record; check your typing, then ask the community why": (
        "与登记的号码不一致；请检查输入，确实不符的请向社区查明原因"
    ),
    "another request continues this upload": "这个文件正在别处上传",
    "ask an inspector or dispatcher who has no part in this change or this community": (
        "请由未经手此次变更、也不在该社区任职的督查员或调度员核实"
    ),
    "ask for at least one day": "至少申请1天",
    "ask somebody at the district centre who does not work in this community": (
        "请由区指导中心不在本社区任职的人员办理"
    ),
    "ask the service centre to send counts and files": "汇总数和附件请交由社区服务中心报送",
    "at least one": "请至少选一项",
    "at least one role, each once": "请至少选一个角色，不能重复",
    "at least one; close the account of somebody who has left": "请至少保留一项任职；已离职的请停用账号",
    "at least {} characters": "至少{}个字",
    "at most {} at a time": "一次最多{}个",
    "at most {} characters": "{field}最多{}个字",
    "at most {} days ahead": "请选择今后{}天以内的日期",
    "at most {} files": "最多{}个文件",
    "at most {} files, each only once": "最多{}个文件，不能重复",
    "at most {} MB": "最大{} MB",
    "at most {} million pixels": "照片最多{}00万像素",
    "ballot boxes are counted after voting has closed, until the result is announced": (
        "投票结束后才能计票；结果宣布后如需更改，请重新计票"
    ),
    "ballot boxes are set up before the notice, and changed until the polls open": (
        "票箱须在名册锁定后、发布公告前设置，现场投票开始后不能再改"
    ),
    "begin again": "请重新绑定",
    "choose 1 to {}, each only once": "请选1到{}人，不能重复",
    "choose a colleague": "请选择一位同事",
    "choose a category of disputes": "请选择矛盾纠纷的类别",
    "choose a member of the community's staff as the mediator": ("请选择本社区的工作人员担任调解员"),
    "choose a colleague who can read this case": "请从能查看此案的同事中选择",
    "choose a day between the end of the consultation and today": "请选择从征求意见结束到今天之间的日期",
    "choose a day between the task's proposal and today": "请选择从事项申请当天到今天之间的日期",
    "choose a day up to today, and at most 24 hours": "日期不能晚于今天，时长应在24小时以内",
    "choose a day within the next {} days": "请选择从今天起{}天以内的日期",
    "choose a dispute that was reported before the petition": "请选择在这件信访之前登记的纠纷",
    "choose a grid or a building that you look after today": "请在“范围”里重新选择您现在负责的网格或楼栋",
    "choose a time after the notice is given": "请把时间定在发出通知以后",
    "choose a day between today and a year from now": "请选择今天起一年以内的日期",
    "choose a time after the result was checked": "回访时间不能早于核查时间",
    "choose an end within the next thirty days": "请把截止时间定在今后三十天以内",
    "choose an hour from {} to {}": "请选择{}点到{}点之间的时间",
    "choose at least one day of the week": "每周请至少选一天",
    "choose doorways, buildings or grids of your own community": "请选择本社区的单元、楼栋或网格",
    "choose either grids or buildings of this community": "请选择本社区的网格或楼栋，两者不能混选",
    "choose one of the options": "请从选项中选一个",
    "choose one of the two values that the standard has for status": "status 只能填写标准规定的两个值之一",
    "choose some of the problem's cases, but not all": "请选择要分出的案件，不能全选",
    "choose somebody who is registered in this household": "请选择登记在这一户的人",
    "choose somebody who works in another grid of your community on these days": (
        "请选择这段时间在本社区其他网格任职的网格员"
    ),
    "choose places in your own community; the district's centre announces to others": (
        "请选择本社区的楼栋或网格；其他社区的通知请找区指导中心发"
    ),
    "choose somebody who works in your department today": "请选择本单位在岗的同事",
    "choose staff whom the plan places in this community": "请选择按方案安排到本社区的工作人员",
    "choose the assembly that chose the election committee": "请选择推选出选举委员会的那次会议",
    "choose the day on which it happened, today at the latest": "请填写实际发生的日期，不能晚于今天",
    "choose today or a later day": "请选今天或以后的日期",
    "choose today or an earlier day of this year or last": "请选今天，或今年、去年已过去的某一天",
    "choose tomorrow or a later day": "{field}最早是明天",
    "choose two boxes that nobody has entered yet": "请选择两个都还没有录入的票箱",
    "choose two neighbours other than the person": "请选择两位邻居，不能是本人",
    "close this place and add another instead": "请停用这个地点，再新增一个",
    "codes cannot be sent here; please go to the community service centre": (
        "暂时不能发送验证码，请到社区服务中心领取窗口登录码"
    ),
    "comments end by the effective day": "征求意见须在生效日期前结束",
    "compare the 18 characters of the credit code with the licence": "请对照证照核对18位统一社会信用代码",
    "contains a null character": "{field}含有无法保存的字符，请删掉后重新输入",
    "copy the whole ICP filing number, beginning with the province": (
        "请填写完整的备案号，如“京ICP备12345678号-1”"
    ),
    "copy the whole police filing number, beginning with the province": (
        "请填写完整的公安备案号，如“京公网安备11010102000001号”"
    ),
    "copy 2 to 200 characters of the case, or choose one of its files": (
        "请照抄案件中的2至200个字，或选择本案的一个文件"
    ),
    "cover lasts a year at most; choose an earlier last day": "代管最长一年，请把最后一天提前",
    "describe one facility, room or provider at a time": "设施、用房和服务机构一次只能登记一项",
    "description and media_url have at most 5,000 characters": "description 和 media_url 合计最多5000字",
    "each channel once": "通知方式不能重复",
    "each file only once": "同一个文件不能重复添加",
    "each once": "{field}不能重复",
    "each promise is due within the term": "每个事项的期限须在协议期内",
    "elections and recalls are secret": "选举和罢免须无记名投票",
    "end_date is after start_date, by at most 90 days": "end_date 须晚于 start_date，相隔最多90天",
    "enter the new total, which is more than the disputed funding": "请填追加后的经费总额，须高于原来的经费",
    "enter the votes of every line on the ballot paper, each once": "选票上的每一项都要填写票数，且只填一次",
    "everybody who is entitled is counted as present already; correct the numbers": (
        "实到人数已经达到应到人数，请更正实到或应到人数"
    ),
    "exports are for staff": "只有工作人员可以导出",
    "files cannot be sent here; name their address in media_url": (
        "这里不能上传文件，请在 media_url 中填写文件地址"
    ),
    "finish or delete some uploads first": "请先完成或删除几个没传完的文件",
    "for representatives, who decide in an assembly": ("这条规则适用于居民代表，请召开居民代表会议表决"),
    "for {}": "这条规则与所选的投票人范围不符",
    "give the day on which they began to work in this community": "请填写其开始在本社区工作的日期",
    "only the election committee rules on the roll; ask a member": (
        "选民资格由居民选举委员会决定，请联系其成员"
    ),
    "send either a place or a person": "请指定一处住址或一位居民",
    "the register differs on this identity number; check it, or ask the service centre": (
        "这个身份证号与已登记的信息不符，请核对，或向社区服务中心查询"
    ),
    "the register no longer has this person here; compile the roll again": (
        "居民登记中此人已不在本社区，请重新生成名册"
    ),
    "the roll is frozen; to change it, the vote must be voided and called again": (
        "名册已锁定；如需更改，须作废本次投票后重新发起"
    ),
    "there is a ruling on this person already; revoke it first": "对此人已有一项决定，请先撤销",
    "this import corrected records; ask the community's service centre to undo it": (
        "这次导入更正过居民资料，请联系社区服务中心撤销"
    ),
    "this import is more than 30 days old; correct the records one by one or by file": (
        "这次导入已超过30天，请逐条更正或用文件更正"
    ),
    "this name and birthday are on record without a number; ask the service centre to enter it": (
        "已有同名同生日的人登记在册，但没有证件号，请先让社区服务中心补录"
    ),
    "this person is not on the election committee now; reload the page": (
        "此人现在不是选举委员会成员，请刷新页面"
    ),
    "this person is under 18 on election day; check the identity number": (
        "此人到选举日未满18周岁，请核对身份证号"
    ),
    "this person lives in the community and needs no addition": "此人住在本社区，无需补登",
    "this person votes in another community's election; its committee must take them off its roll": (
        "此人已在另一个社区的选民名单上，须先由该社区的选举委员会除名"
    ),
    "this ruling has been revoked already; reload the page": "这项决定已经撤销，请刷新页面",
    "this sign-in does not prove who you are; ask the district centre for a password": (
        "这种登录方式不能证明您的身份，请向区指导中心申请设置密码"
    ),
    "more papers are invalid or blank than were returned": "无效票和空白票加起来超过了收回的选票，请核对",
    "one line has {} votes, but only {} papers are valid": "有一项得{}票，但有效票只有{}张，请核对",
    "only a later assembly can choose again; convene one, or ask the district": (
        "须由之后召开的会议重新推选；请召集会议，或请区里办理"
    ),
    "only a secret vote has ballot boxes; use envelopes": "只有无记名投票才设票箱；记名表决请用信封收票",
    "only an elector can be written in; leave other names out": "另选他人须是本社区选民，其他姓名不计票",
    "only the clerks and the committee that leads this vote handle its ballot boxes": (
        "票箱由主持本次投票的委员会和服务中心工作人员经办"
    ),
    "only the committee that leads this vote may do this": "这一步须由主持本次投票的委员会办理",
    "only the election committee may do this": "这一步须由居民选举委员会成员用本人账号办理",
    "only those who may vote in this community can be named": "只能选择在本社区有选举权的居民",
    "signing lists are printed after the notice, until the vote is final": (
        "签到名册在发布公告后、结果确认前才能打印"
    ),
    "somebody is listed twice for one post; add their votes up": (
        "同一职务下有人出现了两次，请把票数合在一起填写"
    ),
    "somebody is named for two boxes; take them off one": "有人同时列在两个票箱的名单上，请去掉一处",
    "somebody on a list is not on the roll; choose them again": "名单中有人不在选民名册上，请重新选择",
    "that assembly has passed nothing yet; record its vote and close it": (
        "那次会议还没有通过任何议题，请先记录表决结果并闭会"
    ),
    "voting has opened; ask the district to record this withdrawal": (
        "投票已经开始，请区指导中心登记这位候选人退出"
    ),
    "the district answers this": "这条异议由区里答复",
    "the election has been called; ask the district to record the new members": (
        "选举办法已经确定，改选后的成员请交区里登记"
    ),
    "the election is called already; correct its round, or void it first": (
        "选举办法已经确定；请更正本轮选举，或先宣告其无效"
    ),
    "the first box takes everybody else, so make it a polling place": (
        "未另行安排的选民都在第一个票箱投票，请把它设为投票站"
    ),
    "the mixed boxes have been entered; recount them first": "合并后的票箱已经录入，请先重新计票",
    "the notice has announced ballot boxes; keep at least one": "公告已写明设票箱，请至少保留一个",
    "the places of two boxes overlap; give each building to one box": (
        "两个票箱的范围有重叠，每栋楼只能归一个票箱"
    ),
    "the polls are open; sign the list yourself before your proxy does": (
        "现场投票已经开始；如要自己投票，请在受托人之前到投票站签到"
    ),
    "the polls have to open between the start and the end of voting": (
        "现场投票的开始时间须在投票开始和结束之间"
    ),
    "the roll is published twenty days before the election; choose a later day": (
        "选民名单须在选举日的二十日前公布，请选择更晚的日期"
    ),
    "the seats are fixed by now; void this round and call the election again": (
        "职数已不能更改；如确需更改，请宣告本轮无效后重新确定选举办法"
    ),
    "the winners of this election join the register when they take office": (
        "本次选举的当选人就职时会自动列入名册"
    ),
    "the winners take office when every round is certified": "各轮选举结果都确认后，当选人才能就职",
    "these lines add up to {} votes, but {} valid papers give at most {}": (
        "这几项合计{}票，但{}张有效票最多只有{}票，请核对"
    ),
    "this ballot paper has no write-in line for that post": "这张选票上没有该职务的另选他人栏",
    "this box has no totals to replace; enter its sheet": "这个票箱还没有票数，请直接录入计票单",
    "this box is settled; if its figures are wrong, recount it": (
        "这个票箱的票数已经确定；如有错误，请重新计票"
    ),
    "this box was mixed into another; enter the sheet there": "这个票箱已并入其他票箱，请在那里录入",
    "this community has an election already; open that one": "本社区已有正在进行的选举，请打开那次选举",
    "this election does not fill that post": "本次选举不选这个职务",
    "this election is over": "本次选举已经结束",
    "this person is elected already; leave the line out, and count a paper with no other as invalid": (
        "此人已经当选，不再计票；只写了此人的选票计为无效票"
    ),
    "this person is not on the election committee": "此人不是选举委员会成员",
    "this vote has no ballot boxes": "本次投票没有设票箱",
    "this vote has no such ballot box": "本次投票没有这个票箱",
    "to change the form of an election, void this round and call the election again": (
        "如需更改选举方式，请宣告本轮无效后重新确定选举办法"
    ),
    "two boxes have the same name; rename one": "有两个票箱同名，请改掉其中一个",
    "write one to ten questions": "请填写1到10个排查项目",
    "the 30 days for a review are over; ask the guidance centre if the answer came late": (
        "已过30日的期限；较晚才收到答复的，请联系区指导中心"
    ),
    "the plan of this case cannot be put off; suspend it for up to 30 days": (
        "本案已列入过计划，日期不能再往后推；可挂起，最长30天"
    ),
    "the district has ruled on this ground; ask an inspector to correct the ruling": (
        "区里已就这个理由作出裁定；如有不同意见，请找督查员更正"
    ),
    "the district has withdrawn this task; nothing more is to be done": "区里已撤销这件事，不用再办",
    "there is nothing to count; start the check, or report without counts": (
        "还没有汇总数；请先发起排查，或不附汇总数直接报告"
    ),
    "this dispute has changed; reload the page to see how it stands": (
        "这条异议的状态已有变化，请刷新页面查看"
    ),
    "this unit can answer for itself; urge it, or recall the order": "该单位可以自己答复，请催办，或收回工单",
    "this task awaits a ruling; wait for it, or have the committee take its dispute back": (
        "这件事正在等待裁定；请等裁定结果，或由居委会撤回异议"
    ),
    "this task does not ask for that; reload the page to see what it needs": (
        "这件事目前不需要这项操作，请刷新页面查看"
    ),
    "tick the questions that failed, or choose another result": "请勾选不符合的项目，或选择其他结果",
    "no names are open to you; ask the service centre to release them": (
        "名单尚未提供、已收回或已过期，请联系社区服务中心"
    ),
    "nobody in your register matches; report the task as done with its counts": (
        "名册里没有符合条件的居民，请直接报告办完并附上汇总数"
    ),
    "this person is on record as dead; apply in a relative's name, or correct the register first": (
        "此人已登记去世。请以家属的名义申请；如果登记有误，请先更正居民信息"
    ),
    "somebody named here is on record as dead; name an heir or another person, or correct the register": (
        "所选人员中有人已登记去世。请改选继承人或其他人；如果登记有误，请先更正居民信息"
    ),
    "somebody named here is off the register, or about to be; ask the service centre": (
        "所选人员中有人已从居民信息中删除，或正在删除。如需继续办理，请联系社区服务中心"
    ),
    "a party has died; name the heirs as parties, or discontinue the mediation": (
        "有当事人已去世。请把继承人登记为当事人，或者终止调解"
    ),
    "no agreement can be recorded now; ask the guidance centre": "现在不能登记协议，请联系区指导中心",
    "this person has died or left; confirm that you decide knowing this, or discontinue the case": (
        "此人已去世或已不在本区名册中。请确认已知情后再作决定，或者终止办理"
    ),
    "no department reviews its own answer; the guidance centre has to give the review to another": (
        "原答复单位不能复查自己的答复，须由区指导中心交其他单位办理"
    ),
    "somebody on this roll call has not been reached; record a result for everybody first": (
        "还有关爱对象没联系上，请先逐人记下结果再结束；事件结束后，也可以请调度员结束排查"
    ),
    "the incident is not over; end it before its roll call": "事件还没有结束，请先结束事件，再结束排查",
    "nothing in your register matches; widen the place or the conditions": (
        "本社区台账中没有符合条件的对象，请扩大范围或放宽条件"
    ),
    "this comes from a door-to-door check; correct it there or tell the service centre": (
        "这条记录来自排查，请在排查中更正结果，或告知社区服务中心"
    ),
    "this is no longer on your list; tell the service centre what you found": (
        "该对象已不在您的排查名单中，请把情况告知社区服务中心"
    ),
    "from today, for a year": "请选择从今天起一年以内的日期",
    "from {} to {}": "{field}应在{}到{}之间",
    "from {} to {} actions": "待办事项应有{}到{}项",
    "from {} to {} files": "请添加{}到{}个文件",
    "from {} to {} members": "应到人数应在{}到{}之间",
    "from {} to {} points": "议程应有{}到{}项",
    "give a plan, or a reorganisation in force to undo": "请填写方案，或选择一项已生效的调整来撤销",
    "give at least two options, all of them different": "请写至少两个选项，不要重复",
    "give the envelope back, and name no other household": "请退回信封，不用填写另一户",
    "list each envelope once": "请列出信封，每个只列一次",
    "register the other envelopes without this one": "请去掉这个信封，再补登其余的",
    "the other envelopes are open, so fewer than ten would not stay secret; keep them sealed": (
        "其他信封已经拆开，不足十个信封单独拆开无法保密；请原样封存"
    ),
    "the vote has been counted or declared void; keep the envelopes sealed": (
        "这次表决已经计票或已宣告无效；请把信封原样封存"
    ),
    "voting has not ended; register envelopes in the usual way while it is open": (
        "投票还没有结束；投票期间请照常登记信封"
    ),
    "hands have been counted; correct the number present together with the hands": (
        "已经开始表决，实到人数请在“更正票数”中更正"
    ),
    "households have answered; cover personal data with *, or cancel and ask anew": (
        "已有住户答复，不能再改问题；个人信息可逐字换成*，要改问法请取消后重新发起"
    ),
    "if another envelope was registered here by mistake, correct that first": (
        "如果是别人的信封误登记在这里，请先更正那次登记"
    ),
    'If-Match is one entity tag such as "v3"': 'If-Match 应为一个版本标记，如 "v3"',
    "it is settled; if it was misread, finish the count and recount": (
        "这张票已经录定；如有录错，请完成计票后再重新计票"
    ),
    "it must not end before it begins, or before today": "结束日期不能早于开始日期，也不能早于今天",
    "it takes ten electors on the roll to nominate somebody": "须由名册上十名以上选民联合提名",
    "lat and long are both needed, in degrees": "lat 和 long 须同时填写，单位为度",
    "link your own account first, at Notifications": "请先在该应用里打开桥头，到“通知”页关联账号",
    "longer than the declared length": "文件比事先说明的大，请重新上传",
    "many files are arriving; try again": "正在上传的文件很多，请稍后再试",
    "many long requests are arriving; try again": "正在提交的内容很多，请稍后再试",
    "many reports are arriving; try again": "正在提交的人较多，请稍后再试",
    "more have signed in by name; take back their sign-ins first": (
        "按姓名签到的人比这个数多，请先撤销签错的人"
    ),
    "more people present than there are members": "实到人数不能多于应到人数",
    "more than 0 and at most {} yuan": "金额应大于0，最多{}元",
    "more than is still to come for this task": "超过了这个事项尚未到账的金额",
    "more than {} days ago": "所选日期已过去{}天以上",
    "more than {} days ahead": "所选时间在{}天以后",
    "more votes than people present": "同意、反对和弃权的人数加起来超过了到会人数，请重新清点",
    "must be another elector on the roll": "受托人须是名册上的另一名选民",
    "must be between now and the hearing": "报名截止时间应在现在之后、听证会之前",
    "must not be negative": "不能是负数",
    "name a task for task funds, and for no other fund": "使用事项经费须选择对应的事项，其他经费不用选",
    "name at least two different parties, and a mediator who is not one of them": (
        "请登记至少两名不同的当事人，调解员不能是当事人"
    ),
    "confirm that every party accepted mediation, or choose another outcome": (
        "请确认各方都同意调解，或改选其他结论"
    ),
    "mediation needs the consent of every party; record the parties and their consent first": (
        "调解须各方自愿，请先登记当事人及其是否同意调解"
    ),
    "a local body leads only ordinary cases of its places and categories; correct them or choose a bureau": (
        "物业公司和街道只主办本区域、约定类别的事项，不办投诉、保密件和险情；请更正地点或类别，或改选区直部门"
    ),
    "this category has no lead yet; choose one": "这个类别还没有主办单位，请先指定一个",
    "this body works in some places only; name it by correcting the category, or choose a bureau": (
        "该单位只负责部分区域；请用“更正类别”指定它主办，或改选区直部门"
    ),
    "name each department once, as the lead or as a co-handler": "协办单位不能重复，也不能与主办单位相同",
    "name more candidates than there are seats": "候选人须多于名额，请增加候选人",
    "name the household": "请选择住户",
    "name the members of a committee, and of no other body": "居委会选举须选择当选成员，其他选举不用选",
    "name the resolution's case with `resolved`, and only then": (
        "记为已形成决议时须选择对应的案件，其他情况不用选"
    ),
    "no e-mail address": "请填写完整的电子邮箱，如 name@example.com",
    "no live changes now": "实时更新暂不可用，请手动刷新",
    "no voting time has been announced yet": "投票时间还没有公布",
    "nobody can link this here": "本区没有开通这种绑定方式",
    "nobody is asking": "请先登录",
    "nobody is known by it": "没能识别您的账号，请重新绑定",
    "enter the relative's phone number as well, or leave the name empty": (
        "请一并填写亲属的电话，或者不填姓名"
    ),
    "nobody stands under this code": "没有这位候选人，请刷新后重新选择",
    "none of these roles has one": "所选角色不用填写{field}",
    "not a valid amount": "金额为负数或过大，请核对",
    "not a valid code": "{field}编码的格式不对，请从列表中选择",
    "not in force": "这条规则目前不生效",
    "not on this meeting's agenda": "本次会议的议程里没有这一项",
    "this lies outside the case's place; ask the dispatch centre to move it": (
        "所选地点不在本案件的地点范围内，请联系区指导中心更正"
    ),
    "not one of the choices": "{field}不在可选范围内，请重新选择",
    "one line of 1 to 200 characters": "请写成一行，最多200个字",
    "one number": "一次只能查一个号码",
    "one of them was elected in another community": "其中有人已在其他社区当选，请核对",
    "one of these roles needs one": "所选角色须填写{field}",
    "one of {}": "请从列出的选项中选一项",
    "only a certified election adds to the register": "只有已确认结果的居民代表或居委会选举才能登记到名册",
    "only a department can list the orders of its people": "只有部门可以按经办人查看工单",
    "only a department can propose a task": "只有部门可以向社区委托事项",
    "only a department may do this": "这一步由承办单位办理",
    "only a residents' committee or a service centre keeps personal records": (
        "居民档案由居委会和社区服务中心管理"
    ),
    "only a vote of the owners decides this": "此事项只能由业主表决决定，请从议程中去掉，另行发起业主表决",
    "only an account may do this": "请用本人账号登录后办理",
    "only an adult who lives in this community can be chosen; check their entry among the residents": (
        "只能选择住在本社区的成年居民，请核对其居民档案"
    ),
    "only an election has seats": "只有选举需要填写应选名额",
    "only an operator can administer accounts": "账号由运维人员管理",
    "only the community issues a certificate at the window": "当场出具的证明只能由社区办理",
    "this report is private or has an unheard recording; handle it apart from the incident": (
        "这条上报涉及保密或个人事项，或有录音还没听，不能并入事件，请单独办理"
    ),
    "this is an incident; send a report of your own, which joins it": (
        "这是突发事件，请点“我家也是”或直接上报，会自动并入"
    ),
    "the reporter has already answered; only the reporter can change that rating": (
        "上报人已自行答复，评价只能由本人修改"
    ),
    "this is the main case of an incident; change or call it off on the incident's page": (
        "这是突发事件的主案，请到事件页面修改或撤销"
    ),
    "an incident is public; choose a category of repairs or public services": (
        "突发事件会公开发布，请选择维修或公共服务方面的类别"
    ),
    "choose a bureau or a utility; a community leads only an incident within itself": (
        "请选择区直部门或公用事业单位；社区只能主办本社区范围内的事件"
    ),
    "an open incident of this kind covers some of these places; widen that one instead": (
        "其中一些地点已有同类事件正在处置，请扩大那起事件的范围"
    ),
    "choose a future time within 90 days after the start, or leave it empty": (
        "预计恢复时间要晚于现在和开始时间，且不超过90天；还不确定可以不填"
    ),
    "choose a time between a week ago and 90 days ahead": "请选择过去7天到未来90天之间的时间",
    "the key to this vote's ballots is missing on the server; ask the operator to put it back": (
        "服务器上缺少本次投票的选票密钥，请联系运维人员找回"
    ),
    "the lead has not completed its order; end the incident after that": (
        "主办单位还没有办结工单，请在办结后再结束事件"
    ),
    "work on this incident has been done; end it when the lead has completed its order": (
        "此事件已有抢修结果，不能撤销，请在主办单位办结工单后结束事件"
    ),
    "choose places in the incident's area": "请选择事件范围内的地点",
    "the main case is archived or before the joint conference; report the rest as a case": (
        "主案已归档或正等待联席会议，仍未恢复的地点请按普通案件上报"
    ),
    "the lead has completed its order; end the incident instead": (
        "主办单位已办结工单，不能撤销，请结束事件"
    ),
    "this announcement ends with its incident; go to the incident's page": (
        "这条通知随突发事件一起结束，请到事件页面办理"
    ),
    "each applicant gets a decision of their own; leave these cases apart": (
        "不同申请人的申请要分别作出决定，不能并案"
    ),
    "say which condition the applicant does not meet": "请写明申请人不符合哪一项条件",
    "the list of papers has changed; reload the page": "材料清单已有变动，请刷新页面",
    "tick the papers that have been brought": "请勾选这次带来的材料",
    "only an operator can open accounts": "请联系运维人员开通账号",
    "only grid workers and the service centre look after households": "入户走访由网格员和社区服务中心办理",
    "only its electors can see the ballots of an open vote": "记名表决的选票只有本次的投票人可以查看",
    "only ordinary work can be planned; suspend this for up to 30 days": (
        "只有不紧急的一般事项才能列入计划，本案可挂起，最长30天"
    ),
    "only staff can see who their colleagues are": "只有工作人员可以查看同事名单",
    "only staff who may read the report can black out in it; ask the district centre": (
        "能看上报原文的工作人员才能删除敏感信息，请联系区指导中心"
    ),
    "only the district centre can see the agenda": "只有区指导中心可以查看议程",
    "only the district centre runs the joint conference": "联席会议由区指导中心组织",
    "only the hotline and the window report for somebody else": "只有热线和窗口可以代他人上报",
    "only the lead removes a file of its result": "办理结果的附件只能由主办单位删除",
    "only the person who raised a topic may withdraw it": "只有提出议题的人可以撤回",
    "only the reporter can undo a withdrawal": "只有上报人可以恢复已撤回的上报",
    "only the reporter or an inspector can keep a complaint from the inspectors": (
        "只有上报人或督查员本人可以让督查员回避"
    ),
    "only those who count the paper ballots can see them": "只有计票人员可以查看纸质选票",
    "open for less than an hour": "投票时间不足一小时",
    "opens_at, closes_at and extended_until must be in this order": (
        "截止时间应晚于开始时间，延长后的时间应晚于截止时间"
    ),
    "operators delete the replies of the district": "全区通用的常用语由运维人员删除",
    "operators write the replies of the district": "全区通用的常用语由运维人员添加",
    "other pictures are being processed; try again": "正在处理其他照片，请稍后再试",
    "other recordings are being processed; try again": "正在处理其他录音，请稍后再试",
    "other videos are being processed; try again": "正在处理其他视频，请稍后再试",
    "units hold from today on": "单位名单从今天起生效，请把生效日期改为今天",
    "outlines hold from today on": "边界导入后立即生效，请不要另选生效日期",
    "owners decide this with three quarters; choose CN-OWNERS.major": (
        "此事项须由业主按四分之三多数决定，请选规则 CN-OWNERS.major"
    ),
    "owners decide this; change the draft": "此事项须由业主表决，请修改草案",
    "owners vote openly, weighted by area": "业主表决要计算面积，须记名投票",
    "raise a topic and hold its hearing, then name the topic in the draft": (
        "请先提出议题并举行听证，再在草案中注明该议题"
    ),
    "ready-made replies are for staff": "常用语只供工作人员使用",
    "record the attendance first": "请先登记到会",
    "record time only for those who took the task": "只能为认领了这项任务的志愿者记录时长",
    "regular visits are to a household": "请选择要定期走访的住户",
    "regular visits have an interval and a reason": "请填写走访间隔和原因",
    "say how the reporter was contacted": "请选择联系上报人的方式",
    "say in a few words what each number is for": "请写明每个电话的用途，如“值班电话”",
    "search for 2 to 40 letters, digits or characters": "请输入2至40个字、字母或数字",
    "send the api_key that the district has issued to your program": "请填写本区发给该程序的 api_key",
    "send the service_code of one of the services": "请填写服务列表中的 service_code",
    "send {}": "请用 {} 格式发送",
    "somebody else has this identity number": "这个证件号已登记在别人名下，请核对",
    "somebody else has to take over": "请选择另一位同事接手",
    "somebody has dealt with this update meanwhile; reload the page": "这条变动已有人处理，请刷新页面",
    "somebody like this is already on record": "已有信息相近的居民，请先查找核对",
    "somebody of this household has signed in already; a household counts once": (
        "这一户已经有人签到，每户只算一人"
    ),
    "this person has died or is no longer on record; if that is wrong, ask the service centre": (
        "此人已登记去世或个人信息已删除；如登记有误，请联系社区服务中心"
    ),
    "somebody who votes for others cannot be a candidate": "受他人委托投票的人不能作候选人",
    "staff do not rate their own reports": "工作人员不能评价自己的上报，请等待回访",
    "the ballots have to be recounted first": "请先重新计票",
    "the body is no JSON": "请求内容不是 JSON",
    "the contact time needs a time zone and cannot be in the future": "联系时间不能晚于现在，且须带时区",
    "the context headers cannot be read": "消息头无法读取",
    "the department has answered; only the category can change": "部门已经答复，现在只能修改类别",
    "the due date is before the decision": "办完日期不能早于今天",
    "the due date is before the meeting": "完成期限不能早于会议日期",
    "the due date is before the request": "完成期限不能早于申请日期",
    "the file was not encrypted for registry": "文件无法解密，请重新上传；仍不行请联系运维人员",
    "the format of the video is not supported; record it with the phone's camera": (
        "不支持视频的编码，请用手机相机重新拍摄"
    ),
    "this money was spent in that year; first record the right entry, or reverse the payments": (
        "这笔钱当年已经支出，请先登记正确的那一笔，或者先冲正支出"
    ),
    "the fund did not hold so much at the end of that year; check the day": (
        "那一年年底这项经费的余额不足，请核对日期"
    ),
    "the list is too long; choose one grid or fewer columns": "名单太长，请按网格分别调取，或少选几列",
    "the meeting has decided already, so more than half of the members must have been present": (
        "会议已作出决议，实到人数必须过半，请核对人数"
    ),
    "the note is too long": "备注太长，请删减",
    "the notice names this venue already": "地点和公告上的一样，请改好再提交",
    "the number entitled contradicts the register; use the register's, or give a reason and confirm it": (
        "应到人数与名册不符。请按名册的人数，或者写明原因并确认"
    ),
    "only a whole month that has ended can be frozen": "只能锁定已经结束的整月，请在下月再锁定",
    "the weights must add up to 100": "四项分值之和应为100分，请调整后再保存",
    "the period must end after it begins": "结束日期应晚于开始日期",
    "the period must end after it begins, within {} days": "结束日期应晚于开始日期，最多相隔{}天",
    "the picture is damaged; take it again or choose another": "照片已损坏或不完整，请重新拍摄或另选一张",
    "the picture took too long to process; try again": "照片处理时间过长，请稍后再试",
    "the place is for those who work there": "只有在该地工作的人员可以查看",
    "the places have just changed; try again": "楼栋或网格刚有变动，请再试一次",
    "the record has changed since; correct it on the person's page": (
        "确认之后登记又有变化，请到该居民的页面更正"
    ),
    "the recording cannot be played; record it again or choose another": "录音无法播放，请重录或另选一个",
    "the recording is longer than five minutes; shorten it": "录音超过5分钟，请剪短后上传",
    "the register is full; remove former representatives first": "名册已满，请先移出已卸任的代表",
    "the reporter has asked for confidentiality; only the reporter can lift it": (
        "保密是上报人要求的，只能由上报人本人取消"
    ),
    "the reporter has made this a complaint; keep that category, and split off any other matter": (
        "上报人投诉的是工作人员，请归入投诉工作人员的类别，主办单位可以另选；另有别的事要办的，请拆为两件"
    ),
    "the choice of units does not fit this list; check the file again, and choose anew": (
        "所选的单位与这份名单对不上，请重新选择文件，检查后再选"
    ),
    "the result of that vote stands": "那次表决的结果仍然有效",
    "the roll has to be compiled again first": "请先重新生成名册",
    "the roll is still being compiled": "名册还在生成，请稍后再试",
    "the roll was wrong: the guidance centre voids the vote, and it is repeated": (
        "名册有误，须由区指导中心宣布表决无效后重新表决"
    ),
    "the rule compares {}": "还缺这条规则要用到的数字，请补齐",
    "the rule does not compare {}": "填了这条规则用不到的数字，请删去",
    "the same candidate is named twice": "候选人重复",
    "the video cannot be read; record it again or choose another": "视频打不开，请重新拍摄或另选一个",
    "the video has no picture; record it again": "视频没有画面，请重新拍摄",
    "the video is incomplete; send it again": "视频不完整，请重新上传",
    "there is no bundle yet": "计票文件要在公布结果后才有",
    "there is no query {}": "没有 {} 这个查询",
    "there is no request with this service_request_id": "没有这个 service_request_id",
    "there is no request with this token": "没有这个 token",
    "there is no service with this service_code": "没有这个 service_code",
    "there is no such command": "没有这个命令",
    "there is no such community": "没有这个社区，请重新选择",
    "there is no such mandate": "没有这条任职记录，请刷新后重新选择",
    "there is no such meeting": "没有这次会议，请从列表重新打开",
    "there is no such role": "没有这个角色，请重新选择",
    "there is no such rule": "没有这条规则，请重新选择",
    "there is no such {}": "{field}不在可选范围内，请重新选择",
    "they were not in the register at the notice; add them, then correct the number entitled": (
        "发通知时此人不在居民代表名册中。请先加入名册，再更正应到人数"
    ),
    "this assembly has no register; type the number present": "这次会议没有名册，请直接填写实到人数",
    "this building is not found; choose it from the list": "没有找到这栋楼，请从列表中选择",
    "this case is not confidential": "这个案件没有设为保密",
    "this cell has an administrator already": "已经有运维人员了，请联系其开通账号",
    "this channel is not set up": "这个渠道还没有设置",
    "this code opens nothing; check it, or ask the window or the guidance centre for a new one": (
        "这个码不对或已失效。请核对，或带身份证件到社区服务中心、区指导中心领新码"
    ),
    "this community has ended": "这个社区已撤销，请到调整后的社区办理",
    "this consultation asks other households; you can follow its result": (
        "这次议事问的是其他楼院的住户，您可以查看结果"
    ),
    "this consultation has ended; tell the residents' committee what you think": (
        "这次议事已经结束，有意见请告诉居委会"
    ),
    "this district has no identity provider": "本区没有开通统一身份认证，请用密码登录",
    "this entry made no promise; write a new one": "这篇日记里没有答应的事，请另写一篇",
    "this file is not, or no longer, attached here; reload the page": (
        "这里没有这个文件，可能已被删除，请刷新页面"
    ),
    "the district's centre sends warnings of danger; ring it now": "险情通知由区指导中心发出，请立即电话联系",
    "this grid is not in this community": "这个网格不属于所选社区",
    "this has been done already; reload the page": "这一步已经办过，请刷新页面",
    "this period has not begun; choose an earlier one": "这个时段还没有开始，请选更早的",
    "this hearing was held; correct its record instead": "听证已经开过，有误请更正记录",
    "this home is not on record; ask the service centre to enter it": (
        "没有这一户的居住登记，请到社区服务中心登记"
    ),
    "this household has answered by itself, and can change its answer on its phone": (
        "这一户已经自己答过，要改请住户在手机上改"
    ),
    "this household has two ballots now; only the guidance centre can declare the vote void": (
        "这一户现在有两张选票，只能由区指导中心宣告表决无效"
    ),
    "this household is in another grid; its own grid worker enters the answer": (
        "这一户在别的网格，请由该网格的网格员代录"
    ),
    "this is for people on the register; the community service centre can add you": (
        "此功能只对已登记的居民开放，请到社区服务中心登记"
    ),
    "this is no position; choose the place on the map": "位置无效，请在地图上重新选择",
    "this desk was idle and has locked; sign in again": "工作台长时间无人操作，已锁定，请重新登录",
    "this account works only on the office network; connect to it": "此账号限办公网络使用，请先接入",
    "this person has signed in or is in other records by now; record a move out instead": (
        "此人已登录过或已有其他记录，请改为登记迁出"
    ),
    "they live in this flat already; choose the new one": ("他们本来就住在这一户，请选择新的住址"),
    "enter the area in square metres, such as 68.25": ("请填写以平方米计的面积，例如68.25"),
    "enter only the number on the door, such as 502": ("请只填写门牌号，例如502"),
    "enter the name of each new owner": ("请填写每位新产权人的姓名或名称"),
    "a new owner's number is not valid; check it against the document": (
        "新产权人的证件号码有误，请对照证件核对"
    ),
    "only the service centre can close this question": ("这一项只能由社区服务中心办结"),
    "choose the flat that they have moved to": ("请选择搬去的住址，具体到户"),
    "none of them is on record in this flat; check the address": ("这些人都没有登记在这一户，请核对住址"),
    "another household is on record in that flat; record its move first, or tick that they join it": (
        "新住址已登记有另一户。请先登记那一户迁出，或勾选“并入该户”"
    ),
    "no owner of this name has died; record the death first": ("没有这个姓名的已故产权人，请先登记去世"),
    "the owners on record came later than this day; check the date": (
        "这个日期早于现产权人取得房屋的日期，请核对"
    ),
    "these owners are on record already; check the names": ("这些产权人已经登记在册，请核对姓名"),
    "the owners have changed again since; undo the later change first": (
        "此后产权人又有变更，请先撤销后一次变更"
    ),
    "choose the property that has changed hands": ("请选择变更产权的房屋"),
    "this flat's area is not on record; enter it from the deed": ("这套房屋还没有登记面积，请按产权证填写"),
    "a new owner is on record as deceased; name the heirs instead": (
        "新产权人中有人已登记去世，请改填其继承人"
    ),
    "enter the ID number of each new owner who does not live here": (
        "不住在这一户的新产权人，请填写证件号码"
    ),
    "a new owner's number is on record under another name; check both": (
        "新产权人的证件号码登记在别人名下，请核对姓名和号码"
    ),
    "this person is the head of the household already": ("此人已经是户主，请另选一人"),
    "the door has this number already; enter the right one": ("现在登记的就是这个门牌号，请填写正确的号码"),
    "the door's number has changed again since; correct it on the household's page": (
        "此后门牌号又改过，请到住户页面更正"
    ),
    "another door has this number; move the household there, or correct that door's number first": (
        "本单元已有这个门牌号。住户登记错了门的，请办理整户搬迁；那一户的门牌也错了的，请先更正那一户"
    ),
    "choose at least one care need": "请至少选一项关怀需求",
    "this person is not on record here; correct the update or decline it": (
        "这一户的登记中没有此人，请更正或退回"
    ),
    "check whether this person is on record already; reload the page and choose": (
        "需要核对此人是否已有登记，请刷新页面后选择"
    ),
    "this person is on record here already; decline the update": "此人已登记在这一户，请退回这条变动",
    "this person is on record in another community; ask it to record the move out first": (
        "此人登记在其他社区，请先联系原社区办理迁出"
    ),
    "too easy to guess; use several unrelated words, without your name, a date or a row of keys": (
        "这个密码太容易被猜到。请用几个不相关的词，不要用姓名、日期、纯数字或连续、重复的字符"
    ),
    "the administrator has to set QIAOTOU_TRUSTED_PROXIES, since a proxy hides your address": (
        "代理服务器隐藏了您的地址，请运维人员设置 QIAOTOU_TRUSTED_PROXIES"
    ),
    "this is the public password of the demo": "这是公开的演示密码，请换一个",
    "this is the title already": "标题没有改动",
    "this login is taken": "这个账号已有人使用，请换一个",
    "this meeting is closed; bring the matter to the next one": "会议已经结束，请提交下次会议",
    "this opinion was corrected too often; record another": "这条意见更正的次数太多，请另记一条",
    "this part exists already": "已经分出过了，请刷新页面",
    "this person does not live in this household": "此人不住在这一户，请重新选择",
    "this person has died": "此人已登记为去世",
    "this person has no number that awaits confirmation; reload the page": (
        "这位居民没有待核实的号码；请刷新页面"
    ),
    "this person is already on record": "此人已经登记，请查找后修改原档案",
    "this person votes for as many others as the law allows": "此人受托的人数已到法定上限",
    "this position is not in the district": "这个位置不在本区",
    "the rescuer would learn neither the place nor the words; give the place or write a redaction": (
        "救援单位既不知道地点，也看不到内容；请先填写地点或写转办稿"
    ),
    "this problem is not split from another": "这个问题不是从其他问题分出来的，无法并回",
    "this rule is for {}": "这条规则适用于其他事项",
    "this rule is not for that electorate": "这种会议不能由这些人参加，请重新选择",
    "this server cannot pass connections on": "本服务器不支持实时更新，请手动刷新",
    "this task is reported as done; reopen it if that is wrong": "这件事已报告办完；如有误，请点“还没办完”",
    "this task is still open; there is no report to take back": "这件事还在办理中，不需要退回",
    "this vote belongs to another community": "这是其他社区的表决",
    "this vote does not allow mandates": "这次表决不能委托投票",
    "this vote has no candidates": "这次表决不是选举，不设候选人",
    "this was cancelled; begin a new one": "已经取消，请重新发起",
    "too many entries for one file; choose a shorter period": "记录太多，请缩短时间范围后再导出",
    "too many places; ask for those of one parent": "地点太多，请先选择社区或网格",
    "two candidates have the same name; add what tells them apart": "有候选人同名，请加上楼号等说明来区分",
    "two members of staff have to enter it first": "须先由两名工作人员录入",
    "unreadable: no such message": "没有这种消息",
    "unreadable: {}": "消息无法读取（{}）",
    "up to 40 letters, digits, hyphens and inner spaces": "名称最多40个字，只用文字、数字、连字符和空格",
    "use the same order for every page of a list": "排序已改变，请从第一页重新查看",
    "what exists can only change from today on": "已有的内容只能从今天起变更",
    "whoever runs the election cannot be a candidate": "主持选举的人不能作候选人",
    "write a few words": "这一项还没有填，请写几个字",
    "write a few words, or add a photo": "请写几个字，或添加一张照片",
    "write a few words, or add a photo and choose a category": "请写几个字，或添加照片并选择类别",
    "write a phone number in digits, such as 010-12345678": "电话号码请用数字填写，如010-12345678",
    "write one number in digits, such as 0353-2296000": "请用数字填写一个号码，如 0353-2296000",
    "write start_date and end_date like 2026-01-01T00:00:00Z": (
        "start_date 和 end_date 的格式如 2026-01-01T00:00:00Z"
    ),
    "write the district's name in one short line": "区名请写在一行以内，最多30个字",
    "write working hours as 08:30-12:00,14:00-18:00": "工作时间请写成 08:30-12:00,14:00-18:00",
    "you are on the register; ask for the deletion at My data": (
        "您是已登记的居民，请在“我的资料”里申请删除"
    ),
    "you can count whole communities; ask the service centre for other numbers": (
        "您只能查看整个社区的人数，其他数字请向社区服务中心了解"
    ),
    "you do not belong to this community": "只有本社区的居民和工作人员可以查看",
    "you may not do this in this community": "请联系该社区负责此事的工作人员",
    "you may not take the step {}": "这一步由其他岗位办理",
    "you or your office gave this task; leave the ruling to an inspector": (
        "这件事由您或本单位委托，请交督查员裁定"
    ),
    "this is no .docx file; save it as a Word document (.docx) without a password": (
        "这不是 docx 文件，请另存为 docx 格式的 Word 文档，不要加密码"
    ),
    "a template has at most 2 MB, and 20 MB unpacked; use smaller pictures and embed no fonts": (
        "模板不能超过2 MB，解压后不能超过20 MB；请压缩图片，不要嵌入字体"
    ),
    "it has macros, embedded objects or links to files elsewhere; remove them": (
        "文件中有宏、嵌入对象或指向外部文件的链接，请删除"
    ),
    "it has no fields, like a finished bulletin; download the template and edit that": (
        "文件中没有任何字段，可能是一份写好的通报；请下载模板，在模板上修改"
    ),
    "filling it takes too long or too much memory; check its loops": (
        "填写时用时过长或占用内存过多，请检查模板中的循环"
    ),
    "the bulletin was not written in time; try again": ("通报未能及时生成，请重试"),
    "your account has no grid": "您的账号没有对应的辖区或部门，请联系运维人员",
    "your community is not invited; ask the district centre to invite it": (
        "本次会议没有邀请您的社区，如需参加请联系区指导中心"
    ),
    "your number is not confirmed yet; ask the guidance centre to confirm it": (
        "您的手机号尚未核实；请联系区指导中心核实"
    ),
    "your number is not confirmed yet; raise the topic without naming a case": (
        "您的手机号尚未核实；请直接提出议题，不要关联案件"
    ),
    "{} has at most {} characters": "{} 最多{}个字符",
    "{} has Base64": "{} 应使用 Base64 编码",
    "{} has one value for each key": "{} 的每个键只能有一个值",
    "{} have come back": "已收回{}张，发出的票数不能比这少",
    "{} is a number of bytes": "{} 应为字节数",
    "{} is more than {}": "有一项数字超过了它所属的总数，请核对",
    "{} is not for {}": "这一步由其他岗位办理",
    "{} is one of {}": "{} 只支持 {}",
    "{} papers were issued, but the list has {} electors; count the signatures again": (
        "发出{}张选票，但签到名册只有{}人，请重新清点签名"
    ),
    "{} papers were returned, but only {} issued; count both again, and if that is true, tell the district": (
        "收回{}张，多于发出的{}张；请重新清点，确实如此的请向区里报告"
    ),
    "{} to {}": "{field}应在{}到{}之间",
    "{} to {} characters": "{field}应为{}到{}个字符",
    "{} to {} printable characters": "{field}应为{}到{}个字，不能含不可见字符",
}

_VALUE = r"([\w./+-]+(?:, [\w./+-]+)*)"
_PATTERNS = {
    re.compile(_VALUE.join(map(re.escape, english.split("{}")))): chinese
    for english, chinese in SENTENCES.items()
    if "{}" in english
}


def translate(sentence: str, field: str = "") -> str:
    """Return a sentence in Chinese, or an empty string if it is unknown."""
    if sentence in SENTENCES:
        return SENTENCES[sentence].replace("{field}", field)
    for pattern, chinese in _PATTERNS.items():
        if match := pattern.fullmatch(sentence):
            return chinese.format(*match.groups(), field=field)
    return ""
