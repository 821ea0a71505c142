# The words of the file that a person gets of their own data. Names in braces are filled in.

title: { zh: "{name}的个人资料", en: "Personal data of {name}" }
yours: { zh: "您", en: "yourself" }
as_of: { zh: "桥头系统在{at}保存的全部内容。", en: "Everything that the system has stored as of {at}." }
partly_as_of:
  zh: "桥头系统在{at}保存的内容。这份资料可能经过别人的手，所以保密件等不公开的事无论有没有，都可能没有列入。用只有您本人使用的手机号登录，可以下载全部内容。"
  en: "What the system has stored as of {at}. Others may handle this copy, so confidential and other private matters, if there are any, may be withheld. To get everything, sign in with a number that only you use."
programs: { zh: "程序可以读取本文件中编号为data的JSON数据。", en: "Programs find the same as JSON in this file, in the element with the id data." }
not_registered: { zh: "没有登记。", en: "You are not on the register." }
none: { zh: "没有。", en: "None." }
none_shown: { zh: "没有可以列入这份资料的内容。", en: "Nothing that this copy may show." }
until: { zh: "{since}至{until}", en: "{since} to {until}" }
since: { zh: "{since}起", en: "since {since}" }
was: { zh: "{field}原为{value}", en: "{field} was {value}" }
nothing: { zh: "空", en: "empty" }

register: { zh: "登记内容", en: "On the register" }
homes: { zh: "住址", en: "Homes" }
property: { zh: "房屋", en: "Property" }
corrections: { zh: "更正记录", en: "Corrections" }
seen: { zh: "谁看过原文", en: "Who has seen your full details" }
seen_how: { zh: "查看时必须写明原因。平时工作人员只看到一部分，例如张*、138****0001。", en: "They have to give a reason. Otherwise, staff see only a part, such as 张* and 138****0001." }
requests: { zh: "您的申请", en: "What you asked about your data" }
correction: { zh: "更正", en: "Correction" }
deletion: { zh: "删除", en: "Deletion" }
answered: { zh: "答复：{text}", en: "Answer: {text}" }
asked_open: { zh: "待办理", en: "waits for an answer" }
asked_checked: { zh: "待复核", en: "checked; a second person has to confirm it" }
asked_done: { zh: "已办理", en: "done" }
asked_declined: { zh: "未办理", en: "refused" }
reports: { zh: "上报的事", en: "Reports" }
joined: { zh: "附议的事、作为当事人的事", en: "Reports that you joined or are a party to" }
votes: { zh: "有您在名册上的投票", en: "Votes whose roll you are on" }
votes_how: { zh: "无记名投票选了什么，系统不知道。", en: "The system does not know what anybody chose in a secret vote." }
statements: { zh: "议题、意见和异议", en: "Topics, opinions and objections" }
said_topic: { zh: "议题", en: "Topic" }
said_opinion: { zh: "听证意见", en: "Opinion at a hearing" }
said_objection: { zh: "异议", en: "Objection" }
said_answer: { zh: "楼院议事中的答复", en: "Answer in a consultation" }
said_door_answer: { zh: "楼院议事中的答复，工作人员上门代录", en: "Answer in a consultation, entered at your door" }
questions: { zh: "向热线或窗口的咨询", en: "Questions to the hotline or the window" }
offers: { zh: "党员报到和服务（分钟）", en: "Offers and service as a Party member (minutes)" }
volunteered: { zh: "志愿服务（分钟）", en: "As a volunteer (minutes)" }
rulings: { zh: "选举委员会对您选民资格的决定", en: "Rulings of election committees on your right to vote" }
ruling_hukou: { zh: "补登：户籍在本社区", en: "Added: registered in the community" }
ruling_community_worker: { zh: "补登：社区工作者", en: "Added: a community worker" }
ruling_votes_elsewhere: { zh: "不予登记：在别处参加选举", en: "Struck: votes elsewhere" }
ruling_deprived_of_rights: { zh: "不予登记：被剥夺政治权利", en: "Struck: deprived of political rights" }
ruling_moved: { zh: "不予登记：已迁出", en: "Struck: moved away" }
ruling_died: { zh: "不予登记：已去世", en: "Struck: died" }
ruling_revoked: { zh: "已撤销：{text}", en: "Revoked: {text}" }
working_since: { zh: "{day}起在本社区工作", en: "working here since {day}" }
home_notes: { zh: "走访和关怀记录", en: "Notes of visits and care" }
home_notes_how:
  zh: "只列出记在您本人名下的内容。保密的记录和更正前的文字，请当面向网格员查阅。居委会出具的资料不含此项；服务中心出具的只含本社区的记录，本人去世后不再提供。"
  en: "Only what is noted in your name. Ask your grid worker in person for confidential entries and for texts from before a correction. A copy from the residents' committee has no notes; one from the service centre has those of its community, and none after a death."
