import type { Procedure } from '../../api/types'
import { procedureOf, type OfProcedure } from './procedureOf'
import { bilingual, words } from '../../words/words'

type Labels = Record<string, string>

/** What a procedure says in lists, in place of the words for a repair. */
interface ListWords {
  states: Labels
  /** Names a cycle after the first, which is not rework. */
  again: string
  /** Names the step that follows the result, which is not a check. */
  followUp: string
}

const zh: Partial<Record<Procedure, ListWords>> = {
  application: {
    states: {
      reported: '待受理',
      awaiting_reporter: '待补材料',
      classified: '待审批',
      in_progress: '审批中',
      answered: '待送达',
      checked: '已送达',
      closed: '已办结',
    },
    again: '重新审批',
    followUp: '送达',
  },
  dispute: {
    states: {
      reported: '待安排',
      classified: '待调解',
      in_progress: '调解中',
      answered: '待回访',
      checked: '待评价',
    },
    again: '再次调解',
    followUp: '回访当事人',
  },
  petition: {
    states: {
      reported: '待转送',
      classified: '已转送',
      in_progress: '办理中',
      answered: '待送达',
      checked: '已送达',
      closed: '已办结',
    },
    again: '重新答复',
    followUp: '送达',
  },
}
const en: typeof zh = {
  application: {
    states: {
      reported: 'Submitted',
      awaiting_reporter: 'Papers missing',
      classified: 'Awaiting a decision',
      in_progress: 'Being decided',
      answered: 'Result to be handed over',
      checked: 'Result handed over',
      closed: 'Closed',
    },
    again: 'To be decided again',
    followUp: 'Handover',
  },
  dispute: {
    states: {
      reported: 'Recorded',
      classified: 'Awaiting mediation',
      in_progress: 'In mediation',
      answered: 'Awaiting the follow-up',
      checked: 'Awaiting a rating',
    },
    again: 'Back in mediation',
    followUp: 'Follow-up',
  },
  petition: {
    states: {
      reported: 'Recorded',
      classified: 'Passed on',
      in_progress: 'Being looked into',
      answered: 'Answer to be delivered',
      checked: 'Answer delivered',
      closed: 'Closed',
    },
    again: 'To be answered again',
    followUp: 'Delivery',
  },
}
const t = bilingual(zh, en)

/** Return the name of a case's state in its procedure. */
export const stateName = (subject: OfProcedure & { state: string; written?: boolean | undefined }): string =>
  (subject.written ? undefined : t[procedureOf(subject)]?.states[subject.state]) ??
  words.states[subject.state] ??
  subject.state

/** Return the name of an order's cycle after the first. */
export const laterCycleName = (order: OfProcedure & { cycle: number }): string =>
  t[procedureOf(order)]?.again ?? words.rework(order.cycle)

/** Return what a case's procedure calls the step after its result, unless that is an ordinary check. */
export const followUpName = (subject: OfProcedure): string | undefined => t[procedureOf(subject)]?.followUp
