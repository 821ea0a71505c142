import { computed, shallowRef } from 'vue'
import { signedOut } from '../api/call'
import type { Body, Target, Url } from '../api/routes'
import { uuid } from '../lib/uuid'
import type { MediaFile } from '../storage/store'
import * as store from '../storage/store'
import type { Attachment, Entry, FormSnapshot, Kind } from '../storage/store'
import { withoutWords } from './delivery'
import { Lane, type Progress } from './lane'

/** Everything that this account has made on this device, newest first. */
export const entries = shallowRef<Entry[]>([])
export const waiting = computed(() => entries.value.filter(({ state }) => state === 'waiting'))
export const refused = computed(() => entries.value.filter(({ state }) => state === 'refused'))

const KEPT_DAYS = 30

let owner: string | null = null

/** A request that a form hands over to be sent. */
interface Request {
  kind: Kind
  path: string
  title: string
  body: Record<string, unknown>
  /** Fields of the body that are times by this device's clock; `contact.at` is one within another. */
  times?: Record<string, number>
  /** The files of each field of the request. */
  shots?: Record<string, MediaFile[]>
  caseId?: string | null
  /** Its words stay on this device only until they have arrived. */
  isPrivate?: boolean
  /** The form that it was made with, which begins anew. */
  draft?: { key: () => string; form: () => FormSnapshot | null; clear: () => void }
  /** What is sent once this has arrived; `{case_id}` in a path stands for the case that this makes. */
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

/** Two lanes send at the same time: requests, and files that take minutes. */
const isFile = ({ kind }: Entry): boolean => kind === 'evidence'
const files = new Lane('files', { next: without => next(isFile, without), changed })
const requests = new Lane('requests', {
  next: without => next(entry => !isFile(entry), without),
  async changed() {
    await changed()
    // A file may have waited for its report.
    void files.send()
  },
})

/** `signed-out`: what waits is sent once its owner has signed in again. */
export const connection = computed((): Progress | 'signed-out' => {
  if (signedOut.value) return 'signed-out'
  const both = [requests.progress.value, files.progress.value]
  return both.find(each => each === 'unreachable') ?? both.find(each => each === 'sending') ?? 'idle'
})

/** Look after the outbox of an account from now on. */
export async function openOutbox(account: string): Promise<void> {
  owner = account
  // Earlier releases kept these words.
  for (const { key, state, body, sent } of await store.allEntries())
    if (state === 'arrived' && body.anonymous && (sent || body.text)) await store.updateEntry(key, withoutWords)
  await refresh()
  await prune()
  void flushOutbox()
}

let keeping: Promise<unknown> = Promise.resolve()

/** Keep something to be sent: once this is done, only its owner can delete it. */
export function enqueue<T extends Target<'post'>>(submission: Submission<T>): Promise<void>
export function enqueue(submission: Request): Promise<void> {
  const [key, form] = [submission.draft?.key() ?? uuid(), submission.draft?.form() ?? null]
  // One after the other: the second tap of a double tap finds what the first one has kept.
  const kept = keeping.then(() => keepNow(submission, key, form))
  keeping = kept.catch(() => {})
  return kept
}

async function keepNow(submission: Request, key: string, form: FormSnapshot | null): Promise<void> {
  if (!owner) throw new Error('nobody is signed in')
  const earlier = form
    ? await store.find(key)
    : waiting.value.find(({ path, body }) => path === submission.path && body.household === submission.body.household)
  const corrected = earlier?.state === 'refused' ? earlier : undefined
  // Another tab can have the same form open: what is the same is sent once.
  if (!earlier || corrected || !isSame(earlier.form, form)) {
    const entry = {
      ...entryOf(submission, owner, earlier && !corrected ? uuid() : key, form),
      ...(corrected && inPlaceOf(corrected)),
      times: timesOf(submission, corrected),
    }
    const [parts, files] = withFiles(entry, submission.shots ?? {}, corrected)
    const next = (submission.next ?? []).map((each, index) => ({
      ...entryOf(each, entry.owner, uuid(), null),
      after: entry.key,
      times: timesOf(each, corrected),
      keptAt: entry.keptAt + 1 + index,
    }))
    const replaced = corrected ? (await followersOf(corrected)).filter(each => !isFile(each)) : []
    await store.saveEntries([...parts, ...next], files, form?.name, replaced)
  }
  submission.draft?.clear()
  await changed()
  void flushOutbox()
}

/** What was only held back keeps its key, so that it arrives once even if an earlier version got through. */
const inPlaceOf = ({ key, requestKey = key, keptAt, problem, unanswered = [] }: Entry): Partial<Entry> => ({
  keptAt,
  requestKey: problem ? uuid() : requestKey,
  unanswered,
})

/** What is changed while it waits was still done when it was first kept. */
function timesOf({ times = {} }: Request, corrected: Entry | undefined): Record<string, number> {
  const first = corrected && !corrected.problem ? corrected.keptAt : Infinity
  return Object.fromEntries(Object.entries(times).map(([field, at]) => [field, Math.min(at, first)]))
}

const followersOf = async ({ key }: Entry): Promise<Entry[]> =>
  (await store.allEntries()).filter(({ after }) => after === key)

const isSame = (one: FormSnapshot | null, other: FormSnapshot | null): boolean =>
  JSON.stringify(one?.said) === JSON.stringify(other?.said)

function withFiles(
  entry: Entry,
  shots: Record<string, MediaFile[]>,
  corrected: Entry | undefined,
): [Entry[], store.Bytes[]] {
  const all = Object.entries(shots).flatMap(([field, each]) => each.map(shot => ({ field, shot })))
  // Nothing can be added to an anonymous report afterwards, and one of videos alone would be refused without them.
  const { anonymous, text, danger } = entry.body
  const isWhole = anonymous || (entry.kind === 'report' && !text && !danger && all.every(({ shot }) => isVideo(shot)))
  const slow = entry.kind === 'evidence' || isWhole ? [] : all.filter(({ shot }) => isVideo(shot))
  // A correction is made without the videos that follow by themselves.
  const kept = entry.form?.shots ?? {}
  if (slow.length) for (const field in kept) kept[field] = kept[field]!.filter(shot => !isVideo(shot))
  entry.attachments = all
    .filter(each => !slow.includes(each))
    .map(({ field, shot }) => attachmentOf(field, shot, corrected))
  // A video follows by itself, so that its upload holds nothing up.
  const later = slow.map(({ shot }) => laterOf(entry, shot))
  return [[entry, ...later], all.flatMap(({ shot }) => (shot.bytes ? [{ key: shot.key, bytes: shot.bytes }] : []))]
}

/** Stop an entry from being sent while its owner changes it; return false if it has arrived meanwhile. */
export async function hold({ key }: Entry): Promise<boolean> {
  const held = await store.updateEntry(key, ({ state }) => (state === 'waiting' ? { state: 'refused' } : {}))
  await changed()
  return held?.state === 'refused'
}

/** Send what was held back as it is. */
export async function release({ key, form }: Entry): Promise<void> {
  await store.updateEntry(key, ({ state, problem }) => (state === 'refused' && !problem ? { state: 'waiting' } : {}))
  if (form?.name.endsWith(key)) await store.saveEntries([], [], form.name)
  await changed()
  void flushOutbox()
}

/** Whoever only looked at what waits, and changed nothing, still wants it sent. */
export function releaseIfUnchanged(key: string, form: FormSnapshot): void {
  const entry = entries.value.find(each => each.key === key)
  if (entry?.form && !entry.problem && isSame(entry.form, form) && shotKeys(entry.form) === shotKeys(form))
    void release(entry)
}

const shotKeys = ({ shots }: FormSnapshot): string =>
  Object.values(shots)
    .flat()
    .map(({ key }) => key)
    .join()

/** Delete an entry, and what was to follow it. */
export async function discard(entry: Entry): Promise<void> {
  await store.discard([entry, ...(await followersOf(entry))])
  await changed()
}

const isVideo = (shot: MediaFile): boolean => shot.type.startsWith('video/')

/** What the system has already is not sent again. */
const attachmentOf = (field: string, { key, type, preview, size }: MediaFile, old?: Entry): Attachment => ({
  key,
  field,
  type,
  preview,
  bytes: size,
  mediaId: old?.attachments.find(each => each.key === key)?.mediaId ?? null,
})

function entryOf(submission: Request, account: string, key: string, form: FormSnapshot | null): Entry {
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
    form: form && formOf(form, key),
    ...(submission.isPrivate && { isPrivate: true }),
  }
}

