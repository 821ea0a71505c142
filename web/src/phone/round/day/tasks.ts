import { computed, type ComputedRef } from 'vue'
import { MINUTE_MS, useNow } from '../../../time/clock'
import { listCanvasses, listCommitments, listUnsentCommitments, listVolunteering, listWatches } from './careTasks'
import { listChecks, listDangers, listHandedOver, listQuestions } from './caseTasks'
import type { Group, Task } from './task'

export const TODAY_GROUPS: Group[] = ['danger', 'late', 'today']

/** The sources of tasks. A matter that is in several is listed under the first. */
const SOURCES = [
  listDangers,
  listWatches,
  listChecks,
  listQuestions,
  listHandedOver,
  listCommitments,
  listUnsentCommitments,
  listCanvasses,
  listVolunteering,
]

/** Dangers keep the order of their certainty. */
const sortKey = ({ group, dueMs }: Task): number => (group === 'danger' ? 0 : (dueMs ?? Number.MAX_SAFE_INTEGER))

function listTasks(): Task[] {
  const byKey = new Map<string, Task>()
  for (const task of SOURCES.flatMap(list => list())) if (!byKey.has(task.key)) byKey.set(task.key, task)
  return [...byKey.values()].sort((one, other) => sortKey(one) - sortKey(other))
}

/** Return everything that waits for the user, and the part of it that is today's work. Both follow the clock. */
export function useTasks(): { all: ComputedRef<Task[]>; today: ComputedRef<Task[]> } {
  const minute = useNow(MINUTE_MS)
  const all = computed(() => (minute.value ? listTasks() : []))
  return { all, today: computed(() => all.value.filter(({ group }) => TODAY_GROUPS.includes(group))) }
}
