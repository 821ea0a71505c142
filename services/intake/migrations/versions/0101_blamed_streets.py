"""Marks the stored reports that find fault with a street office, which now reads the cases of its area."""

from alembic import op

revision = "0101"
down_revision = "0100"


def upgrade() -> None:
    op.execute("""
        UPDATE cases SET privacy = coalesce(privacy, '{}') || '{"blames_street": true}'
        WHERE concat(text, answer, additions, documents) ~* (
            '街办|办事处|街道(?![^不没未的我们把对在给向和与及说让到将反，。]{1,6}([村路街巷]|[社小]区))|街道办'
            || '|[镇乡](人民)?政府|[镇乡]([长里]|上?的?(领导|干部))|street office|town(ship)? government'
        )
        AND concat(text, answer, additions, documents) ~* (
            '投诉|举报|控告|告状|不作为|[不没无未]有?人?(管|理|来|修|给|处理|解决|回|接|负责)|没用|无果|没下文'
            || '|拖[着了延]|推[诿脱托]|拒[绝不]|[只光]收|骂|打人|威胁|刁难|糊弄|侵占|挪用|私自|擅自|[太很]差'
            || '|complain|ignor|refus|threat|nothing|never|nobody|no one|(n.t|not) (fix|repair|com|answer)'
        )
    """)
