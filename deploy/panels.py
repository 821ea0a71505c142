"""The graphs that the operations page and the first rows of the Grafana dashboard share.

Rates use series that exist from the start of a process: Prometheus misses the count that creates a series,
which in a quiet district is most of them.
"""

from collections.abc import Mapping
from enum import StrEnum
from typing import NamedTuple

from contracts.vocabulary import Name

# Grafana's variable for the time that one point covers. The gateway fills it in too.
WINDOW = "$__rate_interval"


class GraphUnit(StrEnum):
    """The unit of a graph's values. A ratio of 1 is 100%."""

    COUNT = "count"
    PER_MINUTE = "per_minute"
    PER_HOUR = "per_hour"
    SECONDS = "seconds"
    BYTES = "bytes"
    RATIO = "ratio"


class GraphPanel(NamedTuple):
    """A graph with one line for each value of `label`.

    `lines` names and orders the lines that are neither a process nor a department. A `smooth` graph shows
    rare events, and averages them over a longer window.
    """

    code: str
    title: Name
    hint: Name
    expression: str
    label: str
    unit: GraphUnit
    lines: Mapping[str, Name] = {}
    smooth: bool = False
    logarithmic: bool = False


def rate_by(counter: str, by: str) -> str:
    """Return a counter's growth a second for each value of `by`."""
    return f"sum by ({by}) (rate({counter}[{WINDOW}]))"


def quantile(share: float, histogram: str, by: str = "") -> str:
    """Return the quantile of a histogram for each value of `by`."""
    return f"histogram_quantile({share}, {rate_by(f'{histogram}_bucket', f'le, {by}' if by else 'le')})"


def mean(summary: str, by: str) -> str:
    """Return the mean of a summary for each value of `by`."""
    return f"{rate_by(f'{summary}_sum', by)} / {rate_by(f'{summary}_count', by)}"


def while_up(expression: str, service: str) -> str:
    """Return an expression that has no value while no process of a service responds."""
    return f'({expression}) and on () up{{job="qiaotou", process=~"{service}(-.+)?"}} == 1'


def _mean(histogram: str, by: str, selector: str = "") -> str:
    return f"{rate_by(f'{histogram}_sum{selector}', by)} / {rate_by(f'{histogram}_count{selector}', by)}"


def _labelled(label: str, **lines: str) -> str:
    """Join expressions of one line each, with their keywords as the values of `label`."""
    return " or ".join(f'label_replace({each}, "{label}", "{code}", "", "")' for code, each in lines.items())


def _steps(lines: Mapping[str, Name]) -> str:
    return f'{{step=~"{"|".join(lines)}"}}'


_STEPS = {
    "reported": Name(zh="上报", en="Report"),
    "classified": Name(zh="分类", en="Sort"),
    "started": Name(zh="处置", en="Handle"),
    "answered": Name(zh="反馈", en="Answer"),
    "closed": Name(zh="结案", en="Close"),
    "archived": Name(zh="归档", en="Archive"),
    "settled": Name(zh="当场解决", en="Settled on the spot"),
}
# By the step that ends the wait.
_WAITS = {
    "classified": Name(zh="待分类", en="To be sorted"),
    "started": Name(zh="待签收", en="To be signed"),
    "answered": Name(zh="处置中", en="Being handled"),
    "checked": Name(zh="待核查", en="To be checked"),
    "closed": Name(zh="待回访结案", en="To be closed"),
    "archived": Name(zh="待归档", en="To be archived"),
}
_STEP_SECONDS, _REQUEST_SECONDS = "qiaotou_case_step_seconds", "qiaotou_http_user_request_seconds"
_FREE = _labelled(
    "disk",
    media="min(qiaotou_media_disk_free_bytes)",
    rabbitmq='min(rabbitmq_disk_space_available_bytes{job="rabbitmq"})',
)
_FREE_THIS_WEEK = f"({_FREE})[7d:10m]"
# Until the first disk is full, by the week's trend. It needs six hours of data, and stops at ten years.
DISK_DAYS_LEFT = (
    f"clamp_max(min(({_FREE}) / clamp_min(-86400 * deriv({_FREE_THIS_WEEK}), 1)"
    f" and count_over_time({_FREE_THIS_WEEK}) >= 36), 3650)"
)

