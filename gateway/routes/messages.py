"""Messages 站内信 of the caller."""

from typing import Any
from uuid import UUID

from flask import Response

from contracts.envelope import uuid7
from contracts.notify.commands import ChangeNotifications, MarkRead
from contracts.notify.queries import GetNotifications, ListMessages, PreviewTexts
from gateway.app_services import principal, send_command
from gateway.auth.access import OPERATOR, SIGNED_IN
from gateway.http.headers import derived_id
from gateway.routes.message_titles import add_titles
from gateway.routes.personal_data import fetch_withheld_cases
from gateway.routing.routes import Routes
from gateway.schemas.fields import Nothing, QueryFlag, Strict

routes = Routes("messages", "Your messages.")

routes.query(
    "/messages",
    ListMessages,
    SIGNED_IN,
    public_api=True,
    without=("withheld",),
    work_out=lambda _query: {"withheld": fetch_withheld_cases()},
    finish=add_titles,
    problems=("malformed_cursor",),
)
routes.query("/me/notifications", GetNotifications, SIGNED_IN, public_api=True)
routes.query("/operations/texts", PreviewTexts, OPERATOR)
routes.command(
    "/me/notifications",
    ChangeNotifications,
    SIGNED_IN,
    public_api=True,
    problems=("key_reused",),
    example={"channels": ["wechat", "sms"], "optional": True, "daily": False},
)


class MessageReading(Strict):
    """What to mark as read besides the message."""

    thread = QueryFlag(metadata={"description": "Also the earlier messages about the same matter."})


@routes.view(
    "POST",
    "/messages/<uuid:message_id>/read",
    SIGNED_IN,
    public_api=True,
    query=MessageReading,
    body=Nothing,
    status=204,
    keyed=False,
    problems=("not_found",),
)
def read_message(_body: dict[str, Any], query: dict[str, Any], message_id: UUID) -> Response:
    """Mark one of your messages as read. A repeat changes nothing."""
    if query.get("thread"):
        # A repeat must run again, since an earlier message may have arrived late.
        send_command(MarkRead(command_id=uuid7(), message_ids=(message_id,), threads=True))
        return Response(status=204)
    # The id of the command comes from the reader and the message, so that no key is needed.
    command = derived_id(message_id, f"read by {principal().subject}")
    send_command(MarkRead(command_id=command, message_ids=(message_id,)))
    return Response(status=204)
