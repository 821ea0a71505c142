import { computed, proxyRefs, ref, shallowRef, watch } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { CaseSummary, TriageItem } from '../../api/types'
import { hasEndedSince } from '../../case/centre/triageDecisions'
import {
  unmergeableDangers,
  differences,
  findOutliers,
  similarToAll,
  type MergeFields,
  type Difference,
} from '../../steps/merging'
import type { Decisions } from './decisions'
import { caseDetails } from './details'
import type { Queue } from './queue'
import { t } from './words'

type MainCase = MergeFields & Pick<CaseSummary, 'case_id' | 'number'>

/** Merges reports into a main case. */
export function useMerge(queue: Queue, decisions: Decisions) {
  const similarCases = computed(() =>
    similarToAll(decisions.targets).filter(item => !hasEndedSince(item.case_id, queue.loadedAt)),
  )
  const similarIndex = ref(0)
  /** A merge that awaits confirmation, because it crosses communities or categories, or leaves dangers out. */
  const unconfirmed = shallowRef<{
    main: MainCase
    reports: TriageItem[]
    differences: Difference[]
    leftOut: TriageItem[]
    outliers: TriageItem[]
  }>()
  /** The selected reports, while the preview of their merge is open. */
  const previewedReports = shallowRef<TriageItem[]>()
  watch([() => queue.currentReport, () => decisions.targets.length], () => (similarIndex.value = 0))

  function send(main: MainCase, reports: TriageItem[]): void {
    unconfirmed.value = undefined
    previewedReports.value = undefined
    const isBulk = decisions.targets.length > 1
    decisions.decide('merge', { master: main.case_id }, t.done.merge(main.number), reports)
    // An unclassified main case is the natural next report.
    if (isBulk && queue.reports.some(report => report.case_id === main.case_id)) queue.open(main.case_id)
  }

  /** Merge the targets into `main`, or ask for confirmation first. */
  function into(main: MainCase, mainStatus?: Pick<CaseSummary, 'danger' | 'step'>, targets = decisions.targets): void {
    const others = targets.filter(report => report.case_id !== main.case_id)
    const leftOut = unmergeableDangers(mainStatus, others)
    const reports = others.filter(report => !leftOut.includes(report))
    // The dispatcher has read a single report, but maybe not each one of a selection.
    const outliers = reports.length > 1 ? findOutliers(main, reports) : []
    const proposal = { main, reports, leftOut, outliers, differences: differences(main, reports) }
    if (proposal.differences.length || leftOut.length || outliers.length) unconfirmed.value = proposal
    else send(main, reports)
  }

  async function intoSimilar(): Promise<void> {
    const main = similarCases.value[similarIndex.value]
    const { targets } = decisions
    if (!main) return
    // The main case's danger status may have changed since it was prefetched.
    const mainStatus = targets.some(report => report.danger)
      ? await api.get(url('/cases/{case_id}', main)).catch(() => caseDetails.get(main.case_id)?.view)
      : undefined
    into(main, mainStatus, targets)
  }

  function nextSimilar(): void {
    similarIndex.value = (similarIndex.value + 1) % (similarCases.value.length || 1)
  }

  return proxyRefs({ similarCases, similarIndex, unconfirmed, previewedReports, send, into, intoSimilar, nextSimilar })
}