PANELS = (
    GraphPanel(
        "throughput",
        Name(zh="六步办件量", en="Cases through the six steps"),
        Name(
            zh="后一步长期低于前一步，案件就在积压。",
            en="Cases pile up where a step stays below the one before.",
        ),
        while_up("3600 * " + rate_by(f"{_STEP_SECONDS}_count{_steps(_STEPS)}", "step"), "intake"),
        "step",
        GraphUnit.PER_HOUR,
        _STEPS,
        smooth=True,
    ),
    GraphPanel(
        "step_time",
        Name(zh="各步用时", en="Time in each step"),
        Name(
            zh="刚走完这一步的案件的平均用时，含夜间和假日。",
            en="The mean of the cases that just left it, including nights and holidays.",
        ),
        while_up(_mean(_STEP_SECONDS, "step", _steps(_WAITS)), "intake"),
        "step",
        GraphUnit.SECONDS,
        _WAITS,
        smooth=True,
        logarithmic=True,
    ),
    GraphPanel(
        "backlog",
        Name(zh="各部门在办工单", en="Backlog by department"),
        Name(
            zh="还没有办结的工单，按主办部门统计。",
            en="Unfinished work orders, by the department that leads them.",
        ),
        "max by (department) (qiaotou_department_orders_open)",
        "department",
        GraphUnit.COUNT,
    ),
    GraphPanel(
        "latency",
        Name(zh="响应时间", en="Response time"),
        Name(
            zh="超过1秒，用户就会觉得慢。最多记到10秒。",
            en="People notice more than a second. The scale ends at 10 seconds.",
        ),
        _labelled(
            "quantile", **{f"p{each}": quantile(each / 100, _REQUEST_SECONDS) for each in (50, 95, 99)}
        ),
        "quantile",
        GraphUnit.SECONDS,
        {
            "p50": Name(zh="一般的请求", en="Typical request"),
            "p95": Name(zh="最慢的5%", en="Slowest 5%"),
            "p99": Name(zh="最慢的1%", en="Slowest 1%"),
        },
    ),
    GraphPanel(
        "requests",
        Name(zh="请求和错误", en="Requests and errors"),
        Name(
            zh="被拒绝多是填错或未登录；出错是系统的问题。",
            en="Refusals are mostly wrong input or ended sessions. Errors are the system’s fault.",
        ),
        "60 * " + rate_by(f"{_REQUEST_SECONDS}_count", "outcome"),
        "outcome",
        GraphUnit.PER_MINUTE,
        {
            "ok": Name(zh="成功", en="Successful"),
            "refused": Name(zh="被拒绝", en="Refused"),
            "failed": Name(zh="出错", en="Errors"),
        },
    ),
    GraphPanel(
        "disk",
        Name(zh="磁盘剩余空间", en="Free disk space"),
        Name(zh="在同一块磁盘上时，两条线重合。", en="The lines coincide if both are on one disk."),
        _FREE,
        "disk",
        GraphUnit.BYTES,
    ),
    GraphPanel(
        "service_time",
        Name(zh="等待各程序的平均时间", en="Mean wait for each service"),
        Name(
            zh="一个变慢，查它的日志；全都变慢，查数据库和负载。",
            en="If one is slow, read its log. If all are, check the database and the load.",
        ),
        _mean("qiaotou_rpc_wait_seconds", "service"),
        "service",
        GraphUnit.SECONDS,
    ),
    GraphPanel(
        "lag",
        Name(zh="消息延迟", en="Message lag"),
        Name(
            zh="各程序最慢的5%。延迟高，工单和通知就到得晚。",
            en="The slowest 5% of each service. Lag makes orders and notices late.",
        ),
        quantile(0.95, "qiaotou_inbox_lag_seconds", "service")
        + " or "
        + _labelled("service", relay=f"max(max_over_time(qiaotou_outbox_oldest_seconds[{WINDOW}]))"),
        "service",
        GraphUnit.SECONDS,
        {"relay": Name(zh="最久未发出的消息", en="Oldest unsent")},
    ),
    GraphPanel(
        "down",
        Name(zh="程序中断", en="Outages"),
        Name(
            zh="程序没有响应的时间占比，正常是0。",
            en="The share of time in which a process did not respond; normally 0.",
        ),
        f'1 - min by (process) (avg_over_time(up{{job=~"qiaotou|rabbitmq", process!=""}}[{WINDOW}]))',
        "process",
        GraphUnit.RATIO,
    ),
    GraphPanel(
        "load",
        Name(zh="服务器负载", en="Server load"),
        Name(
            zh="含数据库和其他软件。超过100%，就在等处理器或磁盘。",
            en="Includes the database and other software. Above 100%, work waits for CPU or disk.",
        ),
        _labelled("host", busiest=f"max(avg_over_time(qiaotou_host_load_ratio[{WINDOW}]))"),
        "host",
        GraphUnit.RATIO,
        {"busiest": Name(zh="最忙的服务器", en="Busiest server")},
    ),
    GraphPanel(
        "cpu",
        Name(zh="处理器", en="CPU"),
        Name(zh="100%是用满一个核。", en="100% is one whole core."),
        rate_by('process_cpu_seconds_total{job="qiaotou"}', "process"),
        "process",
        GraphUnit.RATIO,
    ),
    GraphPanel(
        "memory",
        Name(zh="内存", en="Memory"),
        Name(zh="突然下降，多是程序重启了。", en="A sudden drop is usually a restart."),
        'sum by (process) (process_resident_memory_bytes{job="qiaotou"})',
        "process",
        GraphUnit.BYTES,
    ),
)
