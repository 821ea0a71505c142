import { bilingual } from '../../../words/words'

const zh = {
  title: '关爱对象排查',
  notStarted: '还没有发起排查。独居、残疾、行动不便等居民，可能不会自己上报。',
  nobody: '您负责的受影响楼栋，台账里没有登记需要照护的居民。',
  unlisted: (n: number) => `有${n}处没有人列入名单，请向社区核实`,
  unavailable: '暂时读不到排查情况。',
  unfinished: '还有关爱对象没联系上',
  start: '发起排查',
  startHint: '立即通知网格员逐人确认，夜间也会通知。',
  extend: '补入新增人员',
  extendHint: '扩大范围后请点一次，已有的结果不变。',
  sent: '名单已是最新，网格员已能看到。',
  record: '打开名单，记录结果',
  building: '楼栋',
  total: '合计',
  counts: {
    reached: '平安',
    needs_supplies: '缺物资',
    needs_help: '有危险',
    other: '拒访或迁走',
    unreached: '未联系上',
  },
  results: { unvisited: '还没走访', not_home: '没人在', refused: '不愿接受', gone: '已不住这里' } as Record<
    string,
    string
  >,
  close: '结束排查',
  closeReason: '结束的原因',
  closeHint: (n: number) =>
    `还有${n}人未联系上，结束后不再提醒任何人。人数会写入情况报告，区领导也能看到。请不要写居民的姓名。`,
  closed: (n: number) => `结束排查，当时有${n}人未联系上`,
  reopen: '继续排查',
  age: (n: number) => `${n}岁`,
  highRisk: '高风险',
  noWorker: '没有网格员',
  who: '查看名单',
  noPhone: '没有电话',
  reportedHome: '求助的住户',
  onRecord: '本次查看已记录。联系上以后，请网格员或社区服务中心记下结果。',
}

const en: typeof zh = {
  title: 'Roll call of people with care needs',
  notStarted: 'No roll call has been started. People who live alone or are frail may not report by themselves.',
  nobody: 'The register has nobody with a care need in your part of the area.',
  unlisted: n => `Places with nobody on the list: ${n}. Ask there whether that is right`,
  unavailable: 'The roll call is unavailable at the moment.',
  unfinished: 'The roll call is unfinished',
  start: 'Start the roll call',
  startHint: 'Grid workers are told at once, also at night.',
  extend: 'Add anybody missing',
  extendHint: 'Press it after widening the area. Results are kept.',
  sent: 'The list is up to date, and the grid workers have it.',
  record: 'Open the list and record results',
  building: 'Building',
  total: 'Total',
  counts: {
    reached: 'Safe',
    needs_supplies: 'Need supplies',
    needs_help: 'In danger',
    other: 'Refused or gone',
    unreached: 'Not reached',
  },
  results: { unvisited: 'Not visited', not_home: 'Nobody in', refused: 'Refused', gone: 'Gone' },
  close: 'End the roll call',
  closeReason: 'Why it ends',
  closeHint: n =>
    `Not reached: ${n}. Nobody is reminded of them again, and the number stays in the incident’s report, and the district’s head sees it. Name no resident.`,
  closed: n => `Ended the roll call with ${n} not reached`,
  reopen: 'Resume the roll call',
  age: n => `aged ${n}`,
  highRisk: 'High risk',
  noWorker: 'No grid worker',
  who: 'Who?',
  noPhone: 'No phone',
  reportedHome: 'A home that needs help',
  onRecord: 'This look is recorded. Once somebody is reached, the grid worker or the service centre records it.',
}

/** The texts of an incident’s roll call. */
export const t = bilingual(zh, en)
