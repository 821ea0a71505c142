import { inject, provide, shallowRef, type InjectionKey, type ShallowRef } from 'vue'
import { useAction } from '../../api/action'
import { refreshAll } from '../../api/answers'
import { api } from '../../api/client'
import type { Answer, Body, Target } from '../../api/routes'

export interface Option {
  value: string
  label: string
}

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
  then?: (receipt: unknown) => void
}

/** A step as a page describes it: its fields are those of the route's body, and `body` adds what they leave out. */
type CheckedStep<T, Name extends keyof Body<T> & string> = Omit<Step, 'path' | 'fields' | 'body' | 'then'> & {
  path: T
  fields: Field<Name>[]
  body?: (answers: NoInfer<Pick<Body<T>, Name>>) => NoInfer<Body<T>>
  then?: (receipt: NoInfer<Answer<T, 'post'>>) => void
} & NoInfer<Pick<Body<T>, Name> extends Body<T> ? unknown : { body: unknown }>

interface StepDialog {
  step: ShallowRef<Step | null>
  ask: <T extends Target<'post'>, Name extends keyof Body<T> & string>(step: CheckedStep<T, Name>) => void
  /** Take a step that needs no form. */
  act: <T extends Target<'post'>>(path: T, body: Body<NoInfer<T>>) => Promise<void>
  sending: ReturnType<typeof useAction>
}

const KEY: InjectionKey<StepDialog> = Symbol()

/** Let the parts of a page share one dialog for their forms. */
export function provideStepDialog(): StepDialog {
  const step = shallowRef<Step | null>(null)
  const sending = useAction()
  const dialog: StepDialog = {
    step,
    sending,
    ask: (one: unknown) => void (step.value = one as Step),
    act: (path, body) => sending.run(() => api.post<typeof path>(path, body).then(refreshAll)),
  }
  provide(KEY, dialog)
  return dialog
}

export const useStepDialog = (): StepDialog => inject(KEY)!

const YUAN = new Intl.NumberFormat('en', { minimumFractionDigits: 2 })

export const yuan = (fen: number): string => YUAN.format(fen / 100)
export const squareMetres = (hundredths: number): string => (hundredths / 100).toLocaleString('en')
