/** Recommended categories. They are not seed data, because an upgrade would then add them without asking. */
import type { CategoryView } from '../../api/types'
import offers from './offers.json'

export type Offer = (typeof offers)[number]
type ExistingCategory = Pick<CategoryView, 'code' | 'name_zh' | 'valid_to'>

/** Return the offers whose parent category is active, and that neither exist nor are `planned`. */
export const availableOffers = (existing: readonly ExistingCategory[], planned: readonly string[]): Offer[] =>
  offers.filter(
    ({ code, name_zh }) =>
      existing.some(each => each.code === code.slice(0, 2) && !each.valid_to) &&
      !existing.some(each => each.code === code || each.name_zh === name_zh) &&
      !planned.includes(code),
  )
