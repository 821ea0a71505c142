import { onScopeDispose, ref, type Ref } from 'vue'

export interface Choice {
  chosen: Ref<string>
  choose: (item: string) => void
}

/** The selected item of a list, kept in the URL's hash so that Back returns to the list. */
export function useChoice(): Choice {
  const readHash = (): string => decodeURIComponent(location.hash.slice(1))
  const chosen = ref(readHash())
  const syncWithHash = () => (chosen.value = readHash())
  for (const event of ['popstate', 'hashchange']) {
    addEventListener(event, syncWithHash)
    onScopeDispose(() => removeEventListener(event, syncWithHash))
  }
  return {
    chosen,
    choose(item) {
      if (item !== chosen.value) history.pushState(null, '', `${location.pathname}${item && `#${item}`}`)
      chosen.value = item
    },
  }
}
