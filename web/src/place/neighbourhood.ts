import { computed, shallowRef } from 'vue'
import { account } from '../session/session'

const stored = shallowRef<string>(localStorage.neighbourhood ?? '')

/** Where somebody lives: their grid on the register, or else the community or building that was chosen on this phone. */
export const neighbourhood = computed(() => account.value?.grid ?? account.value?.community ?? stored.value)

export function chooseNeighbourhood(code: string): void {
  stored.value = localStorage.neighbourhood = code
}
