"""Registry's events: mirrored reference data, accounts, rolls, announcements and watches.

Subject and ordering key are a code with a prefix (`place:c01`, `staff:c01`, `calendar:2026`, `person:` or
`deletion:` and the id of the person), the id of the account or of the roll, or `reorganisations` for all of
these. The names are those of places and departments; there is no readable personal data.
"""

from datetime import date, datetime
from enum import StrEnum
from typing import ClassVar
from uuid import UUID

import msgspec

from contracts.categories import Traits
from contracts.changes import Change, PersonStatus
from contracts.registry.remits import Remit
from contracts.vocabulary import Building, CourtyardNews, DeliveryChannel, Kind, Role, Urgency

# 地点不明: stands for a place's code where nobody knows the place.
UNKNOWN_PLACE = "unknown"


class Tier(StrEnum):
    """The levels of the district's tree."""

    DISTRICT = "district"  # 区
    STREET = "street"  # 街道、镇、乡
    COMMUNITY = "community"  # 社区、村
    GRID = "grid"  # 网格
    BUILDING = "building"  # 楼栋
    DOORWAY = "doorway"  # 门院
    HOUSEHOLD = "household"  # 户


class PlaceDefined(msgspec.Struct, frozen=True, kw_only=True):
    """A place was added or changed; it exists from `valid_from` up to, not including, `valid_to`.

    A community's `parent` is a street, or the district if that governs it directly. `number` is the
    district's own code for the place. A street that has ended names its heir as `successor`.
    """

    type: ClassVar[str] = "registry.place.defined.v1"
    code: str
    tier: Tier
    parent: str | None
    name_zh: str
    name_en: str
    fictional: bool
    valid_from: date
    valid_to: date | None = None
    number: str | msgspec.UnsetType = msgspec.UNSET
    successor: str | msgspec.UnsetType = msgspec.UNSET


class DepartmentDefined(msgspec.Struct, frozen=True, kw_only=True):
    """A department of the district; `former` names its predecessors.

    A `removed` department gets no new orders. A `browser_only` department has no queue, and is sent no
    messages. A department with a `remit` works in some places only. `number` is the district's own for it.
    """

    type: ClassVar[str] = "registry.department.defined.v1"
    code: str
    name_zh: str
    name_en: str
    former: str = ""
    removed: bool | msgspec.UnsetType = msgspec.UNSET
    browser_only: bool | msgspec.UnsetType = msgspec.UNSET
    remit: Remit | msgspec.UnsetType = msgspec.UNSET
    number: str | msgspec.UnsetType = msgspec.UNSET


class CategoryDefined(msgspec.Struct, frozen=True, kw_only=True):
    """A category that cases can have, with its default department and limit (`2h`, `3wd`, `30d`).

    If `small` is true, its cases may be settled on the spot. If `photos` is true, photos from before and
    after are required. No new cases can use the category from `valid_to` on. `groups` are the codes above it,
    from the first level down. If `street_leads` is true, the street office of a case's place leads it, and
    `department` only where there is none.
    """

    type: ClassVar[str] = "registry.category.defined.v1"
    code: str
    parent: str
    name_zh: str
    name_en: str
    kind: Kind
    department: str
    urgency: Urgency
    limit: str
    small: bool
    valid_from: date
    photos: bool = False
    valid_to: date | None = None
    traits: Traits
    groups: tuple[str, ...]
    street_leads: bool = False


class AccountOpened(msgspec.Struct, frozen=True, kw_only=True):
    """An account with its roles and its place, but without its name and login.

    A grid worker looks after `further_grids` besides `grid`.
    """

    type: ClassVar[str] = "registry.account.opened.v1"
    account_id: UUID
    roles: tuple[Role, ...]
    community: str | None = None
    grid: str | None = None
    department: str | None = None
    further_grids: tuple[str, ...] = ()


class LocalStaffChanged(msgspec.Struct, frozen=True, kw_only=True):
    """The encrypted names of a grid's workers, a community's clerks and committee, or a street's staff."""

    type: ClassVar[str] = "registry.local_staff.changed.v1"
    code: str
    sealed_names: str


