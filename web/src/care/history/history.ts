import { useQuery, type Query } from '../../api/query'
import { url } from '../../api/routes'
import type { History, HistoryEntry } from '../../api/types'

/** Whose history is shown: that of a household or a building, or that of a person. */
export type HistorySubject = { place: string } | { person_id: string }

/** Load the open matters and the newest entries. They are never stored on the device. */
export const useHistory = (subject: HistorySubject): Query<History> => useQuery(() => url('/homes/history', subject))

/** The people whom entries name by id. */
export type Members = readonly { person_id: string; name: string }[]

export const keyOf = ({ kind, id, person_id, household }: HistoryEntry): string =>
  [kind, id, person_id, household].join()
