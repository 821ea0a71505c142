"""Commands on public matters 身边事, and urging an overdue case."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.intake.commands.cases import CaseCommand, IntakeCommand
from contracts.intake.views.nearby import PublicCategoriesReceipt
from contracts.limits import Code, Version, limited


class FollowCase(CaseCommand):
    """关注: get notified of a public matter's progress, without counting as affected by it."""

    method: ClassVar[str] = "follow_case"


class UnfollowCase(CaseCommand):
    """取消关注: stop following a case, and take back your support for it."""

    method: ClassVar[str] = "unfollow_case"


class UrgeCase(CaseCommand):
    """催办: urge an overdue case that you have reported or follow, once a day.

    Every urging is recorded. The first urging of a day also notifies those who are late, and the dispatchers.
    A dispatcher may urge any case that a department is working on, and an inspector any overdue case; their
    urgings always send a notification. The hotline may urge a case for its callers, and a clerk may urge one
    for the community, except in a confidential case.
    """

    method: ClassVar[str] = "urge_case"
    expected_version: Version | None = None


class ReleasePicture(CaseCommand):
    """公开照片: show a photo of a public matter to anybody, instead of the one that was shown.

    A dispatcher, the grid's worker and the community's clerk may send this command.
    """

    method: ClassVar[str] = "release_picture"
    media_id: UUID
    expected_version: Version | None = None


class WithdrawPicture(CaseCommand):
    """撤下照片: stop showing the released photo to the public.

    The reporter, and anybody who may release a photo, may send this command.
    """

    method: ClassVar[str] = "withdraw_picture"
    expected_version: Version | None = None


class SavePublicCategories(IntakeCommand[PublicCategoriesReceipt]):
    """Replace the list of categories whose cases anybody may see; it applies to existing cases too."""

    method: ClassVar[str] = "save_public_categories"
    command_id: UUID
    categories: Annotated[tuple[Code, ...], limited(maxItems=1_000)]
    expected_version: Version | None = None
