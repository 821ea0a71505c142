import { inject, provide, shallowRef, watch, type InjectionKey } from 'vue'
import { parseFilters, type TableFilters } from '../cases/address'
import { readPlace } from '../inbox/address'
import { provideInbox } from '../inbox/state'
import { useDecisions } from './decisions'
import { useMerge } from './merge'
import { useQueue } from './queue'
import { asRowSource, useReports } from './reports'

/** The filters belong to the chip 分类, and are kept in the history's entry, which Back and a reload restore. */
function rememberedFilters(): TableFilters {
  const { chip, filters = '' } = readPlace()
  if (chip !== 'triage') return {}
  return (history.state as { filters?: TableFilters } | null)?.filters ?? parseFilters(filters)
}

function createState() {
  const filters = shallowRef(rememberedFilters())
  const reports = useReports(filters)
  const inbox = provideInbox(asRowSource(reports))
  watch(
    () => inbox.chip,
    () => (filters.value = rememberedFilters()),
  )
  watch(filters, () => history.replaceState({ ...(history.state as object | null), filters: filters.value }, ''), {
    immediate: !!readPlace().filters,
  })
  const queue = useQueue(inbox, reports)
  const decisions = useDecisions(inbox, queue)
  return { inbox, filters, queue, decisions, merge: useMerge(queue, decisions) }
}

type TriageState = ReturnType<typeof createState>
const TRIAGE: InjectionKey<TriageState> = Symbol()

/** Create the dispatcher's list, and the state that the parts of triage share. */
export function provideTriage(): TriageState {
  const state = createState()
  provide(TRIAGE, state)
  return state
}

export const useTriage = (): TriageState => inject(TRIAGE)!
