import { computed, onScopeDispose } from 'vue'
import { api } from '../../../api/client'
import { useQuery } from '../../../api/query'
import { url } from '../../../api/routes'
import { useNow } from '../../../time/clock'
import { speakingOrder, remainingSpeechMs } from './floor'

const POLL_MS = 2000
const TICK_MS = 250
const TIMEOUT_S = 5

/** Poll a hearing in progress for its speaker and queue. */
export function useLiveHearing(id: () => string) {
  const hearingQuery = useQuery(() => url('/hearings/{hearing_id}', { hearing_id: id() }), {
    ask: address => api.get(address, { timeoutS: TIMEOUT_S }),
  })
  const clock = useNow(TICK_MS)
  const pollTimer = setInterval(() => void hearingQuery.refresh(), POLL_MS)
  onScopeDispose(() => clearInterval(pollTimer))

  const floor = computed(() => speakingOrder(hearingQuery.data.value ?? { speeches: [] }))
  /** The speaker's countdown, which keeps running offline. */
  const remainingMs = computed(() =>
    floor.value.speaking
      ? remainingSpeechMs(floor.value.speaking, hearingQuery.data.value!.speech_minutes, clock.value)
      : 0,
  )
  return { query: hearingQuery, floor, remainingMs }
}
