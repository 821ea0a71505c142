"""The retention period of personal data in each table, from which docs/reference/retention.md is generated.

A rule with `since` is applied by the nightly clean-up, counting from the time in that column. The other rules
are applied more often, by the code that writes the table.
"""

from datetime import timedelta

import msgspec

_DAY = timedelta(days=1)


class Kept(msgspec.Struct, frozen=True, kw_only=True):
    """A table's retention rule; its rows are kept permanently if `period` is None."""

    database: str
    table: str
    holds: str
    why: str
    period: timedelta | None = None
    since: str = ""
    # A condition, if the period is for some of the rows.
    only: str = "true"
    # An assignment, if the rows stay and lose a part. It must make `only` false.
    clears: str = ""


RETENTION = (
    Kept(
        database="registry",
        table="login_code",
        holds="that a phone has asked for a code to sign in, without the number; "
        "for a guest, a keyed hash of the network address",
        why="a phone gets ten codes a day",
        period=_DAY,
    ),
    Kept(
        database="registry",
        table="import_job",
        holds="rows of an import with errors, encrypted",
        why="somebody corrects them and imports them again",
        period=_DAY,
    ),
    Kept(
        database="registry",
        table="import_entry",
        holds="what an import wrote about a person or a home, and what it replaced, encrypted",
        why="a wrong import can be undone",
        period=30 * _DAY,
        since="imported_at",
    ),
    Kept(
        database="registry",
        table="reference_job",
        holds="a file of reference data, encrypted, until it is read; then what it changes",
        why="whoever handed it in reads the outcome",
        period=_DAY,
    ),
    Kept(
        database="registry",
        table="person",
        holds="name, birthday, identity number, phone, registered address, sex, 户籍, owner or tenant, "
        "care needs, emergency contact; with `residence` and `ownership`",
        why="rolls are made from it, and owners may live elsewhere; deleted when the person asks for it",
    ),
    Kept(
        database="registry",
        table="service_approval",
        holds="that a resident is approved for a service, and by which department, encrypted",
        why="bureaus ask for such lists; deleted with the person, or when the decision is corrected",
    ),
    Kept(
        database="registry",
        table="building_record",
        holds="a building's empty flats, shops and other premises, encrypted, and who last changed them",
        why="the community must know which doors to knock on; the service centre removes what is outdated",
    ),
    Kept(
        database="registry",
        table="person_correction",
        holds="what was put right, and what it was before",
        why="a correction can be wrong itself",
    ),
    Kept(
        database="registry",
        table="register_update",
        holds="a register update, such as a move, a death or a sale, encrypted, once settled",
        why="the worker reads the decision, and a mistake can be undone",
        period=180 * _DAY,
        since="settled_at",
    ),
    Kept(
        database="registry",
        table="phone_change",
        holds="who changed a person's number and who confirmed it; the old number until it has been told",
        why="one member of staff must not be able to sign in as a resident",
    ),
    Kept(
        database="registry",
        table="committee",
        holds="the ids of members and supervisors; who issued an invitation; appraisals; why a post ended",
        why="it is the public record of who held office, and nobody may take a winner's account unseen",
    ),
    Kept(
        database="registry",
        table="handover_entry",
        holds="the notes on a handover to a new residents' committee",
        why="the next handover, five years later, is compared with them",
        period=2190 * _DAY,
        since="at",
        only="note <> ''",
        clears="note = ''",
    ),
    Kept(
        database="registry",
        table="sign_out",
        holds="when a person was signed out on every device, why, and by whom",
        why="older sessions must stay ended, and the person may ask what happened",
    ),
    Kept(
        database="registry",
        table="person_deletion",
        holds="the id of a person who was deleted, and when",
        why="a backup must not bring them back",
    ),
    Kept(
        database="registry",
        table="person_to_erase",
        holds="a deleted person's names and numbers, encrypted, only until their last case is settled",
        why="they are blacked out in reports",
    ),
    Kept(
        database="registry",
        table="data_request",
        holds="what somebody has asked about their data; the text is deleted with the person",
        why="they see the answer, and the district can show that it gave one",
        period=730 * _DAY,
        since="asked_at",
    ),
    Kept(
        database="registry",
        table="list_release",
        holds="the ids of the people on a list that was released to a department",
        why="the department can read the list for so long",
        period=30 * _DAY,
        since="released_at",
    ),
    Kept(
        database="registry",
        table="roll_ruling",
        holds="why an election committee added somebody to its roll or struck them, encrypted",
        why="the election can be contested; that there was a ruling stays until the person is deleted",
        period=730 * _DAY,
        since="made_at",
        only="grounds IS NOT NULL",
        clears="grounds = NULL",
    ),
    Kept(
        database="registry",
        table="election_committee",
        holds="the ids of an election committee's members, and their logins, only while they are members",
        why="they rule on the roll and see its names",
    ),
    Kept(
        database="registry",
        table="reveal",
        holds="who saw whose data without masks, and why; with `caller_reveal` and, for lists, `list_reveal`",
        why="people see who has looked at their data",
    ),
    Kept(
        database="registry",
        table="noted_caller",
        holds="name and phone of callers who are not on record; a guest's phone, from the last sign-in",
        why="a case takes no longer, with its return visit and a reopening",
        period=180 * _DAY,
    ),
    Kept(
        database="registry",
        table="diary_entry",
        holds="what grid workers heard and did, encrypted; with earlier texts in `diary_version`",
        why="who comes next knows what was said and promised",
        period=730 * _DAY,
        since="at",
    ),
    Kept(
        database="registry",
        table="canvass",
        holds="door-to-door checks; with who was listed and the encrypted answers in `canvass_target`",
        why="the office that asked may query the totals, and next year's check compares with them",
        period=730 * _DAY,
        since="started_at",
    ),
    Kept(
        database="registry",
        table="commitment",
        holds="visits, promises and requests for help that have ended, with their reason, encrypted",
        why="a household may ask why nobody comes any more",
        period=730 * _DAY,
        since="ended_at",
        only="kind <> 'pledge'",
    ),
    Kept(
        database="registry",
        table="commitment",
        holds="errands whose papers were given back, encrypted",
        why="somebody may miss a paper",
        period=365 * _DAY,
        since="ended_at",
        only="kind = 'errand'",
    ),
    Kept(
        database="registry",
        table="commitment",
        holds="watches that have ended, encrypted; single signs are never kept",
        why="relatives may ask what was agreed",
        period=30 * _DAY,
        since="ended_at",
        only="kind = 'watch' AND coalesce(change, '') NOT IN ('died', 'moved_away')",
    ),
    Kept(
        database="registry",
        table="commitment",
        holds="watches that a death or a departure has ended, encrypted",
        why="they resume if that was a mistake",
        period=180 * _DAY,
        since="ended_at",
        only="kind = 'watch'",
    ),
    Kept(
        database="registry",
        table="volunteer_service",
        holds="when and how long somebody has volunteered; with `team_member`, until they leave",
        why="they may need a certificate",
        period=1825 * _DAY,
        since="day",
    ),
    Kept(
        database="registry",
        table="agreement",
        holds="an agreement whose term is over, with its promises and its contact, encrypted",
        why="the next agreement is made in view of the last one",
        period=1096 * _DAY,
        since="ends_on",
    ),
    Kept(
        database="registry",
        table="party_offer",
        holds="a Party member's offer that has ended, with their service, encrypted",
        why="the member may have to show it to their organisation",
        period=365 * _DAY,
        since="ended_at",
    ),
    Kept(
        database="registry",
        table="reorganisation",
        holds="which staff went where, and who handed over what",
        why="somebody has to answer for seals, books and debts",
    ),
    Kept(
        database="registry",
        table="announcement",
        holds="an announcement and which accounts were told of it",
        why="the same people hear when it is over, and their messages lead to it",
        period=730 * _DAY,
        since="made_at",
    ),
    Kept(
        database="registry",
        table="delivery",
        holds="that somebody was sent a text message or e-mail; phone, address and code are deleted at once, "
        "and a keyed hash of the phone or WeCom account after a day",
        why="a provider's bill can be checked",
        period=30 * _DAY,
    ),
    Kept(
        database="registry",
        table="contact",
        holds="e-mail address and WeChat account, encrypted",
        why="messages are sent there until the account is closed or the link is removed",
    ),
    Kept(
        database="intake",
        table="cases",
        holds="what was reported, where and by which account, and which accounts last urged it",
        why="cases are the district's archive, and every figure can be recomputed from them",
    ),
    Kept(
        database="intake",
        table="incident_log",
        holds="an incident's updates and notes, and the accounts that wrote them",
        why="it is the report of what the district did",
    ),
    Kept(
        database="intake",
        table="merged_answer",
        holds="whether a merged report's matter was fixed, its rating, and attempts to ring its reporter",
        why="it is the return visit of that case",
    ),
    Kept(
        database="intake",
        table="merged_rating",
        holds="whether the last rating of a merged report was a satisfied one",
        why="the satisfaction figures count it",
    ),
    Kept(
        database="intake",
        table="help_request",
        holds="that somebody at a report's home needed help in an incident, and what a dispatcher did",
        why="it is part of how that report was handled",
    ),
    Kept(
        database="intake",
        table="ticket_reply",
        holds="each confirmed reply to a 12345 ticket, and the account that confirmed it",
        why="it is what the district told the city; it is blacked out together with its case",
    ),
    Kept(
        database="intake",
        table="shared_result",
        holds="the result written for the reporters of merged cases, and the account that wrote it",
        why="it is the answer that they were given",
    ),
    Kept(
        database="intake",
        table="case_erasure",
        holds="a passage that was proposed for blacking out, if nobody decides",
        why="a second person has to read it; who erased, when and why stays with the case",
        period=30 * _DAY,
        since="at",
        only="state = 'proposed'",
    ),
    Kept(
        database="intake",
        table="answered_question",
        holds="a question that was answered on the spot, its answer, and the id of who asked",
        why="a caller may ask again, and a shared answer serves others until it is out of date",
        period=730 * _DAY,
        since="at",
    ),
    Kept(
        database="intake",
        table="historical_case",
        holds="a previous system's cases: text, address and result, with phone and identity numbers masked",
        why="they are the district's earlier archive; an operator can remove each imported file",
    ),
    Kept(
        database="intake",
        table="automatic_setting",
        holds="who switched automatic dispatch on or off",
        why="it explains decisions that no person made",
    ),
    Kept(
        database="intake",
        table="recurring_problem",
        holds="a recurring problem's place and case ids, and the ids of staff who decided on it",
        why="decisions stay on the record; a problem without one goes when its cases are two years old",
    ),
    Kept(
        database="intake",
        table="case_estate",
        holds="the name of the estate that a case's words mention",
        why="hot places are counted by it; it goes when the words are erased, or the case is two years old",
    ),
    Kept(
        database="dispatch",
        table="work_order_note",
        holds="a department's notes on a case, and who wrote them",
        why="the case may come back, and whoever goes there next needs them",
    ),
    Kept(
        database="dispatch",
        table="supervision",
        holds="a supervised case's instructions, whose they are, the centre's answers, and who wrote them",
        why="it is a part of the case's record",
    ),
    Kept(
        database="governance",
        table="person_departure",
        holds="that the person with an id has died, moved or been deleted, and when that was recorded",
        why="nobody may vote or sign in their name; after a deletion, only the deletion is kept",
    ),
    Kept(
        database="governance",
        table="roll_entry",
        holds="which accounts are on the roll of a vote",
        why="anybody on it can have the result checked",
    ),
    Kept(
        database="governance",
        table="election",
        holds="the published members of an election committee; until the election is over, their relatives; "
        "why a winner took no office",
        why="it is the record of who ran the election",
    ),
    Kept(
        database="governance",
        table="polling",
        holds="who entered the totals of a ballot box, the photos of its signed sheets, and write-ins",
        why="the published result rests on them",
    ),
    Kept(
        database="governance",
        table="late_papers",
        holds="whose envelopes were registered after a vote had closed, why, and by which clerks",
        why="they can decide a result, which must stay open to checking",
    ),
    Kept(
        database="governance",
        table="ledger",
        holds="whom a community has paid, and for what",
        why="vouchers are kept for 30 years, and every balance follows from all entries",
    ),
    Kept(
        database="governance",
        table="open_ballot",
        holds="open ballots with who cast them; secret ones lead to nobody",
        why="the owners can count again",
    ),
    Kept(
        database="governance",
        table="consultation_answer",
        holds="what a household last answered in a consultation, and which account gave or entered it",
        why="the published result is counted from the answers",
    ),
    Kept(
        database="governance",
        table="supervisory_committee",
        holds="the ids of each community's present supervisors",
        why="they may read its accounts",
    ),
    Kept(
        database="governance",
        table="small_hearing",
        holds="what neighbours said and agreed at a small hearing, as the committee wrote it down",
        why="it is the published record of their agreement",
    ),
    Kept(
        database="governance",
        table="topic",
        holds="which account raised a topic; with `topic_support`, which ones supported it",
        why="they are told what becomes of it, and its supporters are counted",
    ),
    Kept(
        database="governance",
        table="committee_task",
        holds="a task with its disputes, counts and files; its department reads the files for 30 days",
        why="it accounts for the money that went with the task",
    ),
    Kept(
        database="governance",
        table="committee_task",
        holds="what a community and a department wrote to each other on a task that is done or withdrawn",
        why="next year's task is compared with it",
        period=730 * _DAY,
        since="coalesce(done_at, withdrawn_at)",
        only="""reports @? '$.text ? (@ != "")'""",
        clears="""reports = (
            SELECT jsonb_agg(report || '{"text": ""}' ORDER BY number)
            FROM jsonb_array_elements(reports) WITH ORDINALITY AS sent (report, number)
        )""",
    ),
    Kept(
        database="governance",
        table="community_report_text",
        holds="the texts of a community's draft report, from when they were last saved",
        why="a posted report may have to be corrected",
        period=730 * _DAY,
        since="saved_at",
    ),
    Kept(
        database="notify",
        table="message",
        holds="messages to a person about cases, votes and other matters",
        why="the case and the vote themselves stay; by then nobody looks for the message",
        period=730 * _DAY,
        since="at",
    ),
    Kept(
        database="notify",
        table="message",
        holds="that somebody was told of a missed sign, or of a change in a watch",
        why="nobody counts a neighbour's misses",
        period=30 * _DAY,
        since="at",
        only="template ^@ 'watch.'",
    ),
    Kept(
        database="notify",
        table="preference",
        holds="by which channels somebody wants to be told; with `reach`, by which they can be",
        why="it applies to every message",
    ),
    Kept(
        database="gateway",
        table="sessions",
        holds="on which device somebody was signed in, once that has ended",
        why="somebody may ask about a sign-in that was not theirs",
        period=30 * _DAY,
    ),
    Kept(
        database="gateway",
        table="sign_ins",
        holds="when and from which network address staff signed in, or somebody failed to",
        why="the misuse of an account can be traced",
        period=365 * _DAY,
    ),
    Kept(
        database="gateway",
        table="pending_commands",
        holds="a conclusion, a canvass's answer or a release, encrypted, until its service has them",
        why="a step that needs two services is finished after an outage",
        period=7 * _DAY,
    ),
    Kept(
        database="gateway",
        table="guest_counts",
        holds="how much a guest or a network address has sent, under a keyed hash",
        why="guests have daily limits",
        period=_DAY,
    ),
    Kept(
        database="gateway",
        table="uploads",
        holds="photos, recordings and files that no report or other step names",
        why="a phone may send its report days after the photo",
        period=7 * _DAY,
    ),
)


