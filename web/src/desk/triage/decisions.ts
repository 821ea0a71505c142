import { computed, proxyRefs, ref, watch } from 'vue'
import { errorMessage } from '../../api/action'
import type { TriageItem } from '../../api/types'
import {
  dismissedVersions,
  enqueueDecisions,
  isDismissal,
  refusals,
  undo,
  undoable,
  type TriageStep,
  type StepBody,
} from '../../case/centre/triageDecisions'
import type { InboxState } from '../inbox/state'
import type { Queue } from './queue'
import { t } from './words'

export type Decisions = ReturnType<typeof useDecisions>

/** Applies a decision to the ticked reports or the open one, announces it, and opens the next report. */
export function useDecisions(inbox: InboxState, queue: Queue) {
  /** Overrides the category's lead department for the next classification. */
  const lead = ref<{ key: string; name: string }>()
  /** The reports that the next decision applies to. There are none while another kind of row is open. */
  const targets = computed(() => {
    if (!queue.currentReport) return []
    return queue.ticked.length ? queue.ticked : [queue.currentReport]
  })

  const isDanger = (report: TriageItem): boolean =>
    !!report.danger && report.version > (dismissedVersions.get(report.case_id) ?? 0)
  /** Whether the last decision dispatched a danger, which cannot be undone. */
  let hasSentDanger = false

  function notify(text: string, mainCaseId?: string): void {
    inbox.notice = { text, link: mainCaseId ? { name: t.openMain, to: `/cases/${mainCaseId}` } : undefined }
  }

  /** `ofOpenReport` has further fields for the open report alone. */
  function decide<S extends TriageStep>(
    step: S,
    body: StepBody<S>,
    message: string,
    reports: readonly TriageItem[] = targets.value,
    ofOpenReport: Partial<StepBody<S>> = {},
  ): void {
    const current = queue.currentReport
    if (!current || !reports.length) return
    const ids = reports.map(report => report.case_id)
    const leavesCurrent = queue.isCurrentGone || ids.includes(current.case_id)
    const nextId = leavesCurrent ? queue.nextReportId(ids) : current.case_id
    if (queue.isCurrentGone && !queue.ticked.length) notify(t.gone(current.number))
    else {
      const bodyOf = (caseId: string) => (caseId === current.case_id ? { ...body, ...ofOpenReport } : body)
      const made = reports.map(report => ({
        caseId: report.case_id,
        number: report.number,
        version: report.version,
        step,
        body: bodyOf(report.case_id),
        isUrgent: step === 'classification' && isDanger(report),
      }))
      enqueueDecisions(made)
      hasSentDanger = made.some(each => each.isUrgent)
      notify(ids.length > 1 ? t.several(message, ids.length) : message, (body as { master?: string }).master)
    }
    inbox.ticks.keys.clear()
    lead.value = undefined
    queue.open(nextId)
    // Pause the shortcuts only before a danger: decisions on ordinary reports can be undone.
    if (leavesCurrent && queue.currentReport?.danger) inbox.pauseKeys()
  }

  function undoLast(): void {
    const [caseId] = undo()
    const undone = hasSentDanger ? t.undoneButDanger : t.undone
    notify(caseId ? undone : t.tooLate)
    if (caseId) queue.open(caseId)
  }

  // The alarm's dismissals are undone in the same way.
  watch(
    () => [...dismissedVersions].join(),
    () => {
      const last = [...undoable].pop()
      if (!last || !isDismissal(last)) return
      hasSentDanger = false
      notify(t.dismissed)
    },
  )

  /** Drop a refusal once a colleague has decided its report, or the danger that caused it is dismissed. */
  function dropObsoleteRefusals(): void {
    if (!queue.page || queue.isFiltered) return
    for (const [id, { decision, problem }] of refusals) {
      const report = queue.page.items.find(item => item.case_id === id)
      if (!report) notify(t.wasFaster(decision.number, errorMessage(problem)))
      const isDangerDismissed = report && problem.code === 'danger_would_be_lost' && !report.danger
      if (!report || isDangerDismissed) refusals.delete(id)
    }
  }

  watch(() => queue.page, dropObsoleteRefusals)
  watch(
    () => inbox.current?.key,
    () => {
      if (!queue.ticked.length) lead.value = undefined
    },
  )
  // A success message is no longer true once part of the decision is refused.
  watch(
    () => refusals.size,
    (count, previousCount) => {
      if (count > previousCount) inbox.notice = undefined
    },
  )

  return proxyRefs({ lead, targets, notify, decide, undoLast })
}
