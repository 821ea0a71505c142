import { categories } from '../session/session'
import { startOfDay } from '../time/calendar'
import { nameOf } from '../words/words'

/** Anything that has a category, such as a case or an order. */
export interface Classified {
  category?: string | null | undefined
  meaning?: number | null | undefined
  traits?: { meaning?: number } | null | undefined
}

/**
 * Return the name of the category that something got, whatever the code means today; empty until the categories have
 * loaded. It is the name at the time `at`, if that is given, or else the latest. The code stands in for an unknown name.
 */
export function nameOfCategory(subject: Classified | null | undefined, at?: string | null): string {
  const category = categories.value.find(({ code }) => code === subject?.category)
  if (!category) return ''
  const meaning = subject!.meaning ?? subject!.traits?.meaning
  const names = [...(category.earlier_names ?? []), { ...category, ...category.traits, until: '' }].filter(
    each => !meaning || (each.meaning ?? 1) === meaning,
  )
  return (
    nameOf(names.find(({ until }) => at && until && Date.parse(at) < startOfDay(until)) ?? names.pop()) || category.code
  )
}
