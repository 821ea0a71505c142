import { computed, proxyRefs, ref, watch } from 'vue'
import { wayWords } from '../../case/way/words'
import { categories } from '../../session/session'
import { useKeys } from '../../ui/keys'
import { useTriage } from './state'

/** 办理方式: whether the next classification asks for a written answer. The category gives the default. */
export function useHandling(suggested: () => string | undefined) {
  const { decisions } = useTriage()
  const chosen = ref<boolean>()
  /** A danger is never answered in writing. */
  const isOffered = computed(() => decisions.targets.some(report => !report.danger))
  const isWrittenByDefault = (): boolean =>
    !!categories.value.find(({ code }) => code === suggested())?.traits?.flags?.includes('written')
  const isWritten = computed({
    get: () => chosen.value ?? isWrittenByDefault(),
    set: written => (chosen.value = written),
  })
  watch(
    () => decisions.targets.map(report => report.case_id),
    (ids, before) => {
      const isNewSelection = !ids.some(id => before.includes(id))
      if (isNewSelection) chosen.value = undefined
    },
  )
  function toggle(): void {
    if (isOffered.value) chosen.value = !isWritten.value
  }
  useKeys([{ keys: ['b'], name: () => wayWords.handling, handler: toggle }])

  return proxyRefs({ chosen, isOffered, isWritten })
}
