import { bilingual } from '../../words/words'

const zh = {
  call: '查看电话',
  callHow: '查看会留下记录',
  calling: (name: string): string => `请联系${name}`,
  noPhone: '没有登记电话。请上门回访，或等上报人自己评价。',
  solved: '问题解决了，打几分？',
  scores: ['很不满意', '不满意', '一般', '满意', '很满意'],
  scoreKey: '解决了，记下分数',
  lowScoreSure: (score: string): string => `问题已解决，但上报人“${score}”？确定后即结案，只有上报人能改评价。`,
  lowServiceScoreSure: (score: string): string => `对服务“${score}”？确定后即办结，只有本人能改评价。`,
  otherOutcomes: '其他结果',
  solvedUnrated: '解决了，不打分',
  notSolved: '没有解决',
  nobody: '没有接通',
  unreachable: '联系不上，结案',
  channel: '怎样联系的',
  channels: { phone: '电话', door: '上门', counter: '窗口' } as Record<string, string>,
  checked: '已记下核查结果。',
  closed: (score: string): string => `已结案：${score}`,
  noted: (n: number): string => `已记下第${n}次未接通`,
  reopened: '已记下，承办单位重新处理。',
}

const en: typeof zh = {
  call: 'Show the number',
  callHow: 'This stays on record',
  calling: name => `Call ${name}`,
  noPhone: 'No phone is on record. Visit the reporter, or wait for their own rating.',
  solved: 'If solved, how do they rate it?',
  scores: ['Very bad', 'Bad', 'Fair', 'Good', 'Very good'],
  scoreKey: 'Solved, with this score',
  lowScoreSure: score =>
    `Solved, but rated “${score}”? This closes the case, and only the reporter can change the rating.`,
  lowServiceScoreSure: score => `Service rated “${score}”? This closes the case, and only the resident can change it.`,
  otherOutcomes: 'Other outcomes',
  solvedUnrated: 'Solved, no score',
  notSolved: 'Not solved',
  nobody: 'Nobody answered',
  unreachable: 'Cannot be reached: close',
  channel: 'How',
  channels: { phone: 'By phone', door: 'In person', counter: 'At the counter' },
  checked: 'The check is recorded.',
  closed: score => `Closed: ${score}`,
  noted: n => `Unanswered call ${n} noted`,
  reopened: 'Noted. The department does it again.',
}

/** The texts of the return visits and the checks. */
export const t = bilingual(zh, en)
