/** The state of the form that says which buildings of an incident are restored. */
import { computed, watch } from 'vue'
import { api } from '../../api/client'
import { refreshAll } from '../../api/query'
import { url } from '../../api/routes'
import type { PlaceView, PublicIncident } from '../../api/types'
import { useForm } from '../../forms/form'
import { isRestored, listBuildings, toCodes } from '../../incident/buildings'
import { waiting } from '../../outbox/outbox'
import { toTimestamp } from '../../time/calendar'
import { isAnswered } from './state'
import { t } from './words'

const POLL_MS = 1000
const MAX_POLLS = 60

/** Wait until a completion has left the outbox and reached the main case; return false if it never does. */
async function awaitCompletion(caseId: string, orderId: string): Promise<boolean> {
  for (let polls = 0; polls < MAX_POLLS;) {
    if (!waiting.value.some(({ path }) => path.includes(orderId))) {
      polls++
      if (isAnswered(await api.get(url('/cases/{case_id}', { case_id: caseId })).catch(() => null))) return true
    }
    await new Promise(resolve => setTimeout(resolve, POLL_MS))
  }
  return false
}

/** With `startsRestored`, every building is ticked until the user unticks it. */
export function useEnding(incident: () => PublicIncident, startsRestored: () => boolean) {
  const { incident_id } = incident()
  const result = computed(() => (incident().state === 'ended' ? (incident().latest?.text ?? '') : ''))
  const form = useForm({
    draft: `incident-end ${incident_id}`,
    initial: () => ({
      text: result.value,
      estimate: '',
      /** Only the boxes that were touched, so that an old draft does not undo what has happened since. */
      ticks: {} as Record<string, boolean>,
    }),
  })
  const { values } = form

  const buildings = computed(() => listBuildings(incident()))
  const wasRestored = (place: PlaceView) => !!isRestored(incident(), place)
  const isTicked = (place: PlaceView) => values.ticks[place.code] ?? (startsRestored() || wasRestored(place))
  const ticked = computed(() => buildings.value.filter(isTicked))
  const left = computed(() => buildings.value.filter(each => !isTicked(each)))
  const restored = computed(() => ticked.value.filter(each => !wasRestored(each)))
  const resumed = computed(() => left.value.filter(wasRestored))
  const stockText = computed(() => {
    if (!left.value.length) return t.allRestoredText
    return ticked.value.length ? t.partlyRestoredText : t.notRestoredText
  })
  // The result's text says that the outage is over, so clear it while some buildings are still affected.
  watch(
    () => !!left.value.length,
    isUnfinished => {
      if (isUnfinished && values.text === result.value) values.text = ''
    },
  )

  function tick(codes: string[], isOn: boolean): void {
    values.ticks = { ...values.ticks, ...Object.fromEntries(codes.map(code => [code, isOn])) }
  }

  const path = url('/incidents/{incident_id}/end', { incident_id })

  async function send(): Promise<void> {
    await form.post(path, {
      text: values.text.trim() || stockText.value,
      restored: toCodes(restored.value, buildings.value),
      still_affected: toCodes(resumed.value, buildings.value),
      ...(left.value.length && values.estimate && { estimate: toTimestamp(values.estimate) }),
    })
    refreshAll()
  }

  /**
   * End the incident everywhere, once the order's completion has arrived. This outlives the form. If the page is closed
   * first, the draft stays, and the end is a to-do of the lead and the dispatchers.
   */
  const endAfterCompletion = (orderId: string): Promise<void> =>
    form.submit(async () => {
      const text = values.text.trim() || t.allRestoredText
      if (!(await awaitCompletion(incident_id, orderId))) return false
      await form.post(path, { text })
      refreshAll()
    })

  return { form, buildings, ticked, left, restored, resumed, stockText, tick, send, endAfterCompletion }
}

export type Ending = ReturnType<typeof useEnding>
