"""Structured logging: one JSON object per line on standard output, without personal data."""

import logging
import sys
import traceback
from typing import Any

import structlog
from structlog.typing import EventDict, Processor


def _redact_exception(_logger: Any, _method: str, record: EventDict) -> EventDict:
    """Replace an exception by its type and stack frames, because its message may quote personal text."""
    exc_info = record.pop("exc_info", None)
    if exc_info is True:
        exc_info = sys.exc_info()
    error = exc_info[1] if isinstance(exc_info, tuple) else exc_info
    if isinstance(error, BaseException):
        record["exception"] = type(error).__name__
        frames = traceback.extract_tb(error.__traceback__)
        record["frames"] = [f"{frame.filename}:{frame.lineno} {frame.name}" for frame in frames[-12:]]
    return record


def _redact_exception_args(record: logging.LogRecord) -> bool:
    """Replace exceptions in the arguments of a library's log message by their types."""
    if isinstance(record.args, tuple):
        args = record.args
        record.args = tuple(type(each).__name__ if isinstance(each, BaseException) else each for each in args)
    return True


def configure(level: str, *, service: str) -> None:
    """Send all log records, including those of libraries, through one JSON renderer."""
    shared: list[Processor] = [
        structlog.contextvars.merge_contextvars,
        structlog.stdlib.add_log_level,
        structlog.processors.TimeStamper(fmt="iso", utc=True),
    ]
    formatter = structlog.stdlib.ProcessorFormatter(
        foreign_pre_chain=shared,
        processors=[
            structlog.stdlib.ProcessorFormatter.remove_processors_meta,
            _redact_exception,
            structlog.processors.JSONRenderer(ensure_ascii=False),
        ],
    )
    handler = logging.StreamHandler(sys.stdout)
    handler.setFormatter(formatter)
    handler.addFilter(_redact_exception_args)
    root = logging.getLogger()
    root.handlers[:] = [handler]
    root.setLevel(level)
    # At lower levels nameko logs the arguments of workers, which may contain personal text.
    for name in ("nameko", "amqp", "kombu", "urllib3", "sqlalchemy", "alembic"):
        logging.getLogger(name).setLevel(logging.WARNING)
    # Refusals are normal answers, but nameko would log a traceback for each.
    logging.getLogger("nameko.containers").setLevel(logging.ERROR)
    structlog.contextvars.bind_contextvars(service=service)
    structlog.configure(
        processors=[*shared, structlog.stdlib.ProcessorFormatter.wrap_for_formatter],
        logger_factory=structlog.stdlib.LoggerFactory(),
        wrapper_class=structlog.stdlib.BoundLogger,
        cache_logger_on_first_use=True,
    )
