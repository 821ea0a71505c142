import type { AssemblyView, PointView } from '../../../api/types'
import { t } from '../../../decisions/assembly/words'
import { formatFullDate } from '../../../time/format'
import { entitled, percent, quorum } from './quorum'

/** Return who is entitled and how many must come, or, once it has opened, how many came. */
export function attendance({ rule, counts, state, present, entitled: source }: AssemblyView): string {
  return present === null || state === 'convened'
    ? t.entitled(entitled(counts), quorum(rule, counts), source?.electorate)
    : t.attended(present, entitled(counts), source?.electorate)
}

/** Return where the number entitled comes from. */
export function origin({ counts, entitled: source }: AssemblyView): string {
  if (!source?.registered) return t.notChecked
  const { registered, reason } = source
  const seats = registered.m
    ? t.inRegister(registered.reps!, registered.m - registered.reps!)
    : t.onRoster(registered.n!, source.electorate)
  return reason ? `${seats} ${t.typedBecause(entitled(counts), reason)}` : seats
}

/** Return the result of an item that has been voted on, with its resolution and its corrections. */
export function outcome({ present }: AssemblyView, point: PointView): string[] {
  if (point.passed === null) return []
  return [
    `${t.result(point.yes!, percent(point.yes!, present!), point.passed)} ${t.others(point.no!, point.abstain!)}`,
    ...(point.passed ? [`${point.resolution} ${t.owner(point.owner!, formatFullDate(point.due_on!))}`] : []),
    ...(point.earlier ?? []).map(each => t.earlier(each.yes, each.no, each.abstain, each.present, each.reason)),
  ]
}

/** Return a resolution for a department, which was not in the room: who decided, on what, and how. */
export function orderOf({ title, counts }: AssemblyView, { question, resolution }: PointView): string {
  const body = counts.m ? t.bodies.representatives : t.bodies.residents
  return t.order(title.includes(body) ? title : t.meeting(title, body), question.split('\n')[0]!, resolution ?? '')
}
