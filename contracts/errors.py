"""Every public error code, with its HTTP status and title: what a client may rely on.

A code is stable; its wording is not. A title says what happened and, where the reader can do something
about it, what to do next. Problem documents follow RFC 9457, with `type` = `urn:qiaotou:problem:<code>`.
"""

import msgspec


class Problem(msgspec.Struct, frozen=True):
    """The HTTP status of a code, and its English and Chinese titles."""

    status: int
    title: str
    title_zh: str


CODES: dict[str, Problem] = {
    # General.
    "malformed_request": Problem(
        400, "The request was incomplete or unreadable; please try again", "请求不完整或无法读取，请重试"
    ),
    "malformed_cursor": Problem(
        400,
        "This page of the list cannot be found; start from the first page",
        "找不到这一页，请从第一页重新查看",
    ),
    "unauthenticated": Problem(401, "Sign in first", "请先登录"),
    "wrong_credentials": Problem(
        401, "The login or password is wrong; please check both", "账号或密码错误，请核对后重试"
    ),
    "wrong_code": Problem(
        401, "The code is wrong, used or expired; ask for a new one", "验证码错误、已使用或已过期，请重新获取"
    ),
    "code_needed": Problem(
        401,
        "Enter the code of your authenticator app too",
        "请同时输入身份验证器应用显示的验证码",
    ),
    "wrong_second_factor": Problem(
        401,
        "This code is wrong or was used already; enter the next one that the app shows",
        "验证码错误或已使用，请输入应用显示的下一个验证码",
    ),
    "second_factor_needed": Problem(
        403,
        "Set up an authenticator app first; administrators sign in with its codes",
        "运维人员须使用身份验证器应用登录，请先完成设置",
    ),
    "provider_unavailable": Problem(
        503,
        "The identity provider does not answer; sign in with your password, or try again shortly",
        "统一身份认证暂时连不上，请用密码登录，或稍后再试",
    ),
    "sign_in_expired": Problem(
        401,
        "This sign-in took too long or began in another window; start again",
        "登录已超时，或是在别的窗口开始的，请重新登录",
    ),
    "identity_not_verified": Problem(
        401,
        "We could not verify who you are; start again, and tell the administrator if it happens twice",
        "未能核实您的身份，请重新登录；仍不行，请告诉本区运维人员",
    ),
    "no_fresh_sign_in": Problem(
        403,
        "The provider confirmed no fresh sign-in (auth_time); use your password and tell the administrator",
        "统一身份认证没有证明您刚刚重新登录过（auth_time），请用密码解锁，并告诉本区运维人员",
    ),
    "link_needed": Problem(
        403,
        "This identity is linked to no account; link yours with its password or your invitation",
        "这个身份还没有关联账号，请用您的账号密码或邀请链接关联",
    ),
    "own_account_closed": Problem(
        403,
        "Your account was closed; ask the administrator of your district if you work here again",
        "您的账号已停用；如已返岗，请联系本区运维人员",
    ),
    "other_identity": Problem(
        403,
        "This account is linked to another identity; ask the administrator to reset its password",
        "此账号已关联另一身份，请联系本区运维人员重设密码",
    ),
    "no_role_today": Problem(
        403,
        "Your term has ended or not yet begun; if that is wrong, ask your district's administrator",
        "您的任期已结束或尚未开始；如有出入，请联系本区运维人员",
    ),
    "address_not_allowed": Problem(
        403,
        "Your account works only on the office network; connect to it, or ask the administrator",
        "您的账号只能在办公网络内使用，请接入办公网络，或联系本区运维人员",
    ),
    "wrong_password": Problem(
        403, "Your present password is wrong; please check it", "当前密码错误，请核对后重试"
    ),
    "wrong_invitation": Problem(
        401,
        "This invitation was used or has expired; ask the administrator for a new one",
        "邀请已使用或已过期，请联系本区运维人员重新发送",
    ),
    "account_closed": Problem(
        409,
        "This account was closed; open a new one for somebody who has come back",
        "此账号已停用；如人员返岗，请开通新账号",
    ),
    "last_operator": Problem(
        409,
        "Nobody else could administer accounts; first appoint another operator without an end date",
        "此后将无人管理账号，请先任命另一名不设截止日期的运维人员",
    ),
    "place_unattended": Problem(
        409,
        "Nobody else has this role there; choose who takes over, or close it without a successor",
        "那里没有其他人担任此岗位，请选择接手人，或确认暂时无人接手",
    ),
    "successor_elsewhere": Problem(
        409,
        "The successor works at another place then; choose somebody else, or change their appointments first",
        "接手人届时在别处任职，请另选接手人，或先变更其任职",
    ),
    "successor_not_appointed": Problem(
        409,
        "The successor lacks a role or a place for this work; choose somebody else, or appoint them too",
        "接手人没有这项工作所需的任职，请另选接手人，或同时任命",
    ),
    "several_persons": Problem(
        409, "Several people have this phone; say which of them", "这个手机号有几人共用，请说明是哪一位"
    ),
    "wrong_proof": Problem(
        401,
        "These are not the last four characters of your identity number; ask for a new code",
        "证件号码后四位不符，请重新获取验证码",
    ),
    "forbidden": Problem(403, "You do not have permission to do this", "您没有办理这一项的权限"),
    "not_found": Problem(404, "Not found, or not open to you", "没有找到，或您无权查看"),
    "method_not_allowed": Problem(
        405, "This address does not support that method", "此地址不支持这种请求方法"
    ),
    "conflict": Problem(409, "There is already a record like this; please check", "已有这样的记录，请先核对"),
    "illegal_transition": Problem(
        409, "This cannot be done now; check the current status", "现在不能办理这一步，请先查看进展"
    ),
    "stale_version": Problem(412, "This has changed. Refresh and try again", "内容已有变化，请刷新后再操作"),
    "link_expired": Problem(410, "This link has expired; ask for a new one", "链接已过期，请重新获取"),
    "payload_too_large": Problem(
        413, "This is too large; please send something smaller", "内容过大，请缩小后重试"
    ),
    "unsupported_media_type": Problem(415, "This type of content is not accepted", "不支持这种内容类型"),
    "range_not_satisfiable": Problem(416, "The file has no such part", "文件中没有所请求的部分"),
    "invalid": Problem(422, "Some entries are not right; please check them", "有些内容填写有误，请检查"),
    "key_reused": Problem(
        422,
        "This repeats an earlier request with other content. Refresh, then try again",
        "与之前的请求重复但内容不同，请刷新后重试",
    ),
    "missing_key": Problem(
        422, "This request needs an Idempotency-Key", "此请求须带幂等键（Idempotency-Key）"
    ),
    "too_many_requests": Problem(
        429, "Too many attempts; wait a little and try again", "操作过于频繁，请稍后再试"
    ),
    "guest_limit": Problem(
        429,
        "The day's limit for people who are not on the register is reached. Ring the community service "
        "centre or send this tomorrow. In an emergency call 119, 120 or 110",
        "未登记用户今天的提交次数已到上限。请致电社区服务中心，或明天再提交。情况紧急请拨打119、120或110",
    ),
    "guest_file_limit": Problem(
        429,
        "The day's limit of files for people who are not on the register is reached. Send the report "
        "without them. In an emergency call 119, 120 or 110",
        "未登记用户今天上传的文件已到上限。去掉照片和录音后仍可提交。情况紧急请拨打119、120或110",
    ),
    "no_more_codes": Problem(
        429,
        "No more codes can be sent today. You can report without signing in. In an emergency call 119, 120 "
        "or 110",
        "今天的验证码已发完。不登录也可以反映问题。情况紧急请拨打119、120或110",
    ),
    "not_linked": Problem(
        401,
        "This WeChat account is not linked; sign in with your phone number",
        "这个微信还没有关联，请用手机号登录",
    ),
    "no_guest_reports": Problem(
        404,
        "This number has no reports from before it was registered. Sign in as usual to see your records",
        "没有找到这个手机号登记前的上报。登记后的上报，照常登录就能看到",
    ),
    "wrong_lookup_code": Problem(
        401,
        "No report has this lookup code; check it. A case's number is not one. Anonymous reports have none",
        "没有找到这个查询码的上报，请核对。案件编号不是查询码，匿名上报不能查询",
    ),
    "internal": Problem(
        500,
        "Something went wrong on our side. Try again later or contact staff",
        "系统出了问题，请稍后再试；仍不行，请联系工作人员",
    ),
    "unavailable": Problem(
        503, "This is not available right now; try again shortly", "服务暂时不可用，请稍后再试"
    ),
    "expired": Problem(
        504, "This took too long and was not done; please try again", "处理超时，没有办成，请重试"
    ),
    "unknown_outcome": Problem(
        504,
        "We do not know yet whether this worked. Try again",
        "还不知道是否办成，请重试",
    ),
    # Places and reference data.
    "unknown_category": Problem(422, "There is no such category; choose another", "没有这个类别，请重新选择"),
    "unknown_grid": Problem(422, "There is no such grid; choose another", "没有这个网格，请重新选择"),
    "place_unclear": Problem(
        422,
        "We cannot tell where this is; allow the use of your position, or choose a building",
        "还不知道问题在哪里，请允许使用定位，或从列表中选择楼栋",
    ),
    "unknown_department": Problem(
        422, "There is no such department; choose another", "没有这个部门，请重新选择"
    ),
    "unfit_template": Problem(
        422,
        "The bulletin's template cannot be used; an operator can replace it",
        "通报模板无法使用，请运维人员修改后上传",
    ),
    "unfit_reference": Problem(
        422,
        "This does not fit the district's other data; please check the item named",
        "与本区其他基础数据不符，请核对所指的项目",
    ),
    "foreign_grid": Problem(
        403, "This place is not one you are responsible for", "这里不在您负责的网格或社区内"
    ),
    "unknown_household": Problem(
        422, "There is no such household; check the address", "没有这一户，请核对住址"
    ),
    # Persons.
    "household_has_head": Problem(
        409, "This household already has a head; please check", "该户已有户主，请核对"
    ),
    "too_many_imports": Problem(
        409,
        "You have three imports under way; wait until one is finished",
        "已有三个导入正在进行，请等其中一个完成",
    ),
    "import_not_finished": Problem(
        409,
        "There is no result yet; check the import's status",
        "还没有导入结果，请查看导入状态",
    ),
    "data_still_needed": Problem(
        409,
        "This person's data is still needed and cannot be deleted yet; tell them why",
        "此人的信息仍须使用，暂时不能删除；请向本人说明原因",
    ),
    "data_asked_before": Problem(
        409,
        "You have asked for this already; the answer will be shown here",
        "您已提出过这项申请，办理结果会在此显示",
    ),
    "nothing_written": Problem(
        422,
        "Write what you heard, or say what came of the visit",
        "请写下听到的情况，或选择走访结果",
    ),
    "entry_withdrawn": Problem(
        409,
        "This entry has been withdrawn; write a new one if something is to be noted",
        "这条日志已撤回；如需记录，请重新写一条",
    ),
    "visited_already": Problem(
        409,
        "This household is visited regularly already; end those visits to plan others",
        "已约定定期走访这一户；要改期，请先结束原来的约定",
    ),
    "move_out_of_order": Problem(
        409,
        "A move must be later than the one before it, and not in the future",
        "迁移日期须晚于上次迁移，且不晚于今天",
    ),
    # Cases.
    "occurred_in_future": Problem(
        422, "This cannot have happened in the future; check the time", "发生时间不能晚于现在，请核对时间"
    ),
    "text_too_short": Problem(422, "Please add more detail", "请再写详细一些"),
    "text_too_long": Problem(422, "This text is too long; please shorten it", "内容太长，请写得简短一些"),
    "evidence_missing": Problem(
        422,
        "Something required is missing, such as a photo, location or document",
        "还缺必需的材料，如照片、位置或文件，请补上",
    ),
    "too_far_away": Problem(
        422, "You are too far away; please do this on site", "您离现场太远，请到现场办理"
    ),
    "handler_may_not_check": Problem(
        403, "You handled this case, so somebody else must check it", "您办理过此案件，须由他人核查"
    ),
    "not_small": Problem(
        422,
        "This cannot be settled on the spot; please report it as usual",
        "这类问题不能当场办结，请按一般程序上报",
    ),
    "not_confirmed": Problem(
        422, "First ask the resident to confirm that this is solved", "请先请居民确认问题已经解决"
    ),
    "reporter_unknown": Problem(
        409,
        "The reporter is anonymous or can no longer be reached; go on with what is known",
        "上报人匿名或已无法联系，请按现有情况办理",
    ),
    "no_watch_alarm": Problem(
        409,
        "This watch has no alarm now, so its numbers are not shown; ask the service centre if you need one",
        "这户守望现在没有警报，不显示电话；如需联系，请找社区服务中心",
    ),
    "not_in_hand": Problem(
        409,
        "The reporter's number is shown from signing the order until your part is done",
        "签收工单之后、办结之前，才能查看上报人电话",
    ),
    "own_matter": Problem(
        403,
        "You handled or reported this yourself; a colleague or the guidance centre makes the return visit",
        "这件事是您本人办理或上报的，请由同事或区指导中心回访",
    ),
    "department_accused": Problem(
        409,
        "A complaint about staff cannot be with a community or the accused body; choose another department",
        "对工作人员的投诉不能交给社区或被投诉的单位，请先改由其他部门办理",
    ),
    "no_live_danger": Problem(
        409,
        "This is no longer an open danger to life; ask your question through the case",
        "本件已不是待处置的生命危险，请通过案件询问上报人",
    ),
    "not_overdue": Problem(
        409,
        "Nobody is late with this case now; you can urge it once its due time has passed",
        "本件目前没有超期，过了办理期限才能催办",
    ),
    "not_with_department": Problem(
        409,
        "No department is at work on this case now; open it to see whom it waits for",
        "本件目前没有部门在办，请打开案件看它在等谁",
    ),
    "urged_today": Problem(
        409,
        "You have urged this case today; you can do so again tomorrow",
        "您今天已经催办过了，明天可以再催",
    ),
    "not_public": Problem(
        409,
        "Only an accepted case of a public category that is not confidential can show a photo",
        "只有已受理、不保密且属于公开类别的案件才能公开照片",
    ),
    "never_public": Problem(
        422,
        "This category is unknown, or concerns particular people and is never public; leave it out",
        "该类别不存在，或因涉及个人而不能公开，请去掉后再保存",
    ),
    "phone_withheld": Problem(
        403,
        "This reporter's number is not given out; ask your question through the case",
        "这位上报人的电话不能提供，请通过案件询问上报人",
    ),
    "no_phone": Problem(
        404,
        "There is no number for this reporter; ask your question through the case",
        "没有这位上报人的电话，请通过案件询问上报人",
    ),
    "master_not_open": Problem(
        409, "The main case is no longer open, so nothing can be merged into it", "主案已不在办理中，不能并案"
    ),
    "same_case": Problem(
        422, "A case cannot be merged into itself; choose another", "案件不能与自身并案，请选择另一案件"
    ),
    "too_few_attempts": Problem(
        409,
        "First try the reporter three times, on at least two different days",
        "请先联系上报人至少三次，且分在至少两天",
    ),
    "too_late_to_reopen": Problem(
        409,
        "This was closed more than fifteen days ago; please report it again",
        "结案已超过十五日，请重新上报",
    ),
    # Work orders.
    "unknown_order": Problem(
        404, "There is no such order, or it is not your department's", "没有这个工单，或不属于贵单位"
    ),
    "not_the_lead": Problem(403, "Only the lead department can do this", "只有主办单位可以办理这一步"),
    "designated": Problem(
        409,
        "As the designated lead you cannot return this order; handle it, or call the guidance centre",
        "贵单位是指定主办，不能退回此工单；请签收办理，确有困难请致电区指导中心",
    ),
    "returned_before": Problem(
        409,
        "Your department returned this case once already; handle it, or call the guidance centre",
        "贵单位已退回过此案件，不能再次退回；请签收办理，确有困难请致电区指导中心",
    ),
    "never_extended": Problem(
        409, "Urgent orders cannot be extended; please complete it on time", "紧急工单不能延期，请按时办结"
    ),
    "past_due": Problem(
        409, "The due time has passed, so this can no longer be requested", "已超过期限，不能再申请"
    ),
    "asked_before": Problem(
        409, "This was requested already; it cannot be requested again", "已经申请过，不能重复申请"
    ),
    "too_many_days": Problem(
        422, "That is longer than the original limit; ask for fewer days", "超过原办理时限，请减少申请天数"
    ),
    "not_asked": Problem(409, "There is no request to decide on", "没有待审批的申请"),
    "review_too_far": Problem(
        422,
        "The review must be within thirty days; choose an earlier day, or a plan for a season or a budget",
        "复查须在三十日内，请改选日期；要等季节或预算的，可列入计划",
    ),
    "not_a_co_handler": Problem(403, "Only a co-handler can do this", "只有协办单位可以办理这一步"),
    "part_not_open": Problem(
        409, "No part is open here; it may be completed or excused", "没有待办的协办事项，可能已办结或免办"
    ),
    "parts_open": Problem(
        409, "The co-handlers have not finished their parts yet; please wait", "协办事项尚未全部办结，请稍候"
    ),
    "person_absent": Problem(
        409,
        "The applicant or a party has died or left; open the order's page and record a conclusion there",
        "申请人或当事人已去世或离开，请打开工单页面作出结论",
    ),
    "not_current": Problem(
        409, "This case has a newer order; use that one", "此案件已有新工单，请按新工单办理"
    ),
    "unknown_statement": Problem(
        422, "No such statement was handed in; hand it in first", "没有找到这份情况说明，请先提交"
    ),
    "statement_differs": Problem(
        422, "The hash is not that of the statement handed in", "哈希值与所提交的情况说明不符"
    ),
    "not_the_sandbox": Problem(
        403, "Only the sandbox department can use test orders", "只有演练部门可以使用演练工单"
    ),
    "unknown_result": Problem(
        422, "No such result was handed in; hand it in first", "没有找到这份处置结果，请先提交"
    ),
    "result_differs": Problem(
        422, "The hash is not that of the result handed in", "哈希值与所提交的处置结果不符"
    ),
    "unsigned_sender": Problem(
        403,
        "The message does not prove who sent it; use your department's own account",
        "无法确认消息由谁发送，请使用本部门的账号",
    ),
    # Exports and saved filters.
    "too_many_exports": Problem(
        409,
        "You have three exports under way; wait until one is ready",
        "已有三个导出正在进行，请等其中一个完成",
    ),
    "export_not_ready": Problem(
        409,
        "The file cannot be downloaded yet; check the export's status",
        "文件还不能下载，请查看导出状态",
    ),
    "too_many_filters": Problem(
        409, "You can save fifty filters at most; delete one first", "最多保存五十个筛选条件，请先删除一个"
    ),
    # Media.
    "offset_differs": Problem(
        409, "Part of the file is missing or already here; resume the upload", "上传进度不一致，请继续上传"
    ),
    "unsupported_tus_version": Problem(412, "Only tus 1.0.0 is supported", "只支持 tus 1.0.0 协议"),
    # The protocol's own status, which HTTP has no name for.
    "checksum_differs": Problem(
        460, "Part of the file was damaged on the way; please send it again", "文件在传输中损坏，请重新上传"
    ),
    "unknown_media": Problem(
        422, "This attachment was not found; please upload it again", "没有找到这个附件，请重新上传"
    ),
    "media_type_refused": Problem(
        415,
        "This file cannot be used. "
        "Send a photo (JPEG, HEIC, PNG, WebP), a video (MP4, MOV, 3GP, WebM), a recording, PDF or Word",
        "不能使用这个文件，请上传照片（JPEG、HEIC、PNG、WebP）、视频（MP4、MOV、3GP、WebM）、录音、PDF或Word",
    ),
    "video_too_long": Problem(
        422, "The video is longer than two minutes; please shorten it", "视频超过两分钟，请剪短后上传"
    ),
    "resolution_too_high": Problem(
        422,
        "The video has more than 4096 pixels on its longer side; record it at a lower setting",
        "视频长边超过4096像素，请调低分辨率后重新拍摄",
    ),
    "video_unavailable": Problem(
        503,
        "Videos and recordings cannot be accepted here; please send photos or words instead",
        "本系统不能接收视频和录音，请改用照片或文字",
    ),
    # Conference.
    "already_resolved": Problem(409, "This has already been decided", "此事已有结论，不能重复办理"),
    # Votes.
    "unknown_place": Problem(422, "There is no such place; choose another", "没有这个地点，请重新选择"),
    "not_studied": Problem(
        409, "The community's Party organisation must study this first", "重要事项须先经社区党组织研究"
    ),
    "rule_unfit": Problem(
        422,
        "This rule or way of voting does not apply here; choose another",
        "所选规则或投票方式不适用于此事项，请重新选择",
    ),
    "roll_under_way": Problem(
        409, "The roll is still being compiled; try again later", "名册正在编制，请稍后再试"
    ),
    "roll_differs": Problem(409, "The roll does not match its stated totals", "名册内容与所列合计不符"),
    "too_few_electors": Problem(
        409, "There are too few voters for a secret ballot", "人数过少，无法保密，不能无记名投票"
    ),
    "too_late": Problem(409, "The deadline for this has passed", "已过规定期限，不能再办理"),
    "objections_open": Problem(
        409, "Some objections have no answer yet; answer them first", "还有异议没有答复，请先答复"
    ),
    "objection_upheld": Problem(409, "An objection was upheld; put that right first", "有异议成立，请先纠正"),
    "please_confirm": Problem(
        409,
        "This looks like a mistake; check it, and confirm it if it is right",
        "这里可能填错了，请核对；如确实无误，请确认后再提交",
    ),
    "objection_needed": Problem(
        409,
        "A published result is corrected by an objection that was upheld; choose it",
        "结果公示后，只能按已成立的异议更正，请选择该异议",
    ),
    "nothing_decided": Problem(422, "This did not pass, so no work can be assigned", "表决未通过，不能交办"),
    "not_repeatable": Problem(
        409, "The earlier vote stands and cannot be repeated", "原表决有效，不能重新表决"
    ),
    "no_candidates": Problem(
        409, "No candidates have been published yet; publish them first", "尚未公布候选人，请先公布"
    ),
    "no_run_off": Problem(
        409,
        "A run-off needs an election whose result is final and leaves seats open",
        "原选举结果尚未确定，或没有空缺名额，不能另行选举",
    ),
    "vote_not_open": Problem(409, "Voting is not open now", "现在不在投票时间内"),
    "proof_needed": Problem(
        403,
        "Others have your phone too; sign in with the last four characters of your identity number",
        "这个手机号还有别人登记；请登录时填写证件号码后四位，或到窗口办理",
    ),
    "phone_unconfirmed": Problem(
        403,
        "Your number was changed recently; vote on paper, or ask the guidance centre to confirm it",
        "您的手机号近期有变更，尚未核实；请投纸质票，或请区指导中心核实号码",
    ),
    "not_on_roll": Problem(
        403,
        "You are not on the roll, or this vote is not yours; ask the residents' committee",
        "您不在名册上，或无权投这一票；请向居委会查询",
    ),
    "participated": Problem(409, "This vote has already been cast", "这一票已经投过，不能再投"),
    "slips_not_taken": Problem(409, "Paper ballots cannot be entered now", "现在不能录入纸质选票"),
    "too_many_slips": Problem(
        422, "There are more ballots than envelopes handed in; please check", "票数超过已登记的信封数，请核对"
    ),
    "not_handed_in": Problem(
        409,
        "No envelope was handed in for this entitlement, so its paper ballot is void",
        "这份表决权没有交票登记，纸质选票无效",
    ),
    "another_clerk": Problem(403, "Another member of staff has to do this", "须由另一名工作人员办理"),
    "not_disputed": Problem(409, "There are no two entries that differ", "没有两次不一致的录入"),
    "slips_missing": Problem(
        409, "Some envelopes have no settled ballot yet; enter them first", "还有信封没有录完选票，请先录完"
    ),
    "boxes_missing": Problem(
        409,
        "Some ballot boxes are not settled yet; two people enter each",
        "还有票箱没有确定，每个票箱须由两人分别录入",
    ),
    "totals_do_not_add_up": Problem(422, "The totals do not add up", "票数对不上"),
    "box_too_small": Problem(
        409,
        "This box has fewer than ten papers; mix it with another before they are counted",
        "这个票箱不足十张选票，请先与其他票箱合并再计票",
    ),
    "papers_not_marked": Problem(
        409,
        "An earlier version counted these paper ballots, and they cannot be read again; if the result is "
        "wrong, ask the guidance centre to declare the vote void, and hold it again",
        "这些纸质选票由旧版本计入，无法重新录入；如结果有误，请区指导中心宣告表决无效，再重新表决",
    ),
    "counted_by_boxes": Problem(
        409,
        "This vote is counted by ballot boxes; have voters sign the box's list, and enter the box's totals",
        "这次投票按票箱计票，不登记信封，也不逐张录入；请让选民在签到名册上签字，开箱后录入票箱的合计数",
    ),
    "late_papers_not_taken": Problem(409, "Late envelopes cannot be registered now", "现在不能补登信封"),
    "late_papers_waiting": Problem(
        409,
        "Late envelopes await confirmation; decide on them first, then open and mix all envelopes together",
        "还有补登的信封待确认，请先处理，再把所有信封一起拆开混票",
    ),
    "envelopes_opened": Problem(
        409,
        "The envelopes have been opened; name the household whose envelope it was",
        "信封已经拆开，请指明这个信封实际属于哪一户",
    ),
    "ballot_unfit": Problem(
        422, "The ballot cannot be read; reload the page and vote again", "选票格式有误，请刷新后重新投票"
    ),
    "unknown_option": Problem(
        422,
        "There is no such option, or you chose too many; choose again",
        "没有这个选项，或所选过多，请重新选择",
    ),
    # Topics.
    "unknown_subject": Problem(
        422, "There is no such subject; choose another", "没有这个议题类别，请重新选择"
    ),
    "hearing_required": Problem(
        409, "A residents' hearing has to be held before this is decided", "须先举行居民听证会，再作决定"
    ),
    "topic_under_way": Problem(
        409,
        "A hearing, an assembly or a vote on this topic is not over; finish or cancel it first",
        "这个议题的听证会、会议或投票还没有结束，请先办完或取消",
    ),
    "supported_before": Problem(409, "You have already signed this", "您已经附议过"),
    "not_supported": Problem(409, "You have not signed this", "您没有附议过"),
    # Hearings.
    "notice_too_short": Problem(
        422, "The notice is too short; choose a later day", "公告期过短，请改选更晚的日期"
    ),
    "registration_over": Problem(409, "Registration has closed", "报名已经截止"),
    "registration_not_over": Problem(
        409, "Seats can only be drawn once registration has closed", "报名截止后才能抽签"
    ),
    "registered_before": Problem(409, "You have already registered", "您已经报过名"),
    "too_few_representatives": Problem(
        409,
        "At least a third of the panel must be interested parties or represent the public",
        "利害关系人和公众代表合计不得少于三分之一",
    ),
    "too_early": Problem(
        409, "It is too early for this; wait until the announced time", "还没到规定或公告的时间，请到时再办理"
    ),
    "quorum_missed": Problem(
        409, "Too few people are present; please choose another day", "到会人数不足，请改期"
    ),
    "not_present": Problem(
        409, "Only members of the panel who have checked in can do this", "只有已签到的听证代表可以这样做"
    ),
    "floor_taken": Problem(409, "Somebody is speaking; please wait", "有人正在发言，请稍候"),
    "floor_free": Problem(409, "Nobody is speaking now", "现在无人发言"),
    "waits_already": Problem(409, "You are already waiting to speak", "您已在等候发言"),
    "floor_not_asked": Problem(409, "This person has not asked to speak", "该代表没有申请发言"),
    "other_side_waits": Problem(409, "It is the other side's turn to speak", "请先让另一方代表发言"),
    "minutes_missing": Problem(409, "The minutes are not written yet", "笔录还没有制作"),
    "minutes_changed": Problem(
        409, "The minutes have been changed; read them again before signing", "笔录已经修改，请重新看过再签署"
    ),
    "signs_themselves": Problem(
        409,
        "This person has to sign with their own account; if they do not, record that with the reason",
        "此人用自己的账号报名，请本人签署；本人不签的，请登记为未签并注明原因",
    ),
    "signed_before": Problem(
        409,
        "This has been signed; it can be changed only if somebody refuses to sign it",
        "已有人签署；有人拒签时才能更改",
    ),
    "signatures_missing": Problem(
        409,
        "Some people have neither signed the minutes nor refused to",
        "还有代表既没有签署笔录，也没有拒签",
    ),
    "opinions_unanswered": Problem(
        409, "Some opinions have no answer yet; answer them first", "还有意见没有答复，请先答复"
    ),
    "work_not_done": Problem(409, "The assigned work is not finished yet", "交办事项尚未完成"),
    # Assemblies, and departments' tasks for residents' committees.
    "objection_period_over": Problem(409, "The period for objections has ended", "提出异议的期限已过"),
    "points_open": Problem(
        409, "Some points on the agenda have not been voted on yet", "还有议程没有表决，请先表决"
    ),
    "not_passed": Problem(409, "This did not pass, so no work can be assigned", "此事项没有通过，不能交办"),
    "not_on_entry_list": Problem(
        422,
        "This is not on the list of what may be asked of a residents' committee",
        "不在社区工作准入清单内，不能要求社区承担",
    ),
    "no_representatives": Problem(
        409,
        "This community is new; its residents elect their representatives before these can meet",
        "本社区刚成立，须先选出居民代表，才能召开居民代表会议",
    ),
    "danger_would_be_lost": Problem(
        409,
        "A danger cannot be merged into a repair or a doubtful danger. Confirm or dismiss it first",
        "险情不能并入普通案件或未确认的疑似险情。确有危险请单独确认派遣；没有危险请先排除，再并案",
    ),
    "others_follow": Problem(
        409,
        "Others have reported the same matter, so it cannot be withdrawn. Add details instead",
        "还有其他人反映同一件事，不能撤回。情况有变化，请补充说明",
    ),
    "nothing_changed": Problem(
        422,
        "The case has this category and these departments already; choose others",
        "类别和部门与现在的相同，请另选",
    ),
    "unreadable_rule": Problem(
        422, "A line of the rules cannot be read; correct it", "规则里有一行写法不对，请修改"
    ),
    # Reorganisations and money.
    "unfit_plan": Problem(422, "The plan does not fit the district; correct it", "方案与现状不符，请修改"),
    "another_reorganisation": Problem(
        409,
        "Another reorganisation has been approved; wait until it is in force",
        "已有一项批准的调整，请等它生效后再批准",
    ),
    "handover_open": Problem(409, "Not everything has been handed over yet", "还有事项没有交接"),
    "not_enough_money": Problem(
        409,
        "This fund does not hold so much; check the amount and the fund",
        "这项经费余额不足，请核对金额和经费类别",
    ),
    "money_not_late": Problem(
        409, "A task can only be paused while its money is late", "只有经费逾期未到，才能暂停事项"
    ),
}