/** Return the form for a correction. */
function formOf(form: FormSnapshot, key: string): FormSnapshot {
  // A correction has a draft of its own: the form may hold the next report or entry by then.
  const name = form.name.endsWith(key) ? form.name : `${form.name} ${key}`
  const address = ['/', '/report'].includes(form.address) ? `/reports/${key}` : form.address
  return { ...form, shots: { ...form.shots }, name, address }
}

const laterOf = (first: Entry, shot: MediaFile): Entry => ({
  ...entryOf(
    { kind: 'evidence', path: pendingCaseUrl('evidence'), title: first.title, body: {} },
    first.owner,
    uuid(),
    null,
  ),
  after: first.key,
  caseId: first.caseId,
  attachments: [attachmentOf('evidence', shot)],
  keptAt: first.keptAt + 1,
})

/** Send all that waits. */
export async function flushOutbox(): Promise<void> {
  if (!owner) return
  await requests.send()
  void files.send()
}

/** Return the oldest entry that can be sent now, but none about the same thing as one of `without`. */
async function next(takes: (entry: Entry) => boolean, without: Entry[]): Promise<Entry | undefined> {
  const kept = await store.allEntries()
  const arrived = new Set(kept.filter(({ state }) => state === 'arrived').map(({ key }) => key))
  const held = new Set(without.map(subjectOf))
  return kept
    .filter(entry => entry.owner === owner && entry.state === 'waiting' && takes(entry))
    .filter(entry => (entry.after === null || arrived.has(entry.after)) && !held.has(subjectOf(entry)))
    .sort((a, b) => a.keptAt - b.keptAt)[0]
}

