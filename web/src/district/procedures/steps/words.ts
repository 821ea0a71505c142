import type { Procedure } from '../../../api/types'
import { procedureOf, type OfProcedure } from '../procedureOf'
import { bilingual } from '../../../words/words'

type Labels = Record<string, string>

/** What a procedure says on a case's page, in place of the words for a repair. Labels are by step. */
export interface StepWords {
  /** The six stages, and when each of them begins. */
  stages: string[]
  ahead: string[]
  /** Timeline titles. */
  deeds: Labels
  /** The buttons of steps, and what each leads to. */
  actions: Labels
  outcomes: Labels
  /** Field labels, by `step.field`. */
  fields: Labels
  /** What happens next, by the keys of a repair's sentences. */
  next: Labels
  rate: string
  rateHow: string
  /** Asks for another cycle, where the case allows one. */
  object: string
  objectWhy: string
  objectHow: string
}

type Own = Pick<StepWords, 'stages' | 'deeds' | 'object'> & Partial<Pick<StepWords, 'rateHow' | 'actions'>>

function build(shared: Omit<StepWords, 'stages' | 'object'>, own: Own): StepWords {
  const actions = { ...shared.actions, record_dissatisfied: own.object, reopen: own.object, ...own.actions }
  return { ...shared, ...own, deeds: { ...shared.deeds, ...own.deeds }, actions }
}

const sharedZh = {
  ahead: ['', '登记之后', '承办单位签收后', '有结果之后', '评价之后', '办结15天内'],
  deeds: {
    record_satisfied: '评价服务，办结',
    record_dissatisfied: '要求继续办理',
    ask_outcome: '已有结果，请确认',
    confirm_outcome: '已确认结果',
  },
  actions: { pass_check: '已告知结果', fail_check: '结果有差错，退回' },
  outcomes: {
    pass_check: '接下来请对方评价服务；没留联系方式的，直接办结。',
    fail_check: '承办单位继续办理，时限从头算。',
    correct_rating: '以这次的评价为准，归档前都可以再改。评价不改变办理结果。',
  },
  fields: { 'fail_check.reason': '退回的原因', 'record_dissatisfied.reason': '还需要办什么' },
  next: {
    check: '办理结果已提交。接下来告知当事人。',
    visit: '办理结果已告知当事人。接下来请其评价服务。',
    rework: '已收到您的意见，承办单位会继续办理。',
  },
  rate: '对这次服务满意吗？',
  rateHow: '评价只针对服务，不改变办理结果。',
  objectWhy: '还需要办什么？',
  objectHow: '您写的话，经办的工作人员会看到。',
}
const zh: Partial<Record<Procedure, StepWords>> = {
  application: build(sharedZh, {
    stages: ['申请', '受理', '审批', '送达', '办结', '归档'],
    deeds: {
      report: '提出申请',
      classify: '受理',
      ask_reporter: '请申请人补充',
      ask_by_department: '审批单位询问申请人',
      answer_question: '申请人答复',
      'work_order.offered': '转交审批',
      'work_order.completed': '审批完毕',
      pass_check: '决定已送达',
      fail_check: '退回重办',
    },
    object: '还没有得到决定',
  }),
  dispute: build(sharedZh, {
    stages: ['登记', '安排', '调解', '回访', '结案', '归档'],
    deeds: {
      report: '登记纠纷',
      'work_order.offered': '安排调解',
      'work_order.signed': '受理调解',
      'work_order.completed': '调解结束',
      pass_check: '已回访当事人',
      fail_check: '经回访，需再次调解',
      record_dissatisfied: '请求再次调解',
      reopen: '请求再次调解',
    },
    actions: { pass_check: '已回访当事人', fail_check: '需要再次调解' },
    object: '请求再次调解',
  }),
  petition: build(sharedZh, {
    stages: ['登记', '转送', '办理', '送达', '办结', '归档'],
    deeds: {
      report: '提出信访事项',
      ask_reporter: '请信访人补充',
      ask_by_department: '承办单位询问信访人',
      answer_question: '信访人答复',
      'work_order.offered': '转送承办单位',
      'work_order.completed': '作出答复',
      pass_check: '答复已送达',
      fail_check: '退回重新答复',
    },
    rateHow: '评价只针对服务，不改变答复。不服答复的，可以请求复查。',
    object: '要求继续办理',
  }),
}

