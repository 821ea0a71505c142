"""Carries out one job with limited memory and time: `python -m …program INPUT OUTPUT`.

Both arguments are file descriptors, and job and answer are msgpack.
"""

import os
import resource
import sys

import msgspec

from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.outlines.jobs import WITHIN_S, ReadOutlines, Refused, Unproject
from services.registry.places.outlines.reading.files import read_layers

_MEMORY_BYTES = 1024 * 1024 * 1024


def main(input_fd: int, output_fd: int) -> None:
    """Read a job from one file descriptor and write its answer to the other."""
    resource.setrlimit(resource.RLIMIT_AS, (_MEMORY_BYTES, _MEMORY_BYTES))
    resource.setrlimit(resource.RLIMIT_CPU, (WITHIN_S, WITHIN_S))
    with os.fdopen(input_fd, "rb") as stream:
        job = msgspec.msgpack.Decoder(ReadOutlines | Unproject).decode(stream.read())
    try:
        answer = run_job(job)
    except ReferenceDataError as error:
        answer = Refused(subject=error.code, faults=error.faults)
    with os.fdopen(output_fd, "wb") as stream:
        stream.write(msgspec.msgpack.encode(answer))


def run_job(job: ReadOutlines | Unproject) -> msgspec.Struct:
    """Return the answer to a job. Raises: ReferenceDataError."""
    layers = read_layers(job.content) if isinstance(job, ReadOutlines) else []
    # Its libraries take longer to load than a file takes to be refused.
    from services.registry.places.outlines.reading import outlining  # noqa: PLC0415

    return (
        outlining.build_outlines(layers, job)
        if isinstance(job, ReadOutlines)
        else outlining.unproject_positions(job)
    )


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
