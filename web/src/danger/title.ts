import { watchEffect } from 'vue'
import type { Certainty } from '../ui/danger/certainty'
import { t } from './words'

/** Show the number of unanswered dangers in the browser tab's title. */
export function useDangersInTitle(count: () => number, certainty: () => Certainty): void {
  watchEffect(onCleanup => {
    if (!count()) return
    const prefix = `${t.waiting[certainty()](count())} · `
    document.title = prefix + document.title
    onCleanup(() => (document.title = document.title.replace(prefix, '')))
  })
}
