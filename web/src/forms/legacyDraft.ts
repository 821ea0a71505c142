import { onScopeDispose, ref, toRaw, watch, type Ref } from 'vue'
import { callerId } from '../api/call'
import { uuid } from '../lib/uuid'
import { releaseIfUnchanged } from '../outbox/outbox'
import type { MediaFile } from '../storage/store'
import { loadLocal, saveLocal, saveDraftFiles, type FormSnapshot } from '../storage/store'

type Shots = Record<string, MediaFile[]>

/** An unfinished form. */
export interface Draft<Fields> {
  fields: Ref<Fields>
  shots: Ref<Shots>
  /** The Idempotency-Key of what is made of it: sent from two tabs, or by a double tap, it is still one thing. */
  key: () => string
  /** Take a new key, also for after a reload: the system remembers what it has refused under the old one. */
  renewKey: () => void
  /** Return it as it stands. */
  form: () => FormSnapshot
  /** Begin anew: it has been kept, or is not needed. */
  clear: () => void
}

interface StoredDraft<Fields> {
  key: string
  /** The fields. Devices have stored them under this name. */
  said: Fields
}

/** Return the name of a form's draft: that of a correction, if this page was opened for one. */
function nameOf(title: string): string {
  const own = `${callerId()} ${title}`
  const { draft: name, key } = history.state ?? {}
  return name === `${own} ${key}` ? name : own
}

function keepInTab(name: string, text: string): void {
  try {
    sessionStorage.setItem(name, text)
  } catch {
    // The disk may take it all the same.
  }
}

/**
 * Store a draft's text. A reload ends the writes that still wait for the disk, one for each letter, so the tab has the
 * latest until it is written.
 */
async function save(name: string, stored?: StoredDraft<unknown>): Promise<void> {
  const text = JSON.stringify(stored ?? null)
  keepInTab(name, text)
  await saveLocal(name, stored)
  if (sessionStorage.getItem(name) === text) sessionStorage.removeItem(name)
}

/**
 * Keep an unfinished form: opening the camera may clear the page out of a small phone. Text is written at each letter,
 * a photo once, when it has been taken. With `anew`, the text of an earlier draft is dropped.
 */
export function draft<Fields extends object>(
  title: string,
  blank: Fields,
  fileFields: string[],
  anew = false,
): Draft<Fields> {
  const name = nameOf(title)
  const nothing = JSON.stringify(blank)
  const noShots = (): Shots => Object.fromEntries(fileFields.map(field => [field, []]))
  const fields = ref(JSON.parse(nothing)) as Ref<Fields>
  const shots = ref(noShots()) as Ref<Shots>
  let key = uuid()
  let isRead = false
  let isLeft = false
  let last = ''

  /** What is typed before a slow phone has read the draft waits in the tab, under this name. */
  const early = `typed ${name}`
  if (!anew) Object.assign(fields.value, JSON.parse(sessionStorage.getItem(early) ?? '{}'))
  const typed = () =>
    Object.fromEntries(
      Object.entries(fields.value).filter(
        ([field, value]) => JSON.stringify(value) !== JSON.stringify(blank[field as keyof Fields]),
      ),
    )

  async function read(): Promise<void> {
    const unwritten = sessionStorage.getItem(`draft ${name}`)
    if (anew) await save(`draft ${name}`)
    else if (unwritten) await save(`draft ${name}`, JSON.parse(unwritten) ?? undefined)
    const [stored, taken] = await Promise.all([
      loadLocal<StoredDraft<Fields>>(`draft ${name}`),
      loadLocal<Shots>(`files ${name}`),
    ])
    if (isLeft) return
    if (stored) [key, last] = [stored.key, JSON.stringify(stored.said)]
    fields.value = { ...blank, ...stored?.said, ...typed() }
    for (const field of fileFields) shots.value[field] = [...(taken?.[field] ?? []), ...shots.value[field]!]
    isRead = true
    write()
    sessionStorage.removeItem(early)
  }

  function write(): void {
    if (isLeft) return
    if (!isRead) return keepInTab(early, JSON.stringify(typed()))
    const text = JSON.stringify(fields.value)
    // A correction that has been emptied still stands for its entry.
    const isBlank = text === nothing && !Object.values(shots.value).some(each => each.length) && !name.endsWith(key)
    if (last === (isBlank ? '' : text)) return
    last = isBlank ? '' : text
    void save(`draft ${name}`, isBlank ? undefined : { key, said: JSON.parse(text) })
  }

  async function writeFiles(): Promise<void> {
    if (!isRead) return
    const taken = Object.values(shots.value).flat().map(toRaw)
    const added = taken.flatMap(({ key, bytes }) => (bytes ? [{ key, bytes }] : []))
    write()
    await saveDraftFiles(name, withoutBytes(shots.value), added)
    // They are on the disk now, and a video is as large as all else on a small phone.
    for (const shot of taken) shot.bytes = null
  }

  const form = (): FormSnapshot => ({
    // A form that was begun before signing in belongs to whoever sends it.
    name: name.startsWith(' ') ? callerId() + name : name,
    address: location.pathname + location.hash,
    said: JSON.parse(JSON.stringify(fields.value)),
    shots: withoutBytes(shots.value),
  })

  void read()
  watch(fields, write, { deep: true })
  watch(shots, writeFiles, { deep: 1 })
  onScopeDispose(() => {
    // What was changed in the moment of leaving has not been watched yet.
    write()
    if (isRead && name.endsWith(key)) releaseIfUnchanged(key, form())
    isLeft = true
  })

  return {
    fields,
    shots,
    key: () => key,
    renewKey() {
      ;[key, last] = [uuid(), '']
      write()
    },
    form,
    clear() {
      ;[key, last] = [uuid(), '']
      fields.value = JSON.parse(nothing)
      shots.value = noShots()
      sessionStorage.removeItem(early)
      void save(`draft ${name}`)
      void saveDraftFiles(name, noShots(), [])
    },
  }
}

const withoutBytes = (shots: Shots): Shots =>
  Object.fromEntries(
    Object.entries(shots).map(([field, each]) => [field, each.map(shot => ({ ...toRaw(shot), bytes: null }))]),
  )
