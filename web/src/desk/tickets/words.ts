import type { ReturnedTicket } from '../../api/types'
import { bilingual } from '../../words/words'

type Outcomes = Record<ReturnedTicket['outcome'], string>

const zh = {
  toReturn: (n: number): string => `${n}件工单被市里退回重办，导入后：`,
  returned: (n: number): string => `${n}件退回重办的工单已处理：`,
  outcomes: {
    added: '案件还在办理，补上退回原因和期限',
    reopened: '案件重新办理，派回原部门',
    restored: '案件恢复受理，交调度员',
    separated: '从已有结果的主案分出，交调度员',
    new_case: '原案件已归档或已有正式结论，另立关联案件，交调度员',
  } as Outcomes,
  newDeadline: (at: string): string => `市里期限 ${at}`,
  noDeadline: '表里没有新期限',
  noReason: '表里没有退回原因',
  linked: (ticket: string, earlier: string[]): string => `工单${ticket}提到${earlier.join('、')}，案件互相关联。`,
  postponed: (rows: number[]): string =>
    `第${rows.join('、')}行的工单已有办理结果，期限却延后了。只改期限不会重新办理；如果是退回重办，请在表里加一列“退回原因”，再选一次文件。`,
  dueToday: '今天要答复的（含已超期）',
  unclear: (n: number): string => `${n}行写有退回的内容，但不会重新办理，请核对`,
  unclearHow:
    '这些工单本区已退回、撤回或不予受理，表里写的可能是本区自己的退回。如果是市里退回来的，请把工单状态改成“退回重办”（或加一列“重办次数”），再选一次文件。',
  deadlineChange: (was: string, now: string): string => `${was || '没有期限'} → ${now}`,
  updates: (n: number): string => `可以导入的行里，${n}行是更新以前的工单。`,
  awaitingReply: '答复待确认的',
  replyWaits: '答复待确认',
  replied: '答复已确认',
  progressReplied: '已答复进展，结果待答复',
  reworked: (times: number): string => (times > 1 ? `第${times}次重办` : '重办'),
  unconfirmed: (n: string): string => `全区还有${n}件答复没有确认。下载的表里如果有这些工单，“区答复”是空的。`,
  confirmThem: '到待办里确认',
  columnToSend: '发给市平台请用“区答复”一列，它只有确认过的答复。“办理结果”一列供核对，可能还没有确认。',
}

const en: typeof zh = {
  toReturn: n => `Tickets that the city has returned: ${n}. When you import:`,
  returned: n => `Returned tickets that were imported: ${n}.`,
  outcomes: {
    added: 'Its case has no result yet, and gets the reason and the deadline',
    reopened: 'Its case is reopened for the same department',
    restored: 'Its case is restored, and goes to the dispatcher',
    separated: 'It leaves its finished main case, and goes to the dispatcher',
    new_case: 'Its case is archived or formally decided, so a linked one goes to the dispatcher',
  },
  newDeadline: at => `The city’s deadline is ${at}`,
  noDeadline: 'The file has no new deadline',
  noReason: 'The file gives no reason',
  linked: (ticket, earlier) => `Ticket ${ticket} quotes ${earlier.join(', ')}, and their cases are linked.`,
  postponed: rows =>
    `These rows give a finished ticket a later deadline: ${rows.join(', ')}. That alone reopens nothing. If the city has returned them, add a column 退回原因 with its reasons, and choose the file again.`,
  dueToday: 'Replies due today, or overdue',
  unclear: n => `Rows that tell of a return but reopen nothing: ${n}. Please check them`,
  unclearHow:
    'The district has returned, withdrawn or refused these tickets, so the return may be your own. If it is the city’s, change the status to 退回重办 (or add a column 重办次数), and choose the file again.',
  deadlineChange: (was, now) => `${was || 'No deadline'} → ${now}`,
  updates: n => `Of the rows that are ready, ${n} will update earlier tickets.`,
  awaitingReply: 'Replies to confirm',
  replyWaits: 'Reply not confirmed',
  replied: 'Reply confirmed',
  progressReplied: 'Progress reported, result to follow',
  reworked: times => (times > 1 ? `Returned ${times} times` : 'Returned by the city'),
  unconfirmed: n =>
    `Replies in the district that are not confirmed: ${n}. If the file has any of these tickets, their 区答复 is empty.`,
  confirmThem: 'Confirm them in To do',
  columnToSend: 'Send the city the column 区答复, which has only confirmed replies. 办理结果 may be unconfirmed.',
}

export const t = bilingual(zh, en)
