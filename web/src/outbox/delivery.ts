import { call, callerId, isFinalRefusal, Problem } from '../api/call'
import { getResponse, postWithKey } from '../api/client'
import { uuid } from '../lib/uuid'
import * as store from '../storage/store'
import type { Attachment, Entry, Kind, Version } from '../storage/store'
import { isTimeKnown, now, toServerTime } from '../time/clock'
import { words } from '../words/words'
import { uploadResumable } from './resumable'

const PHOTO_TIMEOUT_S = 300
/** Larger files use a resumable upload. */
const MAX_SINGLE_UPLOAD_BYTES = 4 * 1024 * 1024

interface Receipt {
  case_id?: string
  number?: string
  danger?: boolean
  danger_kinds?: Entry['dangerKinds']
  repeated?: boolean
}

/** Return whether an entry may be sent now. Somebody else can sign in at any moment, also during an upload. */
export const isSendable = ({ state, owner }: Entry): boolean => state === 'waiting' && owner === callerId()

/** Upload an entry's files, send it and record the outcome. Throws temporary failures, such as a lost network. */
export async function deliver({ key }: Pick<Entry, 'key'>): Promise<void> {
  const hasSentFiles = (await store.loadEntry(key))?.attachments.some(({ mediaId }) => mediaId)
  try {
    const entry = await prepare(key)
    if (!entry?.sent || !isSendable(entry)) return
    const version = { path: await resolvePath(entry), body: entry.sent! }
    // Offline, the request cannot have arrived.
    if (navigator.onLine)
      await store.updateEntry(key, stored => ({ unanswered: appendVersion(stored.unanswered, version) }))
    await store.markArrived(toArrivedEntry(entry, await send(entry, version)))
  } catch (error) {
    if (!isFinalRefusal(error)) throw error
    const { code, message: title, detail } = error
    // The server deletes uploads that stay unused for a week.
    if (code === 'unknown_media' && hasSentFiles) return sendFilesAgain(key)
    if (code === 'guest_file_limit' && (await setFileAside(key, { code, title, detail }))) return deliver({ key })
    if (code === 'key_reused') {
      const { recoverEarlierVersion } = await import('./recovery')
      if (await recoverEarlierVersion(key)) return
    }
    await store.updateEntry(key, () => ({
      state: 'refused',
      sent: null,
      unanswered: [],
      problem: { code, title, detail },
    }))
  }
}

export const send = ({ key, requestKey }: Entry, { path, body }: Version): Promise<Receipt> =>
  call(path, { key: requestKey ?? key, body })

/** Add a version of a request at the end of a list, removing an identical earlier one. */
const appendVersion = (versions: Version[] = [], version: Version): Version[] => [
  ...versions.filter(each => JSON.stringify(each) !== JSON.stringify(version)),
  version,
]

/**
 * Return the changes that erase the text and pictures of a delivered entry. This applies to every entry, because the
 * phone cannot know whether a report will turn out to be private.
 */
export const strippedContent = (entry: Entry): Partial<Entry> => ({
  title: words.entryKinds[entry.kind],
  body: keptBody(entry),
  sent: null,
  unanswered: [],
  form: null,
  attachments: entry.attachments.map(each => ({ ...each, preview: '', mediaId: null })),
})

/** The kinds of entry that are about a household. They have no receipt that shows their content. */
export const HOUSEHOLD_KINDS: Kind[] = ['diary', 'visits', 'errand', 'canvass', 'update']
/** The fields (at any depth) that are kept, so that a task of the round shows as done until the round is reloaded. */
const SETTLING_FIELDS = ['household', 'met', 'keeps', 'office', 'signed', 'details', 'kind']

/** Return the part of an entry's body that stays on the phone after delivery. */
function keptBody({ kind, body }: Entry): Entry['body'] {
  // Keep a canvass's answer, so that its home or shop shows as done until the list is reloaded.
  if (kind === 'canvass') return { ...body, note: '' }
  const keptFields = HOUSEHOLD_KINDS.includes(kind) ? SETTLING_FIELDS : ['anonymous']
  // Given a list of fields, `stringify` drops all others, at any depth.
  return JSON.parse(JSON.stringify(body, keptFields))
}

export function toArrivedEntry(entry: Entry, receipt: Receipt | undefined): Entry {
  return {
    ...entry,
    ...strippedContent(entry),
    state: 'arrived',
    arrivedAt: Date.now(),
    problem: null,
    number: receipt?.number ?? null,
    isDanger: !!receipt?.danger,
    ...(receipt?.danger_kinds && { dangerKinds: receipt.danger_kinds }),
    ...(receipt?.repeated && { isRepeat: true }),
    caseId: receipt?.case_id ?? entry.caseId,
  }
}

