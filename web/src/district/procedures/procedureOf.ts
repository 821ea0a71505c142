// Kept separate from the procedures' texts, so that a phone's first page does not load those.
import type { Procedure } from '../../api/types'
import { categories } from '../../session/session'

/** A case or an order, in full or in a list. */
export interface OfProcedure {
  category?: string | null | undefined
  traits?: { procedure?: Procedure } | undefined
  restriction?: { procedure?: Procedure } | undefined
}

/** Return the procedure that a case names, or else that of its category. */
export const procedureOf = ({ restriction, traits, category }: OfProcedure): Procedure =>
  restriction?.procedure ??
  traits?.procedure ??
  categories.value.find(({ code }) => code === category)?.procedure ??
  'repair'

/** Return whether a case ends with a conclusion. Nobody is then asked whether it is solved. */
export const hasOwnWords = (subject: OfProcedure): boolean => !['repair', 'complaint'].includes(procedureOf(subject))