class VacanciesChanged(msgspec.Struct, frozen=True, kw_only=True):
    """All posts that nobody holds now.

    `grids` are the places without a grid worker, and `windows` those without a clerk; both include the places
    that are too wide to have one. `units` are the departments and places in which no account handles orders.
    `roles` are the vacant roles of the guidance centre.
    """

    type: ClassVar[str] = "registry.vacancies.changed.v1"
    grids: tuple[str, ...] = ()
    windows: tuple[str, ...] = ()
    units: tuple[str, ...] = ()
    roles: tuple[Role, ...] = ()


class AccountSignedOut(msgspec.Struct, frozen=True, kw_only=True):
    """All sessions of a resident's account have ended."""

    type: ClassVar[str] = "registry.account.signed_out.v1"
    account_id: UUID


class PersonDeleted(msgspec.Struct, frozen=True, kw_only=True):
    """A person's data was deleted at their request. Records with `person_id` remain, but are anonymous."""

    type: ClassVar[str] = "registry.person.deleted.v1"
    person_id: UUID


class PersonChanged(msgspec.Struct, frozen=True, kw_only=True):
    """A person has died or moved, or their death was undone.

    `status` and the places describe the person after the change; the places are empty unless they
    live in the district. Somebody about whom no such event was sent has not died or left.
    """

    type: ClassVar[str] = "registry.person.changed.v1"
    person_id: UUID
    change: Change
    status: PersonStatus
    community: str | None = None
    grid: str | None = None
    building: str | None = None


class CalendarPublished(msgspec.Struct, frozen=True, kw_only=True):
    """The working days of a year: Monday to Friday without the `holidays`, plus the `working_weekends`.

    `version` is a hash of the year. The calendar of a `provisional` year 暂定 is not published yet.
    """

    type: ClassVar[str] = "registry.calendar.published.v1"
    year: int
    version: str
    provisional: bool
    holidays: tuple[date, ...]
    working_weekends: tuple[date, ...]


class WorkingHoursDefined(msgspec.Struct, frozen=True, kw_only=True):
    """The hours of every working day in local time, such as `08:30-12:00,14:00-18:00`."""

    type: ClassVar[str] = "registry.working_hours.defined.v1"
    hours: str


class RollEntry(msgspec.Struct, frozen=True, kw_only=True):
    """An entitlement of a roll: a random id, and the accounts that can use it.

    `area_hundredths_m2` is its weight in an owners' vote, and zero in other votes.
    """

    entitlement_id: UUID
    electors: tuple[UUID, ...]
    area_hundredths_m2: int = 0


class RollAnswered(msgspec.Struct, frozen=True, kw_only=True):
    """A chunk of a roll; `chunk` counts from 1 to `chunks`. An empty roll is a chunk without entries.

    `count`, `area_hundredths_m2` and `root` (hex) belong to the whole roll; see `contracts.roll`.
    """

    type: ClassVar[str] = "registry.roll.answered.v1"
    roll_id: UUID
    chunk: int
    chunks: int
    entries: tuple[RollEntry, ...]
    count: int
    area_hundredths_m2: int
    root: str
    as_of: date
    at: datetime


class Reach(msgspec.Struct, frozen=True, kw_only=True):
    """The channels on which a person can be reached now; the highest `version` for a person wins."""

    person_id: UUID
    version: int
    channels: tuple[DeliveryChannel, ...]


class ReachChanged(msgspec.Struct, frozen=True, kw_only=True):
    """The channels that reach these persons have changed. Phones and addresses stay in registry."""

    type: ClassVar[str] = "registry.reach.changed.v1"
    persons: tuple[Reach, ...]


class AnnouncementTold(msgspec.Struct, frozen=True, kw_only=True):
    """The people to notify of an announcement or, if `over` is true, of its end.

    The announcement's text stays in registry.
    """

    type: ClassVar[str] = "registry.announcement.told.v1"
    announcement_id: UUID
    persons: tuple[UUID, ...]
    danger: bool
    over: bool
    at: datetime


