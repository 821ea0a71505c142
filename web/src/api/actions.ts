import type { CaseView } from './types'

/** Return whether the reader of a case may take a step now, such as `pass_check`. */
export const allows = (view: CaseView, step: string): boolean =>
  view.actions?.some(action => action.step === step) ?? false
