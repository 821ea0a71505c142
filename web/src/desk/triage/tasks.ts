import { computed, type ComputedRef } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { CasePage } from '../../api/types'
import { describeDue } from '../../case/queue/due'
import { caseTitle, orderTitle } from '../../district/caseTitle'
import { inOneLanguage } from '../../district/title'
import { endOfDay } from '../../time/calendar'
import { named } from '../../words/words'
import { earliestDuePart, mergeOrderPages, OVERDUE, UNSIGNED, dutyContact } from '../urging/overdue'
import type { Task } from './rows'
import { t } from './words'

const DEFERRED = { canWait: true }
/** An order stays overdue after it is urged, so listing them all would bury new reports. Dangers are exempt. */
const MAX_OVERDUE_ROWS = 2

const joinDetails = (...parts: (string | undefined)[]): string => parts.filter(Boolean).join(' · ')

/** Return what a listed case needs: a return visit may need its check first, and only a confidential one a version. */
function kindOf(list: Task['kind'], item: CasePage['items'][number]): Task['kind'] {
  if (list === 'visit' && item.state !== 'checked') return 'check'
  return list === 'redaction' && !item.confidential ? 'release' : list
}

function caseTasks(kind: Task['kind'], page: CasePage | null): Task[] {
  return (page?.items ?? []).map(item => ({
    kind: kindOf(kind, item),
    caseId: item.case_id,
    title: caseTitle(item.excerpt, item),
    detail: joinDetails(item.address || named(page?.names, item.grid), describeDue(item.due_at)?.text),
  }))
}

function useOverdueTasks(): ComputedRef<Task[]> {
  const pages = [UNSIGNED, OVERDUE].map(
    filter => useQuery(() => url('/orders', { ...filter, limit: 10 }), DEFERRED).data,
  )
  const dutyPhones = useQuery(() => '/duty-phones', DEFERRED).data
  return computed(() => {
    const names = Object.assign({}, ...pages.map(page => page.value?.names))
    return mergeOrderPages(pages.map(page => page.value))
      .filter((order, index) => order.danger || index < MAX_OVERDUE_ROWS)
      .map(order => ({
        kind: 'overdue',
        caseId: order.case_id,
        title: orderTitle(order, names),
        detail: joinDetails(
          dutyContact(order, names, dutyPhones.value?.phones),
          order.state === 'offered' ? t.unsigned : describeDue(earliestDuePart(order)?.due_at)?.text,
        ),
        danger: !!order.danger,
        certain: order.certain,
      }))
  })
}

/** Load the dispatcher's tasks, after the reports have been shown. */
export function useTasks(): ComputedRef<Task[]> {
  const unheard = useQuery(() => url('/cases', { unheard: true, order: 'due' }), DEFERRED).data
  const redactions = useQuery(() => url('/cases', { to_redact: true, order: 'due' }), DEFERRED).data
  const visits = useQuery(() => url('/cases', { follow_up: true, order: 'due' }), DEFERRED).data
  const timeClaims = useQuery(() => url('/cases', { time_claimed: true, order: 'oldest' }), DEFERRED).data
  const questions = useQuery(() => url('/cases', { state: 'awaiting_reporter', order: 'due' }), DEFERRED).data
  const supervisions = useQuery(() => '/centre-supervisions', DEFERRED).data
  const erasures = useQuery(() => '/erasures', { ...DEFERRED, isPrivate: true }).data
  const overdueTasks = useOverdueTasks()
  return computed(() => [
    ...caseTasks('unheard', unheard.value),
    ...caseTasks('redaction', redactions.value),
    ...caseTasks('visit', visits.value),
    ...caseTasks('timeClaim', timeClaims.value),
    ...caseTasks('question', questions.value),
    ...overdueTasks.value,
    ...(supervisions.value?.items ?? []).map<Task>(item => ({
      kind: 'supervised',
      caseId: item.case_id,
      title: inOneLanguage(item.excerpt ?? '') || item.number,
      detail: joinDetails(describeDue(endOfDay(item.due_on))?.text, item.text),
    })),
    ...(erasures.value?.items ?? []).map<Task>(item => ({
      kind: 'erasure',
      caseId: item.case_id,
      title: item.number,
      detail: '',
    })),
  ])
}