class CourtyardTold(msgspec.Struct, frozen=True, kw_only=True):
    """The people to notify of a consultation or a small hearing where they live."""

    type: ClassVar[str] = "registry.courtyard.told.v1"
    matter_id: UUID
    news: CourtyardNews
    persons: tuple[UUID, ...]
    at: datetime


class RollCallStarted(msgspec.Struct, frozen=True, kw_only=True):
    """A roll call has started for an incident.

    `workers` are the grid workers who have people to check on. `communities` have such people in a grid that
    has no worker. `covers_area` is true if everybody at risk in the incident's area has been listed.
    """

    type: ClassVar[str] = "registry.roll_call.started.v1"
    canvass_id: UUID
    workers: tuple[UUID, ...]
    communities: tuple[str, ...]
    at: datetime
    covers_area: bool | msgspec.UnsetType = msgspec.UNSET


class RollCallReminded(msgspec.Struct, frozen=True, kw_only=True):
    """A roll call has not reached some people of these `communities`, whom the `workers` are to visit."""

    type: ClassVar[str] = "registry.roll_call.reminded.v1"
    canvass_id: UUID
    workers: tuple[UUID, ...]
    communities: tuple[str, ...]
    overdue: bool
    at: datetime


class WatchEvent(msgspec.Struct, frozen=True, kw_only=True):
    """The fields of every event of a neighbour watch. The person and their address stay in registry."""

    type: ClassVar[str]
    commitment_id: UUID
    community: str
    grid: str
    at: datetime


class WatchMissed(WatchEvent, frozen=True, kw_only=True):
    """The agreed hour has passed without a sign of life; these `neighbours` should check on the person."""

    type: ClassVar[str] = "registry.watch.missed.v1"
    neighbours: tuple[UUID, ...]


class WatchWorkerCalled(WatchEvent, frozen=True, kw_only=True):
    """There is still no sign of life one hour after the agreed time; the grid worker should visit."""

    type: ClassVar[str] = "registry.watch.worker_called.v1"


class WatchEscalated(WatchEvent, frozen=True, kw_only=True):
    """There is still no sign of life two hours after the agreed time; an urgent case is created.

    The case shows no `building`, but follows it to another grid. If one of the watch's `earlier_cases` is
    still being answered, that case is told instead.
    """

    type: ClassVar[str] = "registry.watch.escalated.v1"
    case_id: UUID
    building: str | msgspec.UnsetType = msgspec.UNSET
    earlier_cases: tuple[UUID, ...] | msgspec.UnsetType = msgspec.UNSET


class WatchRole(StrEnum):
    """A participant's role in a watch."""

    PERSON = "person"  # 本人
    NEIGHBOUR = "neighbour"  # 邻居
    RELATIVE = "relative"  # 亲属
    STAFF = "staff"  # 工作人员


class AlarmNews(StrEnum):
    """What has happened in a watch since its alarm became a case."""

    SEEN_WELL = "seen_well"
    AWAY = "away"
    WATCH_ENDED = "watch_ended"
    # The diary entry behind a sign of life was withdrawn or corrected.
    SIGN_RETRACTED = "sign_retracted"
    MISSED_AGAIN = "missed_again"


class WatchAlarmUpdated(WatchEvent, frozen=True, kw_only=True):
    """There is news for the case that an alarm has become, from somebody in the role `by`.

    The case stays open: whoever handles it checks the news and closes it.
    """

    type: ClassVar[str] = "registry.watch.alarm_updated.v1"
    case_id: UUID
    news: AlarmNews
    by: WatchRole | None = None


class WatchChange(StrEnum):
    """Why a watch gives less protection than was agreed."""

    ENDED = "ended"
    # With the person's data, so that nothing can be shown of it.
    DELETED = "deleted"
    LONG_ABSENCE = "long_absence"
    NEIGHBOUR_LEFT = "neighbour_left"


class WatchChanged(WatchEvent, frozen=True, kw_only=True):
    """A watch has changed.

    Its grid worker is notified, unless they made the change (`by`). The `helpers` are notified that it has
    ended.
    """

    type: ClassVar[str] = "registry.watch.changed.v1"
    change: WatchChange
    by: UUID | None = None
    helpers: tuple[UUID, ...] = ()


