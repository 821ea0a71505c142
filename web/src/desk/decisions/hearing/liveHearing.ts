import { computed, onScopeDispose, type ComputedRef, type Ref } from 'vue'
import { read, type Reading } from '../../../api/answers'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { HearingView } from '../../../api/types'
import { useNow } from '../../../time/clock'
import { floorOf, leftMs, type Floor } from './floor'

const POLL_MS = 2000
const TICK_MS = 250
const PATIENCE_S = 5

export interface Following {
  reading: Reading<HearingView>
  floor: ComputedRef<Floor>
  /** How much time the speaker has left; the clock goes on without a network. */
  left: ComputedRef<number>
  at: Readonly<Ref<number>>
}

/** Follow a hearing while it is held. */
export function followHearing(id: () => string): Following {
  const reading = read(() => url('/hearings/{hearing_id}', { hearing_id: id() }), {
    ask: address => api.get(address, { timeoutS: PATIENCE_S }),
  })
  const at = useNow(TICK_MS)
  const polling = setInterval(() => void reading.refresh(), POLL_MS)
  onScopeDispose(() => clearInterval(polling))

  const floor = computed(() => floorOf(reading.answer.value ?? { speeches: [] }))
  const left = computed(() =>
    floor.value.speaking ? leftMs(floor.value.speaking, reading.answer.value!.speech_minutes, at.value) : 0,
  )
  return { reading, floor, left, at }
}
