import { onScopeDispose, ref, type Ref } from 'vue'

export interface Choice {
  chosen: Ref<string>
  choose: (what: string) => void
}

/** What is chosen on a page. It is in the address, so that the browser's Back returns to the list. */
export function useChoice(): Choice {
  const inAddress = (): string => decodeURIComponent(location.hash.slice(1))
  const chosen = ref(inAddress())
  const follow = () => (chosen.value = inAddress())
  addEventListener('popstate', follow)
  onScopeDispose(() => removeEventListener('popstate', follow))
  return {
    chosen,
    choose(what) {
      if (what !== chosen.value) history.pushState(null, '', `${location.pathname}${what && `#${what}`}`)
      chosen.value = what
    },
  }
}
