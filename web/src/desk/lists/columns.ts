import type { ResidentListing } from '../../api/types'
import { CARE_NEEDS } from '../../care/facts/facts'
import { t as facts } from '../../care/facts/words'
import { t as people } from '../people/words'
import { t } from './words'

type ServerColumn = ResidentListing['columns'][number]
export type Source = ServerColumn | 'serial' | 'birth_month' | 'needs'

/** A column without a source stays empty. `heading` is a bureau's own wording. */
export interface Column {
  source: Source | ''
  heading?: string
}

const DEFAULT_SOURCES = ['serial', 'name', 'sex', 'age', 'phone', 'household'] as const
export const defaultColumns = (): Column[] => DEFAULT_SOURCES.map(source => ({ source }))

export const sourceLabels = (): Record<Source, string> => ({ ...t.columns, ...facts.fields, ...facts.needs })

export const headingOf = ({ source, heading }: Column): string => heading ?? (source && sourceLabels()[source])

function inputsOf({ source }: Column): ServerColumn[] {
  if (!source || source === 'serial') return []
  if (source === 'needs') return CARE_NEEDS
  return [source === 'birth_month' ? 'birthday' : source]
}

/** Return what the server has to disclose for these columns. */
export const requiredColumns = (columns: Column[]): ServerColumn[] => [...new Set(columns.flatMap(inputsOf))]

/** Return the cells of a list's first rows. Only the serial number and the age are numbers. */
export function toCells(listing: ResidentListing, columns: Column[], limit?: number): (string | number)[][] {
  const labels: Record<string, Record<string, string>> = {
    ...facts.options,
    ...Object.fromEntries(CARE_NEEDS.map(need => [need, t.answers])),
    approved: t.answers,
    relation: people.relations,
    id_kind: people.idKinds,
  }
  return listing.rows.slice(0, limit).map(({ cells }, index) => {
    const read = (column: ServerColumn) => cells[listing.columns.indexOf(column)] ?? ''
    return columns.map(({ source }) => {
      if (source === 'serial') return index + 1
      if (source === 'age') return Number(read('age'))
      if (source === 'birth_month') return read('birthday').replace(/-\d+$/, '')
      if (source === 'needs')
        return CARE_NEEDS.flatMap(need => (read(need) === 'true' ? facts.needs[need] : [])).join(facts.separator)
      return source && (labels[source]?.[read(source)] ?? read(source))
    })
  })
}

/** Return a list as it is shown and exported. If anybody is reported gone, a last column says so. */
export function toTable(listing: ResidentListing, columns: Column[], limit?: number) {
  const table = { headings: columns.map(headingOf), rows: toCells(listing, columns, limit) }
  const marks = listing.rows.map(({ reported }) => (reported ? t.reported[reported] : ''))
  if (!marks.some(Boolean)) return table
  return { headings: [...table.headings, t.toVerify], rows: table.rows.map((row, at) => [...row, marks[at]!]) }
}

/** Count the empty cells of each column that has a source. */
export function countMissing(listing: ResidentListing, columns: Column[]): { heading: string; count: number }[] {
  const rows = toCells(listing, columns)
  return columns.flatMap((column, at) => {
    const count = column.source ? rows.filter(row => row[at] === '').length : 0
    return count ? [{ heading: headingOf(column), count }] : []
  })
}
