import { computed } from 'vue'
import { readList } from '../../api/answers'
import { combinePaging } from '../../api/paging'
import { url } from '../../api/routes'
import type { ConsultationView, SmallHearingView } from '../../api/types'
import { account } from '../../session/session'
import { t } from './words'

/** Read the consultations and small hearings of the user's community as one list, newest first. */
export function readMatters() {
  const community = account.value?.community
  const consultations = readList(url('/consultations', { community }))
  const hearings = readList(url('/small-hearings', { community }))
  const lists = [consultations, hearings]
  const matters = computed(() =>
    [
      ...(consultations.answer.value?.items ?? []).map(view => ({
        id: view.consultation_id,
        at: view.asked_at,
        kind: t.consultation,
        view,
      })),
      ...(hearings.answer.value?.items ?? []).map(view => ({
        id: view.small_hearing_id,
        at: view.announced_at,
        kind: t.hearing,
        view,
      })),
    ].sort((a, b) => b.at.localeCompare(a.at)),
  )
  const reading = { ...consultations, ...combinePaging(lists) }
  return { matters, reading, refresh: reading.refresh }
}

export const isConsultation = (matter: ConsultationView | SmallHearingView): matter is ConsultationView =>
  'options' in matter
