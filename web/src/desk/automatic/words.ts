import { bilingual } from '../../words/words'

const zh = {
  title: '自动派单',
  how: '主办单位明确的新上报直接派出。涉及生命危险、保密、违纪违法的上报，未登记用户的上报，未听的语音和疑似重复的上报，仍由调度员处理。派错过多时会自动停止。',
  on: (percent: number): string => `已开启，准确率要求${percent}%`,
  waiting: '已开启，但条件未满足，新上报仍由调度员分类',
  off: '已关闭',
  fellBack: '派错部门的案件过多，自动派单已停止，新上报改由调度员分类。',
  review: '查看并处理',
  settings: '设置',
  precision: '准确率要求',
  takes: (percent: number): string => `按近期案件估算，最多约${percent}%的上报可自动派出。`,
  tooFew: (has: number, needs: number): string =>
    `暂时无法派单：至少需要${needs}件部门办完的案件供学习，目前有${has}件（含尚未结案的和导入的）。可请管理员导入历史工单。`,
  unreached: '暂时无法派单：按近期案件还达不到这个准确率。请调低要求，或等办结更多案件。',
  switchOn: '开启',
  switchOff: '关闭自动派单',
  keepOff: '保持关闭',
  save: '保存',
  changes: '变更记录',
  none: '还没有自动派出的案件。',
  tally: (all: number, wrong: number, changed: number): string =>
    `最近自动派出${all}件：退回或改派${wrong}件，仅更正类别${changed}件。`,
  misdirected: '退回或改派',
  recategorised: '类别已更正',
  correct: '更正类别或部门',
  reason: '自动派单有误，现予以更正。',
  next: '下一件',
  previous: '上一件',
}

const en: typeof zh = {
  title: 'Automatic dispatch',
  how: 'New reports whose department is clear go straight to it. Dangers, confidential reports, complaints about staff, reports of guests, unheard recordings and likely duplicates stay with you. It stops after too many mistakes.',
  on: percent => `On, at ${percent}% precision`,
  waiting: 'On, but not ready: new reports still come to the desk',
  off: 'Off',
  fellBack:
    'Automatic dispatch has stopped: too many cases went to the wrong department. New reports come to the desk.',
  review: 'Review',
  settings: 'Settings',
  precision: 'Required precision',
  takes: percent => `Judging by recent cases, it would take up to ${percent}% of reports.`,
  tooFew: (has, needs) =>
    `It cannot dispatch yet: it needs ${needs} cases completed by departments and has ${has}, including imported ones and those not closed yet. An operator can import earlier cases.`,
  unreached:
    'It cannot dispatch yet: recent cases do not reach this precision. Choose a lower one, or wait for more completed cases.',
  switchOn: 'Switch on',
  switchOff: 'Switch off',
  keepOff: 'Keep it off',
  save: 'Save',
  changes: 'Changes',
  none: 'Nothing has been dispatched automatically yet.',
  tally: (all, wrong, changed) =>
    `Of the latest ${all}: ${wrong} returned or redirected, ${changed} with only the category corrected.`,
  misdirected: 'Returned or redirected',
  recategorised: 'Category corrected',
  correct: 'Correct the category or department',
  reason: 'The automatic dispatch was wrong.',
  next: 'Next case',
  previous: 'Previous case',
}

/** The texts of automatic dispatch. */
export const t = bilingual(zh, en)
