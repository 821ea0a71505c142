"""Tells from the subject words in its names which department a category is a matter for. Pure."""

import re
from collections.abc import Mapping, Sequence

# By the code of the standard department. A word that several bureaus use, such as 安全 or 施工, is left out.
_SUBJECTS = {
    code: re.compile(words)
    for code, words in {
        "STJ": "环保|环境(保护|监测|执法)|生态|污染|噪[声音]|废气|尾气|油烟|扬尘|排污|[臭异]味|辐射|[固危]废",
        "JYJ": "(?<!宣传|普法|党员|安全)教育|教学|教师|学校|校园|招生|[入转]学|学籍|幼儿园",
        "RSJ": "劳动|劳资|社保|社会保[障险]|人社|人力|人事|人才|就业|欠薪|工伤|用人单位|养老保险",
        "YBJ": "医保|(医疗|生育)保[险障]",
        "WJJ": "(^|公共|教育|医疗)卫生|卫生(健康|许可|监督)|卫健|医疗(?!器械|保|救助)"
        "|医[院政患师]|行医|计生|计划生育|传染|疾控",
        "SCJ": "市场(监|秩序)|市监|工商(?!.*联)|食品|食药|药品|消费|价格|物价|商标|专利|知识产权"
        "|质监|特种设备|电梯"
        "|无证无照",
        "JTJ": "运输(?!噪)|[客货营]运|公交|公共交通|出租车|网约车|公路|地铁",
        "GAF": "公安|治安|警务|刑[事案侦]|户[籍口政]|盗|诈骗|赌|色情|涉黄|[吸贩涉禁]毒"
        "|养犬|停车|乱停|驾驶|红绿灯"
        "|交通(安全|秩序|事故|拥堵|违|信号|标|设施|护栏|管理)",
        "ZFW": "政法|维稳|综治",
        "SFJ": "司法|普法|法律援助|公证|社区矫正",
        "CGJ": "城管|城市管理|市容|环卫|环境卫生|垃圾|保洁|渣土|绿[化地]|园林"
        "|公园|占道|摊贩|广告|路灯|照明|井盖"
        "|市政(设施|部件)|违建|违[法章].{0,2}建[筑设]",
        "ZJJ": "住建(?!筑)|住房|房地产|物业|危房|棚户|公积金|建设工程|工程质量"
        "|建筑(市场|工地|设计|业)|房屋(安全|质量|结构|征收)"
        "|拆迁|排水|下水道|化粪池|路面|桥梁|道路.{0,2}(破损|塌陷|积水)",
        "ZRZ": "自然资源|国土|土地|用地|城乡规划|不动产|地质|矿产|林业",
        "YJJ": "应急|安全生产|安监|危险化学品|危化|防汛|[救减]灾",
        "XFD": "消防|火灾",
        "MZJ": "民政|救助|低保|养老(?!保险)|慈善|殡葬|社会组织|婚姻登记",
        "TYJ": "退役|退伍|优抚|双拥|军转|复员",
        "CLH": "残疾|残联",
        "WTJ": "文化(?!娱乐)|文体|文旅|文物|体育|旅游",
        "ZZB": "党建|党员|党的建设|党组织",
        # No standard department has these two subjects, but a unit of the district may.
        "water": "水务|水利|水库|河[道湖堤]|堤坝",
        "technology": "科技|科学技术|信息化",
        "CZJ": "财政",
        "GSS": "供水|自来水|停水",
        "GDS": "供电|电力|停电|高压线",
        "GRS": "供[热暖]|暖气",
        "RQS": "燃气|煤气|天然气",
    }.items()
}
_SHORTEST_NAME = 3


def list_candidates(names: Sequence[str], departments: Mapping[str, str]) -> set[str]:
    """Return the departments that the nearest name with a subject points to, narrowed by the groups above it.

    `names` are those of the groups, and then its own. `departments` has the names of those that may lead.
    """
    found: set[str] = set()
    for name in reversed(names):
        named = {code for code, words in _SUBJECTS.items() if words.search(name)}
        if not named and len(name) >= _SHORTEST_NAME:
            named = {code for code, each in departments.items() if name in each}
        found = (found & named or found) if found else named
    return found


def find_successor(code: str, departments: Mapping[str, str]) -> str | None:
    """Return a department if it may lead, else the only one that has its subject in its name."""
    if code in departments:
        return code
    words = _SUBJECTS.get(code)
    found = [each for each, name in departments.items() if words and words.search(name)]
    return found[0] if len(found) == 1 else None
