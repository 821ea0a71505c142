/** Small copies of photos for offline use. They share the response cache, and expire and are erased with it. */
import { callerId } from '../api/call'
import { ageOf, cachedAddressesUnder, loadCopy, dropCopy, saveCopy } from '../api/copies'
import type { EvidenceFile } from '../api/types'
import { HOUR_MS } from '../time/clock'
import { fetchResized } from './photo'

const PREFIX = 'picture '
/** As wide as a phone's screen, in some 60 KB. */
const LONGER_SIDE = 800
const MAX_PER_STAGE = 4
const RENEWED_AFTER_MS = HOUR_MS

const cacheKey = ({ media_id }: EvidenceFile): string => PREFIX + media_id

/** Return the first photos of the report and the last photos of the work. */
export function photosToCache(files: EvidenceFile[]): EvidenceFile[] {
  const photos = files.filter(({ kind, url }) => url && kind === 'photo')
  const reported = photos.filter(({ stage }) => stage === 'report')
  return [...reported.slice(0, MAX_PER_STAGE), ...photos.filter(each => !reported.includes(each)).slice(-MAX_PER_STAGE)]
}

/** Return a cached picture as a data URL. */
export const loadCachedPicture = async (file: EvidenceFile): Promise<string | undefined> =>
  (await loadCopy<string>(cacheKey(file)))?.answer

/** Cache a picture, or renew its expiry. A failed download is retried at the next prefetch. */
export async function cachePicture(file: EvidenceFile): Promise<void> {
  const owner = callerId()
  const copy = await loadCopy<string>(cacheKey(file))
  if (copy && ageOf(copy) < RENEWED_AFTER_MS) return
  const picture = copy?.answer ?? (await fetchResized(file.url!, LONGER_SIDE).catch(() => null))
  if (picture && owner === callerId()) await saveCopy(cacheKey(file), picture)
}

export async function evictPicturesExcept(files: EvidenceFile[]): Promise<void> {
  const needed = new Set(files.map(cacheKey))
  for (const name of await cachedAddressesUnder(PREFIX)) if (!needed.has(name)) await dropCopy(name)
}
