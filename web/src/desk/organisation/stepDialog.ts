import { inject, provide, shallowRef, type InjectionKey, type ShallowRef } from 'vue'
import { useAction, type Action } from '../../api/action'
import { api } from '../../api/client'
import { refreshAll } from '../../api/query'
import type { Answer, Body, Target } from '../../api/routes'
import type { Option } from '../../forms/field'

/** One input of a `Step`'s form. `value` is its initial value. */
export interface Field<Name extends string = string> {
  name: Name
  label: string
  /** `text` is multi-line, `yuan` is typed in yuan and sent in fen, and `one` and `many` choose from `options`. */
  kind?: 'text' | 'date' | 'yuan' | 'number' | 'flag' | 'one' | 'many'
  options?: Option[]
  value?: unknown
  isOptional?: boolean
}

/** A command with a short form. `body` builds the request from the answers. */
export interface Step {
  title: string
  path: string
  fields: Field[]
  version?: number
  body?: (answers: Record<string, unknown>) => object
  onDone?: (receipt: unknown) => void
}

/** A `Step` checked against its route. `body` is required if the fields alone do not make a complete request. */
type CheckedStep<T, Name extends keyof Body<T> & string> = Omit<Step, 'path' | 'fields' | 'body' | 'onDone'> & {
  path: T
  fields: Field<Name>[]
  body?: (answers: NoInfer<Pick<Body<T>, Name>>) => NoInfer<Body<T>>
  onDone?: (receipt: NoInfer<Answer<T, 'post'>>) => void
} & NoInfer<Pick<Body<T>, Name> extends Body<T> ? unknown : { body: unknown }>

interface StepDialog {
  step: ShallowRef<Step | null>
  openStep: <T extends Target<'post'>, Name extends keyof Body<T> & string>(step: CheckedStep<T, Name>) => void
  /** Send a command that needs no form, then refresh the page's data. */
  sendStep: <T extends Target<'post'>>(path: T, body: Body<NoInfer<T>>) => Promise<void>
  sending: Action
}

const KEY: InjectionKey<StepDialog> = Symbol()

/** Let the parts of a page share one dialog for their forms. */
export function provideStepDialog(): StepDialog {
  const step = shallowRef<Step | null>(null)
  const sending = useAction()
  const dialog: StepDialog = {
    step,
    sending,
    openStep: (opened: unknown) => (step.value = opened as Step),
    sendStep: (path, body) => sending.run(() => api.post<typeof path>(path, body).then(refreshAll)),
  }
  provide(KEY, dialog)
  return dialog
}

export const useStepDialog = (): StepDialog => inject(KEY)!
