/** What happens to a report from now on: who acts next, by when, and what follows. */
import type { CaseView } from '../../api/types'
import { formatDue } from '../../case/own/standing'
import { t as ownWords } from '../../case/own/words'
import { hasOwnWords, procedureOf } from '../../district/procedures/procedureOf'
import { t } from './words'

export interface PathStep {
  text: string
  when?: string
  note?: string
}

const actor = (role: string | null | undefined): string => ownWords.actors[role ?? ''] ?? ownWords.staff

function deadlineOf({ due_at: due, provisional }: CaseView): Pick<PathStep, 'when' | 'note'> {
  return due ? { when: formatDue(due), note: provisional ? t.provisional : t.workingHours } : {}
}

/** Return the triage step, in which somebody decides who handles the case. */
function describeTriage(view: CaseView): PathStep {
  const who = actor(view.waits_for ?? 'dispatcher')
  // Help in a danger comes at once, whatever the limit for the paperwork is.
  if (view.danger && !view.danger_denied) return { when: t.atOnce, text: t.sendsHelp(who) }
  // Some procedures word this step in their own way. Otherwise a confidential report is rewritten, and others sorted.
  const usual = view.confidential ? t.rewrites : t.sorts
  return { ...deadlineOf(view), text: (t.firstSteps[procedureOf(view)] ?? usual)(who) }
}

function afterHandling(view: CaseView): PathStep[] {
  if (hasOwnWords(view)) return [{ text: t.tellsResult }]
  if (view.written) return [{ text: t.youConfirm }]
  const check = procedureOf(view) === 'repair' && view.verifier === 'grid_worker' ? t.checksOnSite : t.checks
  return [{ text: check(actor(view.verifier)) }, { text: t.youConfirm }]
}

/** Return the steps ahead, beginning with the current one; none once a case is past its department. */
export function pathAhead(view: CaseView, department: string): PathStep[] {
  if (view.state === 'merged')
    return [{ text: view.incident_id ? t.joinedIncident : t.joinedCase }, { text: t.youConfirm }]
  if (!['reported', 'classified', 'in_progress'].includes(view.state)) return []
  const handles = t.handling[procedureOf(view)]
  const isUnassigned = view.state === 'reported' || !!view.waits_for
  const steps = isUnassigned
    ? [describeTriage(view), { text: handles(t.department), note: t.dueLater }]
    : [{ note: t.dueSoon, ...deadlineOf(view), text: handles(department || t.department) }]
  return [...steps, ...afterHandling(view)]
}

/** Return the steps of an anonymous report, whose case its reporter cannot read. */
export const anonymousPath = (isDanger: boolean): PathStep[] => [
  isDanger ? { when: t.atOnce, text: t.sendsHelp(actor('dispatcher')) } : { text: t.rewrites(actor('dispatcher')) },
  { text: t.handling.repair(t.department) },
]
