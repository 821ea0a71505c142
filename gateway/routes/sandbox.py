"""The example case of a sandbox order 演练工单, so that developers see a complete case."""

from contracts.dispatch.views import OrderView
from contracts.intake.views.cases import CaseView, Channel
from contracts.vocabulary import Point

_TEXT = "演练工单: 此案件为示例, 供部门系统联调使用, 无须处置。"
_ADDRESS = "示例路1号"
# An uninhabited place in the middle of the district.
_POINT = Point(longitude_deg=113.58, latitude_deg=37.87)
_IN_PROGRESS = 3


def build_example_case(order: OrderView) -> CaseView:
    """Return an example case for an order, as its department would see it. It is not stored."""
    return CaseView(
        case_id=order.case_id,
        number=order.number,
        state="in_progress",
        step=_IN_PROGRESS,
        category=order.category,
        community=order.community,
        grid=order.grid,
        lead=order.department,
        cycle=order.cycle,
        reported_at=order.offered_at,
        updated_at=order.offered_at,
        version=1,
        due_at=order.due_at,
        provisional=order.provisional,
        kind=order.kind,
        urgency=order.urgency,
        text=_TEXT,
        address=_ADDRESS,
        point=_POINT,
        occurred_at=order.offered_at,
        channel=Channel.APP,
        anonymous=False,
        mine=False,
        escalation=0,
        co_handlers=order.co_handlers,
        evidence=(),
    )
