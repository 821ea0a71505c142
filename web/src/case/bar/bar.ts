import { computed, inject, onScopeDispose, provide, ref, shallowReactive, type InjectionKey, type Ref } from 'vue'

/** The bar below a case at a desk. Any part of the case can put its buttons and forms there. */
interface Bar {
  buttonArea: Ref<HTMLElement | undefined>
  formArea: Ref<HTMLElement | undefined>
  /** The number of open forms. An open form replaces the buttons. */
  openForms: Ref<number>
  /** A pane has filled the bar with its own buttons, and chooses the main one. */
  hasPaneButtons: Ref<boolean>
  /** One function for each component that has a main step. It returns that step's `RANK`. */
  claims: Set<() => number>
}

const BAR: InjectionKey<Bar> = Symbol()

export function provideBar(): Bar {
  const bar: Bar = {
    buttonArea: ref(),
    formArea: ref(),
    openForms: ref(0),
    hasPaneButtons: ref(false),
    claims: shallowReactive(new Set()),
  }
  provide(BAR, bar)
  return bar
}

/** Return the bar of the surrounding case. A phone has none. */
export const useBar = (): Bar | null => inject(BAR, null)

/** Priorities of main steps. Only the highest gets the bar's primary button. */
export const RANK = { none: 0, fallback: 1, step: 2, conclusion: 3, procedure: 4, signature: 5, review: 6, danger: 7 }

/** Return whether the calling component's step has the highest rank, and so gets the primary button. */
export function useIsMain(rank: () => number): Ref<boolean> {
  const bar = useBar()
  bar?.claims.add(rank)
  onScopeDispose(() => bar?.claims.delete(rank))
  return computed(() => {
    if (!bar || !rank()) return !!rank()
    const [highest] = [...bar.claims].sort((a, b) => b() - a())
    return !bar.hasPaneButtons.value && highest === rank
  })
}
