import type { AssemblyView, PointView } from '../../../api/types'
import { t } from '../../../decisions/assembly/words'
import { formatFullDate } from '../../../time/format'
import { eligibleCount, percentOfPresent, quorum } from './quorum'

/** Describe the quorum or, once the assembly has opened, the actual attendance. */
export function describeAttendance({ rule, counts, state, present, entitled: source }: AssemblyView): string {
  return present === null || state === 'convened'
    ? t.entitled(eligibleCount(counts), quorum(rule, counts), source?.electorate)
    : t.attended(present, eligibleCount(counts), source?.electorate)
}

/** Say whether the number of eligible voters comes from a register or was entered by hand. */
export function describeCountSource({ counts, entitled: source }: AssemblyView): string {
  if (!source?.registered) return t.notChecked
  const { registered, reason } = source
  const registerText = registered.m
    ? t.inRegister(registered.reps!, registered.m - registered.reps!)
    : t.onRoster(registered.n!, source.electorate)
  return reason ? `${registerText} ${t.typedBecause(eligibleCount(counts), reason)}` : registerText
}

/** Return the result of an item that has been voted on, with its resolution and its corrections. */
export function describeOutcome({ present }: AssemblyView, point: PointView): string[] {
  if (point.passed === null) return []
  return [
    `${t.result(point.yes!, percentOfPresent(point.yes!, present!), point.passed)} ${t.others(point.no!, point.abstain!)}`,
    ...(point.passed ? [`${point.resolution} ${t.owner(point.owner!, formatFullDate(point.due_on!))}`] : []),
    ...(point.earlier ?? []).map(each => t.earlier(each.yes, each.no, each.abstain, each.present, each.reason)),
  ]
}

/** Write the text of a work order. It names the assembly and the question, since the department did not attend. */
export function workOrderText({ title, counts }: AssemblyView, { question, resolution }: PointView): string {
  const assemblyKind = counts.m ? t.bodies.representatives : t.bodies.residents
  return t.order(
    title.includes(assemblyKind) ? title : t.meeting(title, assemblyKind),
    question.split('\n')[0]!,
    resolution ?? '',
  )
}
