import { awaitsRedirect } from '../../steps/caseState'
import type { Tone } from '../../ui/tone'

const DONE = ['closed', 'archived']
/** States in which the case waits for nobody at a desk. */
const NEUTRAL = ['merged', 'refused', 'cancelled', 'classified', 'in_progress']

/** Return the colour of a case's state: green once it is closed, amber while it waits for somebody. */
export function caseTone(status: Parameters<typeof awaitsRedirect>[0]): Tone | undefined {
  if (DONE.includes(status.state)) return 'good'
  return NEUTRAL.includes(status.state) && !awaitsRedirect(status) ? undefined : 'wait'
}
