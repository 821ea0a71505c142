import os
import subprocess
import sys

from ops.runtime.scheduling import schedule_as_batch

TELL_OF_A_CHILD = """
import os, sys
sys.stdin.read()
if os.fork() == 0:
    print(os.sched_getscheduler(0), os.nice(0), flush=True)
    os._exit(0)
os.wait()
"""


def test_children_inherit_the_policy_and_the_priority_stays():
    command = [sys.executable, "-c", TELL_OF_A_CHILD]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as parent:
        nice = min(19, os.nice(0) + 3)
        os.setpriority(os.PRIO_PROCESS, parent.pid, nice)
        schedule_as_batch(parent.pid)
        assert parent.communicate()[0].split() == [str(os.SCHED_BATCH), str(nice)]


def test_a_refusal_does_not_keep_a_cell_from_starting(monkeypatch):
    def refuse(*_arguments):
        raise PermissionError

    monkeypatch.setattr(os, "sched_setscheduler", refuse)
    before = os.sched_getscheduler(0)
    schedule_as_batch(os.getpid())
    assert os.sched_getscheduler(0) == before
