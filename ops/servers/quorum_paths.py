"""Lets a RabbitMQ node open its quorum queues after its folder has been moved or copied."""

import os
import re
from pathlib import Path

_DATA_DIR = re.compile(rb'(data_dir =>\s*")[^"]*(/mnesia/)')


def relocate(folder: Path, home: str) -> None:
    """Point the queues of the stopped node in `folder` to `home`, the path by which the node knows it.

    RabbitMQ 3.10 stores an absolute path with each queue, and has no command to change it.
    """
    for path in folder.glob("mnesia/*/*/*/*/config"):
        before = path.read_bytes()
        after = _DATA_DIR.sub(lambda match: match[1] + home.encode() + match[2], before)
        if after == before:
            continue
        new = path.with_suffix(".new")
        status = path.stat()
        with new.open("wb", buffering=0) as file:
            file.write(after)
            os.fsync(file.fileno())
        os.chown(new, status.st_uid, -1)
        new.replace(path)
