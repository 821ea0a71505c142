/** Reads which steps the server's life-cycle tables allow now. Pages add no conditions of time or state to them. */
import type { DecisionAction } from '../api/types'

export const isReady = ({ lacks, not_before }: DecisionAction): boolean => !lacks?.length && !not_before

/** Return whether a step can be taken now; with `subject`, for that agenda point or candidate. */
export const allows = (actions: DecisionAction[] | undefined, step: string, subject?: string): boolean =>
  !!actions?.some(action => {
    const coversSubject = !subject || !action.only || action.only.includes(subject)
    return action.step === step && isReady(action) && coversSubject
  })

/** Return whether one of the steps that a public view lists is possible now. */
export const isOpenTo = ({ open_steps }: { open_steps?: string[] }, step: string): boolean =>
  !!open_steps?.includes(step)