const sharedEn: typeof sharedZh = {
  ahead: [
    '',
    'Once it is recorded',
    'Once it is signed for',
    'Once there is a result',
    'After the rating',
    'Within 15 days of closing',
  ],
  deeds: {
    record_satisfied: 'Service rated; closed',
    record_dissatisfied: 'Asked to take it up again',
    ask_outcome: 'Asked to confirm the result',
    confirm_outcome: 'Result confirmed',
  },
  actions: { pass_check: 'They have been told', fail_check: 'Send back a wrong result' },
  outcomes: {
    pass_check: 'They are asked to rate the service next. Without contact details, the case closes.',
    fail_check: 'The lead takes it up again, with the whole limit.',
    correct_rating: 'This rating replaces the last, until the case is archived. It does not change the result.',
  },
  fields: { 'fail_check.reason': 'Why it goes back', 'record_dissatisfied.reason': 'What is still needed' },
  next: {
    check: 'Your result has arrived. The resident is told next.',
    visit: 'The resident has been told, and is asked to rate the service next.',
    rework: 'We have your request. The case is taken up again.',
  },
  rate: 'How was our service?',
  rateHow: 'A rating is about the service, and does not change the result.',
  objectWhy: 'What is still needed?',
  objectHow: 'The staff who handle your case will see what you write.',
}
const en: typeof zh = {
  application: build(sharedEn, {
    stages: ['Apply', 'Accept', 'Decide', 'Hand over', 'Close', 'Archive'],
    deeds: {
      report: 'Applied',
      classify: 'Accepted',
      ask_reporter: 'Applicant asked',
      ask_by_department: 'Question to the applicant',
      answer_question: 'Applicant answered',
      'work_order.offered': 'Sent for a decision',
      'work_order.completed': 'Decided',
      pass_check: 'Decision handed over',
      fail_check: 'Sent back',
    },
    object: 'No decision has been made',
  }),
  dispute: build(sharedEn, {
    stages: ['Record', 'Assign', 'Mediate', 'Follow up', 'Close', 'Archive'],
    deeds: {
      report: 'Dispute recorded',
      'work_order.offered': 'Sent for mediation',
      'work_order.signed': 'Accepted for mediation',
      'work_order.completed': 'Mediation ended',
      pass_check: 'Followed up',
      fail_check: 'Followed up; needs more mediation',
      record_dissatisfied: 'Asked for more mediation',
      reopen: 'Asked for more mediation',
    },
    actions: { pass_check: 'Followed up with the parties', fail_check: 'Mediate again' },
    object: 'Ask for more mediation',
  }),
  petition: build(sharedEn, {
    stages: ['Record', 'Pass on', 'Look into', 'Deliver', 'Close', 'Archive'],
    deeds: {
      report: 'Petition made',
      ask_reporter: 'Petitioner asked',
      ask_by_department: 'Question to the petitioner',
      answer_question: 'Petitioner answered',
      'work_order.offered': 'Passed on',
      'work_order.completed': 'Answered',
      pass_check: 'Answer delivered',
      fail_check: 'Sent back for a new answer',
    },
    rateHow: 'A rating is about the service. If you disagree with the answer, you can ask for a review.',
    object: 'Ask to take it up again',
  }),
}
const t = bilingual(zh, en)

/** Return the words of a case's procedure, or undefined if it has those of a repair. */
export const stepWordsOf = (subject: OfProcedure): StepWords | undefined => t[procedureOf(subject)]
