"""One fixed instance of every query, each with all of its arguments."""

from contracts.dispatch import queries as dispatch
from contracts.governance import queries as governance
from contracts.governance.views.rules import Counts
from contracts.governance.views.votes import Audience
from contracts.intake import queries as intake
from contracts.intake.queries import ListPublishedCases
from contracts.intake.views.cases import PageOrder
from contracts.notify import queries as notify
from contracts.parked import ListParked, to
from contracts.registry.events import Tier
from contracts.registry.queries import accounts as contacts
from contracts.registry.queries import imports, sessions
from contracts.registry.queries import people as homes
from contracts.registry.queries import people as registry
from contracts.registry.queries import privacy as own_data
from contracts.registry.queries.accounts import GetAccount, ListDemoLogins
from contracts.registry.queries.reference import (
    FindGrid,
    GetCalendarYear,
    GetTime,
    ListCategories,
    ListDepartments,
    ListOutlines,
    ListPlaces,
)
from contracts.registry.queries.sessions import ListPhoneHolders, RequestCode, SignInByCode
from contracts.registry.views.people import ImportKind, Revealable
from contracts.traces import ListReceived, ListSent
from contracts.vocabulary import DeliveryChannel
from tests.contract.samples import accounts, announcements, community, danger, organisation, reference, rounds
from tests.contract.samples.common import AT, CASE, DAY, EXPORT, ORDER, PHOTO, POINT, TOPIC, VOTE, WORKER

_PAGE = {"cursor": "WzFd", "limit": 50}
_OF_COMMUNITY = {"community": "c01", **_PAGE}
_PERIOD = {"since": DAY, "until": DAY}

