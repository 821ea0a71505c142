"""Passwords are checked while a service's other green threads go on."""

import subprocess
import sys

PROGRAM = """
import eventlet
eventlet.monkey_patch()
from services.registry.accounts.passwords import Cost, Passwords

passwords = Passwords(Cost())
checking = eventlet.spawn(passwords.matches, None, "a password")
turns = 0
while not checking.dead:
    eventlet.sleep(0)
    turns += 1
print(checking.wait(), turns)
"""


def test_a_hash_does_not_stop_the_service():
    ran = subprocess.run([sys.executable, "-c", PROGRAM], capture_output=True, text=True, check=True)
    matches, turns = ran.stdout.split()
    assert (matches, int(turns) > 1) == ("False", True)
