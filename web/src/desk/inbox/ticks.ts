import { computed, proxyRefs, watch } from 'vue'
import type { Todo, TodoKind } from '../../api/types'
import { useSelection } from '../cases/selection'
import { KINDS } from './kinds'

/** The rows that are ticked for a bulk action. They are all of one kind. The pane of `ownKind` acts on them itself. */
export function useTicks(rows: () => readonly Todo[], current: () => Todo | undefined, ownKind?: TodoKind) {
  const hasBulkAction = (todo: Todo): boolean =>
    todo.kind === ownKind || (!!KINDS[todo.kind].bulk && (KINDS[todo.kind].canTick?.(todo) ?? true))
  const selection = useSelection(() => candidates().map(row => row.key))
  const keys: Set<string> = selection.ids
  const todos = computed(() => rows().filter(row => keys.has(row.key) && hasBulkAction(row)))
  const canTick = (todo: Todo): boolean => hasBulkAction(todo) && (todos.value[0] ?? todo).kind === todo.kind

  function candidates(): Todo[] {
    const tickable = rows().filter(canTick)
    const like = tickable.find(row => row.key === current()?.key) ?? tickable[0]
    return tickable.filter(row => row.kind === like?.kind)
  }

  function toggle(todo: Todo | undefined, asRange = false): void {
    if (todo && canTick(todo)) selection.toggle(todo.key, asRange && keys.size > 0)
  }

  watch(rows, () => {
    const kept = new Set(todos.value.map(row => row.key))
    for (const key of keys) if (!kept.has(key)) keys.delete(key)
  })
  return proxyRefs({ keys, todos, canTick, toggle, toggleAll: selection.toggleAll })
}