QUERIES = (
    intake.GetCase(case_id=CASE, min_version=7),
    intake.ListCases(
        ever_in="o01",
        state="answered",
        grid="c01-g03",
        category="0202",
        lead="CGJ",
        mine=True,
        archivable=True,
        handed_over=True,
        confidential=True,
        to_redact=True,
        q="路灯",
        since=DAY,
        until=DAY,
        order=PageOrder.OLDEST,
        **_OF_COMMUNITY,
    ),
    intake.ListTriage(grid="c01-g03", since=DAY, until=DAY, order="due", **_OF_COMMUNITY),
    intake.CountDesks(),
    intake.ListExcerpts(case_ids=(CASE,)),
    intake.ListNearbyCases(
        category="0202", longitude_deg=113.57, latitude_deg=37.87, grid="c01-g03", text="路灯不亮"
    ),
    intake.GetTimeline(case_id=CASE),
    intake.GetSeal(case_id=CASE),
    intake.CountSupporters(case_id=CASE),
    intake.GetReporterToCall(case_id=CASE),
    intake.ListNotes(case_id=CASE),
    intake.ListReplies(),
    intake.ListEarlierCases(case_id=CASE),
    intake.GetCaseForDepartment(case_id=CASE),
    intake.FindHandledCases(q="路灯", unfinished=True),
    intake.GetEvidence(case_id=CASE, media_id=PHOTO),
    intake.ListEvidence(case_id=CASE),
    intake.GetExport(export_id=EXPORT),
    intake.GetExportChunk(export_id=EXPORT, number=1),
    intake.GetFigures(scope="community", cut_on=DAY, **_PERIOD),
    intake.RankCommunities(figure="reporting", minimum_volume=5, **_PERIOD),
    intake.ListFigureCases(figure="completion", scope="community", group="c01", **_PERIOD, **_PAGE),
    intake.GetWorkload(**_PERIOD),
    intake.GetOverview(),
    intake.ListCurrentCases(
        step=3, community="c01", grid="c01-g03", department="CGJ", due="late", cursor="WzFd", limit=50
    ),
    ListPublishedCases(
        numbers=("140303-20260302-000001",),
        case_ids=(CASE,),
        since=AT,
        until=AT,
        categories=("0202",),
        open=True,
        offset=1_000,
        limit=50,
    ),
    intake.GetLogHead(),
    intake.ListLogLeaves(since=3, limit=50),
    intake.CountReferences(),
    intake.CountOpenCases(),
    to("intake", ListParked)(),
    to("intake", ListSent)(case_id=CASE),
    to("intake", ListReceived)(source="dispatch", subjects=(str(CASE),)),
    dispatch.GetOrder(order_id=ORDER),
    dispatch.ListOrders(
        state="signed",
        department="CGJ",
        waiting="approval",
        overdue=True,
        due_before=AT,
        case_id=CASE,
        number="140303-20260302-000001",
        category="0202",
        community="c01",
        case_ids=(CASE,),
        order="oldest",
        **_PAGE,
    ),
    dispatch.CountDesks(),
    dispatch.ListOrdersOfCase(case_id=CASE),
    dispatch.GetAnswer(message_id=CASE),
    dispatch.GetLedger(case_id=CASE),
    dispatch.GetResponsibilities(category="0202", on=DAY),
    dispatch.GetResponsibilityHistory(category="0202"),
    dispatch.CountReferences(),
    governance.GetAgenda(),
    governance.ListSubjects(),
    governance.ListTopics(**_OF_COMMUNITY),
    governance.GetTopic(topic_id=TOPIC),
    governance.ListTopicsOfCommunity(**_OF_COMMUNITY),
    governance.ListHearings(**_OF_COMMUNITY),
    governance.ListHearingDrafts(**_PAGE),
    governance.GetHearing(hearing_id=TOPIC),
    governance.GetDraw(hearing_id=TOPIC),
    governance.ListRegistrations(hearing_id=TOPIC),
    governance.ListAssemblies(**_OF_COMMUNITY),
    governance.GetAssembly(assembly_id=TOPIC),
    governance.GetEntryList(),
    governance.ListTasks(department="SFJ", **_OF_COMMUNITY),
    governance.ListDecidedWork(**_OF_COMMUNITY),
    governance.ListDecisionRules(on=DAY),
    governance.JudgeCounts(code="CN-2026.residents", counts=Counts(n=560, p=374, y=188)),
    governance.ListVotes(state="open", **_OF_COMMUNITY),
    governance.GetVote(vote_id=VOTE),
    governance.ListVoteActions(vote_id=VOTE),
    governance.ListHearingActions(hearing_id=TOPIC),
    governance.ListTopicActions(topic_id=TOPIC),
    governance.ListEntitlements(vote_id=VOTE),
    governance.ListMandates(vote_id=VOTE),
    governance.ListObjections(vote_id=VOTE),
    governance.ListSlips(vote_id=VOTE),
    governance.GetBundle(vote_id=VOTE, audience=Audience.PUBLIC),
    governance.GetBundlePart(vote_id=VOTE, audience=Audience.ELECTORS, number=1),
    governance.CountReferences(),
    RequestCode(phone="12000000000"),
    SignInByCode(request_id=ORDER, code="042137", person_id=ORDER, id_number_end="901X"),
    ListPhoneHolders(request_id=ORDER, code="042137"),
    ListDemoLogins(),
    GetAccount(account_id=WORKER),
    *accounts.QUERIES,
    *reference.QUERIES,
    ListPlaces(on=DAY, parent="c01", tier=Tier.GRID, ended=True),
    registry.FindCaller(phone="12000000000", name="王小花"),
    ListOutlines(),
    FindGrid(points=(POINT,), building="c01-g03-b01"),
    GetTime(),
    ListCategories(),
    ListDepartments(),
    registry.GetCommunity(code="c01"),
    GetCalendarYear(year=2012),
    registry.GetPerson(person_id=WORKER),
    registry.ListPersons(place="c01-g03", **_PAGE),
    registry.RevealPerson(
        person_id=WORKER, fields=(Revealable.PHONE,), reason="电话回访, 核实漏水情况", confidential=True
    ),
    registry.FindPersons(name="王小花", phone="12000000000", id_number="990303197001010011"),
    homes.FindHomes(address="1号楼101"),
    homes.ListHomes(place="c02-g01-s01"),
    registry.ListReveals(person_id=WORKER),
    registry.ListRollChanges(roll_id=ORDER),
    registry.ListRollEntries(roll_id=ORDER, place="c02-g01", cursor="c02-g01~x", limit=50),
    registry.ListCorrections(person_id=WORKER),
    sessions.ListSignOuts(person_id=WORKER),
    sessions.GetAccountRevision(),
    sessions.GetSessionStatus(last_sign_out=3),
    registry.ListUnits(place="c01-g03", **_PAGE),
    own_data.GetOwnRecord(),
    own_data.HandOutRecord(person_id=WORKER, reason="本人到窗口申请，已核对身份证"),
    own_data.ListDataRequests(),
    *rounds.QUERIES,
    *community.QUERIES,
    *organisation.QUERIES,
    *announcements.QUERIES,
    *danger.QUERIES,
    intake.ListOwnReports(cursor="WzFd"),
    governance.ListOwnVotes(),
    governance.ListVotesForCaller(cursor="abc", limit=5),
    governance.ListOwnStatements(),
    imports.GetImportKey(),
    imports.GetImportSample(kind=ImportKind.UNITS),
    imports.GetImport(import_id=WORKER),
    imports.GetImportFile(import_id=WORKER, reader=b"a public key"),
    registry.CheckRows(kind=ImportKind.PERSONS, content=b"name", correct=True),
    notify.ListMessages(unread_only=True, votes=True, everything=True, **_PAGE),
    notify.GetNotifications(),
    notify.PreviewTexts(),
    contacts.ListOwnContacts(),
    contacts.ListUndelivered(),
    contacts.BeginLink(channel=DeliveryChannel.WECHAT, site="https://qiaotou.example/"),
    contacts.AcceptLink(channel=DeliveryChannel.WECHAT, authorization_code="a code", state="a state"),
    contacts.RemoveLink(channel=DeliveryChannel.WECHAT),
    notify.CountReferences(),
)
