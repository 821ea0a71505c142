"""Replies to requests of one caller share a message, if it can read that."""

import threading

import amqp
import msgspec
import pytest

from chassis.bus import rpc
from chassis.bus.inbound import Inbound
from chassis.bus.link import Link

REPLIES = [rpc.encode_result(b'{"n":%d}' % n) for n in range(4)]


class NotingLink(Link):
    """A link without a connection."""

    def __init__(self) -> None:
        self.sent: list[tuple[str, str, bytes]] = []
        self.channel = self
        self._write_lock = threading.Lock()

    def basic_publish(self, message: amqp.Message, _exchange: str, key: str) -> None:
        self.sent.append((key, message.correlation_id, message.body))


def a_request(caller: str | None, number: int, *, reads_several: bool = True) -> Inbound:
    headers = {rpc.SEVERAL_REPLIES: True} if reads_several else {}
    address = caller and f"rpc-replies.gateway/{caller}"
    return Inbound(b"", "", "", headers, reply_to=address, correlation_id=f"c{number}")


def sent_for(*requests: Inbound) -> list[tuple[str, str, bytes]]:
    link = NotingLink()
    link.reply_to_all(requests, REPLIES[: len(requests)])
    return link.sent


def test_each_caller_gets_one_message_with_its_own_replies() -> None:
    requests = [a_request("a", 0), a_request("b", 1), a_request("a", 2), a_request("a", 3)]
    (first, none, together), alone = sent_for(*requests)
    assert (first, none) == ("a", "")
    assert rpc.split_replies(together) == {"c0": REPLIES[0], "c2": REPLIES[2], "c3": REPLIES[3]}
    assert alone == ("b", "c1", REPLIES[1])


def test_a_program_that_reads_one_reply_a_message_gets_one() -> None:
    requests = [a_request("a", number, reads_several=False) for number in range(2)]
    assert sent_for(*requests) == [("a", "c0", REPLIES[0]), ("a", "c1", REPLIES[1])]


def test_who_wants_no_reply_gets_none() -> None:
    assert sent_for(a_request(None, 0), a_request(None, 1)) == []


@pytest.mark.parametrize("address", ["intake.inbox.0", "/intake.inbox.0", "rpc-replies.nobody/a"])
def test_an_address_that_the_broker_would_refuse_gets_no_reply(address: str) -> None:
    assert sent_for(Inbound(b"", "", "", {}, reply_to=address)) == []


def test_what_is_no_set_of_replies_is_not_read_as_one() -> None:
    with pytest.raises(msgspec.MsgspecError):
        rpc.split_replies(b"[1]")
