/** What is overdue in incidents and their roll calls, for the cockpit and the weekly report. */
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { TodoKind } from '../../api/types'
import { now } from '../../time/clock'
import { formatDuration } from '../../time/format'
import { t } from '../inbox/words'

const KINDS: TodoKind[] = [
  'incident_proposal',
  'incident_update',
  'incident_end',
  'incident_objection',
  'roll_call_start',
  'roll_call',
]

/** Read the user's overdue to-dos about incidents. The `subject_id` of each is its incident. */
export function useOverdueSteps() {
  const query = useQuery(() => url('/desks/todos', { kind: KINDS.join(), limit: 100 }), {
    canWait: true,
  })
  return { query, steps: computed(() => (query.data.value?.items ?? []).filter(each => each.late)) }
}

export const formatDelay = (dueAt: string): string => t.lateBy(formatDuration(now() - Date.parse(dueAt)))
