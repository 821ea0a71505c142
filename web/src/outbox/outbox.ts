import { computed, shallowRef, watch } from 'vue'
import { signedOut } from '../api/call'
import type { Body, Target, Url } from '../api/routes'
import { uuid } from '../lib/uuid'
import type { MediaFile } from '../storage/store'
import * as store from '../storage/store'
import type { Attachment, Entry, FormSnapshot, Kind } from '../storage/store'
import { DAY_MS } from '../time/clock'
import { HOUSEHOLD_KINDS, isSendable, strippedContent } from './delivery'
import { Lane, type Progress } from './lane'

/** The current account's outbox entries, newest first. */
export const entries = shallowRef<Entry[]>([])
export const waiting = computed(() => entries.value.filter(({ state }) => state === 'waiting'))
/** Entries that the server refused, and those paused for editing. Only the former have a `problem`. */
export const refused = computed(() => entries.value.filter(({ state }) => state === 'refused'))

const HISTORY_DAYS = 30

let owner: string | null = null

/** A request that a form hands over to be sent. */
interface Request {
  kind: Kind
  path: string
  title: string
  body: Record<string, unknown>
  /** Body fields that hold device times. A nested field is written `contact.at`. */
  times?: Record<string, number>
  /** The files of each field of the request. */
  shots?: Record<string, MediaFile[]>
  caseId?: string | null
  /** The draft that it came from, which is cleared. */
  draft?: { key: () => string; form: () => FormSnapshot | null; clear: () => void }
  /** Follow-up requests. `{case_id}` in their paths is the case that this request creates. */
  next?: Request[]
}

/** The fields that are filled in when a request is sent, from its `times` and its `shots`. */
type FilledLater = 'occurred_at' | 'done_at' | 'evidence' | 'before' | 'after'
type WithoutFilled<B> = {
  [Field in keyof B as Exclude<Field, FilledLater>]: Field extends 'contact'
    ? Omit<NonNullable<B[Field]>, 'at'>
    : B[Field]
}

/** A request whose path and body are checked against the API. */
export interface Submission<T> extends Omit<Request, 'path' | 'body' | 'next'> {
  path: T
  body: NoInfer<WithoutFilled<Body<T>>>
  next?: Submission<Url<'/cases/{case_id}/diary'>>[]
}

/** Return the URL of a step on a case that has no id yet. */
export const pendingCaseUrl = <Step extends 'diary' | 'evidence'>(step: Step) =>
  `/cases/{case_id}/${step}` as Url<`/cases/{case_id}/${Step}`>

/** Slow uploads have their own lane, so that they do not block other requests. */
const isFileUpload = ({ kind }: Entry): boolean => kind === 'evidence'
const fileLane = new Lane('files', { next: failed => nextToSend(isFileUpload, failed), changed: refreshAllTabs })
const requestLane = new Lane('requests', {
  next: failed => nextToSend(entry => !isFileUpload(entry), failed),
  async changed() {
    await refreshAllTabs()
    // A file may have waited for its report.
    void fileLane.send()
  },
})

/** `signed-out`: what waits is sent once its owner has signed in again. */
export const connection = computed((): Progress | 'signed-out' => {
  if (signedOut.value) return 'signed-out'
  const both = [requestLane.progress.value, fileLane.progress.value]
  return both.find(each => each === 'unreachable') ?? both.find(each => each === 'sending') ?? 'idle'
})

/** Load an account's outbox and start sending it. */
export async function openOutbox(account: string): Promise<void> {
  owner = account
  // Earlier releases kept the content of what had arrived.
  for (const { key, state, body, sent, attachments } of await store.allEntries())
    if (state === 'arrived' && (sent || body.text || attachments.some(({ preview }) => preview)))
      await store.updateEntry(key, strippedContent)
  await refresh()
  await prune()
  void flushOutbox()
}

let lastEnqueue: Promise<unknown> = Promise.resolve()

/** Store a request durably and start sending it. */
export function enqueue<T extends Target<'post'>>(submission: Submission<T>): Promise<void>
export function enqueue(submission: Request): Promise<void> {
  const key = submission.draft?.key() ?? uuid()
  const form = submission.draft?.form() ?? null
  // Serialised, so that the second tap of a double tap finds the first one's entry.
  const stored = lastEnqueue.then(() => storeSubmission(submission, key, form))
  lastEnqueue = stored.catch(() => {})
  return stored
}

