"""The procedures 办理程序: who sees and verifies a case, and how it ends. All services follow this. Pure."""

from collections.abc import Set as AbstractSet
from enum import StrEnum
from functools import cache

import msgspec
from msgspec import UNSET, UnsetType
from msgspec.structs import replace

from contracts.vocabulary import Role, Urgency


class Procedure(StrEnum):
    """The kind of matter that a case is. Its category says which."""

    REPAIR = "repair"  # 一般事项
    DISPUTE = "dispute"  # 矛盾纠纷
    APPLICATION = "application"  # 申请办事
    PETITION = "petition"  # 信访
    COMPLAINT = "complaint"  # 投诉工作人员


class CaseAudience(StrEnum):
    """知悉范围: which staff may read a case, from the widest circle to the narrowest."""

    COMMUNITY = "community"  # all who work for its place
    WINDOW = "window"  # the centre and the clerks
    CENTRE = "centre"  # local staff see only its progress
    HIDDEN = "hidden"  # local staff do not find it


_NARROWNESS = {each: rank for rank, each in enumerate(CaseAudience)}


def pick_narrowest(*audiences: CaseAudience) -> CaseAudience:
    """Return the narrowest of some audiences."""
    return max(audiences, key=_NARROWNESS.__getitem__)


class Finding(StrEnum):
    """办理结论: how an application, a mediation or a petition has ended."""

    APPROVED = "approved"  # 批准
    REFUSED = "refused"  # 不予批准
    AGREED_ORALLY = "agreed_orally"  # 达成口头协议
    AGREED_IN_WRITING = "agreed_in_writing"  # 达成书面协议
    NOT_AGREED = "not_agreed"  # 调解不成
    DECLINED = "declined"  # 当事人拒绝调解
    UPHELD = "upheld"  # 予以支持
    PARTLY_UPHELD = "partly_upheld"  # 部分支持
    NOT_UPHELD = "not_upheld"  # 不予支持
    DISCONTINUED = "discontinued"  # 终止办理, only after the person concerned has died or left


AGREEMENTS = (Finding.AGREED_ORALLY, Finding.AGREED_IN_WRITING)


class Remedy(StrEnum):
    """救济途径: what somebody can do who disagrees with a result."""

    ANOTHER_CYCLE = "another_cycle"  # 重新办理
    APPEAL = "appeal"  # 行政复议, 行政诉讼
    REVIEW = "review"  # 复查, 复核


class Rules(msgspec.Struct, frozen=True, kw_only=True):
    """The rules of one procedure.

    Roles in `sees` get a case's category and progress; roles in `reads` also get its text, files and result.
    A role applies only within its own place, and reporters and departments always have their own cases. The
    `verifier` checks the result, with a photo and a position if `on_site`. The `caller` makes the return
    visit. The place of a case is published only if `public` is true. `findings` are the procedure's possible
    conclusions. If `reworks` is true, a failed check is rework 返工, which gets half the time limit.
    If `may_be_written`, a written answer 书面答复 can take the place of photos and the check.
    """

    audience: CaseAudience
    sees: frozenset[Role]
    reads: frozenset[Role]
    verifier: Role
    caller: Role
    on_site: bool = False
    public: bool = False
    findings: tuple[Finding, ...] = ()
    remedy: Remedy = Remedy.ANOTHER_CYCLE
    reworks: bool = True
    may_be_written: bool = False


CENTRE = frozenset({Role.DISPATCHER, Role.INSPECTOR})
STAFF = frozenset(Role) - {Role.RESIDENT, Role.DEPARTMENT}
# The hotline has only the calls that it has taken.
_TAKERS = CENTRE | {Role.HOTLINE}
_IN_THE_OPEN = Rules(
    audience=CaseAudience.COMMUNITY,
    sees=STAFF,
    reads=STAFF - {Role.OPERATOR},
    verifier=Role.GRID_WORKER,
    caller=Role.CLERK,
    on_site=True,
    public=True,
    may_be_written=True,
)
_AT_THE_WINDOW = Rules(
    audience=CaseAudience.WINDOW,
    sees=STAFF,
    reads=_TAKERS | {Role.CLERK},
    verifier=Role.CLERK,
    caller=Role.CLERK,
)
_AT_THE_CENTRE = Rules(
    audience=CaseAudience.CENTRE, sees=STAFF, reads=_TAKERS, verifier=Role.DISPATCHER, caller=Role.DISPATCHER
)
_HIDDEN = replace(_AT_THE_CENTRE, audience=CaseAudience.HIDDEN, sees=_TAKERS | {Role.ARCHIVIST})

AUDIENCES = {each.audience: each for each in (_IN_THE_OPEN, _AT_THE_WINDOW, _AT_THE_CENTRE, _HIDDEN)}
PROCEDURES = {
    Procedure.REPAIR: _IN_THE_OPEN,
    Procedure.DISPUTE: replace(
        _AT_THE_WINDOW, findings=(*AGREEMENTS, Finding.NOT_AGREED, Finding.DECLINED), reworks=False
    ),
    Procedure.APPLICATION: replace(
        _AT_THE_WINDOW, findings=(Finding.APPROVED, Finding.REFUSED), remedy=Remedy.APPEAL, reworks=False
    ),
    Procedure.PETITION: replace(
        _AT_THE_CENTRE,
        findings=(Finding.UPHELD, Finding.PARTLY_UPHELD, Finding.NOT_UPHELD),
        remedy=Remedy.REVIEW,
        reworks=False,
    ),
    Procedure.COMPLAINT: replace(_HIDDEN, verifier=Role.INSPECTOR, caller=Role.INSPECTOR),
}
# 信访工作条例 34.
PETITION_EXTENSION_DAYS = 30
GUIDANCE_CENTRE, _COMMUNITY = "DDC", "COM"
# Each role of the centre stands in when the other is accused.
STAND_INS = {Role.DISPATCHER: Role.INSPECTOR, Role.INSPECTOR: Role.DISPATCHER}


