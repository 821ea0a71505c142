# The words of the privacy notice. Names in braces are filled in.

texts:
  about:
    zh: "根据《中华人民共和国个人信息保护法》第十七条、第三十五条，现将本平台处理个人信息的情况告知如下。"
    en: "This notice explains how this site processes personal data, as articles 17 and 35 of China's Personal Information Protection Law require."
  who: { zh: "谁处理您的个人信息", en: "Who processes your data" }
  this_district: { zh: "本区", en: "this district" }
  centre: { zh: "{district}指导中心", en: "The guidance centre of {district}" }
  window:
    zh: "有疑问，也可以到所在社区的服务中心当面咨询。"
    en: "You can also ask in person at your community's service centre."
  why: { zh: "处理目的和方式", en: "Why and how" }
  purposes:
    zh: "我们为履行法定职责处理个人信息：办理和回访您反映的问题，提供社区服务，组织议事和表决，向您发送通知。"
    en: "We process personal data to perform our statutory duties, which are to handle and follow up reports, provide community services, hold hearings and votes, and notify you."
  sources:
    zh: "信息来自您或代办人填写的内容、社区的居民和房屋登记、网格员走访，以及12345热线转来的工单。"
    en: "It comes from you or somebody acting for you, the community's register of residents and homes, grid workers' visits, and tickets of the 12345 hotline."
  optional:
    zh: "上报可以不留电话，也可以匿名，但我们就无法给您回电。定位、相机和麦克风经您允许才会使用；照片和视频可能带有拍摄时间和地点，保密或匿名上报的，我们会去掉其中的地点和设备信息。"
    en: "You can report without a phone number or anonymously, but we then cannot call you back. Location, camera and microphone are used only with your permission. Photos and videos may carry the time and place at which they were taken. If you report confidentially or anonymously, we remove the place and the device from them."
  sensitive:
    zh: "证件号码、关怀需求、走访中记下的健康状况、不满十四周岁未成年人的信息属于敏感个人信息，是核实身份、登记住户和提供照护所必需的，泄露可能危害人身和财产安全。登记的姓名、证件号码、电话、关怀需求和走访记录均加密保存。"
    en: "Identity numbers, care needs, health details noted at visits, and data on children under 14 are sensitive, and could harm you if disclosed. We need them to confirm identities, register households and arrange care. The register's names, identity numbers, phone numbers, care needs and visit notes are stored encrypted."
  automatic:
    zh: "系统会根据上报内容识别险情和需要帮助的住户、建议类别，也可能自动派单。您可以要求工作人员说明和复核。"
    en: "Software reads reports to recognise dangers and homes that need help, and to suggest a category, and may send them to a department automatically. You can ask staff to explain and review this."
  device:
    zh: "您的设备上会保存登录用的 Cookie、草稿、待发送的内容、投票回执和最近看过的页面。网站服务器的安全日志会记录访问的网络地址、时间和页面，仅供系统管理员查看。本平台没有广告和第三方统计。"
    en: "Your device stores a sign-in cookie, drafts, unsent work, ballot receipts and recently read pages. The web server's security log, which only its administrators read, records your network address, the time and the page. There is no advertising or third-party analytics."
  readers: { zh: "谁能看到", en: "Who can see it" }
  staff:
    zh: "区、社区和承办部门的工作人员按职责查看。街道（镇）能看本辖区的一般上报，其中的号码被遮盖；看不到居民档案，也看不到不由其承办的保密件和不公开事项。查看登记的完整姓名、电话或证件号码会留下记录。社区服务中心和您的网格员打开您家的页面时，能看到姓名、关怀需求和走访、代办记录，每人每天记一次查看。服务中心还能看到您的申请，以及关于公共设施或自家房屋的上报；保密件、投诉、信访和矛盾纠纷不在其中。保密上报的原文不向社区和网格员显示。12345工单的办理结果会反馈给市热线。"
    en: "Staff of the district, your community and the department in charge see what their work requires. Your street office or town government reads the ordinary reports in its area with numbers masked, but no resident's record, and no confidential or private matter that it does not handle. Each look at a full name, phone or identity number in the register is recorded. Your service centre and your grid worker see names, care needs, visits and errands on your household's page, which is recorded once a day for each of them. The service centre also sees your applications there, and your reports about public facilities or your own home, but no confidential report, complaint, petition or dispute. Community staff and grid workers cannot read the original of a confidential report. The results of 12345 tickets go back to the city's hotline."
  published:
    zh: "统计数字、公共事项的类别、地点、进展和经审核的照片向社会公开，不含上报人。候选人、委托投票的双方、居委会和居务监督委员会成员、民主评议结果、会议记录、表决结果和社区账目会公示。"
    en: "We publish figures, and the category, place, progress and approved photo of public matters, without the reporter. Candidates, those who vote by proxy and their proxies, the members of residents' and supervisory committees, appraisals, minutes, results of votes and communities' accounts are public too."
  providers:
    zh: "通过短信、邮件或微信通知您时，相应的服务商会收到您的号码或账号，以及通知内容。"
    en: "When we notify you by text message, e-mail or WeChat, that provider receives your number or account and the message."
  speech:
    zh: "上报中的录音会发送给本区指定的语音识别服务转成文字，用于识别险情、建议类别和检索，并由工作人员核对。只发送声音，不附带您的账号、电话和位置。以保密、匿名或投诉工作人员方式提交的上报，录音不会发送。转写的文字只有能听录音的人可以看到，并随录音一并删除。"
    en: "Recordings in reports are sent to a speech recognition service that the district has chosen. The text is used to recognise dangers, suggest a category and search, and staff check it. Only the sound is sent, without your account, phone number or location. Recordings are not sent if you submit a report as confidential, anonymously or as a complaint about staff. Only those who may play a recording can read its text, which is deleted with it."
  map:
    zh: "打开地图时，地图服务商会得知您的网络地址和所看的区域。"
    en: "When you open a map, its provider learns your network address and the area that you view."
  rights: { zh: "您的权利和行使方式", en: "Your rights and how to use them" }
  access:
    zh: "查阅、复制：登录后在“我的资料”查看、下载您的信息，并了解谁看过。也可以带证件到社区服务中心办理。"
    en: "To read or download your data and see who has looked at it, sign in and open “My data”, or take your identity document to the service centre."
  correction:
    zh: "更正、补充、删除：在“我的资料”或服务中心提出申请，由社区答复；不同意的，会说明理由。"
    en: "Ask in either place to have data corrected, completed or deleted. Your community answers, and must give a reason if it refuses."
  deletion:
    zh: "删除后，上报中您的姓名和号码会被涂黑，其余内容和已公示的记录保留。名下有登记房产、近期列入表决名册或有事项未办结的，暂时不能删除。"
    en: "Deletion blacks out your name and numbers in reports; the rest of them, and published records, stay. It has to wait while you own registered property, were recently on a voting roll, or have an open case."
  guests:
    zh: "未登记的用户在事项办结后，可以在“我”里自行删除个人信息。"
    en: "If you are not on the register, you can delete your data yourself under “Me” once your reports are settled."
  complaint:
    zh: "您可以通过上述联系方式要求解释本声明、限制或拒绝处理；对答复不满意，可以向网信部门投诉，或依法向人民法院起诉。"
    en: "Contact us to have this notice explained, or to restrict or object to processing. If our answer does not satisfy you, you can complain to the cyberspace administration or go to court."
  my_data: { zh: "打开“我的资料”", en: "Open “My data”" }
  children: { zh: "不满十四周岁未成年人个人信息处理规则", en: "Rules for data on children under 14" }
  children_data:
    zh: "本节是《个人信息保护法》第三十一条要求的专门规则。我们登记儿童的姓名、出生日期、性别、证件号码、户籍、住址、家庭关系、联系电话和关怀需求，用于登记住户、办理申请、安排照护和应急救助。上报、走访记录和照片也可能涉及儿童。"
    en: "These are the special rules that article 31 of the law requires. We record a child's name, birthday, sex, identity number, household registration, home, family, contact numbers and care needs, to register households, handle applications, and arrange care and rescue. Reports, notes of visits and photos can concern a child too."
  children_consent:
    zh: "除履行法定职责、紧急情况下保护生命健康等依法无需同意的情形外，处理儿童的信息须取得其父母或其他监护人的同意。同意由社区服务中心书面收取，也可以在那里撤回。本平台不核验上报人的年龄；儿童请由监护人代为上报，遇到危险可直接求助。"
    en: "We need the consent of a parent or other guardian, unless the law requires none, as for a statutory duty or to protect a life in an emergency. The service centre takes that consent in writing, and you can withdraw it there. This site does not check a reporter's age. A guardian should report for a child, but a child in danger can ask for help directly."
  children_readers:
    zh: "儿童的信息按敏感个人信息对待，加密方式、查看权限和查看记录与上文相同，保存期限见下文。居民登记信息不向社会公开，也不用于广告或评分。"
    en: "Children's data is sensitive. It is encrypted, read and logged as described above, and kept for the periods below. A child's record in the register is not published, and is not used for advertising or scoring."
  children_rights:
    zh: "父母或其他监护人可以带本人证件和监护关系证明，到社区服务中心查阅、复制、更正或申请删除儿童的信息。发现未经同意登记的，请通过上述联系方式告知我们。"
    en: "To read, copy, correct or delete a child's data, a parent or other guardian takes their identity document and proof of guardianship to the service centre. Contact us if a child's data was recorded without the consent that it needs."
  kept: { zh: "信息种类、用途和保存期限", en: "What we keep, what for, and how long" }
  no_period: { zh: "长期保存", en: "Kept without a time limit" }
  day: { zh: "保存1天", en: "Kept for one day" }
  days: { zh: "保存{count}天", en: "Kept for {count} days" }
  year: { zh: "保存1年", en: "Kept for one year" }
  years: { zh: "保存{count}年", en: "Kept for {count} years" }
  exceptions: { zh: "例外情况", en: "Exceptions" }
  media:
    zh: "照片、视频和录音的期限从归档之日算起。投诉、信访、保密、险情、督办、重新办理、不予受理和已撤回的事项及其关联事项的文件长期保存；文书、听证材料、已公开的照片、没有文字摘要的录音和本平台早期版本收到的文件也长期保存。"
    en: "The period for photos, videos and recordings begins when a case is archived. It does not apply to complaints, petitions, dangers, or confidential, supervised, reopened, refused, withdrawn and related cases. Documents, material of hearings, published photos, recordings without a summary, and files from early versions of this site also stay."
  backups:
    zh: "已删除的信息在备份中还会留存，直到该备份被清除。"
    en: "Deleted data remains in a backup until that backup is removed."