# A year outlasts a dispute about a result and the annual review, and a slip such as 30 deletes nothing.
MIN_MEDIA_DAYS, MAX_MEDIA_DAYS = 365, 36_500


def parse_media_period(days: int) -> timedelta | None:
    """Return the period of `QIAOTOU_MEDIA_DAYS`; 0 keeps media permanently. Raises: ValueError."""
    if days and not MIN_MEDIA_DAYS <= days <= MAX_MEDIA_DAYS:
        raise ValueError(
            f"QIAOTOU_MEDIA_DAYS must be from {MIN_MEDIA_DAYS} to {MAX_MEDIA_DAYS}, or 0 to keep media"
        )
    return days * _DAY or None


def list_rules_in_force(media_days: int = 0) -> tuple[Kept, ...]:
    """Return the fixed rules, and the district's own rule for media."""
    media = Kept(
        database="gateway",
        table="uploads",
        holds="photos, videos and recordings of cases",
        why="they are evidence; a district can [set a period](../operator/disk.md#deleting-old-media)",
        period=parse_media_period(media_days),
        only="is_used",
    )
    return (*RETENTION, media)


def get_period(database: str, table: str) -> timedelta:
    """Return a table's retention period. Raises: KeyError if its rows are kept permanently."""
    for each in RETENTION:
        if (each.database, each.table) == (database, table) and each.period is not None:
            return each.period
    raise KeyError(database, table)
