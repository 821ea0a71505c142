/** Categories that a district may add. They are no seed data, because an upgrade would then add them unasked. */
import type { CategoryView } from '../../api/types'
import offers from './offers.json'

export type Offer = (typeof offers)[number]
type Known = Pick<CategoryView, 'code' | 'name_zh' | 'valid_to'>

/** Return the offers whose first level the district uses, and whose code and name are neither taken nor `planned`. */
export const offersFor = (known: readonly Known[], planned: readonly string[]): Offer[] =>
  offers.filter(
    ({ code, name_zh }) =>
      known.some(each => each.code === code.slice(0, 2) && !each.valid_to) &&
      !known.some(each => each.code === code || each.name_zh === name_zh) &&
      !planned.includes(code),
  )
