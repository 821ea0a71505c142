/** The one way to build and send a form: `useForm` holds its state, and `AppForm` shows it. */
import { shallowReactive, type InjectionKey } from 'vue'
import { errorMessage } from '../api/action'
import { isFinalRefusal, Problem, signedOut, Unreachable } from '../api/call'
import type { WithBody } from '../api/client'
import { isOffline } from '../api/network'
import { refreshAll } from '../api/query'
import type { Target } from '../api/routes'
import { enqueue, type Submission } from '../outbox/outbox'
import type { MediaFile } from '../storage/store'
import { Draft, type DraftOptions } from './draft'
import { FormRequests } from './requests'
import { t } from './words'

/** Thrown by a form's action to show messages under fields: `new FieldErrors({ title: t.tooShort })`. */
export class FieldErrors extends Error {
  constructor(readonly messages: Record<string, string>) {
    super(Object.values(messages).join(' '))
  }
}

export interface FormOptions<Values, FileField extends string> extends DraftOptions<Values, FileField> {
  /** The values stay editable while they are sent, and remain afterwards, as in settings or a search. */
  keepValues?: boolean
}

/** The part of a form that `AppForm` and the fields use. */
export interface FormState {
  busy: boolean
  /** An error that concerns no single field. */
  error: string
  fieldErrors: Record<string, string>
  /** The mounted fields by name, each with a function that returns what is wrong with its input. */
  readonly fields: Map<string, () => string>
  readonly keepValues: boolean
  /**
   * Run an action, unless one is running, and show what it throws. Afterwards the form is reset, unless the action
   * throws or returns `false`.
   */
  submit(action: () => unknown): Promise<void>
}

export interface Form<Values, FileField extends string = never> extends FormState {
  readonly values: Values
  readonly files: Record<FileField, MediaFile[]>
  /** Resolves once the stored draft has been restored. */
  readonly loaded: Promise<void>
  /** Send a command from an action. It takes effect once, across retries, reloads and tabs. */
  post: WithBody<'post'>
  /** Put a command into the outbox, which sends it when it can. */
  enqueue<T extends Target<'post'>>(submission: Omit<Submission<T>, 'draft'>): Promise<void>
  /** Return the time of the submission, for a request's body. Retries keep it. */
  submittedAt(): string
  /** Discard the draft and restore the initial values. */
  reset(): void
}

export const FORM: InjectionKey<FormState> = Symbol()

export function useForm<Values extends object, FileField extends string = never>(
  options: FormOptions<Values, FileField>,
): Form<Values, FileField> {
  const draft = new Draft(options)
  const requests = new FormRequests(draft)

  function clearErrors(): void {
    form.error = ''
    form.fieldErrors = {}
  }

  function reset(keepValues = false): void {
    draft.reset({ keepValues })
    requests.clear()
  }

  async function submit(action: () => unknown): Promise<void> {
    if (form.busy) return
    form.busy = true
    clearErrors()
    try {
      if (!draft.isLoaded) await draft.loaded
      const { key } = draft
      requests.startPress()
      const isFinished = (await action()) !== false
      // After a reset by the action itself, the form may already hold the next entry.
      if (isFinished && key === draft.key) reset(form.keepValues)
    } catch (error) {
      if (error instanceof Problem && error.code === 'stale_version') refreshAll()
      form.fieldErrors = errorsByField(error, form.fields)
      if (!Object.keys(form.fieldErrors).length) form.error = describeFailure(error, requests.isOutcomeUnknown)
    } finally {
      form.busy = false
    }
  }

  const form: Form<Values, FileField> = shallowReactive<Form<Values, FileField>>({
    values: draft.values,
    files: draft.files,
    loaded: draft.loaded,
    busy: false,
    error: '',
    fieldErrors: {},
    fields: new Map(),
    keepValues: !!options.keepValues,
    submit,
    post: requests.post.bind(requests) as WithBody<'post'>,
    enqueue: submission =>
      enqueue({ ...submission, draft: { key: () => draft.key, form: () => draft.snapshot(), clear: reset } }),
    submittedAt: () => new Date(requests.submittedAt).toISOString(),
    reset() {
      reset()
      clearErrors()
    },
  })
  return form
}

/** Assign an error's messages to the mounted fields that it names. */
function errorsByField(error: unknown, fields: FormState['fields']): Record<string, string> {
  if (error instanceof FieldErrors)
    return Object.fromEntries(Object.entries(error.messages).filter(([name]) => fields.has(name)))
  if (!(error instanceof Problem)) return {}
  const names = [error.faults.field ?? '', ...(error.code === 'invalid' ? Object.keys(error.faults) : [])]
  const name = names.find(candidate => fields.has(candidate))
  return name ? { [name]: errorMessage(error) } : {}
}

function describeFailure(error: unknown, isOutcomeUnknown: boolean): string {
  if (isFinalRefusal(error) && error.code === 'stale_version') return t.hasChanged
  if (isFinalRefusal(error) && error.code === 'key_reused') return t.alreadyReceived
  if (error instanceof Unreachable && isOffline.value) return t.needsNetwork
  if (!isOutcomeUnknown) return errorMessage(error)
  if (signedOut.value) return t.signInAndRetry
  const isUnanswered = error instanceof Unreachable || (error instanceof Problem && error.status >= 500)
  return isUnanswered ? t.notSure : errorMessage(error)
}