/** Save a request with its files and follow-ups. It replaces the entry that it corrects; a duplicate is dropped. */
async function storeSubmission(submission: Request, key: string, form: FormSnapshot | null): Promise<void> {
  if (!owner) throw new Error('nobody is signed in')
  const earlier = form ? await store.loadEntry(key) : waiting.value.find(each => isSameRequest(each, submission))
  const corrected = earlier?.state === 'refused' ? earlier : undefined
  // Another tab may have submitted the same draft already.
  const isKeyTaken = !!earlier && !corrected
  const isDuplicate = isKeyTaken && isSame(earlier.form?.said, form?.said)
  if (!isDuplicate) {
    const entry = {
      ...createEntry(submission, owner, isKeyTaken ? uuid() : key, form),
      ...(corrected && correctionFields(corrected)),
      times: submissionTimes(submission, corrected),
    }
    const [entryAndVideos, files] = attachFiles(entry, submission.shots ?? {}, corrected)
    const followUps = (submission.next ?? []).map((each, index) => ({
      ...createEntry(each, entry.owner, uuid(), null),
      after: entry.key,
      times: submissionTimes(each, corrected),
      keptAt: entry.keptAt + 1 + index,
    }))
    const replaced = corrected
      ? (await store.allEntries()).filter(each => each.after === key && !isFileUpload(each))
      : []
    await store.saveEntries([...entryAndVideos, ...followUps], files, form?.name, replaced)
  }
  submission.draft?.clear()
  await refreshAllTabs()
  void flushOutbox()
}

/** What a correction inherits. A refused entry gets a new request key; a paused one may have arrived, so keeps it. */
const correctionFields = ({ key, requestKey = key, keptAt, problem, unanswered = [] }: Entry): Partial<Entry> => ({
  keptAt,
  requestKey: problem ? uuid() : requestKey,
  unanswered,
})

/** Return a request's times. Editing a waiting entry does not move them forward. */
function submissionTimes({ times = {} }: Request, corrected: Entry | undefined): Record<string, number> {
  const latestAllowed = corrected && !corrected.problem ? corrected.keptAt : Infinity
  return Object.fromEntries(Object.entries(times).map(([field, at]) => [field, Math.min(at, latestAllowed)]))
}

const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other)

const isSameRequest = ({ path, body, attachments }: Entry, request: Request): boolean =>
  isSame([path, body, attachments.map(({ key }) => key).join()], [request.path, request.body, fileKeys(request)])

/** Set an entry's attachments. Return the entry with any separate video entries, and the file contents to store. */
function attachFiles(
  entry: Entry,
  shots: Record<string, MediaFile[]>,
  corrected: Entry | undefined,
): [Entry[], store.Bytes[]] {
  const all = Object.entries(shots).flatMap(([field, each]) => each.map(shot => ({ field, shot })))
  // Nothing can be added to an anonymous report afterwards, and one of videos alone would be refused without them.
  const { anonymous, text, danger } = entry.body
  const mustSendTogether =
    anonymous || (entry.kind === 'report' && !text && !danger && all.every(({ shot }) => isVideo(shot)))
  const deferredVideos = entry.kind === 'evidence' || mustSendTogether ? [] : all.filter(({ shot }) => isVideo(shot))
  // Videos that are sent separately are left out of a correction.
  const stored = entry.form?.shots ?? {}
  if (deferredVideos.length) for (const field in stored) stored[field] = stored[field]!.filter(shot => !isVideo(shot))
  entry.attachments = all
    .filter(each => !deferredVideos.includes(each))
    .map(({ field, shot }) => toAttachment(field, shot, corrected))
  // Videos are sent separately, so that they do not delay the report.
  const videoEntries = deferredVideos.map(({ shot }) => createVideoEntry(entry, shot))
  return [
    [entry, ...videoEntries],
    all.flatMap(({ shot }) => (shot.bytes ? [{ key: shot.key, bytes: shot.bytes }] : [])),
  ]
}

/** Return whether an entry is a file that a guest's daily limit has kept from its report. */
export const isFileOverLimit = (entry: Entry): boolean =>
  isFileUpload(entry) && entry.problem?.code === 'guest_file_limit'

/** Resume sending a paused entry unchanged, or a file that was over the limit. */
export async function resumeEntry({ key, form }: Entry): Promise<void> {
  await store.updateEntry(key, stored =>
    stored.state === 'refused' && (!stored.problem || isFileOverLimit(stored))
      ? { state: 'waiting', problem: null }
      : {},
  )
  if (form?.name.endsWith(key)) await store.saveEntries([], [], form.name)
  await refreshAllTabs()
  void flushOutbox()
}

/** Resume an entry whose correction form was closed without changes. */
export function resumeIfUnchanged(key: string, form: FormSnapshot): void {
  const entry = entries.value.find(each => each.key === key)
  if (entry?.form && !entry.problem && isSame(entry.form.said, form.said) && fileKeys(entry.form) === fileKeys(form))
    void resumeEntry(entry)
}

const fileKeys = ({ shots = {} }: Pick<Request, 'shots'>): string =>
  Object.values(shots)
    .flat()
    .map(({ key }) => key)
    .join()

const isVideo = (shot: MediaFile): boolean => shot.type.startsWith('video/')

