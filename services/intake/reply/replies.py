"""Writing, deleting and listing ready-made replies."""

from operator import attrgetter

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal, require_account_id
from chassis.processing.commands import command
from chassis.processing.queries import answer
from contracts.intake.commands.notes import DropReply, WriteReply
from contracts.intake.queries import ListReplies
from contracts.intake.views.notes import ReadyReplies, ReadyReply, ReplyReceipt
from services.intake.reply import reply
from services.intake.reply.repository import Replies, load_replies


def write_reply(command: WriteReply, uow: UnitOfWork) -> ReplyReceipt:
    """常用语: save a new ready-made reply."""
    replies = uow.store(Replies)
    written = reply.write(command, replies.get(command.reply_id), uow.principal, now=uow.now)
    replies.put(written.reply_id, written)
    return ReplyReceipt(reply_id=written.reply_id)


def delete_reply(command: DropReply, uow: UnitOfWork) -> ReplyReceipt:
    """Delete a ready-made reply."""
    replies = uow.store(Replies)
    replies.put(command.reply_id, reply.delete(replies.get(command.reply_id), uow.principal))
    return ReplyReceipt(reply_id=command.reply_id)


def list_replies(database: Database, principal: Principal, _query: ListReplies) -> ReadyReplies:
    """Return the caller's own replies and the district's. Raises: Forbidden."""
    reply.check_staff(principal)
    with database.reading() as connection:
        found = load_replies(connection, require_account_id(principal))
    return ReadyReplies(
        items=tuple(
            ReadyReply(
                reply_id=each.reply_id,
                text=each.text,
                shared=each.owner is None,
                editable=reply.is_editable(each.owner, principal),
            )
            for each in found
        )
    )


_ONE = ((Replies, attrgetter("reply_id")),)
COMMANDS = (command(WriteReply, write_reply, loads=_ONE), command(DropReply, delete_reply, loads=_ONE))
QUERIES = (answer(ListReplies, list_replies),)
