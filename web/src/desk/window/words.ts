import { bilingual } from '../../words/words'

const zh = {
  title: '一口受理',
  how: '不管什么事，都从这里登记。',
  stranger: '没有登记的人，请用来电登记。',
  who: '谁来办事',
  kind: '什么事',
  kinds: { question: '咨询', report: '反映问题', complaint: '家政投诉', errand: '代办', help: '请志愿者' } as Record<
    string,
    string
  >,
  next: {
    question: '能答的当场答复；答不了的转给部门。',
    report: '生成案件，本人可以查询进展。',
    complaint: '生成案件，交给主管部门。',
    errand: '下一步打印授权书、登记材料。',
    help: '记为求助，再请服务队招募。',
  } as Record<string, string>,
  text: '情况',
  settled: '已当场办好',
  confidential: '对方要求保密',
  save: '受理',
  needsWho: '请先选择住户和来办事的人。',
  taken: (number: string): string => `已受理。${number}`,
  now: '现在就能办的',
  nothingOpen: '选好住户，这里会列出这一户没办完的事。',
  fromPaper: '录入纸质表',
  visit: '走访记录',
  hearings: '听证会报名、签到，会议异议',
  printForms: '打印空白表',
  signature: '签字、日期',
  address: '住址和姓名',
  byPhone: '没有手机的邻居，请在约定时间前告诉网格员或服务中心。',
}

const en: typeof zh = {
  title: 'The one window',
  how: 'Every matter begins here.',
  stranger: 'For people who are not on the register, use Calls.',
  who: 'Who has come',
  kind: 'What it is',
  kinds: {
    question: 'A question',
    report: 'A report',
    complaint: 'A complaint about a household service',
    errand: 'An errand',
    help: 'Volunteers',
  },
  next: {
    question: 'Answer it now if you can; otherwise it goes to a department.',
    report: 'It becomes a case, which the person can follow.',
    complaint: 'It becomes a case for the responsible department.',
    errand: 'Next, print the authorisation and list the papers.',
    help: 'It is noted as a request, to be offered to a team.',
  },
  text: 'In their words',
  settled: 'Settled now',
  confidential: 'They ask for confidentiality',
  save: 'Take it',
  needsWho: 'Please choose the household and the person first.',
  taken: number => `Taken. ${number}`,
  now: 'What can be settled now',
  nothingOpen: 'Choose a household to see what is still open for it.',
  fromPaper: 'Enter a paper form',
  visit: 'A visit',
  hearings: 'Hearings, and objections to assemblies',
  printForms: 'Print blank forms',
  signature: 'Signature and date',
  address: 'Address and name',
  byPhone: 'Neighbours without a smartphone tell the grid worker or the service centre by the agreed time.',
}

/** The texts of the one window and of its paper forms. */
export const t = bilingual(zh, en)
