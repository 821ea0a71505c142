import { onScopeDispose, reactive, toRaw, toValue, watch } from 'vue'
import { callerId } from '../api/call'
import { uuid } from '../lib/uuid'
import { filesFinished, filesInProgress } from '../media/progress'
import { resumeIfUnchanged } from '../outbox/outbox'
import { saveDraftFiles, type FormSnapshot, type MediaFile } from '../storage/store'
import {
  draftName,
  earlyInput,
  loadDraft,
  saveDraft,
  saveTabDraft,
  type StoredDraft,
  type FilesByField,
} from './draftStorage'

export interface DraftOptions<Values, FileField extends string> {
  /** The draft's name, unique to what the form is about. With `false`, nothing is stored on the device. */
  draft: string | false
  /** The draft ends with its tab. Use it for register data, since deleting a person cannot reach a device. */
  tabOnly?: boolean
  /** JSON values. When a getter's result changes, the fields that the user has not edited follow it. */
  initial: Values | (() => Values)
  /** Fields that are never stored, such as passwords, identity numbers and chosen `File`s. */
  unsaved?: NoInfer<keyof Values>[]
  /** Fields that hold photos, videos or recordings. */
  files?: FileField[]
}

const clone = <T>(value: T): T => (value === undefined ? value : JSON.parse(JSON.stringify(value)))
const isEqual = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other)
const isEmpty = (record: object): boolean => !Object.keys(record).length

const withoutBytes = (files: FilesByField): FilesByField =>
  Object.fromEntries(
    Object.entries(files).map(([field, list]) => [field, list.map(file => ({ ...toRaw(file), bytes: null }))]),
  )

/** A form's values, saved on every change: opening the camera can unload the page on a small phone. */
export class Draft<Values extends object, FileField extends string = string> {
  readonly values: Values
  readonly files = reactive({}) as Record<FileField, MediaFile[]>
  readonly loaded: Promise<void>
  isLoaded: boolean
  /** The idempotency key of the submission, shared by all tabs that show this draft. */
  key = uuid()
  /** For each request that the form has sent, how often its key was replaced. */
  attempts: Record<string, number> = {}

  /** The storage name; empty if the draft is not stored. */
  private readonly name: string
  /** A field counts as edited when it differs from its value here. */
  private baseline: Values
  private lastSaved: string | undefined
  private isDisposed = false

  constructor(private readonly options: DraftOptions<Values, FileField>) {
    this.name = options.draft ? draftName(options.draft) : ''
    this.baseline = this.initialValues()
    this.values = reactive({ ...this.initialValues(), ...earlyInput.load(this.name) }) as Values
    this.clearFiles()
    this.isLoaded = !this.name
    this.loaded = this.name ? this.load() : Promise.resolve()
    watch(
      () => JSON.stringify(toValue(options.initial)),
      () => this.followInitialValues(),
    )
    watch(this.values, () => this.save())
    watch(this.files, () => this.saveFiles(), { deep: 2 })
    onScopeDispose(() => this.dispose())
  }

  save(): void {
    if (!this.name || this.isDisposed) return
    const said = this.editedValues()
    if (!this.isLoaded) return earlyInput.save(this.name, said)
    const isBlank = isEmpty(said) && isEmpty(this.attempts) && !this.allFiles().length && !this.isCorrection()
    const stored = isBlank ? undefined : { key: this.key, said, attempts: this.attempts }
    if (JSON.stringify(stored) === this.lastSaved) return
    this.lastSaved = JSON.stringify(stored)
    this.store(stored)
  }

  /** Delete the stored draft and start a new submission. */
  reset({ keepValues = false } = {}): void {
    this.key = uuid()
    this.attempts = {}
    this.lastSaved = undefined
    if (!keepValues) {
      const initial = this.initialValues()
      for (const field in this.values) if (!(field in initial)) delete this.values[field]
      Object.assign(this.values, initial)
      this.clearFiles()
    }
    this.baseline = clone(this.values)
    if (!this.name) return
    earlyInput.clear(this.name)
    this.store(undefined)
    if (this.options.files?.length) void saveDraftFiles(this.name, {}, [])
  }

  /** Return what the outbox needs to reopen this form for a correction. */
  snapshot(): FormSnapshot | null {
    if (!this.name) return null
    return {
      // A draft that was started before signing in belongs to whoever sends it.
      name: this.name.startsWith(' ') ? callerId() + this.name : this.name,
      address: location.pathname + location.hash,
      said: clone(Object.fromEntries(this.storableEntries())),
      shots: withoutBytes(this.files),
    }
  }

  private store(draft: StoredDraft | undefined): void {
    const save = this.options.tabOnly ? saveTabDraft : saveDraft
    void save(this.name, draft)
  }

  private async load(): Promise<void> {
    const keyAtStart = this.key
    const [stored, storedFiles] = await loadDraft(this.name)
    if (this.isDisposed) return
    const wasReset = this.key !== keyAtStart
    if (stored && !wasReset) {
      this.key = stored.key
      this.attempts = stored.attempts ?? {}
      this.lastSaved = JSON.stringify(stored)
      Object.assign(this.values, stored.said, this.editedValues())
      for (const field of this.options.files ?? [])
        this.files[field] = [...(storedFiles?.[field] ?? []), ...this.files[field]]
    }
    this.isLoaded = true
    this.save()
    earlyInput.clear(this.name)
    if (this.allFiles().length) void this.saveFiles()
  }

  private async saveFiles(): Promise<void> {
    if (!this.name || !this.isLoaded) return
    const files = this.allFiles()
    const added = files.flatMap(({ key, bytes }) => (bytes ? [{ key, bytes }] : []))
    this.save()
    await saveDraftFiles(this.name, withoutBytes(this.files), added)
    // Free the memory: a video can exhaust a small phone.
    for (const file of files) file.bytes = null
  }

  private followInitialValues(): void {
    const initial = this.initialValues()
    for (const field in initial)
      if (isEqual(this.values[field], this.baseline[field])) this.values[field] = clone(initial[field])
    this.baseline = initial
    this.save()
  }

  private async dispose(): Promise<void> {
    // The watcher has not seen changes made in this tick.
    this.save()
    if (this.options.files?.length && filesInProgress.value) {
      const countBefore = this.allFiles().length
      await filesFinished()
      if (this.allFiles().length > countBefore) await this.saveFiles()
    }
    if (this.isLoaded && this.isCorrection()) resumeIfUnchanged(this.key, this.snapshot()!)
    this.isDisposed = true
  }

  private initialValues(): Values {
    return clone(toValue(this.options.initial))
  }

  private storableEntries(): [string, unknown][] {
    return Object.entries(this.values).filter(([field]) => !this.options.unsaved?.includes(field as keyof Values))
  }

  private editedValues(): object {
    return Object.fromEntries(
      this.storableEntries().filter(([field, value]) => !isEqual(value, this.baseline[field as keyof Values])),
    )
  }

  private allFiles(): MediaFile[] {
    return Object.values<MediaFile[]>(this.files).flat().map(toRaw)
  }

  private clearFiles(): void {
    for (const field of this.options.files ?? []) this.files[field] = []
  }

  /** Return whether this draft edits an entry of the outbox. */
  private isCorrection(): boolean {
    return this.name.endsWith(this.key)
  }
}
