import { call, isFinal, Problem } from '../api/call'
import { getResponse, postWithKey } from '../api/client'
import { uuid } from '../lib/uuid'
import * as store from '../storage/store'
import type { Attachment, Entry, Kind, Version } from '../storage/store'
import { isTimeKnown, now, systemTime } from '../time/clock'
import { words } from '../words/words'
import { resume } from './resumable'

const PHOTO_TIMEOUT_S = 300
/** A larger file is sent in pieces, of which none is sent twice. */
const LARGEST_AT_ONCE = 4 * 1024 * 1024

interface Receipt {
  case_id?: string
  number?: string
  danger?: boolean
  repeated?: boolean
}

/**
 * Send one entry, its files first, and note the answer. Throws what no change of the entry would help: no network, a
 * server that is away, a session that has ended.
 */
export async function deliver({ key }: Pick<Entry, 'key'>): Promise<void> {
  const hasSentFiles = (await store.find(key))?.attachments.some(({ mediaId }) => mediaId)
  try {
    const entry = await prepare(key)
    if (entry?.state !== 'waiting' || !entry.sent) return
    const version = { path: await pathOf(entry), body: entry.sent! }
    // A device that knows that it has no network sends nothing.
    if (navigator.onLine) await store.updateEntry(key, kept => ({ unanswered: including(kept.unanswered, version) }))
    await store.markArrived(arrived(entry, await send(entry, version)))
  } catch (error) {
    if (!isFinal(error)) throw error
    const { code, message: title, detail } = error
    // The system deletes files that no request has named for a week.
    if (code === 'unknown_media' && hasSentFiles) return sendFilesAgain(key)
    if (code === 'place_unclear' && (await guessPlace(key))) return deliver({ key })
    if (code === 'key_reused' && (await settleEarlierVersion(key))) return
    await store.updateEntry(key, () => ({
      state: 'refused',
      sent: null,
      unanswered: [],
      problem: { code, title, detail },
    }))
  }
}

const send = ({ key, requestKey }: Entry, { path, body }: Version): Promise<Receipt> =>
  call(path, { key: requestKey ?? key, body })

const including = (versions: Version[] = [], version: Version): Version[] => [
  ...versions.filter(each => JSON.stringify(each) !== JSON.stringify(version)),
  version,
]

/** What is about a household stays on the device only until it has arrived. */
const OF_HOUSEHOLDS: Kind[] = ['diary', 'visits', 'errand']

/** Whoever holds the phone next must not learn what was reported anonymously. */
export const withoutWords = ({ kind, attachments }: Entry): Partial<Entry> => ({
  title: words.entryKinds[kind],
  body: { anonymous: true },
  sent: null,
  form: null,
  attachments: attachments.map(each => ({ ...each, preview: '', mediaId: null })),
})

function arrived(entry: Entry, receipt: Receipt | undefined): Entry {
  const isOfHousehold = OF_HOUSEHOLDS.includes(entry.kind) || !!entry.form?.address.startsWith('/diary')
  return {
    ...entry,
    ...((entry.isPrivate || isOfHousehold) && { body: {}, sent: null, form: null }),
    ...(isOfHousehold && { title: words.entryKinds[entry.kind] }),
    ...(!!entry.body.anonymous && withoutWords(entry)),
    state: 'arrived',
    problem: null,
    unanswered: [],
    number: receipt?.number ?? null,
    isDanger: !!receipt?.danger,
    ...(receipt?.repeated && { isRepeat: true }),
    caseId: receipt?.case_id ?? entry.caseId,
  }
}

/**
 * An entry was changed when it had arrived already, though its answer had not. Find the version that did, and keep the
 * changed one for its owner to decide on. Return whether there was one.
 */
async function settleEarlierVersion(key: string): Promise<boolean> {
  const entry = await store.find(key)
  for (const version of entry?.unanswered ?? []) {
    const receipt = await send(entry!, version).catch(error => (isFinal(error) ? null : Promise.reject(error)))
    if (receipt === null) continue
    const problem = { code: 'key_reused', title: words.arrivedUnchanged, detail: words.arrivedUnchangedHow }
    const own = uuid()
    const form = entry!.form && {
      ...entry!.form,
      name: entry!.form.name.replace(key, own),
      address: entry!.form.address.replace(key, own),
    }
    const changed: Entry = {
      ...entry!,
      key: own,
      requestKey: own,
      state: 'refused',
      sent: null,
      unanswered: [],
      problem,
      form,
    }
    await store.saveEntries([{ ...arrived(entry!, receipt), attachments: [] }, changed], [], undefined)
    return true
  }
  return false
}

