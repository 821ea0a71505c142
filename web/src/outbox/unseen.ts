/** Finds the outbox entries that the data on a page may not reflect yet. */
import { computed, inject, type ComputedRef, type InjectionKey, type Ref } from 'vue'
import { updateEntry, type Entry } from '../storage/store'
import { HOUSEHOLD_KINDS } from './delivery'
import { entries } from './outbox'

/** Return the entries that are still waiting, or were delivered after the request at `askedAt` was sent. */
export const unseenSince = (askedAt: number): Entry[] =>
  entries.value.filter(({ state, keptAt, arrivedAt = keptAt }) =>
    // Ignore delivery times in the future: after the clock is set back, those entries would stay unseen.
    state === 'arrived' ? askedAt < arrivedAt && arrivedAt <= Date.now() : state === 'waiting',
  )

/**
 * Erase what is left of delivered entries about households, since it reveals who needs care. It was kept to show their
 * tasks as done, which the round that was requested at `roundAskedAt` does by itself. Canvasses have another list.
 */
export async function forgetSettledTasks(roundAskedAt: number): Promise<void> {
  const unseen = unseenSince(roundAskedAt)
  const arrived = entries.value.filter(each => each.state === 'arrived' && !unseen.includes(each))
  for (const { key, kind, body } of arrived)
    if (kind !== 'canvass' && HOUSEHOLD_KINDS.includes(kind) && Object.keys(body).length)
      await updateEntry(key, () => ({ body: {} }))
}

/** When the page's main query was sent. The page provides it to the components that show that data. */
export const ASKED_AT: InjectionKey<Ref<number>> = Symbol()

/** Return the outbox entries that the page's data cannot include: those waiting, or delivered after its request. */
export function useUnseen(): ComputedRef<Entry[]> {
  const askedAt = inject(ASKED_AT, null)
  return computed(() => unseenSince(askedAt?.value ?? Infinity))
}