/** Move a report's refused file to an entry of its own. Return false if the report would say nothing without it. */
async function setFileAside(key: string, problem: Entry['problem']): Promise<boolean> {
  const entry = await store.loadEntry(key)
  const file = entry?.attachments.find(({ mediaId }) => !mediaId)
  if (!file || entry?.kind !== 'report') return false
  const { text, danger, anonymous } = entry.body
  const attachments = entry.attachments.filter(each => each !== file)
  const isRecording = ({ type }: { type: string }): boolean => type.startsWith('audio/')
  const isEssential = isRecording(file) || !attachments.some(each => each.mediaId || isRecording(each))
  if (!text && !danger && isEssential) return false
  const shots = entry.form?.shots ?? {}
  for (const field in shots) shots[field] = shots[field]!.filter(shot => shot.key !== file.key)
  const aside: Entry = {
    ...entry,
    key: file.key,
    requestKey: uuid(),
    kind: 'evidence',
    path: '/cases/{case_id}/evidence',
    after: key,
    title: words.entryKinds.evidence,
    body: {},
    times: {},
    form: null,
    unanswered: [],
    // Nothing can be added to an anonymous report, and nothing of it may stay on the phone.
    attachments: anonymous ? [] : [file],
    state: 'refused',
    problem,
  }
  await store.saveEntries([{ ...entry, attachments }, aside], [], undefined)
  return true
}

async function sendFilesAgain(key: string): Promise<void> {
  const entry = await store.updateEntry(key, ({ attachments }) => ({
    attachments: attachments.map(each => ({ ...each, mediaId: null })),
    sent: null,
  }))
  if (entry) await deliver(entry)
}

let findPlace: ((entry: Entry) => Promise<void>) | undefined

/** Register the function that finds a place for a report without one, just before it is first sent. */
export function setPlaceFinder(finder: typeof findPlace): void {
  findPlace = finder
}

/** Upload an entry's files and freeze its request body, so that every retry and tab sends the same one. */
async function prepare(key: string): Promise<Entry | undefined> {
  let entry = await store.loadEntry(key)
  for (const { key: fileKey, mediaId } of entry?.attachments ?? []) {
    const attachment = entry!.attachments.find(each => each.key === fileKey)
    if (mediaId || !attachment || !isSendable(entry!)) continue
    const uploadedId = await upload(attachment)
    entry = await store.updateEntry(key, ({ attachments }) => ({
      attachments: attachments.map(each => (each.key === fileKey ? { ...each, mediaId: uploadedId } : each)),
    }))
    if (!entry) return undefined
  }
  if (entry?.form?.said.grid === null && !entry.sent) await findPlace?.(entry)
  // A phone sets its clock when it finds a network again.
  if (entry && !entry.sent && !isTimeKnown()) await getResponse('/healthz')
  return store.updateEntry(key, stored => (isReady(stored) ? { sent: stored.sent ?? buildBody(stored) } : {}))
}

/** Return whether an entry can be sent. The user may have paused it or changed its files during the upload. */
const isReady = ({ state, attachments }: Entry): boolean =>
  state === 'waiting' && attachments.every(each => each.mediaId)

/** Build the request body: add the media ids, and convert times to the server's clock. */
function buildBody({ body, times, attachments }: Entry): Record<string, unknown> {
  const sent = { ...body }
  for (const [path, ms] of Object.entries(times)) {
    const [field, inner] = path.split('.') as [string, string?]
    const at = new Date(Math.min(toServerTime(ms), now())).toISOString()
    if (inner) sent[field] = { ...(sent[field] as object), [inner]: at }
    else sent[field] = at
  }
  for (const { field } of attachments)
    sent[field] = attachments.filter(each => each.field === field).map(({ mediaId }) => mediaId)
  return sent
}

/** Fill in the path's case id. A follow-up takes it from the entry that it comes `after`. */
async function resolvePath({ path, after, caseId }: Entry): Promise<string> {
  const id = after ? (await store.loadEntry(after))?.caseId : caseId
  return path.replace('{case_id}', id ?? '')
}

/** Upload a file from memory or from storage, and return its media id. Idempotent. */
export async function upload(
  file: Pick<Attachment, 'key' | 'type'>,
  bytesInMemory: ArrayBuffer | null = null,
): Promise<string> {
  const bytes = bytesInMemory ?? (await store.loadFileBytes(file.key))?.bytes
  if (!bytes) throw new Problem(422, 'file_lost', words.fileLost)
  const blob = new Blob([bytes], { type: file.type })
  if (blob.size > MAX_SINGLE_UPLOAD_BYTES) return uploadResumable(file.key, blob)
  const form = new FormData()
  form.set('file', blob, 'file')
  const stored = await postWithKey('/media', form, { key: file.key, timeoutS: PHOTO_TIMEOUT_S })
  return stored.media_id
}
