import { bilingual } from '../../words/words'

const zh = {
  title: '回访',
  nothing: '没有要您核实或回访的案件。',
  views: { all: '先到期的在前' },
  tried: (n: number): string => `${n}次未接通`,
  call: '查看电话',
  callHow: '查看会留下记录',
  calling: (name: string): string => `请联系${name}`,
  noPhone: '没有登记电话。请上门回访，或等上报人自己评价。',
  solved: '问题解决了，打几分？',
  scores: ['很不满意', '不满意', '一般', '满意', '很满意'],
  scoreKey: '解决了，记下分数',
  lowScoreSure: (score: string): string => `问题已解决，但上报人“${score}”？确定后即结案，只有上报人能改评价。`,
  lowServiceScoreSure: (score: string): string => `对服务“${score}”？确定后即办结，只有本人能改评价。`,
  notSolved: '没有解决',
  nobody: '没有接通',
  unreachable: '联系不上，结案',
  channel: '怎样联系的',
  channels: { phone: '电话', door: '上门', counter: '窗口' } as Record<string, string>,
  closed: (score: string): string => `已结案：${score}`,
  noted: (n: number): string => `已记下第${n}次未接通`,
  reopened: '已记下，部门重新处理。',

  checks: {
    title: '核查',
    nothing: '没有要核查的。部门处理完，会出现在这里。',
    done: '已记下核查结果。',
    pass: '核查通过',
    fail: '核查不通过',
  },
}

const en: typeof zh = {
  title: 'Return visits',
  nothing: 'Nothing to verify, and nobody to call.',
  views: { all: 'Due first' },
  tried: n => (n === 1 ? '1 call unanswered' : `${n} calls unanswered`),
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
  notSolved: 'Not solved',
  nobody: 'Nobody answered',
  unreachable: 'Cannot be reached: close',
  channel: 'How',
  channels: { phone: 'By phone', door: 'In person', counter: 'At the counter' },
  closed: score => `Closed: ${score}`,
  noted: n => `Unanswered call ${n} noted`,
  reopened: 'Noted. The department does it again.',

  checks: {
    title: 'Checks',
    nothing: 'Nothing to check. Cases appear here once a department has finished.',
    done: 'The check is recorded.',
    pass: 'Pass the check',
    fail: 'Fail the check',
  },
}

/** The texts of the return visits and the checks. */
export const t = bilingual(zh, en)
