import { computed } from 'vue'
import { all, get, keys, unwritten, update, write, type Change } from './database'

/**
 * - `waiting`: it is sent as soon as the system can be reached.
 * - `refused`: the system has said no, or its owner has held it back to change it; a person corrects it or deletes it.
 * - `arrived`: the system has it; its files are gone from this device.
 *
 * There is no `sending`: a browser that is killed would leave it behind.
 */
export type State = 'waiting' | 'refused' | 'arrived'

/** What kinds of work can be done without a network. */
export type Kind =
  | 'report'
  | 'settle'
  | 'evidence'
  | 'withdraw'
  | 'answer'
  | 'support'
  | 'confidentiality'
  | 'check'
  | 'failCheck'
  | 'satisfied'
  | 'dissatisfied'
  | 'reopen'
  | 'sign'
  | 'complete'
  | 'topic'
  | 'statement'
  | 'diary'
  | 'visits'
  | 'errand'
  | 'watch'

/** A photo, a video or a recording that somebody has made. */
export interface MediaFile {
  key: string
  type: string
  size: number
  /** Gone once the entry that it belongs to is kept. */
  bytes: ArrayBuffer | null
  /** A small picture as a data address; empty where this device cannot show the file. */
  preview: string
}

export interface Attachment {
  /** Its Idempotency-Key, and the name of its bytes on this device. */
  key: string
  /** The field of the request that lists it. */
  field: string
  type: string
  /** A small picture for lists, as a data address. */
  preview: string
  bytes: number
  /** What the system calls it, once it has it. */
  mediaId: string | null
}

/** One request that is sent until the system has answered it. */
export interface Entry {
  /** Its name on this device, and its Idempotency-Key unless there is a `requestKey`. */
  key: string
  /** The key of a correction: the system may have carried out a part of what it refused under the first one. */
  requestKey?: string
  /** The versions that have left this device under the present key without an answer: one may have arrived. */
  unanswered?: Version[]
  /** The account that made it. It is never sent for anybody else. */
  owner: string
  kind: Kind
  /** Where it goes; `{case_id}` stands for the case that the entry `after` has made. */
  path: string
  after: string | null
  body: Record<string, unknown>
  /** The fields of the body that are times by this device's clock, in milliseconds. */
  times: Record<string, number>
  /** The body as it was first sent, so that a repeat is the same to the letter. */
  sent: Record<string, unknown> | null
  attachments: Attachment[]
  /** What a person recognises it by. */
  title: string
  caseId: string | null
  keptAt: number
  state: State
  /** Why the system has refused it; null if it was held back. */
  problem: { code: string; title: string; detail: string } | null
  number: string | null
  /** The system has answered that a life may be in danger. */
  isDanger?: boolean
  /** The report has joined its reporter's open case. */
  isRepeat?: boolean
  /** The form it was made with, so that it can be corrected. */
  form: FormSnapshot | null
  /** Its words stay on this device only until they have arrived. */
  isPrivate?: boolean
}

/** A request as it was sent. */
export interface Version {
  path: string
  body: Record<string, unknown>
}

/** A file's bytes. An ArrayBuffer, since WebKit has lost blobs that were kept in IndexedDB. */
export interface Bytes {
  key: string
  bytes: ArrayBuffer
}

/** A form as it stands, and where it is. */
export interface FormSnapshot {
  name: string
  address: string
  /** The fields. Devices have stored them under this name. */
  said: Record<string, unknown>
  shots: Record<string, MediaFile[]>
}

const entry = (each: Entry): Change => ({ store: 'entries', key: each.key, value: each })
const fileOf = ({ key }: { key: string }): Change => ({ store: 'bytes', key })
const factOf = (name: string, value?: unknown): Change => ({ store: 'facts', key: name, value })

const draftOf = (name: string | undefined): Change[] => (name ? [factOf(`draft ${name}`), factOf(`files ${name}`)] : [])

