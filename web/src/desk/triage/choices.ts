import { computed, proxyRefs, ref, watch } from 'vue'
import { allows } from '../../api/steps'
import type { CaseView } from '../../api/types'
import { procedureOf } from '../../district/procedures/procedureOf'
import { categories } from '../../session/session'
import { useKeys } from '../../ui/keys'
import { named } from '../../words/words'
import { useTriage } from './state'
import { t } from './words'

export type DialogName = 'category' | 'lead' | 'refusal' | 'question' | 'mainCase' | 'split'
export type Choices = ReturnType<typeof useChoices>

const MIN_CONFIDENCE = 0.02
const HIGH_CONFIDENCE = 0.5

/**
 * What can be decided about the open report or the ticked ones, and its keys. They belong to the pane, which outlasts
 * each report's view, so that a key counts while the view is still loading.
 */
export function useChoices(view: () => CaseView | undefined, classify: (category: string) => void) {
  const { inbox, queue, decisions, merge } = useTriage()
  const report = computed(
    () => decisions.targets.find(target => target === queue.currentReport) ?? decisions.targets[0],
  )
  const suggestions = computed(() => {
    // An unlikely complaint is shown too, because any other category lets the accused read the report.
    return (
      report.value?.suggestions?.filter(
        each => each.share >= MIN_CONFIDENCE || procedureOf({ category: each.category }) === 'complaint',
      ) ?? []
    )
  })
  // An addition or a transcript can reorder the suggestions, and so change what their number keys do.
  watch(
    [() => report.value?.case_id, () => suggestions.value.map(each => each.category).join()],
    ([id], [previousId, previousCategories]) => {
      if (id === previousId && previousCategories) inbox.pauseKeys()
    },
  )
  const isConfident = computed(() => (suggestions.value[0]?.share ?? 0) >= HIGH_CONFIDENCE)
  const allowsAlone = (step: string): boolean => !queue.ticked.length && !!view() && allows(view()!, step)
  const canSplit = computed(() => allowsAlone('split'))
  const canAsk = computed(() => !!queue.ticked.length || !view()?.anonymous)
  const canMarkConfidential = computed(() => !view()?.confidential && allowsAlone('mark_confidential'))
  const canRedact = computed(() => !queue.ticked.length && !!view()?.confidential)
  const dialog = ref<DialogName | null>(null)

  function openDialog(name: DialogName, isAllowed = true): void {
    if (isAllowed && decisions.targets.length) dialog.value = name
  }

  function acceptSuggestion(digit: string): void {
    const suggestion = suggestions.value[Number(digit) - 1]
    if (suggestion) classify(suggestion.category)
  }

  /** The street office of the selected reports, if they all have the same one. */
  const streetOffice = computed(() => {
    const key = report.value?.street_office
    if (key && decisions.targets.every(each => each.street_office === key))
      return { key, name: named(queue.names, key) }
    return undefined
  })

  /** The category to use when giving reports to the street office: the top suggestion, if confident and ordinary. */
  const streetCategory = computed(() => {
    const category = categories.value.find(({ code }) => code === suggestions.value[0]?.category)
    const isOrdinary = category?.urgency !== 'U' && ['repair', 'dispute'].includes(category?.procedure ?? 'repair')
    return isConfident.value && isOrdinary ? suggestions.value[0]!.category : undefined
  })

  function giveToStreet(): void {
    decisions.lead = streetOffice.value
    if (streetCategory.value) classify(streetCategory.value)
  }

  function startMerge(): void {
    if (decisions.targets.length > 1) merge.previewedReports = decisions.targets
    else if (merge.similarCases.length) void merge.intoSimilar()
    else openDialog('mainCase')
  }

  useKeys([
    { keys: ['1', '2', '3'], name: () => t.takeSuggestion, handler: acceptSuggestion },
    { keys: ['enter', 'c'], name: () => t.more, handler: () => openDialog('category') },
    { keys: ['m'], name: () => t.merge, handler: startMerge },
    { keys: ['n'], name: () => t.nextSimilar, handler: merge.nextSimilar },
    { keys: ['a'], name: () => t.ask, handler: () => openDialog('question', canAsk.value) },
    { keys: ['r'], name: () => t.refuse, handler: () => openDialog('refusal') },
    { keys: ['s'], name: () => t.split, handler: () => openDialog('split', canSplit.value) },
    { keys: ['l'], name: () => t.chooseLead, handler: () => openDialog('lead') },
  ])
  useKeys(() => (streetOffice.value ? [{ keys: ['p'], name: () => t.toStreetOffice, handler: giveToStreet }] : []))

  return proxyRefs({
    suggestions,
    isConfident,
    canSplit,
    canAsk,
    canMarkConfidential,
    canRedact,
    dialog,
    classify,
    openDialog,
    startMerge,
    streetOffice,
    streetCategory,
    giveToStreet,
  })
}
