import { computed, proxyRefs, ref, watch } from 'vue'
import { wayWords } from '../../case/way/words'
import { categories } from '../../session/session'
import { useKeys } from '../../ui/keys'
import { useTriage } from './state'

/** 办理方式 of the next classification. Until the dispatcher chooses, it is that of the category. */
export function useHandling(suggested: () => string | undefined) {
  const { decisions } = useTriage()
  const chosen = ref<boolean>()
  /** A danger is never answered in writing. */
  const isOffered = computed(() => decisions.targets.some(report => !report.danger))
  const isWritten = computed({
    get: () =>
      chosen.value ?? !!categories.value.find(({ code }) => code === suggested())?.traits?.flags?.includes('written'),
    set: written => (chosen.value = written),
  })
  watch(
    () => decisions.targets.map(report => report.case_id),
    (ids, before) => ids.some(id => before.includes(id)) || (chosen.value = undefined),
  )
  useKeys([
    { keys: ['b'], name: () => wayWords.handling, handler: () => isOffered.value && (chosen.value = !isWritten.value) },
  ])

  return proxyRefs({ chosen, isOffered, isWritten })
}
