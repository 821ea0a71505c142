"""Whether a resident's message may name a category. Of those stored, only standard ones are known to be."""

import sqlalchemy as sa
from alembic import op

revision = "0021"
down_revision = "0020"

_NAMES = """
暴露垃圾渣土 乱张贴小广告 占道无照经营 油烟噪声扬尘 绿地占用种植 积雪结冰 井盖缺损 路灯故障
路面破损 供水爆管 排水堵塞外溢 公共健身设施 停电与供电设施 通信线路与信号 交通信号与标志
电梯困人故障 单元门与门禁 消防通道隐患 燃气泄漏 安全生产隐患 私拉电线充电 汛涝地质险情 坠物倒树
火灾爆炸或人员被困 盗窃或可疑情况 生活噪音 养犬养禽 出租房屋管理 赌博传销 停车堵路 虫鼠害与卫生
校园周边 消费与食品
"""


def upgrade() -> None:
    op.execute("ALTER TABLE category ADD IF NOT EXISTS publishable boolean NOT NULL DEFAULT false")
    mark = sa.text("UPDATE category SET publishable = true WHERE name_zh = ANY(:names)")
    op.get_bind().execute(mark, {"names": _NAMES.split()})
