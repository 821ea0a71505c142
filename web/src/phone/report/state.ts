/** The values of the report form, and the rules that tie them together. Its parts share them through `useReport`. */
import { computed, inject, provide, watch, type InjectionKey } from 'vue'
import type { ReportCase } from '../../api/types'
import { selectableCategories } from '../../district/categories'
import { useForm } from '../../forms/form'
import type { HomeDraft } from '../../place/ownHome'
import { emptyPlace, ownGrids, resolvePoint } from '../../place/place'
import { consumePrefill } from '../../place/prefill'
import { id } from '../../router/router'
import { account, hasRole } from '../../session/session'
import { t } from './words'

/** Do not rename these fields: phones have stored drafts and outbox entries that use them. */
export interface ReportValues extends HomeDraft {
  category: string | null
  incident: string | null
  needsHelp?: boolean | undefined
  /** The reporter joined a similar report instead of sending this one. */
  joined: boolean
  danger: boolean
  complaint: boolean
  accused: ReportCase['accused_role']
  confidential: boolean
  anonymous: boolean
  /** The report is made for somebody else, whose number is `theirPhone`. */
  forOther: boolean
  theirPhone: string
  /** The grid worker solved the problem on the spot. */
  settled: boolean
  /** The resident agrees that it is settled. */
  confirmed: boolean
}

/** Add new fields as optional, and not here: stored entries would otherwise differ from it and look edited. */
const INITIAL: ReportValues = {
  ...emptyPlace(),
  text: '',
  filledHome: null,
  category: null,
  incident: null,
  joined: false,
  danger: false,
  complaint: false,
  accused: null,
  confidential: false,
  anonymous: false,
  forOther: false,
  theirPhone: '',
  settled: false,
  confirmed: false,
}

function createReport() {
  // A correction has its own URL and its own draft.
  const correctedKey = id.value
  const form = useForm({
    draft: correctedKey ? `report ${correctedKey}` : 'report',
    initial: INITIAL,
    files: ['evidence', 'after', 'sounds'],
  })
  const { values, files } = form
  const update = (changes: Partial<ReportValues>) => void Object.assign(values, changes)
  update(consumePrefill())

  const category = computed(() => selectableCategories.value.find(({ code }) => code === values.category))
  const maySettle = computed(() => hasRole('grid_worker') && !!category.value?.small)
  const isSettled = computed(() => values.settled && maySettle.value)
  const isSecret = computed(() => values.confidential || values.anonymous)
  /** A resident's report without a place goes to the grid where they live. */
  const defaultsToHome = computed(() => !ownGrids().length && !!account.value?.community && !values.forOther)
  return {
    correctedKey,
    form,
    values,
    files,
    update,
    category,
    maySettle,
    isSettled,
    isSecret,
    defaultsToHome,
    hasContent: computed(() => !!(values.text || files.evidence.length || files.sounds.length)),
    /** A category that was chosen offline may have been closed since. The report is then sent without one. */
    isCategoryClosed: computed(() => !!values.category && selectableCategories.value.length > 0 && !category.value),
    needsBeforeAndAfter: computed(() => isSettled.value && !!category.value?.photos),
    textAsksForSecrecy: computed(() => t.secrecyPhrases.some(each => values.text.toLowerCase().includes(each))),
    hasPlace: computed(() => !!(defaultsToHome.value || ownGrids().length || values.grid || resolvePoint(values))),
    /** Whether the resident's flat may be filled in as the place. A correction keeps its own. */
    mayFillHome: computed(() => defaultsToHome.value && hasRole('resident') && !correctedKey && !isSecret.value),
  }
}

export type Report = ReturnType<typeof createReport>

/** Make the report confidential when needed, and clear the fields that would then identify the reporter. */
function protectReporter({ values, update, textAsksForSecrecy, mayFillHome, isSecret }: Report): void {
  // The reporter can turn it off again.
  watch([textAsksForSecrecy, () => values.complaint], reasons => {
    if (reasons.includes(true)) values.confidential = true
  })
  watch(mayFillHome, isAllowed => {
    if (!isAllowed && values.home?.code === values.filledHome) update({ grid: null, home: null, filledHome: null })
  })
  // A scanned doorway is also wrong for any other building.
  watch(
    () => values.grid === values.scanned?.grid && !isSecret.value,
    isAllowed => {
      if (!isAllowed && values.address === values.scanned?.address) values.address = ''
    },
  )
  // The phone's position says nothing about somebody else's problem.
  watch(
    () => values.forOther,
    forOther => {
      if (forOther && values.locatedAt) update({ point: null, locatedAt: null })
    },
  )
}

const REPORT: InjectionKey<Report> = Symbol()

export function provideReport(): Report {
  const report = createReport()
  protectReporter(report)
  provide(REPORT, report)
  return report
}

export const useReport = (): Report => inject(REPORT)!
