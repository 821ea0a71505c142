"""Messages 站内信 of the caller."""

from typing import Any
from uuid import UUID

from flask import Response

from contracts.notify.commands import ChangeNotifications, MarkRead
from contracts.notify.queries import GetNotifications, ListMessages, PreviewTexts
from gateway.app_services import principal, send_command
from gateway.auth.access import OPERATOR, SIGNED_IN
from gateway.http.headers import derived_id
from gateway.routes import decided
from gateway.routing.routes import Routes
from gateway.schemas.fields import Nothing

routes = Routes("messages", "Your messages.")

routes.query("/messages", ListMessages, SIGNED_IN, finish=decided.add_titles, problems=("malformed_cursor",))
routes.query("/me/notifications", GetNotifications, SIGNED_IN)
routes.query("/operations/texts", PreviewTexts, OPERATOR)
routes.command(
    "/me/notifications",
    ChangeNotifications,
    SIGNED_IN,
    problems=("key_reused",),
    example={"channels": ["wechat", "sms"], "optional": True, "daily": False},
)


@routes.view(
    "POST",
    "/messages/<uuid:message_id>/read",
    SIGNED_IN,
    body=Nothing,
    status=204,
    keyed=False,
    problems=("not_found",),
)
def read_message(_body: dict[str, Any], message_id: UUID) -> Response:
    """Mark one of your messages as read. A repeat changes nothing."""
    # The id of the command comes from the reader and the message, so that no key is needed.
    command = derived_id(message_id, f"read by {principal().subject}")
    send_command(MarkRead(command_id=command, message_ids=(message_id,)))
    return Response(status=204)
