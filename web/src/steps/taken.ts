import { inject, type InjectionKey } from 'vue'
import { refreshAll } from '../api/query'

type StepListener = (message?: string) => void

/** Tells the list around a pane that the user has taken a step in it, with the step's confirmation. */
export const STEP_TAKEN: InjectionKey<StepListener> = Symbol()

/** Return the function to call after the user's step. It tells the surrounding list, and reloads the page's data. */
export function useStepTaken(): StepListener {
  const tellList = inject(STEP_TAKEN, undefined)
  return message => {
    tellList?.(message)
    refreshAll()
  }
}