/** Reuses the media id of a file that was already uploaded. */
const toAttachment = (field: string, { key, type, preview, size }: MediaFile, old?: Entry): Attachment => ({
  key,
  field,
  type,
  preview,
  bytes: size,
  mediaId: old?.attachments.find(each => each.key === key)?.mediaId ?? null,
})

function createEntry(submission: Request, account: string, key: string, form: FormSnapshot | null): Entry {
  return {
    key,
    owner: account,
    kind: submission.kind,
    path: submission.path,
    after: null,
    // A form's objects are proxies, which IndexedDB does not take.
    body: JSON.parse(JSON.stringify(submission.body)),
    times: submission.times ?? {},
    sent: null,
    attachments: [],
    title: submission.title,
    caseId: submission.caseId ?? null,
    keptAt: Date.now(),
    state: 'waiting',
    problem: null,
    number: null,
    form: form && correctionForm(form, key),
  }
}

/** Return the snapshot from which an entry can later be reopened for a correction. */
function correctionForm(form: FormSnapshot, key: string): FormSnapshot {
  // A correction has a draft of its own: the form may hold the next report or entry by then.
  const name = form.name.endsWith(key) ? form.name : `${form.name} ${key}`
  const address = ['/', '/report'].includes(form.address) ? `/reports/${key}` : form.address
  return { ...form, shots: { ...form.shots }, name, address }
}

const createVideoEntry = (parent: Entry, shot: MediaFile): Entry => ({
  ...createEntry(
    { kind: 'evidence', path: pendingCaseUrl('evidence'), title: parent.title, body: {} },
    parent.owner,
    uuid(),
    null,
  ),
  after: parent.key,
  caseId: parent.caseId,
  attachments: [toAttachment('evidence', shot)],
  keptAt: parent.keptAt + 1,
})

/** Send all waiting entries. */
export async function flushOutbox(): Promise<void> {
  if (!owner) return
  await requestLane.send()
  void fileLane.send()
}

/** Return the oldest entry that is ready. Entries for the same resource as a failed one wait behind it. */
async function nextToSend(belongsToLane: (entry: Entry) => boolean, failed: Entry[]): Promise<Entry | undefined> {
  const stored = await store.allEntries()
  const arrived = new Set(stored.filter(({ state }) => state === 'arrived').map(({ key }) => key))
  const blockedResources = new Set(failed.map(resourceId))
  return stored
    .filter(entry => isSendable(entry) && belongsToLane(entry))
    .filter(entry => (entry.after === null || arrived.has(entry.after)) && !blockedResources.has(resourceId(entry)))
    .sort((a, b) => a.keptAt - b.keptAt)[0]
}

/** The id in an entry's path. Entries for one resource are sent in order. */
const resourceId = ({ path, key }: Entry): string => /[0-9a-f-]{36}/.exec(path)?.[0] ?? key

const otherTabs = 'BroadcastChannel' in self ? new BroadcastChannel('outbox') : null

export async function refreshAllTabs(): Promise<void> {
  await refresh()
  otherTabs?.postMessage(null)
}

async function refresh(): Promise<void> {
  const stored = (await store.allEntries()).filter(entry => entry.owner === owner)
  entries.value = stored.map(withShownContent).sort((a, b) => b.keptAt - a.keptAt)
}

/**
 * Return a stored entry with the content that this tab still has in memory. Delivery erases the stored content, but the
 * receipt should go on showing it, unless the report is anonymous or confidential.
 */
function withShownContent(entry: Entry): Entry {
  const hasReceipt = entry.state === 'arrived' && !entry.body.anonymous && !HOUSEHOLD_KINDS.includes(entry.kind)
  const inMemory = hasReceipt && entries.value.find(({ key }) => key === entry.key)
  if (!inMemory || inMemory.body.confidential) return entry
  return { ...entry, title: inMemory.title, body: inMemory.body, attachments: inMemory.attachments }
}

/** Delete old delivered entries and orphaned files. */
async function prune(): Promise<void> {
  const awaited = new Set(waiting.value.map(({ after }) => after))
  const cutoff = Date.now() - HISTORY_DAYS * DAY_MS
  const expired = entries.value.filter(
    ({ key, state, keptAt }) => state === 'arrived' && keptAt < cutoff && !awaited.has(key),
  )
  if (expired.length) await store.discard(expired)
  await store.deleteOrphanedFiles()
}

otherTabs?.addEventListener('message', refresh)
addEventListener('online', flushOutbox)
// A session that is limited to the office network works again when the device is back on it.
watch(signedOut, hasEnded => hasEnded || void flushOutbox())
document.addEventListener('visibilitychange', () => {
  if (document.visibilityState !== 'visible') return
  // Old browsers lack BroadcastChannel, so another tab may have changed the outbox.
  void refresh()
  void flushOutbox()
})
