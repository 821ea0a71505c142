/** Reduced pictures of the day's checks and orders. They are stored like answers, and so expire and are erased with them. */
import { callerId } from '../api/call'
import { ageOf, copiesAt, loadCopy, dropCopy, saveCopy } from '../api/copies'
import type { EvidenceFile } from '../api/types'
import { reduce } from './photo'

const PREFIX = 'picture '
/** As wide as a phone's screen, in some 60 KB. */
const LONGER_SIDE = 800
/** Of each case: the first ones show what was reported, the last ones what was done. */
const MOST_EACH = 4
const RENEWED_AFTER_MS = 3_600_000

const nameOf = ({ media_id }: EvidenceFile): string => PREFIX + media_id

/** Return the photos of a case that are kept. */
export function worthKeeping(files: EvidenceFile[]): EvidenceFile[] {
  const photos = files.filter(({ kind, url }) => url && kind === 'photo')
  const reported = photos.filter(({ stage }) => stage === 'report')
  return [...reported.slice(0, MOST_EACH), ...photos.filter(each => !reported.includes(each)).slice(-MOST_EACH)]
}

/** Return a kept picture as a data address. */
export const keptPicture = async (file: EvidenceFile): Promise<string | undefined> =>
  (await loadCopy<string>(nameOf(file)))?.answer

/** Keep a picture, or prolong the one that is there. One that cannot be fetched is left for the next time. */
export async function keepPicture(file: EvidenceFile): Promise<void> {
  const owner = callerId()
  const copy = await loadCopy<string>(nameOf(file))
  if (copy && ageOf(copy) < RENEWED_AFTER_MS) return
  const picture = copy?.answer ?? (await reduce(file.url!, LONGER_SIDE).catch(() => null))
  if (picture && owner === callerId()) await saveCopy(nameOf(file), picture)
}

/** Delete all kept pictures but these. */
export async function keepOnly(files: EvidenceFile[]): Promise<void> {
  const needed = new Set(files.map(nameOf))
  for (const name of await copiesAt(PREFIX)) if (!needed.has(name)) await dropCopy(name)
}
