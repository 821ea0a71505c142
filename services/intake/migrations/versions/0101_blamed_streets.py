"""Marks the stored reports that find fault with a street office, which now reads the cases of its area."""

from alembic import op

revision = "0101"
down_revision = "0100"


def upgrade() -> None:
    op.execute("""
        UPDATE cases SET privacy = coalesce(privacy, '{}') || '{"blames_street": true}'
        WHERE concat(text, answer, additions)
            ~ '街道?办|办事处|[镇乡](人民)?政府|[镇乡]长|(街道|[镇乡])的?领导'
        AND concat(text, answer, additions) ~ (
            '投诉|举报|控告|告状|不作为|[不没无未]有?人?(管|理|来|修|给|处理|解决|回|接|负责)|没用|无果|没下文'
            || '|拖[着了延]|推[诿脱托]|拒[绝不]|[只光]收|骂|打人|威胁|刁难|糊弄|侵占|挪用|私自|擅自|[太很]差'
        )
    """)