messages: { zh: "站内信", en: "Messages" }

name: { zh: "姓名", en: "Name" }
birthday: { zh: "出生日期", en: "Date of birth" }
id_number: { zh: "证件号码", en: "Identity number" }
phone: { zh: "电话", en: "Phone" }
address: { zh: "户籍地址", en: "Registered address" }
died_on: { zh: "死亡日期", en: "Date of death" }
household: { zh: "住址", en: "Home" }
relation: { zh: "与户主关系", en: "Relation to the head" }
valid_from: { zh: "入住日期", en: "Lives there since" }
valid_to: { zh: "迁出日期", en: "Moved out on" }
invitation: { zh: "设置密码的邀请", en: "Invitation to set a password" }
window_code: { zh: "窗口登录码", en: "Window code to sign in" }
everything: { zh: "全部资料", en: "All data" }

facts: { zh: "基本情况和关怀需求", en: "Circumstances and care needs" }
sex: { zh: "性别", en: "Sex" }
hukou: { zh: "户籍类型", en: "Household registration" }
tenure: { zh: "居住类型", en: "Owner or tenant" }
lives_alone: { zh: "独居", en: "Lives alone" }
has_disability: { zh: "残疾", en: "Has a disability" }
limited_mobility: { zh: "行动不便", en: "Limited mobility" }
needs_power: { zh: "依赖用电医疗设备", en: "Depends on powered medical equipment" }
on_allowance: { zh: "低保或特困", en: "Receives a subsistence allowance" }
child_without_carer: { zh: "无人照护儿童", en: "Child without a carer" }
emergency_name: { zh: "紧急联系人", en: "Emergency contact" }
emergency_phone: { zh: "紧急联系电话", en: "Emergency number" }
male: { zh: "男", en: "Male" }
female: { zh: "女", en: "Female" }
local: { zh: "本地户籍", en: "Local" }
elsewhere: { zh: "外地户籍", en: "Elsewhere" }
owner: { zh: "自住", en: "Owner" }
tenant: { zh: "租住", en: "Tenant" }
"true": { zh: "是", en: "Yes" }
"false": { zh: "否", en: "No" }

head: { zh: "户主", en: "Head" }
spouse: { zh: "配偶", en: "Spouse" }
child: { zh: "子女", en: "Child" }
parent: { zh: "父母", en: "Parent" }
grandparent: { zh: "祖父母", en: "Grandparent" }
grandchild: { zh: "孙子女", en: "Grandchild" }
sibling: { zh: "兄弟姐妹", en: "Sibling" }
other: { zh: "其他", en: "Other" }
dwelling: { zh: "住宅", en: "Dwelling" }
commercial: { zh: "商业用房", en: "Business premises" }
parking: { zh: "车位", en: "Parking space" }

open: { zh: "记名投票", en: "Open vote" }
secret: { zh: "无记名投票", en: "Secret vote" }
used: { zh: "已投票", en: "Voted" }
unused: { zh: "没有投票", en: "Not voted" }
chose: { zh: "您选了{choice}", en: "You chose {choice}" }

of_another: { zh: "这是别人的上报，原文和照片不向您显示", en: "Somebody else reported this; their words and photos are withheld" }
details: { zh: "其他内容", en: "Further details" }
file_of_report: { zh: "上报时或后来补充的文件", en: "Sent with the report or added to it" }
file_of_result: { zh: "办理结果的文件", en: "File of the result" }
file_of_check: { zh: "核查时的文件", en: "File of the check" }
file_gone: { zh: "文件已删除。", en: "The file has been deleted." }
save_file: { zh: "保存这份文件", en: "Save this file" }

