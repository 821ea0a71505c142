from subprocess import CompletedProcess

import pytest

from ops.cell import Cell
from ops.errors import OperatorError
from ops.servers import rabbitmq
from ops.servers.rabbitmq import RabbitNode

NOT_RUNNING = CompletedProcess(
    (), 64, "", "Error: this command requires the 'rabbit' app to be running on the target node."
)
NO_SUCH_USER = CompletedProcess((), 67, "", 'Error: User "x" does not exist')
DONE = CompletedProcess((), 0, "[]", "")


@pytest.fixture
def answering(tmp_path, monkeypatch):
    def make(*answers, listens):
        node, left = RabbitNode(Cell(tmp_path / "cell"), ()), iter(answers)
        monkeypatch.setattr(node, "_run_ctl", lambda *_: next(left))
        monkeypatch.setattr(rabbitmq, "is_listening", lambda _port: listens)
        return node

    return make


def test_a_node_that_accepts_clients_before_commands_is_asked_again(answering):
    assert answering(NOT_RUNNING, NOT_RUNNING, DONE, listens=True).ctl("list_users") == "[]"


@pytest.mark.parametrize(("refusal", "listens"), [(NOT_RUNNING, False), (NO_SUCH_USER, True)])
def test_any_other_refusal_is_final(answering, refusal, listens):
    with pytest.raises(OperatorError, match="rabbitmqctl list_users: Error"):
        answering(refusal, DONE, listens=listens).ctl("list_users")
