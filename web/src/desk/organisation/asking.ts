import { inject, provide, shallowRef, type InjectionKey, type ShallowRef } from 'vue'
import { refreshAll } from '../../api/answers'
import { attempt } from '../../api/attempt'
import { take } from '../queue/step'

export interface Option {
  value: string
  label: string
}

/** A field of a form. `yuan` is typed in yuan and sent in fen; `many` is several of `options`. */
export interface Asked {
  name: string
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
  fields: Asked[]
  version?: number
  body?: (answers: Record<string, unknown>) => object
  then?: (receipt: Record<string, string>) => void
}

interface Asking {
  step: ShallowRef<Step | null>
  ask: (step: Step) => void
  /** Take a step that needs no form. */
  act: (path: string) => Promise<void>
  sending: ReturnType<typeof attempt>
}

const KEY: InjectionKey<Asking> = Symbol()

/** Let the parts of a page share one dialog for their forms. */
export function provideAsking(): Asking {
  const step = shallowRef<Step | null>(null)
  const sending = attempt()
  const asking = { step, sending, ask: (one: Step) => void (step.value = one), act: (path: string) => sending.run(() => take(path).then(refreshAll)) }
  provide(KEY, asking)
  return asking
}

export const useAsking = (): Asking => inject(KEY)!

const YUAN = new Intl.NumberFormat('en', { minimumFractionDigits: 2 })

export const yuan = (fen: number): string => YUAN.format(fen / 100)
export const squareMetres = (hundredths: number): string => (hundredths / 100).toLocaleString('en')
