import type { CaseView } from './types'

/** Return whether the reader of a case or an order may take a step now, such as `pass_check`. */
export const allows = (view: Pick<CaseView, 'actions'>, step: string): boolean =>
  view.actions?.some(action => action.step === step) ?? false
