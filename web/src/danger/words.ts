import { bilingual } from '../words/words'

const zh = {
  advice: {
    gas: '如果闻到燃气味：不要开关电器，不要用火，先到室外再打119。',
    fire: '如果着火了：马上离开，不要坐电梯，不要回去拿东西。',
    trapped: '如果有人被困：不要强行扒门或自行施救。困在电梯里的，按警铃等待救援。',
    collapse: '如果有人晕倒：先打120，照接线员说的做。',
  },
  callFirst: '情况紧急的，请先打电话，再上报：',
  waiting: {
    certain: (n: number): string => `${n}件生命危险待确认`,
    possible: (n: number): string => `${n}件险情待核实`,
  },
  answerNow: '立即处理',
}

const en: typeof zh = {
  advice: {
    gas: 'If you smell gas: touch no switch, light no flame, and go outside before you call 119.',
    fire: 'If there is a fire: leave at once, do not take the lift, and do not go back for anything.',
    trapped: 'If somebody is trapped: do not force a door or attempt a rescue. In a lift, press the alarm and wait.',
    collapse: 'If somebody has collapsed: ring 120 first, and do as they tell you.',
  },
  callFirst: 'In an emergency, call before you report:',
  waiting: {
    certain: n => (n === 1 ? 'A danger to life is waiting' : `${n} dangers to life are waiting`),
    possible: n => (n === 1 ? 'A possible danger is waiting' : `${n} possible dangers are waiting`),
  },
  answerNow: 'Answer now',
}

/** What the report form advises while a danger is being typed. */
export const t = bilingual(zh, en)

/** The plainest signs of each danger, in both languages whichever the page is in. Intake's rules judge the report. */
export const SIGNS = {
  gas: /臭鸡蛋味|跑[煤媒梅燃][气汽](?!公司|站|营业|管理|办)|味[^不胎]{0,6}漏[气汽]|灶[^，。,门柜水]{0,3}关不[上严紧掉住]|味[^不]{0,8}(像|是)([煤媒梅燃]|天然|液化)[气汽]|(厨房|屋里|家里|管道|阀门)[^，。,胎球车暖垫锅没不]{0,4}[漏跑][气汽]|(^|[，。,])(好像|像是|可能|是不是|有点|正在)*漏气|(屋|家里|厨房|房间).{0,6}[气怪]味.{0,12}头.{0,3}[晕昏]|头.{0,3}[晕昏].{0,12}(屋|家里|厨房|房间).{0,6}[气怪]味|(灶|炉|气罐|钢瓶)[^，。,]{0,4}[漏跑][气汽]|(([煤媒梅燃]|天然|液化)[气汽]|瓦斯)[^，。,]{0,5}(味|漏(?!水)|泄|[跑喷冒][气汽]|关不[上严紧掉住]|没关(?!系)|忘了?关|[挖咬][断破]|管.?[断破裂]|嘶嘶|呲呲|滋滋|报警器[^，。,不没]{0,3}[响叫])|(闻|漏|一股)[^，。,]{0,6}(([煤媒梅燃]|天然|液化)[气汽]|瓦斯)|\bgas\b.{0,15}(leak|smell)|(smel|leak).{0,15}\bgas\b/i,
  fire: /(着|起|失)火(?!车|锅)|火灾(?!隐患)|大火|烧起来|浓烟|冒黑?烟|爆炸|\b(on|caught|a) fire\b(?! (door|exit|hydrant|lane|ext|hazard))|^fire\W*$|\bfire (in|at|on)\b|flames|thick smoke|explosion/i,
  trapped: /被困(?!扰)|困在|困住|困人|[困关卡]在?电梯|\btrapped\b|stuck in.{0,8}(lift|elevator)/i,
  collapse: /晕倒|昏倒|昏迷|叫不醒|没有?呼吸|unconscious|not breathing/i,
}