@cache
def _narrow_rules(procedure: Procedure, audience: CaseAudience) -> Rules:
    """Return an audience's rules of access, combined with a procedure's rules of work."""
    own = PROCEDURES[procedure]
    kept = ("findings", "remedy", "reworks", "may_be_written")
    return replace(AUDIENCES[audience], **{name: getattr(own, name) for name in kept})


class Restriction(msgspec.Struct, frozen=True, kw_only=True):
    """The limits on access to a case: its procedure, its confidentiality, and whom a complaint accuses.

    `audience` is set only if it is narrower than the procedure's. `rescue` marks a hidden case that a rescuer
    handles; no department is excluded from such a case. `recused` are the departments that may not handle the
    review of a petition, because it examines their answer. `blames_street` marks words that find fault with
    a street office, whatever their category.
    """

    procedure: Procedure = Procedure.REPAIR
    confidential: bool = False
    accused_role: Role | None = None
    accused_department: str | None = None
    audience: CaseAudience | UnsetType = UNSET
    rescue: bool | UnsetType = UNSET
    recused: tuple[str, ...] | UnsetType = UNSET
    blames_street: bool | UnsetType = UNSET

    @property
    def rules(self) -> Rules:
        """The rules of the procedure, narrowed to the audience."""
        return (
            PROCEDURES[self.procedure]
            if self.audience is UNSET
            else _narrow_rules(self.procedure, self.audience)
        )

    @property
    def is_complaint(self) -> bool:
        """Whether the case is a complaint about staff."""
        return self.procedure is Procedure.COMPLAINT

    @property
    def is_hidden(self) -> bool:
        """Whether the case is invisible to local staff, because one of them may be the accused."""
        return self.rules.audience is CaseAudience.HIDDEN

    @property
    def is_nameless(self) -> bool:
        """Whether messages about the case, even to staff, may give only its number."""
        return self.confidential or self.is_hidden

    @property
    def is_private(self) -> bool:
        """Whether the case is confidential, or not known to be an ordinary repair."""
        return self.confidential or not self.rules.public

    @property
    def is_open_to_street(self) -> bool:
        """Whether the street office of the place may read the case without handling it."""
        return not (self.is_private or self.blames_street)

    @property
    def is_kept_from_family(self) -> bool:
        """Whether those who share the reporter's phone must not find the case.

        That is every private case, except an ordinary application at the service window: relatives may make
        those for each other.
        """
        is_at_window = self.procedure is Procedure.APPLICATION and self.rules.audience is CaseAudience.WINDOW
        return self.confidential or (self.is_private and not is_at_window)

    def keeps_result_at_centre(self, urgency: str | None) -> bool:
        """Return whether only the guidance centre may read the result, as for urgent confidential work.

        Such work needs the informer's address, so its result could reveal that address.
        """
        return self.confidential and urgency == Urgency.URGENT

    def bars(self, department: str) -> bool:
        """Return whether a department is excluded from handling the case.

        A hidden case goes neither to a community nor to the accused department, unless it is a rescue.
        """
        centre = GUIDANCE_CENTRE if self.accused_role is Role.DISPATCHER else None
        return (
            self.is_hidden and not self.rescue and department in {self.accused_department, _COMMUNITY, centre}
        )

    def recuses(self, department: str | None) -> bool:
        """Return whether a department would review its own answer by handling the case."""
        return department in (self.recused or ())

    def acting(self, role: Role) -> Role:
        """Return the role that acts for `role` in this case.

        That is the stand-in of `role` if the case accuses `role`, and otherwise `role` itself.
        """
        return STAND_INS.get(role, role) if role == self.accused_role else role

    def accuses(self, roles: AbstractSet[str], department: str | None) -> bool:
        """Return whether somebody with these roles, or in this department, may be the accused."""
        return self.accused_role in roles or (
            department is not None and department == self.accused_department
        )

    def excludes(self, roles: AbstractSet[str], department: str | None) -> bool:
        """Return whether a handler is kept from the case because they may be the accused.

        Nobody is kept from a rescue.
        """
        return self.accuses(roles, department) and not self.rescue

    def roles_of(self, held: AbstractSet[str], department: str | None = None) -> frozenset[str]:
        """Return the effective roles in this case of somebody who holds the roles `held`.

        Somebody who is accused has no roles in the case. A stand-in also gets the role of the accused.
        """
        accused = self.accused_role
        if self.accuses(held, department):
            return frozenset()
        roles = frozenset(held) - (STAFF - self.rules.sees)
        return roles | {accused} if accused is not None and self.acting(accused) in roles else roles


UNRESTRICTED = Restriction()
