import { inject, provide, watch, type InjectionKey } from 'vue'
import { useFilters } from '../cases/filterState'
import { useSelection } from '../cases/selection'
import { useDecisions } from './decisions'
import { useMerge } from './merge'
import { useQueue } from './queue'

function createState() {
  const filters = useFilters()
  const queue = useQueue(filters)
  const selection = useSelection(() => queue.reports.map(report => report.case_id))
  watch(filters, () => selection.ids.clear())
  const decisions = useDecisions(queue, selection.ids)
  return { filters, queue, selection, decisions, merge: useMerge(queue, decisions) }
}

type TriageState = ReturnType<typeof createState>
const TRIAGE: InjectionKey<TriageState> = Symbol()

/** Create the state that the parts of the triage page share. */
export function provideTriage(): TriageState {
  const state = createState()
  provide(TRIAGE, state)
  return state
}

export const useTriage = (): TriageState => inject(TRIAGE)!