/** What an entry is about: an order's signature comes before its completion. */
const subjectOf = ({ path, key }: Entry): string => /[0-9a-f-]{36}/.exec(path)?.[0] ?? key

const otherTabs = 'BroadcastChannel' in self ? new BroadcastChannel('outbox') : null

async function changed(): Promise<void> {
  await refresh()
  otherTabs?.postMessage(null)
}

async function refresh(): Promise<void> {
  const kept = (await store.allEntries()).filter(entry => entry.owner === owner)
  entries.value = kept.sort((a, b) => b.keptAt - a.keptAt)
}

/** Forget what arrived long ago, and files that nobody needs. */
async function prune(): Promise<void> {
  const awaited = new Set(waiting.value.map(({ after }) => after))
  const old = Date.now() - KEPT_DAYS * 86_400_000
  const forgotten = entries.value.filter(
    ({ key, state, keptAt }) => state === 'arrived' && keptAt < old && !awaited.has(key),
  )
  if (forgotten.length) await store.discard(forgotten)
  await store.deleteOrphanedFiles()
}

otherTabs?.addEventListener('message', refresh)
addEventListener('online', flushOutbox)
document.addEventListener('visibilitychange', () => {
  if (document.visibilityState !== 'visible') return
  // An old browser's tabs cannot tell each other.
  void refresh()
  void flushOutbox()
})
