import { bilingual } from '../../words/words'

const zh = {
  title: '换届选举',
  nothing: '还没有社区开始选举。',
  toAnswer: (n: number): string => `${n}件异议或申诉待答复`,
  due: (day: string): string => `，最早的${day}到期`,
  wasDue: (day: string): string => `，最早的已于${day}超期`,
  fewPresiding: '选举委员会不足三人，须补选',
  awaitsOffice: '结果已确认，等待登记就职',
  record: '为社区登记选举委员会',
  recordHow: '通常由居委会登记。居委会没有登记或无法登记的，可以在这里办理。',
  recalls: '罢免居委会成员',
  recallsHow: '通常由居委会发起。居委会收到书面联名却不发起的，可以在这里发起，由区指导中心主持到底。',
  recallCommunity: '成员所在社区',
  community: '社区',
  choose: '请选择',
}

const en: typeof zh = {
  title: 'Elections',
  nothing: 'No community has begun an election yet.',
  toAnswer: n => `Objections and complaints to answer: ${n}`,
  due: day => `, the first by ${day}`,
  wasDue: day => `, the first overdue since ${day}`,
  fewPresiding: 'The election committee has fewer than three members',
  awaitsOffice: 'The result is final, and the winners have yet to take office',
  record: 'Record a community’s election committee',
  recordHow: 'The residents’ committee usually does this. Do it here if it will not or cannot.',
  recalls: 'Recalls',
  recallsHow:
    'The committee usually starts a recall. If it ignores a signed demand, start it here, and lead it to its end.',
  recallCommunity: 'The member’s community',
  community: 'Community',
  choose: 'Choose',
}

/** The texts of the district's list of elections. */
export const t = bilingual(zh, en)
