import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { TodoKind } from '../../api/types'
import { ALL_KINDS, isAboutCase, KINDS, kindsOf, type Chip } from './kinds'

export type ChosenChip = Chip | 'all'

/** What the hash names: `#KIND`, `#KIND/ID` or `#all/ID`. A chip's name may stand for its kinds. */
export interface Place {
  chip: ChosenChip
  kind?: TodoKind | undefined
  id: string
  /** A bookmark may have filters such as `grid=…` in place of an id. */
  filters?: string
}

/** The state that the list stores in the browser's history. It is missing after a link from another page. */
interface Remembered {
  todoLimit?: number
}

export function readPlace(): Place {
  const [name = '', id = ''] = location.hash.slice(1).split('/')
  const kind = ALL_KINDS.find(each => each === name) ?? kindsOf(name as Chip)[0]
  const chip = kind ? KINDS[kind].chip : 'all'
  return id.includes('=') ? { chip, kind, id: '', filters: id } : { chip, kind, id }
}

/** Return how many rows were loaded when the list wrote the current address, if it did. */
export const rememberedLimit = (): number | undefined => (history.state as Remembered | null)?.todoLimit

export function writePlace({ chip, kind, id }: Place, todoLimit: number, how: 'pushState' | 'replaceState'): void {
  const name = chip === 'all' ? chip : (kind ?? chip)
  const listHash = name === 'all' ? '' : `#${name}`
  const hash = id ? `#${name}/${id}` : listHash
  history[how]({ ...(history.state as object | null), todoLimit }, '', location.pathname + hash)
}

/** Return the page of a matter that is not in the list. Its id may be that of a case or of an order. */
export async function findOwnPage({ kind, id }: Place): Promise<string> {
  if (kind && !isAboutCase(kind)) return KINDS[kind].page(id)
  const [own, other] = await Promise.all([
    api.get(url('/department/orders/{order_id}', { order_id: id })).catch(() => null),
    api.get(url('/orders/{order_id}', { order_id: id })).catch(() => null),
  ])
  return own ? `/orders/${id}` : `/cases/${other?.case_id ?? id}`
}
