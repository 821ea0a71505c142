import type { ImportView } from '../../api/types'

/** The columns that a roster without identity numbers needs, each with the fault that its rows have otherwise. */
const NEEDED = { birthday: 'birthday.required', phone: 'id_number.number_or_phone' }
type Needed = keyof typeof NEEDED

/** Return the columns without which no row of a roster can be imported. */
export function missingColumns({ kind, columns }: ImportView): Needed[] {
  const has = (name: string) => columns.some(({ read_as }) => read_as === name)
  if (kind !== 'persons' || !columns.length || has('id_number')) return []
  return (Object.keys(NEEDED) as Needed[]).filter(name => !has(name))
}

/** Return the faults that no missing column explains. */
export function otherFaults(job: ImportView): ImportView['faults'] {
  const explained = missingColumns(job).map(name => NEEDED[name])
  return job.faults.filter(({ column, code }) => !explained.includes(`${column}.${code}`))
}

/** Return each cause once with its rows, so that one mistake in many rows does not hide the others. */
export function byCause(faults: ImportView['faults']): Map<string, number[]> {
  const causes = new Map<string, number[]>()
  for (const { text = '', row } of faults) causes.set(text, [...(causes.get(text) ?? []), row])
  return causes
}

/** Return the name of a grid, after that of its community unless it contains it. */
export const gridWithCommunity = ({ community, grid }: { community: string; grid: string }): string =>
  grid.includes(community) ? grid : `${community} ${grid}`
