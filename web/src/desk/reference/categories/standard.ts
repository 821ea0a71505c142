/** The categories that come with the software. A test keeps the file equal to the server's table. */
import type { Flag, Procedure, Purpose } from '../../../api/types'
import table from './standard.json'

export type StandardCategory = Omit<(typeof table)[number], 'procedure' | 'purposes' | 'flags'> & {
  procedure: Procedure
  purposes: Purpose[]
  flags: Flag[]
}

export const standardGroups = table.filter(each => !each.parent)
export const standardCategories = table.filter(each => each.parent) as StandardCategory[]
