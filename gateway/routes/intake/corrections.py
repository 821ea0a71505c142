"""The steps that put a mistake in a case right. Intake checks whose case it is."""

from contracts.intake.commands import corrections as commands
from contracts.vocabulary import Role
from gateway.auth.access import CENTRE, HANDLERS, only
from gateway.routes.common import CASE, PHOTO, STEP, WORDS
from gateway.routes.intake.erasures import wake_eraser
from gateway.routes.intake.reporter import REPORTERS
from gateway.routing.routes import Routes

routes = Routes("corrections", "Correcting mistakes in a case.")
routes.blueprint.after_request(wake_eraser)

routes.command(
    f"{CASE}/category",
    commands.CorrectCategory,
    CENTRE,
    problems=(
        *STEP,
        *WORDS,
        "unknown_category",
        "unknown_department",
        "department_accused",
        "conflict",
        "nothing_changed",
    ),
    example={"category": "0202", "reason": "照片里是路灯不亮, 不是垃圾。"},
)
routes.command(
    f"{CASE}/handling",
    commands.ChangeHandling,
    CENTRE,
    problems=(*STEP, *WORDS, "handler_may_not_check"),
    example={"written": True, "reason": "来信只是咨询政策, 不需要到现场。"},
)
routes.command(
    f"{CASE}/separation",
    commands.UnmergeCase,
    CENTRE,
    problems=(*STEP, *WORDS),
    example={"reason": "不是同一盏路灯。"},
)
routes.command(
    f"{CASE}/restoration",
    commands.RestoreCase,
    REPORTERS,
    problems=(*STEP, *WORDS),
    example={"reason": "已核实, 此事没有进入诉讼。"},
)
routes.command(
    f"{CASE}/triage-resumption",
    commands.ResumeTriage,
    CENTRE,
    problems=(*STEP, *WORDS),
    example={"reason": "网格员已到现场看过。"},
)
routes.command(
    f"{CASE}/additions",
    commands.AddText,
    REPORTERS,
    public_api=True,
    problems=(*STEP, *WORDS, "unknown_media"),
    example={"text": "今晚旁边那一盏也不亮了。", "evidence": [PHOTO]},
)
routes.command(
    f"{CASE}/evidence-removal",
    commands.RemoveEvidence,
    REPORTERS,
    problems=(*STEP, *WORDS),
    example={"media": PHOTO},
)
routes.command(
    f"{CASE}/result-correction",
    commands.CorrectResult,
    HANDLERS,
    problems=(*STEP, *WORDS, "unknown_media", "evidence_missing"),
    example={"text": "更换的是电缆, 不是灯头。第一张照片传错了。"},
)
routes.command(
    f"{CASE}/rating-correction",
    commands.CorrectRating,
    only(Role.RESIDENT),
    problems=STEP,
    example={"resolved": True, "score": 3},
)
routes.command(
    f"{CASE}/result-time",
    commands.RuleOnResultTime,
    CENTRE,
    problems=(*STEP, *WORDS),
    example={"accepted": True, "reason": "网格员证实当天已修好。"},
)