# Every rule of contracts/retention.py belongs to one kind. The periods come from there.
kinds:
  - rules: [registry.person]
    zh: "姓名、出生日期、证件号码、电话、户籍地址、居住和产权情况：用于核实身份、编制表决名册。性别、户籍类型、自住或租住、紧急联系人和关怀需求（独居、残疾、行动不便、依赖用电医疗设备、低保或特困、无人照护儿童）：用于照护、填报部门表格和应急联络，由社区服务中心和您的网格员查看。以上均可申请删除。"
    en: "Name, birthday, identity number, phone, registered address, homes and property, to identify you and draw up voting rolls. Sex, household registration, whether you own or rent, an emergency contact and care needs (living alone, disability, limited mobility, powered medical equipment, subsistence allowance, a child without a carer), which your service centre and grid worker read to arrange care, fill in official forms and reach you in an emergency. You can ask for their deletion."
  - rules: [registry.service_approval]
    zh: "您获批的服务项目和审批部门：用于提供服务和向主管部门报送名单。"
    en: "The services for which you were approved, and by which department, to provide them and for the bureaus' lists."
  - rules: [registry.building_record]
    zh: "空置房屋、楼内的商铺和其他场所：用于社区服务和应急联络。"
    en: "Empty flats, and a building's shops and other premises, for community services and emergencies."
  - rules: [registry.person_correction, registry.phone_change, registry.sign_out]
    zh: "更正资料、更换手机号和退出所有设备的记录：用于纠错和防止冒用。"
    en: "Corrections, changes of phone number and sign-outs from all devices, to undo mistakes and prevent impersonation."
  - rules: [registry.person_deletion, registry.person_to_erase]
    zh: "删除记录：防止信息随备份恢复。姓名和号码只留到最后一件事办结，用于涂黑。"
    en: "The fact of a deletion, so that no backup undoes it. Names and numbers stay only until they are blacked out in the last open case."
  - rules: [registry.reveal]
    zh: "谁在何时、因何查看了您的信息，或调取了有您在内的名单：供您查询。"
    en: "Who looked at your data or at a list with you on it, when and why, for you to check."
  - rules:
      - registry.reorganisation
      - intake.automatic_setting
      - intake.recurring_problem
      - intake.case_estate
      - governance.committee_task
    zh: "工作人员的调动、交接、决定和工作汇报，以及反复出现问题的地点和上报提到的小区：用于明确责任。"
    en: "Staff's transfers, handovers, decisions and task reports, the places of recurring problems and the estates that reports name, for accountability."
  - rules:
      - governance.community_report_text
      - governance.committee_task where reports @? '$.text ? (@ != "")'
    zh: "居务公开报告的草稿，以及已结束的部门任务的汇报文字：用于更正和对照。"
    en: "Drafts of communities' reports, and the texts of reports on finished tasks, for correction and comparison."
  - rules: [registry.contact, notify.preference]
    zh: "电子邮箱、微信账号和提醒方式：用于通知您；解除绑定或注销后删除邮箱和微信账号。"
    en: "E-mail address, WeChat account and notification choices, to reach you. The first two go when you unlink them or your account is closed."
  - rules: [intake.cases, intake.historical_case, dispatch.work_order_note, dispatch.supervision]
    zh: "上报的内容、地点、上报和催办的账号、办理和督办记录，包括原有系统的案件：用于办理、存档和统计。"
    en: "Reports, their places, the accounts that made or urged them, and how they were handled, including an earlier system's cases, for handling, the archive and statistics."
  - rules: [intake.incident_log, intake.merged_answer, intake.merged_rating, intake.shared_result]
    zh: "突发事件的进展和交接记录，告知并案上报人的结果，以及上报人的答复和评价：用于回访和存档。"
    en: "An incident's updates and notes, the result given to reporters of merged cases, and their answers and ratings, for return visits and the archive."
  - rules: [intake.ticket_reply]
    zh: "给12345热线工单的答复，以及确认答复的工作人员：用于存档和查证。"
    en: "Replies to tickets of the 12345 hotline, and who confirmed them, for the archive and as proof."
  - rules: [intake.help_request]
    zh: "突发事件中家里有人需要帮助的记录和调度员的处理情况：用于安排上门和存档，不告知主办单位。"
    en: "That somebody at your home needed help in an incident, and what the dispatcher did, to arrange a visit and for the archive. The lead department is not told."
  - rules: [gateway.uploads where is_used]
    zh: "事项中的照片、视频、录音及其拍摄时间和地点：作为办理的证据。"
    en: "Photos, videos and recordings of cases, with their time and place, as evidence."
  - rules: [governance.person_departure]
    zh: "去世、迁居或删除个人信息的标记，不含姓名：防止他人冒名投票或签到。"
    en: "A mark, without a name, that somebody has died, moved or been deleted, so that nobody votes or signs in for them."
  - rules: [governance.roll_entry, governance.open_ballot]
    zh: "表决名册和记名选票：用于复核结果。无记名选票不与投票人关联。"
    en: "Voting rolls and open ballots, so that results can be checked. Secret ballots are not linked to voters."
  - rules: [governance.late_papers]
    zh: "投票结束后补登的信封是谁的、补登的原因和经办人：用于复核结果。"
    en: "Whose envelopes were registered after a vote had closed, why and by whom, so that results can be checked."
  - rules: [governance.election, governance.polling]
    zh: "选举委员会成员名单、票箱票数的录入人、已签字的计票单照片、另选他人的姓名和当选人未就职的原因：用于复核选举结果。成员申报的近亲属在选举结束时删除。"
    en: "Who ran an election and entered its boxes, photos of the signed tally sheets, write-ins, and why a winner took no office, so that results can be checked. Relatives whom members have declared are deleted when it ends."
  - rules: [governance.ledger]
    zh: "社区支出的收款人和用途：作为会计凭证。"
    en: "Whom a community has paid and for what, as accounting records."
  - rules: [governance.consultation_answer, governance.small_hearing, governance.topic]
    zh: "您提出或支持的议题、答复的意见和议事发言：用于统计、反馈和记录议事结果。"
    en: "Topics that you raised or supported, your answers in consultations and words at small hearings, to count and record the outcome."
  - rules: [registry.committee, governance.supervisory_committee]
    zh: "居委会和居务监督委员会成员的任职、离任，以及谁领取或打印过其账号邀请：用于公示和防止冒领。"
    en: "Who served on a residents' or supervisory committee, why they left, and who issued their account's invitation, for the public record and to prevent impersonation."
  - rules: [registry.handover_entry where note <> '']
    zh: "居委会工作移交的说明：供下一次移交时对照。"
    en: "Notes on the handover to a new residents' committee, for comparison at the next one."
  - rules: [registry.volunteer_service]
    zh: "志愿服务的日期和时长：用于开具证明。"
    en: "Dates and hours of volunteering, for certificates."
  - rules: [registry.agreement]
    zh: "共建协议及其联系人，从期满算起：供续签参考。"
    en: "Agreements and their contacts, from the end of their term, to prepare the next one."
  - rules: [registry.data_request]
    zh: "您就个人信息提出的申请和答复：供双方查证。"
    en: "Your requests about your data and our answers, as proof for both sides."
  - rules: [registry.register_update]
    zh: "报送的迁入迁出、出生、去世、新号码、关怀需求、房屋过户和空置情况，自处理之日起计：便于核对和纠错。"
    en: "Moves, births, deaths, new numbers, care needs, new owners and empty flats that staff handed in, once settled, so that mistakes can be undone."
  - rules: [registry.diary_entry, registry.commitment where kind <> 'pledge']
    zh: "民情日志，以及已结束的走访、承诺和求助：便于接续服务。"
    en: "Grid workers' diaries, and visits, promises and requests for help that have ended, so that care can continue."
  - rules: [registry.announcement, notify.message]
    zh: "发给您的消息和通知：供您查看，并告知后续情况。"
    en: "Messages and announcements sent to you, for you to read and for follow-ups."
  - rules: [registry.list_release]
    zh: "社区服务中心因委托事项提供给部门的名单：供该部门查看，每次查看您都能查到。"
    en: "Lists that the service centre releases to a department for a task. You can see every reading."
  - rules: [registry.roll_ruling where grounds IS NOT NULL]
    zh: "选举委员会补登或不予登记选民的理由：用于处理对选举的异议，您可在自己的资料中查到。"
    en: "Why an election committee added you to its roll or struck you from it, in case the election is contested. It is in the copy of your data."
  - rules: [registry.election_committee]
    zh: "选举委员会成员的身份和登录账号：仅在任职期间保存，用于确认其权限。"
    en: "Who is on an election committee, and their logins, only while they are members, to check their rights."
  - rules: [registry.canvass]
    zh: "上门排查的名单和结果：用于跟进问题、核对汇总数。"
    en: "Lists and answers of door-to-door checks, to follow up problems and verify the totals."
  - rules: [intake.answered_question]
    zh: "咨询的问题、答复和咨询人编号：便于再次解答。"
    en: "Enquiries, their answers and who asked, to answer them again."
  - rules: [registry.commitment where kind = 'errand']
    zh: "代办记录，从交还材料算起：用于查找材料去向。"
    en: "Errands, from the return of your papers, to trace a missing one."
  - rules: [registry.party_offer]
    zh: "党员认领的服务，从结束算起：用于向党组织证明。"
    en: "Party members' offers of service, from their end, as proof for their organisation."
  - rules: [registry.noted_caller]
    zh: "未登记来电人的姓名和电话，以及访客的手机号（从最近一次登录算起）：用于联系和回访。"
    en: "Names and numbers of unregistered callers, and guests' numbers from their last sign-in, to call back."
  - rules:
      - registry.commitment where kind = 'watch' AND coalesce(change, '') NOT IN ('died', 'moved_away')
      - notify.message where template ^@ 'watch.'
    zh: "已结束的邻里守望约定，以及守望提醒：供亲属查询。"
    en: "Neighbours' watches that have ended, and alerts about watches, in case relatives ask."
  - rules: [registry.commitment where kind = 'watch']
    zh: "因去世或迁出而结束的邻里守望约定：登记有误时可以恢复。"
    en: "Neighbours' watches that a death or a departure has ended, to resume them if that was a mistake."
  - rules: [registry.delivery]
    zh: "短信和邮件的发送记录，不含号码和地址：用于核对账单。"
    en: "That a text message or e-mail was sent, without number or address, to check bills."
  - rules: [intake.case_erasure where state = 'proposed']
    zh: "申请涂黑、尚待确认的文字：供第二人复核。"
    en: "Passages proposed for blacking out, for a second person to review."
  - rules: [gateway.sign_ins]
    zh: "工作人员登录及登录失败的账号、时间和网络地址：用于追查账号冒用。"
    en: "Account, time and network address of staff's sign-ins and of failed attempts, to trace misuse."
  - rules: [gateway.sessions]
    zh: "登录过的设备，从登录结束算起：用于核查异常登录。"
    en: "Devices on which you were signed in, from the session's end, to look into misuse."
  - rules: [gateway.uploads]
    zh: "已上传但没有随上报提交的文件：等待手机联网后补交。"
    en: "Uploads that no report uses, in case your phone sends the report later."
  - rules: [gateway.pending_commands]
    zh: "正在保存的办理记录的副本：遇到系统故障时用于补存，存好即删除。"
    en: "A copy of a record of staff while it is being saved, so that an outage cannot leave it half saved."
  - rules: [registry.login_code, gateway.guest_counts]
    zh: "索取验证码和访客提交的次数，号码和网络地址不存原文：用于防止滥用。"
    en: "Counts of sign-in codes and of guests' submissions, with numbers and network addresses hashed, to prevent abuse."
  - rules: [registry.import_entry]
    zh: "表格导入时写入和替换的登记内容：用于撤销有误的导入。"
    en: "What an imported table added to the register and what it replaced, to undo a wrong import."
  - rules: [registry.import_job, registry.reference_job]
    zh: "工作人员导入的表格及出错的行：用于核对和改正。"
    en: "Tables that staff import and their faulty rows, to check and correct them."