class CareNews(StrEnum):
    """What a death, a move, a new boundary or an incident has done to somebody's care."""

    ARRIVED = "arrived"
    HANDED_OVER = "handed_over"
    HOUSEHOLD_CHANGED = "household_changed"
    ENDED = "ended"
    TO_DECIDE = "to_decide"
    RESUMED = "resumed"
    DELETED = "deleted"
    PAPERS_TO_HAND_OVER = "papers_to_hand_over"
    PAPERS_TO_RETURN = "papers_to_return"
    WATCH_ARRIVED = "watch_arrived"
    ALARM_ARRIVED = "alarm_arrived"
    NEIGHBOURS_NEEDED = "neighbours_needed"
    NO_LONGER_NEAR = "no_longer_near"
    NEAR_AGAIN = "near_again"
    TASK_OFF = "task_off"
    TASK_CHANGED = "task_changed"
    VOLUNTEER_LEFT = "volunteer_left"
    MEMBER_LEFT = "member_left"
    LEADER_LEFT = "leader_left"
    CANVASS_ARRIVED = "canvass_arrived"
    OFF_THE_LIST = "off_the_list"
    ROLL_CALL_ARRIVED = "roll_call_arrived"
    HOME_NEEDS_HELP = "home_needs_help"
    SUPPLIES_NEEDED = "supplies_needed"


class CareChanged(msgspec.Struct, frozen=True, kw_only=True):
    """News `about` a commitment, a team or a canvass. The resident and their address stay in registry.

    It is for `persons`. If there are none, it is for the workers of `grid`, or else the community's clerks.
    A grid that has handed over somebody's care is told from which `building`.
    """

    type: ClassVar[str] = "registry.care.changed.v1"
    news: CareNews
    about: UUID
    community: str
    grid: str | None = None
    persons: tuple[UUID, ...]
    at: datetime
    building: Building | msgspec.UnsetType = msgspec.UNSET


class UpdateNews(StrEnum):
    """What has happened to an update to the register."""

    SUBMITTED = "submitted"
    OVERDUE = "overdue"
    CORRECTED = "corrected"
    DECLINED = "declined"
    UNDONE = "undone"
    MERGED = "merged"
    RETRACTED = "retracted"
    ASKED = "asked"
    DROPPED = "dropped"


class RegisterUpdateChanged(msgspec.Struct, frozen=True, kw_only=True):
    """An update to the register needs somebody's attention. Its content stays in registry."""

    type: ClassVar[str] = "registry.update.changed.v1"
    update_id: UUID
    news: UpdateNews
    community: str
    grid: str
    at: datetime


class GridChange(msgspec.Struct, frozen=True, kw_only=True):
    """A grid that is created, ended or moved.

    The grid's cases go to `successor`, which is the grid itself unless the grid ends. For a new grid,
    `community_before` is the community from which most of its buildings come.
    """

    grid: str
    successor: str
    community_before: str
    community_after: str


class Succession(msgspec.Struct, frozen=True, kw_only=True):
    """A community or a street office that ends, and the heir that takes over its business."""

    community: str
    heir: str


class FundShare(msgspec.Struct, frozen=True, kw_only=True):
    """A share of one unit's work budget that goes to another unit.

    The unit `taker` receives `parts` shares of the budget of the unit `giver`. A giver that continues to
    exist is also listed as a taker.
    """

    giver: str
    taker: str
    parts: int


class ReorganisationInForce(msgspec.Struct, frozen=True, kw_only=True):
    """Communities and grids have changed from the day `on`; a `PlaceDefined` is sent for each as well.

    `founded` lists the new communities and street offices. `without_representatives` lists the communities
    that cannot hold an assembly of representatives until they have elected their representatives.
    """

    type: ClassVar[str] = "registry.reorganisation.in_force.v1"
    reorganisation_id: UUID
    on: date
    founded: tuple[str, ...]
    ended: tuple[Succession, ...]
    grids: tuple[GridChange, ...]
    shares: tuple[FundShare, ...]
    without_representatives: tuple[str, ...]
    undoes: UUID | None = None


