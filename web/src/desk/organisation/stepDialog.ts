import type { Option } from '../../forms/field'
import { inject, provide, shallowRef, type InjectionKey, type ShallowRef } from 'vue'
import { useAction, type Action } from '../../api/action'
import { refreshAll } from '../../api/answers'
import { api } from '../../api/client'
import type { Answer, Body, Target } from '../../api/routes'

/** A field of a form. `yuan` is typed in yuan and sent in fen; `many` is several of `options`. */
export interface Field<Name extends string = string> {
  name: Name
  label: string
  kind?: 'text' | 'date' | 'yuan' | 'number' | 'flag' | 'one' | 'many'
  options?: Option[]
  value?: unknown
  isOptional?: boolean
}

/** A step with a short form. `body` makes what is sent of the answers. */
export interface Step {
  title: string
  path: string
  fields: Field[]
  version?: number
  body?: (answers: Record<string, unknown>) => object
  onDone?: (receipt: unknown) => void
}

/** A step as a page describes it: its fields are those of the route's body, and `body` adds what they leave out. */
type CheckedStep<T, Name extends keyof Body<T> & string> = Omit<Step, 'path' | 'fields' | 'body' | 'onDone'> & {
  path: T
  fields: Field<Name>[]
  body?: (answers: NoInfer<Pick<Body<T>, Name>>) => NoInfer<Body<T>>
  onDone?: (receipt: NoInfer<Answer<T, 'post'>>) => void
} & NoInfer<Pick<Body<T>, Name> extends Body<T> ? unknown : { body: unknown }>

interface StepDialog {
  step: ShallowRef<Step | null>
  openStep: <T extends Target<'post'>, Name extends keyof Body<T> & string>(step: CheckedStep<T, Name>) => void
  /** Take a step that needs no form. */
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

