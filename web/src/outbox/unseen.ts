/** What was done on this phone and may be missing from the server's answer that a page shows. */
import { computed, inject, type ComputedRef, type InjectionKey, type Ref } from 'vue'
import { updateEntry, type Entry } from '../storage/store'
import { HOUSEHOLD_KINDS } from './delivery'
import { entries } from './outbox'

/** Return the entries that wait, and those that arrived after an answer was asked for. */
export const unseenSince = (askedAt: number): Entry[] =>
  entries.value.filter(({ state, keptAt, arrivedAt = keptAt }) =>
    // If the clock was set back, no answer would ever seem newer than the arrival.
    state === 'arrived' ? askedAt < arrivedAt && arrivedAt <= Date.now() : state === 'waiting',
  )

/** Erase the codes that tick off tasks, once the round shows them as done: they reveal who needs care. */
export async function forgetSettledTasks(roundAskedAt: number): Promise<void> {
  const unseen = unseenSince(roundAskedAt)
  const arrived = entries.value.filter(each => each.state === 'arrived' && !unseen.includes(each))
  for (const { key, kind, body } of arrived)
    if (kind !== 'canvass' && HOUSEHOLD_KINDS.includes(kind) && Object.keys(body).length)
      await updateEntry(key, () => ({ body: {} }))
}

/** A page provides the `at` of the query whose data it hands to its parts. */
export const ASKED_AT: InjectionKey<Ref<number>> = Symbol()

/** Return the entries that may be missing from the data that the page has handed to this component. */
export function useUnseen(): ComputedRef<Entry[]> {
  const askedAt = inject(ASKED_AT, null)
  return computed(() => unseenSince(askedAt?.value ?? Infinity))
}