class RepresentativesElected(msgspec.Struct, frozen=True, kw_only=True):
    """A new community has elected its residents' representatives."""

    type: ClassVar[str] = "registry.reorganisation.representatives_elected.v1"
    reorganisation_id: UUID
    community: str


class CommitteeNews(StrEnum):
    """The kind of news about a residents' committee or a supervisory committee."""

    ELECTED = "elected"
    RE_ELECTED = "re_elected"
    RIGHTS_ENDED = "rights_ended"
    LETTER_PRINTED = "letter_printed"
    TOOK_OFFICE = "took_office"
    NO_WINNERS = "no_winners"
    UNATTENDED = "unattended"
    HANDOVER_BEGUN = "handover_begun"
    HANDOVER_DUE = "handover_due"
    HANDOVER_OVERDUE = "handover_overdue"
    SUPERVISOR_CHOSEN = "supervisor_chosen"
    SUPERVISOR_REPLACED = "supervisor_replaced"
    # A member has died or was deleted, so the post has ended.
    MEMBER_LOST = "member_lost"
    MEMBER_MOVED = "member_moved"
    # A member's death was undone.
    MEMBER_BACK = "member_back"
    DISSOLVED = "dissolved"
    SUPERVISOR_LEFT = "supervisor_left"
    SUPERVISOR_BACK = "supervisor_back"
    SUPERVISOR_DISSOLVED = "supervisor_dissolved"
    # A new committee has taken office, so the supervisors' term has ended.
    SUPERVISOR_TERM_ENDED = "supervisor_term_ended"
    SUPERVISOR_APPRAISAL_DUE = "supervisor_appraisal_due"
    MEMBER_RECALLED = "member_recalled"
    # The end of a post was recorded and waits for a second person, or it was rejected or corrected.
    MEMBER_LEAVING = "member_leaving"
    MEMBER_STAYS = "member_stays"
    # A member was found not competent twice in a row, or that was corrected.
    MEMBER_FAILED = "member_failed"
    MEMBER_CLEARED = "member_cleared"


class CommitteeTold(msgspec.Struct, frozen=True, kw_only=True):
    """These persons are to be notified. `about` is the id of an election, or of the supervisors' assembly."""

    type: ClassVar[str] = "registry.committee.told.v1"
    news: CommitteeNews
    about: UUID
    persons: tuple[UUID, ...]
    at: datetime


class SupervisorsChanged(msgspec.Struct, frozen=True, kw_only=True):
    """These persons are a community's supervisory committee 居务监督委员会 from now on."""

    type: ClassVar[str] = "registry.supervisors.changed.v1"
    community: str
    members: tuple[UUID, ...]


class PartyNews(StrEnum):
    """The kind of news about Party work."""

    OFFER_ENDED = "offer_ended"
    OFFER_RESUMED = "offer_resumed"
    SECRETARY_LEFT = "secretary_left"
    SECRETARY_DISSOLVED = "secretary_dissolved"


class PartyTold(msgspec.Struct, frozen=True, kw_only=True):
    """The `secretaries` are to be told about an offer or their post, or the district that one has left.

    `about` is the id of the offer or of the secretary's account. The member is not named.
    """

    type: ClassVar[str] = "registry.party.told.v1"
    news: PartyNews
    about: UUID
    secretaries: tuple[UUID, ...]
    at: datetime


ALL = (
    PlaceDefined,
    DepartmentDefined,
    CategoryDefined,
    AccountOpened,
    LocalStaffChanged,
    VacanciesChanged,
    AccountSignedOut,
    PersonDeleted,
    PersonChanged,
    CalendarPublished,
    WorkingHoursDefined,
    RollAnswered,
    ReachChanged,
    AnnouncementTold,
    CourtyardTold,
    RollCallStarted,
    RollCallReminded,
    WatchMissed,
    WatchWorkerCalled,
    WatchEscalated,
    WatchAlarmUpdated,
    WatchChanged,
    CareChanged,
    RegisterUpdateChanged,
    ReorganisationInForce,
    RepresentativesElected,
    CommitteeTold,
    SupervisorsChanged,
    PartyTold,
)
