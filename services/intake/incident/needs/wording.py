"""Recognises words about illness, age, infants, pregnancy, disability or medical equipment. Pure.

A needless visit costs little and a missed patient much, so any mention counts unless it is denied.
"""

import re

from chassis.folding import fold_text

_ILLNESS = (
    "(?<![毛通弊诟])病(?![害虫毒])|患者|患有|透析|腹透|血透|化疗|放疗|癌|肿瘤|尿毒|手术|术后|出院|住院|发烧|高烧|发热(?![管片器量丝])"
    "|哮喘|慢阻肺|肺炎|肺气肿|心脏|心衰|心梗|脑梗|脑[溢出]血|中风|血压|血糖|癫痫|帕金森|痴呆|阿尔茨海默|骨折|卧床|下不了[床楼地]"
    "|不能下[床楼地]|身体不[好适舒]|不舒服|[吃喝煎熬服断]药|药[品物]|胰岛素|感冒|拉肚子|腹泻"
)
_AGE = (
    "老人(?!活动)|老年人|高龄|独居|孤寡|空巢|年纪大|岁数大|上了?(?:年纪|岁数)|年迈|老两口|老俩口|老伴|老太|老头|老爷子|老[母父]亲|老[娘爹]"
    r"|爷爷|奶奶|姥姥|姥爷|外公|外婆|(?<!\d)(?:[7-9]\d|1[01]\d)[多来几]?周?岁|[七八九]十[一二三四五六七八九多来几]?岁"
    "|[七八九]旬|[七八九]十[多几](?:了|的)|百岁"
)
_INFANTS = (
    "婴|宝宝|新生儿|早产|幼儿(?!园)|满月|月子|奶粉|冲奶|喂奶|吃奶|哺乳|个多?月大|个多?月的(?:孩|娃|小)"
    "|(?:孩子|小孩|娃)[才刚只还].{0,4}(?:个多?月|岁|天|出生|小)|(?<![十\\d])[一两二半12]周?岁"
)
_PREGNANCY = "孕|产妇|待产|临产|预产期|快生了|刚生[了完]"
_DISABILITY = "残疾|残障|瘫|轮椅|失能|失智|失明|盲人|聋|智障|自闭|自理|行动不[便方]|腿脚|拐杖"
_EQUIPMENT = "呼吸机|制氧|吸氧|氧气|雾化|吸痰|鼻饲|起搏器|监护仪|气垫床|造口|导尿|输液|医疗(?:设备|器械)"
# Blanks are gone by the time these are matched.
_ENGLISH = (
    "dialysis|oxygen|ventilator|insulin|medic|patient(?!ly)|illness|(?:is|am|are|very)(?:ill|sick|unwell)|cancer"
    r"|surgery|bedridden|elderly|grand(?:ma|pa|mother|father)|[7-9]\d-?years?-?old|baby|babies|infant|newborn"
    "|pregnan|disab|wheelchair"
)
_NEED = re.compile(f"{_ILLNESS}|{_AGE}|{_INFANTS}|{_PREGNANCY}|{_DISABILITY}|{_EQUIPMENT}|{_ENGLISH}")
_DENIED = re.compile("(?<!有)(?:没有?|无)(?:[和或也、]?(?:老人|病人|小孩|孩子|婴儿|孕妇))+(?=$|[,.!;。的])")


def mentions_need(*texts: str) -> bool:
    """Return whether any of the texts mentions somebody who may not cope without water, power or heating."""
    plain = ("".join(fold_text(each).split()) for each in texts)
    return any(_NEED.search(_DENIED.sub("", each)) for each in plain)
