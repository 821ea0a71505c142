"""The commands of a petition 信访; its written answer is `ConcludeCase`."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.intake.commands.cases import CaseCommand
from contracts.limits import MAX_TEXT_LENGTH, words
from contracts.readers import Readers, read_by

MAX_POST_LENGTH = 60


class AcceptPetition(CaseCommand):
    """受理: give the notice that a petition is accepted, which sets the due date of the answer.

    The guidance centre and the lead department may send this command.
    """

    method: ClassVar[str] = "accept_petition"
    leader_post: Annotated[
        str,
        words(0, MAX_POST_LENGTH, more=": the leader, whom a backlog case needs"),
        read_by(Readers.REPORTER),
    ] = ""


class NamePetitionLeader(CaseCommand):
    """领导包案: name or change the post of the leader who is responsible for a petition."""

    method: ClassVar[str] = "name_petition_leader"
    leader_post: Annotated[str, words(1, MAX_POST_LENGTH), read_by(Readers.REPORTER)]


class LinkPetition(CaseCommand):
    """Link a petition to the dispute from which it arose, or unlink it.

    The dispute does not show the link.
    """

    method: ClassVar[str] = "link_petition"
    origin_case_id: UUID | None


class RequestPetitionReview(CaseCommand):
    """请求复查, 复核: ask that another authority review the answer to a petition.

    The review is a new case, and the receipt refers to that new case. The petitioner can ask until 30 days
    after the case was closed; the guidance centre can also enter a request after that.
    """

    method: ClassVar[str] = "request_petition_review"
    text: Annotated[
        str, words(1, MAX_TEXT_LENGTH, more=": what is wrong with the answer"), read_by(Readers.REPORTER)
    ]
