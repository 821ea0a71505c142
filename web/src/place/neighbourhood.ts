import { computed, shallowRef } from 'vue'
import { account } from '../session/session'

const chosenOnDevice = shallowRef<string>(localStorage.neighbourhood ?? '')

/** Where somebody lives: their grid on the register, or else the community or building that was chosen on this phone. */
export const neighbourhood = computed(() => account.value?.grid ?? account.value?.community ?? chosenOnDevice.value)

export function chooseNeighbourhood(code: string): void {
  chosenOnDevice.value = localStorage.neighbourhood = code
}
