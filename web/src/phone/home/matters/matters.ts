import { computed, type ComputedRef } from 'vue'
import { api } from '../../../api/client'
import { useListQuery } from '../../../api/listQuery'
import { useCustomQuery, useQuery, type Query } from '../../../api/query'
import { url } from '../../../api/routes'
import type { CasePage, HearingSummary, Watches } from '../../../api/types'
import { useOwnTitles } from '../../../case/own/title'
import { hasEnded } from '../../../elections/election'
import { refused } from '../../../outbox/outbox'
import { account } from '../../../session/session'
import { useMyVotes } from '../../decide/myVotes'
import { isLimited, takesPart } from '../resident'
import { booksRow, caseRow, electionRow, minutesRow, termRow, unsentRow, voteRow, watchRow, type Row } from './rows'

const MAX_CASES = 100
/** The last step of the loop in which a case is still open. */
const LAST_OPEN_STEP = 4

interface Matters {
  /** The user's to-dos. Urgent ones come first, and results to confirm last, since those hold up no work. */
  todos: ComputedRef<Row[]>
  /** The user's standing duties that need no action today. */
  duties: ComputedRef<Row[]>
  /** The user's cases that are not among the to-dos, the open ones first. */
  reports: ComputedRef<CasePage | null>
  watches: Query<Watches> | null
  /** Whether the usual to-dos are known, or cannot be loaded. */
  isLoaded: ComputedRef<boolean>
}

/** Return the hearings whose minutes wait for the user's signature. */
async function fetchUnsignedHearings(): Promise<HearingSummary[]> {
  const { items } = await api.get(url('/hearings', { community: account.value?.community }))
  const closed = items.filter(({ state }) => state === 'closed')
  const answers = await Promise.all(closed.map(each => api.get(url('/hearings/{hearing_id}/registrations', each))))
  return closed.filter((_, index) => {
    const { minutes, items: own } = answers[index]!
    return minutes && own[0]?.present && own[0].signed === null
  })
}

/** Load the user's matters for the home page. Requests that this session may not make are skipped. */
export function useMatters(): Matters {
  const titleOf = useOwnTitles()
  const { data: cases, error } = useListQuery(url('/cases', { mine: true }), MAX_CASES)
  const offices = isLimited.value ? null : useQuery(() => '/me/offices', { canWait: true }).data
  const votes = takesPart.value ? useMyVotes() : null
  const watches = takesPart.value ? useQuery(() => '/watches', { stored: true }) : null
  const elections = takesPart.value ? useQuery(() => '/me/elections', { canWait: true }).data : null
  const hearings = takesPart.value
    ? useCustomQuery(() => 'unsigned hearings', { ask: fetchUnsignedHearings, canWait: true }).data
    : null

  const rows = computed(() => {
    const unsentCount = refused.value.filter(({ problem }) => problem).length
    const caseRows = (awaitsReporter: boolean) =>
      (cases.value?.items ?? [])
        .filter(each => !!(each.asks_you || each.state === 'awaiting_reporter') === awaitsReporter)
        .flatMap(each => caseRow(each, titleOf(each)) ?? [])
    return [
      ...(unsentCount ? [unsentRow(unsentCount)] : []),
      ...caseRows(true),
      ...(watches?.data.value?.items.filter(({ role }) => role !== 'person').map(watchRow) ?? []),
      ...(votes?.waiting.value.map(voteRow) ?? []),
      ...(hearings?.value?.map(minutesRow) ?? []),
      ...(offices?.value?.terms.map(termRow) ?? []),
      ...(elections?.value?.items.filter(each => !hasEnded(each)).map(electionRow) ?? []),
      ...caseRows(false),
      ...(offices?.value?.supervised.map(booksRow) ?? []),
    ].sort((one, other) => Number(!!other.isUrgent) - Number(!!one.isUrgent))
  })
  const reports = computed(() => {
    if (!cases.value) return null
    const isOpen = ({ step }: CasePage['items'][number]) => Number(step > 0 && step <= LAST_OPEN_STEP)
    const items = cases.value.items.filter(each => !caseRow(each, '')).sort((one, other) => isOpen(other) - isOpen(one))
    return { ...cases.value, items }
  })
  return {
    todos: computed(() => rows.value.filter(({ action }) => action)),
    duties: computed(() => rows.value.filter(({ action }) => !action)),
    reports,
    watches,
    isLoaded: computed(() => !!(cases.value ?? error.value) && (votes?.isChecked.value ?? true)),
  }
}
