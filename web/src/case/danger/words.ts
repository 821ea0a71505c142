import { bilingual } from '../../words/words'

const zh = {
  question: '现在有人有生命危险吗？',
  askCaller: '请问对方：现在有人有生命危险吗？',
  yes: '有，需要救援',
  no: '没有',
  callIfSo: '上报已收到。如果有人有危险，请马上打电话：',
  affirmed: '已按险情提醒调度员。请马上打电话求助，不要等待答复：',
  denied: '已记下：没有人有生命危险。调度员会继续处理这件事。',
  yesAfterAll: '改为有危险',
  dutyPhone: (department: string, phone: string): string => `${department}值班电话 ${phone}`,
  noDutyPhone: (department: string): string => `${department}还没有登记值班电话。`,
}

const en: typeof zh = {
  question: 'Is anybody’s life in danger right now?',
  askCaller: 'Ask them: is anybody’s life in danger right now?',
  yes: 'Yes, send help',
  no: 'No',
  callIfSo: 'We have the report. If anybody is in danger, call now:',
  affirmed: 'The dispatcher has been alerted. Call for help now; do not wait for our answer:',
  denied: 'Noted: nobody is in danger. The dispatcher will deal with the report.',
  yesAfterAll: 'Somebody is in danger after all',
  dutyPhone: (department, phone) => `Duty number of ${department}: ${phone}`,
  noDutyPhone: department => `${department} has not given a duty number.`,
}

/** The texts of the question about a possible danger, and of a rescue. */
export const t = bilingual(zh, en)
