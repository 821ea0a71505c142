"""The Chinese and English texts of a vote's report: the names of the checks, and their findings."""

import os
import re

CHECKS: dict[str, tuple[str, str]] = {
    "signature": ("签名", "signature"),
    "key": ("公钥", "key"),
    "board": ("公示", "board"),
    "vote": ("表决", "vote"),
    "question": ("议题", "question"),
    "rule": ("规则", "rule"),
    "roll": ("名册", "roll"),
    "ballots": ("选票", "ballots"),
    "tally": ("计票", "tally"),
    "outcome": ("结果", "outcome"),
    "corrections": ("更正", "corrections"),
    "boxes": ("票箱", "boxes"),
    "papers": ("纸质选票", "papers"),
    "earlier": ("此前公示", "earlier bundle"),
    "receipt": ("回执", "receipt"),
}

TEXTS: dict[str, tuple[str, str]] = {
    # What holds.
    "signed": (
        "由公钥 {key} 签名，公示码 {digest}",
        "signed by the key {key}; the bundle's digest is {digest}",
    ),
    "known_key": ("与所给公钥一致", "this is the key that was given"),
    "as_printed": ("与所给公示内容一致：{names}", "matches what was printed: {names}"),
    "vote_facts": (
        "{mode}，{place}，{opened_at} 至 {closed_at}",
        "{mode}, {place}, {opened_at} to {closed_at}",
    ),
    "question_facts": ("摘要 {sha256}", "hash {sha256}"),
    "rule_facts": ("{code}，摘要 {rule_hash}", "{code}, hash {rule_hash}"),
    "roll_facts": (
        "{count} 份表决权，面积 {area}（单位 0.01 平方米），根 {root}",
        "{count} entitlements, area {area} (0.01 m2), root {root}",
    ),
    "ballots_facts": ("{count} 张，根 {root}", "{count} ballots, root {root}"),
    "tally_facts": ("{totals}", "{totals}"),
    "decided": ("{decided}", "{decided}"),
    "decided_by_post": ("{decided} · {posts}", "{decided} · {posts}"),
    "boxes_facts": (
        "各票箱的数字没有矛盾；收回选票：{boxes}",
        "the figures of each box add up; papers returned: {boxes}",
    ),
    "never_corrected": ("没有更正过", "nothing was corrected"),
    "corrected": ("{corrections}", "{corrections}"),
    "replaced_by_decision": (
        "{digest} 已由列明的更正取代",
        "{digest} was replaced by a correction that is listed",
    ),
    "still_valid": ("{digest} 就是本公示包", "{digest} is this bundle"),
    "included": ("回执 {receipt} 已计入：{choice}", "receipt {receipt} was counted: {choice}"),
    # What was not looked at, and why.
    "no_key": (
        "没有核对公钥；请用 --key 给出本区公布的公钥",
        "the key was not checked; give the one that the district has published with --key",
    ),
    "nothing_printed": (
        "没有核对公示栏；请用 --root、--digest、--roll-root 或 --rule-hash 给出公示内容",
        "the notice board was not checked; use --root, --digest, --roll-root or --rule-hash",
    ),
    "ballots_not_public": (
        "这份文件没有选票；请用参加投票的人可取得的文件核对回执",
        "this file has no ballots; check receipts with the file that electors can get",
    ),
    "no_ballots": (
        "记名选票不公开，只核对了合计",
        "open ballots are not published, so only the totals were checked",
    ),
    "sums_not_papers": (
        "票箱只核对了合计数，没有核对选票本身；请对照现场签字的计票单",
        "for the boxes, sums were checked, not papers; compare them with the signed tally sheets",
    ),
    "online_in_subtotal": (
        "无法查找回执：为保守投票秘密，线上选票已并入票箱小计，没有逐张公布",
        "not checked: for secrecy, the online ballots were added to a subtotal and are not listed",
    ),
    "online_destroyed": (
        (
            "没有计入：线上选票只有 {number} 张，已按公告在现场投票前全部销毁，没有拆看。"
            "算数的是您的纸质选票；如果没有接到通知或没有领到选票，请在公示期内对结果提出异议"
        ),
        (
            "not counted: only {number} voted online, so their ballots were destroyed unopened before the "
            "polls, as announced. Only your paper ballot counts; if you were not told or got no paper, "
            "object while the result is published"
        ),
    ),
    # What does not hold.
    "malformed": ("内容缺失或格式不符：{where}", "missing or malformed: {where}"),
    "not_signed": ("签名与内容不符", "the signature does not match the content"),
    "other_key": ("由另一公钥 {key} 签名", "signed by another key, {key}"),
    "not_as_printed": ("{name}：公示为 {printed}，实为 {found}", "{name}: printed {printed}, found {found}"),
    "mode": ("没有“{mode}”这种表决方式", "there is no way of voting called {mode}"),
    "options": ("选项与此类表决不符", "the options do not fit this kind of vote"),
    "posts": ("职务或应选名额不对", "the posts or their seats are impossible"),
    "candidate_post": ("候选人 {code} 的职务或类别不对", "candidate {code} has an impossible post or kind"),
    "candidate_person": (
        "候选人 {code} 所指的人不对，或在同一职务下重复",
        "candidate {code} refers to the wrong person, or stands twice for one post",
    ),
    "times": ("时间顺序不对", "the times are out of order"),
    "electorate": ("规则不适用于此类名册（{kind}）", "the rule does not apply to this kind of roll ({kind})"),
    "question_hash": ("议题文字与摘要不符", "the text does not match its hash"),
    "rule_hash": ("规则内容与摘要不符", "the content does not match its hash"),
    "rule_differs": ("与法定规则不同：{what}", "differs from the statutory rule: {what}"),
    "leaf_form": ("第 {number} 项格式不符", "entry {number} is malformed"),
    "leaf_order": ("第 {number} 项顺序不对", "entry {number} is out of order"),
    "entitlement_twice": ("第 {number} 项表决权重复", "entry {number} repeats an entitlement"),
    "count": ("所列 {said}，实为 {found}", "stated {said}, found {found}"),
    "area": ("所列面积 {said}，实为 {found}", "stated area {said}, found {found}"),
    "root": ("所列根 {said}，实为 {found}", "stated root {said}, found {found}"),
    "ballot_twice": ("第 {number} 张选票 {ballot} 重复", "ballot {number}, {ballot}, is a repeat"),
    "choice": (
        "第 {number} 张选票 {ballot} 选了没有的选项",
        "ballot {number}, {ballot}, has a choice that does not exist",
    ),
    "not_on_roll": ("表决权 {entitlement} 不在名册上", "entitlement {entitlement} is not on the roll"),
    "other_area": (
        "表决权 {entitlement} 的面积与名册不符",
        "entitlement {entitlement} has another area on the roll",
    ),
    "voted_twice": ("表决权 {entitlement} 重复投票", "entitlement {entitlement} voted twice"),
    "ballots_missing": ("缺少选票", "the ballots are missing"),
    "too_many": (
        "数目不合：选票 {ballots} 张，参加投票 {participated} 份，名册 {count} 份",
        "these numbers do not fit: {ballots} ballots, {participated} took part, {count} on the roll",
    ),
    "totals": ("{option}：所列 {said}，实为 {found}", "{option}: stated {said}, found {found}"),
    "counts": ("{name}：所列 {said}，实为 {found}", "{name}: stated {said}, found {found}"),
    "outcome_differs": (
        "{name}：所列 {said}，按规则为 {found}",
        "{name}: stated {said}, by the rule {found}",
    ),
    "post_differs": (
        "{post}：所列结果与按规则得出的不同",
        "{post}: the stated outcome is not that of the rule",
    ),
    "boxes_not_secret": ("只有无记名投票才能按票箱计票", "only a secret vote can be counted by box"),
    "box_papers": (
        "{box}：数目不合，名册 {listed} 人，发出 {issued} 张，收回 {returned} 张，其中线上 {online} 张",
        "{box}: these do not fit: {listed} listed, {issued} issued, {returned} returned, {online} online",
    ),
    "box_invalid": (
        "{box}：数目不合，收回 {returned} 张，废票 {invalid} 张，空白票 {blank} 张",
        "{box}: these do not fit: {returned} returned, {invalid} invalid, {blank} blank",
    ),
    "box_sheets": ("{box}：计票单照片的摘要格式不符", "{box}: the hash of a tally sheet is malformed"),
    "box_options": ("{box}：所列选项与选票不同", "{box}: its options are not those of the ballot paper"),
    "box_option": (
        "{box}：有效票 {valid} 张，{option} 却得 {number} 票",
        "{box}: {option} has {number} votes on {valid} valid papers",
    ),
    "box_too_many": (
        "{box}：有效票 {valid} 张，每张最多选 {seats} 项，却共有 {number} 票",
        "{box}: {number} votes are too many for {valid} valid papers with at most {seats} each",
    ),
    "box_too_few": (
        "{box}：有效票 {valid} 张，却只有 {number} 票",
        "{box}: {number} votes are too few for {valid} valid papers",
    ),
    "box_lists": (
        "各票箱的名册加上线上投票的共 {listed} 份，总名册却是 {count} 份",
        "the boxes' lists and the online voters make {listed}, but the roll has {count}",
    ),
    "online_twice": (
        "线上选票既逐张列出，又并入了小计",
        "online ballots are both listed and added to a subtotal",
    ),
    "online_minimum": (
        "线上选票计入 {counted} 张、销毁 {destroyed} 张；满10张应全部计入，不足10张应全部销毁",
        (
            "{counted} online ballots were counted and {destroyed} destroyed; "
            "ten or more must all count, and fewer must all be destroyed"
        ),
    ),
    "subtotal_small": (
        "有一项小计只有 {number} 张，不足10张的应当合并后公布",
        "a subtotal has only {number} ballots; fewer than ten must be added to another",
    ),
    "not_decidable": ("无法按规则判定：{why}", "the rule cannot decide this: {why}"),
    "undecided": (
        "第 {number} 项：{counted_at} 的计票被改动，没有人作出决定；请向区指导中心反映",
        "{number}: the count of {counted_at} was replaced, and nobody decided that; tell the district centre",
    ),
    "correction_times": ("第 {number} 项：时间顺序不对", "{number}: the times are out of order"),
    "replaced_silently": (
        "此前公示的 {digest} 与本公示包不同，却没有列明更正；请向区指导中心反映",
        "{digest} differs from this bundle, and no correction names it; tell the district centre",
    ),
    "receipt_form": (
        "回执 {receipt} 不是64位十六进制数，请核对输入",
        "{receipt} is not 64 hex digits; check your typing",
    ),
    "receipt_missing": (
        "没有找到回执 {receipt}，请核对输入；如无误，请向居委会提出异议",
        (
            "receipt {receipt} was not found. "
            "Check your typing; if it is right, object to the residents' committee"
        ),
    ),
    "receipt_swapped": (
        "所存选票的回执是 {found}，不是 {receipt}；请向居委会提出异议",
        "the saved ballot has the receipt {found}, not {receipt}; object to the residents' committee",
    ),
    "and_more": ("另有 {number} 处", "and {number} more"),
    "holds": (
        "✓ 已核对的各项全部相符；标“–”的没有核对。",
        "✓ Everything checked agrees; lines marked “–” were not checked.",
    ),
    "does_not_hold": ("✗ 有不符之处，见标“✗”的行。", "✗ Some checks failed; see the lines marked ✗."),
}

