import { nameOf } from '../../../words/words'
import { t as shared } from '../words'
import { standardCategories } from './standard'
import { t } from './words'

const spell = (names: Record<string, string>, value: string): string =>
  value
    .split(',')
    .map(each => names[each] ?? each)
    .join(shared.comma)

/** Spells out the value of a category's trait in a change, by the trait's name. */
export const TRAIT_FORMATS: Record<string, (value: string) => string> = {
  procedure: value => spell(t.procedures, value),
  purposes: value => spell(t.purposes, value),
  flags: value => spell(t.flags, value),
  resembles: value => nameOf(standardCategories.find(each => each.code === value)) || value,
}
