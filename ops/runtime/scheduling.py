"""Asks Linux to switch between the processes of a cell less often.

By default a process that is woken takes the core from the one that woke it, at each request, message and
statement. Each then runs briefly and with cold caches, which costs a busy cell a tenth of its CPU.
"""

import contextlib
import ctypes
import os
import platform
import struct

SLICE_MS = 10
# Python has no function for `sched_setattr`, and glibc has one only from 2.41 on.
_SCHED_SETATTR = {"x86_64": 314, "aarch64": 274, "loongarch64": 274, "riscv64": 274}
# `struct sched_attr`: size, policy, flags, nice, priority, runtime, deadline, period.
_ATTRIBUTES = struct.Struct("IIQiIQQQ")


def schedule_as_batch(pid: int) -> None:
    """Give a process, and those that it starts from now on, the policy SCHED_BATCH and a longer time slice.

    Their share of the CPU stays the same. Linux before 6.12 ignores the slice, and where the call is
    forbidden nothing changes.
    """
    with contextlib.suppress(OSError):
        os.sched_setscheduler(pid, os.SCHED_BATCH, os.sched_param(0))
        if number := _SCHED_SETATTR.get(platform.machine()):
            nice = os.getpriority(os.PRIO_PROCESS, pid)
            wanted = _ATTRIBUTES.pack(_ATTRIBUTES.size, os.SCHED_BATCH, 0, nice, 0, SLICE_MS * 10**6, 0, 0)
            ctypes.CDLL(None).syscall(ctypes.c_long(number), pid, wanted, 0)