/** Whether something that a person has made would be lost with this page. */
export const isAtRisk = computed(() =>
  [...unwritten.values()].some(({ store, key, value }) => {
    if (value === undefined) return false
    return store === 'facts' ? /^(draft|files) /.test(key) : store === 'bytes' || (value as Entry).state !== 'arrived'
  }),
)

// The browser asks in its own words.
addEventListener('beforeunload', event => isAtRisk.value && event.preventDefault())

export const allEntries = (): Promise<Entry[]> => all<Entry>('entries')

export const find = (key: string): Promise<Entry | undefined> => get('entries', key)

/** Change some fields of an entry, and return it as it is then; undefined if it has been deleted. */
export const updateEntry = (key: string, fields: (kept: Entry) => Partial<Entry>): Promise<Entry | undefined> =>
  update<Entry>('entries', key, kept => ({ ...kept, ...fields(kept) }))

export const bytesOf = (key: string): Promise<Bytes | undefined> => get('bytes', key)

/** Keep entries with those of their files that are not kept yet; the draft and the `replaced` are gone at the same time. */
export const saveEntries = (
  entries: Entry[],
  files: Bytes[],
  draft: string | undefined,
  replaced: Entry[] = [],
): Promise<void> =>
  write([
    ...replaced.map(({ key }) => ({ store: 'entries' as const, key })),
    ...entries.map(entry),
    ...files.map(file => ({ ...fileOf(file), value: file })),
    ...draftOf(draft),
  ])

/** Note that an entry has arrived, and delete its files. */
export const markArrived = (each: Entry): Promise<void> => write([entry(each), ...each.attachments.map(fileOf)])

export const discard = (entries: Entry[]): Promise<void> =>
  write(
    entries.flatMap(({ key, attachments, form }) => [
      { store: 'entries' as const, key },
      ...attachments.map(fileOf),
      // The form's own draft may be the next thing that somebody is writing.
      ...draftOf(form?.name.endsWith(key) ? form.name : undefined),
    ]),
  )

/** What is useful without a network: who is signed in, the categories, the last answers, unfinished forms. */
export const loadLocal = <T>(name: string): Promise<T | undefined> => get('facts', name)

export const saveLocal = (name: string, value: unknown): Promise<void> => write([factOf(name, value)])

/** Keep an unfinished form's files, with the bytes of those that are new. */
export const saveDraftFiles = (draft: string, shots: Record<string, MediaFile[]>, added: Bytes[]): Promise<void> =>
  write([
    factOf(`files ${draft}`, Object.values(shots).some(({ length }) => length) ? shots : undefined),
    ...added.map(file => ({ ...fileOf(file), value: file })),
  ])

/** Return the names of the facts that begin so. */
export const localKeys = async (prefix: string): Promise<string[]> =>
  (await keys('facts')).filter(name => name.startsWith(prefix))

/** Delete entries and facts, and the files that only they need. */
export async function erase(entries: Entry[], facts: string[]): Promise<void> {
  await write([...entries.map(({ key }) => ({ store: 'entries' as const, key })), ...facts.map(name => factOf(name))])
  await deleteOrphanedFiles()
}

/** Delete files that belong to nothing any more. */
export async function deleteOrphanedFiles(): Promise<void> {
  // In this order: whatever another tab does meanwhile, a file that is needed is found in a draft or in an entry.
  const files = await keys('bytes')
  const drafts = await Promise.all(
    (await localKeys('files ')).map(name => loadLocal<Record<string, MediaFile[]>>(name)),
  )
  const drafted = drafts.flatMap(shots => Object.values(shots ?? {}).flat())
  const needed = new Set(
    [...drafted, ...(await allEntries()).flatMap(({ attachments }) => attachments)].map(({ key }) => key),
  )
  const left = files.filter(key => !needed.has(key))
  if (left.length) await write(left.map(key => fileOf({ key })))
}
