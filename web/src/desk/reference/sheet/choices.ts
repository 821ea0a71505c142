import type { DepartmentView, ListedCategory } from '../../../api/types'
import type { Option } from '../../../forms/field'
import { activeRecords, itemName, toOptions } from '../data'
import { t } from './words'

/** Corrections of what is proposed for a group or a category, by field. */
export type Choice = Record<string, string | boolean>

/** What the operator has chosen about a sheet of categories. It goes with each check, and with the import. */
export interface Choices {
  items: Record<string, Choice>
  purposes: Record<string, string>
  leads: Record<string, string>
  close_rest?: boolean
}

const STREET_OFFICE = 'street'

export const noChoices = (): Choices => ({ items: {}, purposes: {}, leads: {} })

export const leadName = (lead: string | null | undefined): string =>
  lead === STREET_OFFICE ? t.street : itemName('department', lead ?? '')

export const listLeads = (): Option[] => [
  { value: STREET_OFFICE, label: t.street },
  ...toOptions(activeRecords<DepartmentView>('department').filter(each => !each.is_local)),
]

/** Return everything below a group. Each group stands before its members in `items`. */
export function listMembers(items: ListedCategory[], group: string): ListedCategory[] {
  const codes = new Set([group])
  return items.filter(each => codes.has(each.parent ?? '') && codes.add(each.code))
}

/** Return the choices with one more. For a group, it replaces what was chosen in these fields for its members. */
export function withChoice(choices: Choices, items: ListedCategory[], code: string, choice: Choice): Choices {
  const chosen = { ...choices.items, [code]: { ...choices.items[code], ...choice } }
  for (const member of listMembers(items, code)) {
    const own = chosen[member.code]
    if (own) chosen[member.code] = Object.fromEntries(Object.entries(own).filter(([field]) => !(field in choice)))
  }
  return { ...choices, items: chosen }
}