# What Chinese lines call the values of a bundle, by the placeholder that holds them.
_ANSWERS = {"yes": "同意", "no": "不同意", "abstain": "弃权", "invalid": "废票", "all": "全部选票"}
_POSTS = {"director": "主任", "deputy": "副主任", "member": "委员"}
WORDS: dict[str, dict[str, str]] = {
    "mode": {"open": "记名投票", "secret": "无记名投票"},
    "kind": {"adults": "成年居民", "households": "户", "owners": "业主", "representatives": "居民代表"},
    "post": _POSTS,
    "posts": _POSTS,
    "choice": _ANSWERS,
    "option": _ANSWERS,
    "totals": _ANSWERS,
    "corrections": _ANSWERS
    | {
        "committee": "居委会",
        "election_committee": "居民选举委员会",
        "objection": "异议",
        "unchanged": "未变",
        "notice": "公告",
        "title": "标题",
        "text": "内容",
        "opens_at": "开始时间",
    },
    "names": {},
}


def language() -> str:
    """Return the language of the environment, by default English."""
    asked = next((os.environ[name] for name in ("LC_ALL", "LC_MESSAGES", "LANG") if os.environ.get(name)), "")
    return "zh" if asked.startswith("zh") else "en"


def line(lang: str, check: str, said: str) -> str:
    """Return a report line: the name of a check, followed by its findings."""
    zh, en = CHECKS[check]
    return f"{zh}：{said}" if lang == "zh" else f"{en}: {said}"


def say(lang: str, name: str, /, **values: object) -> str:
    """Return the text with this key in the given language, with its placeholders filled in."""
    zh, en = TEXTS[name]
    if lang != "zh":
        return en.format(**values)
    return zh.format(**{key: _translate_value(key, value) for key, value in values.items()})


def _translate_value(placeholder: str, value: object) -> object:
    words = WORDS.get(placeholder)
    if words is None:
        return value
    named = re.sub("[a-z0-9_-]+", lambda word: words.get(word[0], word[0]), str(value))
    return named.replace(", ", "，")
