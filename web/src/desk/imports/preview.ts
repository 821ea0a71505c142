import type { ImportView } from '../../api/types'

/** A roster without identity numbers needs these columns. If one is missing, every row gets one of its errors. */
const ERROR_BY_REQUIRED_COLUMN = { birthday: ['birthday.required', 'id_number.number_or_phone'] }
type RequiredColumn = keyof typeof ERROR_BY_REQUIRED_COLUMN

/** Return the columns without which no row of a roster can be imported. */
export function missingColumns({ kind, columns }: ImportView): RequiredColumn[] {
  const hasColumn = (name: string) => columns.some(({ read_as }) => read_as === name)
  if (kind !== 'persons' || !columns.length || hasColumn('id_number')) return []
  return (Object.keys(ERROR_BY_REQUIRED_COLUMN) as RequiredColumn[]).filter(name => !hasColumn(name))
}

/** Return the errors that are not caused by a missing column. */
export function rowErrors(job: ImportView): ImportView['faults'] {
  const explained = missingColumns(job).flatMap(name => ERROR_BY_REQUIRED_COLUMN[name])
  return job.faults.filter(({ column, code }) => !explained.includes(`${column}.${code}`))
}

/** Group row numbers by error message, so that one mistake in many rows does not hide the others. */
export function groupRowsByError(faults: ImportView['faults']): Map<string, number[]> {
  const rowsByError = new Map<string, number[]>()
  for (const { text = '', row } of faults) rowsByError.set(text, [...(rowsByError.get(text) ?? []), row])
  return rowsByError
}

/** Prefix a grid's name with its community's, unless it already includes it. */
export const gridWithCommunity = ({ community, grid }: { community: string; grid: string }): string =>
  grid.includes(community) ? grid : `${community} ${grid}`