# The labels of a case's fields. A field's codes are named FIELD_CODE.
field_address: { zh: "地址：{value}", en: "Address: {value}" }
field_department: { zh: "承办单位：{value}", en: "Department: {value}" }
field_score: { zh: "评价：{value}分", en: "Score: {value}" }
field_transcripts: { zh: "录音的机器转写，可能有误：{value}", en: "What a machine heard in your recording, which may be wrong: {value}" }
field_redaction: { zh: "部门看到的转办稿：{value}", en: "The version that departments read: {value}" }
field_item: { zh: "申请事项：{value}", en: "Service: {value}" }
field_eligibility: { zh: "申请条件：{value}", en: "Who qualifies: {value}" }
field_certificate_text: { zh: "批准后出具的证明：{value}", en: "The certificate, if it is granted: {value}" }
field_papers: { zh: "所需材料：{value}", en: "Paper needed: {value}" }
field_missing: { zh: "还缺材料：{value}", en: "Paper missing: {value}" }
field_reference: { zh: "文号：{value}", en: "Reference: {value}" }
field_met_on: { zh: "会谈日期：{value}", en: "Met on {value}" }
field_answer_by: { zh: "答复期限：{value}", en: "To be answered by {value}" }
field_leader_post: { zh: "包案领导：{value}", en: "Responsible leader: {value}" }
field_facts: { zh: "纠纷的主要事实：{value}", en: "The facts: {value}" }
field_broken_terms: { zh: "没有履行的协议：{value}", en: "The agreement that was broken: {value}" }
field_plan: { zh: "已列入计划：{value}", en: "Planned: {value}" }
field_resolved: { zh: "是否解决：{value}", en: "Solved: {value}" }
resolved_true: { zh: "是", en: "yes" }
resolved_false: { zh: "否", en: "no" }
field_finding: { zh: "结论：{value}", en: "Conclusion: {value}" }
finding_approved: { zh: "批准", en: "approved" }
finding_refused: { zh: "不予批准", en: "refused" }
finding_agreed_orally: { zh: "达成口头协议", en: "oral agreement" }
finding_agreed_in_writing: { zh: "达成书面协议", en: "written agreement" }
finding_not_agreed: { zh: "调解不成", en: "no agreement" }
finding_declined: { zh: "当事人拒绝调解", en: "a party declined mediation" }
finding_upheld: { zh: "予以支持", en: "upheld" }
finding_partly_upheld: { zh: "部分支持", en: "partly upheld" }
finding_not_upheld: { zh: "不予支持", en: "not upheld" }
finding_discontinued: { zh: "终止办理", en: "discontinued" }
field_refusal: { zh: "原因：{value}", en: "Reason: {value}" }
refusal_in_court: { zh: "已进入诉讼", en: "it is before a court" }
refusal_in_arbitration: { zh: "已进入仲裁", en: "it is in arbitration" }
refusal_discipline: { zh: "属纪检监察", en: "it is a matter of discipline inspection" }
refusal_petition_under_way: { zh: "信访事项办理中", en: "a petition is under way" }
refusal_other_district: { zh: "不属本区", en: "it is in another district" }
refusal_not_public: { zh: "不属公共管理事项", en: "it is not a public matter" }
field_lawful_channel: { zh: "请向这里反映：{value}", en: "Turn to {value}" }
lawful_channel_court: { zh: "人民法院", en: "the people's court" }
lawful_channel_arbitration: { zh: "仲裁机构", en: "an arbitration body" }
lawful_channel_discipline_inspection: { zh: "纪检监察机关", en: "discipline inspection" }
lawful_channel_petition_office: { zh: "信访部门", en: "the petition office" }
lawful_channel_hotline_12345: { zh: "12345热线", en: "the 12345 hotline" }
lawful_channel_legal_aid: { zh: "法律援助", en: "legal aid" }