type PlaceGuesser = (report: Entry['body']) => Promise<{ grid: string; address: string } | null>
let placeGuesser: PlaceGuesser | undefined

/** Register the function that finds a grid for an emergency report that the server could not place. */
export const setPlaceGuesser = (guesser: PlaceGuesser): void => void (placeGuesser = guesser)

/** Give a grid to a danger that has none, under a new key: the system remembers its refusal. Return whether it is one. */
async function guessPlace(key: string): Promise<boolean> {
  const body = (await store.find(key))?.body
  const place = body && !body.grid && (await placeGuesser?.(body))
  if (!place) return false
  // Its owner may have chosen a place meanwhile.
  await store.updateEntry(key, kept =>
    kept.sent && !kept.body.grid
      ? { body: { ...kept.body, ...place }, requestKey: uuid(), sent: null, unanswered: [] }
      : {},
  )
  return true
}

async function sendFilesAgain(key: string): Promise<void> {
  const entry = await store.updateEntry(key, ({ attachments }) => ({
    attachments: attachments.map(each => ({ ...each, mediaId: null })),
    sent: null,
  }))
  if (entry) await deliver(entry)
}

/** Send the files of an entry, and settle what is sent, which is the same from each tab and at each repeat. */
async function prepare(key: string): Promise<Entry | undefined> {
  let entry = await store.find(key)
  for (const { key: file, mediaId } of entry?.attachments ?? []) {
    const attachment = entry!.attachments.find(each => each.key === file)
    if (mediaId || !attachment || entry!.state !== 'waiting') continue
    const sent = await upload(attachment)
    entry = await store.updateEntry(key, ({ attachments }) => ({
      attachments: attachments.map(each => (each.key === file ? { ...each, mediaId: sent } : each)),
    }))
    if (!entry) return undefined
  }
  // A phone sets its clock when it finds a network again.
  if (entry && !entry.sent && !isTimeKnown()) await getResponse('/healthz')
  return store.updateEntry(key, kept => (isReady(kept) ? { sent: kept.sent ?? bodyOf(kept) } : {}))
}

/** It may have been held back, or been given other files, while its files were sent. */
const isReady = ({ state, attachments }: Entry): boolean =>
  state === 'waiting' && attachments.every(each => each.mediaId)

/** Return whether the same request would be answered alike again. */
/** Return what is sent: with the names of the files, and times by the system's clock. */
function bodyOf({ body, times, attachments }: Entry): Record<string, unknown> {
  const sent = { ...body }
  for (const [path, ms] of Object.entries(times)) {
    const [field, inner] = path.split('.') as [string, string?]
    const at = new Date(Math.min(systemTime(ms), now())).toISOString()
    if (inner) sent[field] = { ...(sent[field] as object), [inner]: at }
    else sent[field] = at
  }
  for (const { field } of attachments)
    sent[field] = attachments.filter(each => each.field === field).map(({ mediaId }) => mediaId)
  return sent
}

async function pathOf({ path, after, caseId }: Entry): Promise<string> {
  const id = after ? (await store.find(after))?.caseId : caseId
  return path.replace('{case_id}', id ?? '')
}

/** Send a file that is kept on this device, or whose bytes are at hand, and return its id. A repeat gives the same one. */
export async function upload(
  file: Pick<Attachment, 'key' | 'type'>,
  atHand: ArrayBuffer | null = null,
): Promise<string> {
  const bytes = atHand ?? (await store.bytesOf(file.key))?.bytes
  if (!bytes) throw new Problem(422, 'file_lost', words.fileLost)
  const blob = new Blob([bytes], { type: file.type })
  if (blob.size > LARGEST_AT_ONCE) return resume(file.key, blob)
  const form = new FormData()
  form.set('file', blob, 'file')
  const stored = await postWithKey('/media', form, { key: file.key, timeoutS: PHOTO_TIMEOUT_S })
  return stored.media_id
}
