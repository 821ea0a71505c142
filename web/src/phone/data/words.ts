import { bilingual } from '../../words/words'

const zh = {
  how: '这是桥头系统保存的与您有关的内容。',
  save: '下载全部资料',
  saveHow: '一个文件，可以查看、打印，也可以用程序读取。手机不是您一个人用时，请勿下载。',
  saved: '已下载。',

  seen: '谁看过原文',
  seenHow: '工作人员平时只看到一部分，例如“张*”。查看原文必须写明原因。',
  unseen: '没有人看过。',
  notesHow: '这里只有记在您本人名下的内容，同住的人看不到。要查阅或更正别的记录，请当面找网格员。',

  register: '登记内容',
  notRegistered: '您没有登记为居民。请到社区服务中心登记。',
  fields: {
    name: '姓名',
    birthday: '出生日期',
    id_number: '证件号码',
    phone: '电话',
    address: '户籍地址',
    died_on: '死亡日期',
    household: '住址',
    relation: '与户主关系',
    valid_from: '入住日期',
    valid_to: '迁出日期',
    window_code: '窗口登录码',
    everything: '全部资料',
    home_notes: '走访和关怀记录',
  } as Record<string, string>,
  homes: '住址',
  property: '房屋',
  since: (day: string): string => `${day}起`,
  between: (since: string, until: string): string => `${since}至${until}`,

  votes: '投票名册',
  votesHow: '无记名投票选了什么，系统不知道。',
  noVotes: '您还不在任何投票的名册上。',
  used: '已投票',
  unused: '没有投票',

  requests: '更正和删除',
  kinds: { correction: '更正', deletion: '删除' },
  states: { open: '待办理', checked: '待复核', done: '已办理', declined: '未办理' },
  answer: (text: string): string => `答复：${text}`,
  ask: { correction: '申请更正', deletion: '申请删除我的信息' },
  whatIsWrong: '哪里有误，应该是什么',
  remark: '补充说明（可不填）',
  send: { correction: '提交', deletion: '申请删除' },
  cancel: '取消',
  // The days of chassis/period_keys.py.
  deletion: [
    '由两名社区工作人员核对后删除，不能恢复。',
    '姓名、身份证号、电话、住址和消息都会删除。此后您不能再登录，也不在投票名册上。',
    '上报的事和投票结果保留，但不再与您关联。',
    '60天后，旧备份中的姓名、身份证号和电话也无法再读取。',
    '名下有房屋、参加的投票尚在异议期、上报的事没有办结时，暂时不能删除。',
  ],

  more: '还有',
  reports: (n: number): string => `上报的事：${n}件`,
  answers: '楼院议事中的答复',
  atDoor: '工作人员上门代录',
  statements: (n: number): string => `议题、意见和异议：${n}条`,
  messages: (n: number): string => `消息：${n}条`,
}

const en: typeof zh = {
  how: 'This is what the system has stored about you.',
  save: 'Save all of it',
  saveHow: 'One file to read, to print, or to open with a program. Do not save it on a phone that others use.',
  saved: 'Saved.',

  seen: 'Who has seen it without masks',
  seenHow: 'Staff usually see only a part, such as 张*. To see the original they must give a reason.',
  unseen: 'Nobody has.',
  notesHow:
    'Only what is noted in your name is here, and nobody else at home sees it. Ask your grid worker in person about other notes.',

  register: 'On the register',
  notRegistered: 'You are not on the register of residents. The service centre can add you.',
  fields: {
    name: 'Name',
    birthday: 'Date of birth',
    id_number: 'Identity number',
    phone: 'Phone',
    address: 'Registered address',
    died_on: 'Date of death',
    household: 'Home',
    relation: 'Relation to the head',
    valid_from: 'Lives there since',
    valid_to: 'Moved out on',
    everything: 'All data',
    window_code: 'Window code to sign in',
    home_notes: 'Notes of visits and care',
  },
  homes: 'Homes',
  property: 'Property',
  since: day => `since ${day}`,
  between: (since, until) => `${since} to ${until}`,

  votes: 'Rolls of votes',
  votesHow: 'The system does not know what anybody chose in a secret vote.',
  noVotes: 'You are not on the roll of any vote yet.',
  used: 'voted',
  unused: 'not voted',

  requests: 'Correction and deletion',
  kinds: { correction: 'Correction', deletion: 'Deletion' },
  states: { open: 'waits for an answer', checked: 'is being confirmed', done: 'done', declined: 'refused' },
  answer: text => `Answer: ${text}`,
  ask: { correction: 'Ask for a correction', deletion: 'Ask to delete my data' },
  whatIsWrong: 'What is wrong, and what is right',
  remark: 'Remarks (optional)',
  send: { correction: 'Send', deletion: 'Ask for deletion' },
  cancel: 'Cancel',
  deletion: [
    'Two members of staff check it. It cannot be undone.',
    'Your name, identity number, phone, address and messages are deleted. You cannot sign in any more, and are on no roll for votes.',
    'Your reports and the results of votes stay, but no longer lead to you.',
    'After 60 days your name and numbers cannot be read from old backups either.',
    'It has to wait while you own property, a vote of yours can be contested, or one of your reports is not settled.',
  ],

  more: 'Besides',
  reports: n => `Reports: ${n}`,
  answers: 'Answers in consultations',
  atDoor: 'entered by staff at your door',
  statements: n => `Topics, opinions and objections: ${n}`,
  messages: n => `Messages: ${n}`,
}

/** The texts of the page of one's own data. */
export const t = bilingual(zh, en)
