import { bilingual } from '../../words/words'

const zh = {
  title: '号码变更',
  toConfirm: '待核实的手机号',
  toConfirmHow: '社区新填或更换的手机号，核实前看不到此前的保密件，也不能在近期的表决中网上投票。',
  check: '核实',
  lists: { all: '全部变更', near_vote: '表决前后变更', shared: '多户共用' },
  about: {
    all: '工作人员为已登记的居民新填、更换或删除的手机号。',
    near_vote: '编制名册前30天起变更过的号码，包括事后改回的。请留意同一人经手多次的情况。',
    shared: '同一个号码登记在几户名下。可能是子女替父母留的，也可能有人冒用。',
  },
  nothing: '没有这样的号码。',
  elsewhere: '不住在本区',
  households: (n: number): string => `${n}户`,
  changes: '手机号变更',
  pending: '待区指导中心核实',
  replaced: '未经核实，已再次变更',
  removed: '号码已删除',
  confirmed: '已核实',
  changedBy: (name: string): string => `经办：${name}`,
  notTold: '未能通知原号码',
  vote: '相关表决',
  how: '请核对本人和证件，由本人报出号码。不要向社区要号码，也不要只拨打新号码核实。',
  phone: '本人报出的手机号',
  checked: '核实方式',
  checks: { at_centre: '本人到区指导中心', at_home: '上门核实', by_video: '视频核对证件' },
  confirm: '确认是本人的号码',
}

const en: typeof zh = {
  title: 'Phone numbers',
  toConfirm: 'Phone numbers to confirm',
  toConfirmHow:
    'Until it is confirmed, a number that a community has added or changed opens no earlier confidential report and casts no online ballot in a vote held around that time.',
  check: 'Check',
  lists: { all: 'All changes', near_vote: 'Changed around a vote', shared: 'Several households' },
  about: {
    all: 'Numbers that staff have added, changed or removed for residents who were already on record.',
    near_vote:
      'Numbers changed from 30 days before a roll was compiled, even if changed back. Look for many changes by one member of staff.',
    shared: 'One number for several households may be a relative’s, or somebody may be acting in their names.',
  },
  nothing: 'There are no such numbers.',
  elsewhere: 'lives outside the district',
  households: n => `${n} households`,
  changes: 'Changes of the phone number',
  pending: 'To be confirmed by the guidance centre',
  replaced: 'Changed again without confirmation',
  removed: 'Number removed',
  confirmed: 'Confirmed',
  changedBy: name => `by ${name}`,
  notTold: 'the old number could not be told',
  vote: 'The vote',
  how: 'Check the person’s document and let them name the number. Do not take it from the community, or just ring the new number.',
  phone: 'The number that the person names',
  checked: 'How you checked',
  checks: { at_centre: 'At the guidance centre', at_home: 'At their home', by_video: 'By video, with their document' },
  confirm: 'Confirm the number',
}

export const t = bilingual(zh, en)
