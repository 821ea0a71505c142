import { bilingual } from '../../../words/words'

const zh = {
  title: '民主评议',
  how: '居委会成员每年至少评议一次，由居务监督委员会主持，并在会后30天内登记，之后由区指导中心登记或更正。结果公开。',
  rule: (present: number): string =>
    `到会${present}人，超过半数投“不称职”的即为不称职。连续两次不称职的，经另一名监督委员会成员或区里确认后，其职务终止。`,
  failed: '评议为不称职',
  withdraw: '撤回整份评议结果（如登记错了会议）',
  withdrawn: '评议结果已撤回。',
  byStaff: '这是居委会或服务中心登记的。居务监督委员会或区指导中心核对后重新登记，才计入年度评议。',
  assembly: '进行评议的会议',
  choose: '请选择',
  noAssembly: '还没有开过会议。评议须在居民会议或居民代表会议上进行，由居委会召集。',
  record: '登记民主评议',
  correct: '更正评议结果',
  name: '姓名',
  grades: { competent: '称职', basically_competent: '基本称职', incompetent: '不称职' },
  add: '添加成员',
  remove: '移除',
  reason: '更正原因',
  corrected: (reason: string): string => `已更正：${reason}`,
  save: '保存',
}

const en: typeof zh = {
  title: 'Appraisal of the committee',
  how: 'The committee’s members are appraised at least once a year. The supervisory committee presides, and records the result within 30 days; later the district records or corrects it. The result is public.',
  rule: present =>
    `A member fails if more than half of the ${present} present vote “not competent”. A second failure in a row ends their office once a second supervisor or the district confirms it.`,
  failed: 'Found not competent',
  withdraw: 'Withdraw the whole appraisal, for example if it is on the wrong assembly',
  withdrawn: 'The appraisal was withdrawn.',
  byStaff: 'The committee or its staff entered this. It counts only once supervisors or the district record it again.',
  assembly: 'Assembly that held the appraisal',
  choose: 'Choose',
  noAssembly: 'No assembly has met yet. The appraisal takes place at one, which the residents’ committee convenes.',
  record: 'Record an appraisal',
  correct: 'Correct the appraisal',
  name: 'Name',
  grades: { competent: 'Competent', basically_competent: 'Basically competent', incompetent: 'Not competent' },
  add: 'Add a member',
  remove: 'Remove',
  reason: 'Reason for the correction',
  corrected: reason => `Corrected: ${reason}`,
  save: 'Save',
}

export const t = bilingual(zh, en)
