import { computed } from 'vue'
import { combinePaging } from '../../api/paging'
import { useListQuery } from '../../api/listQuery'
import { url } from '../../api/routes'
import type { ConsultationView, SmallHearingView } from '../../api/types'
import { account } from '../../session/session'
import { t } from './words'

/** Read the consultations and small hearings of the user's community as one list, newest first. */
export function readMatters() {
  const community = account.value?.community
  const consultations = useListQuery(url('/consultations', { community }))
  const hearings = useListQuery(url('/small-hearings', { community }))
  const lists = [consultations, hearings]
  const matters = computed(() =>
    [
      ...(consultations.data.value?.items ?? []).map(view => ({
        id: view.consultation_id,
        at: view.asked_at,
        kind: t.consultation,
        view,
      })),
      ...(hearings.data.value?.items ?? []).map(view => ({
        id: view.small_hearing_id,
        at: view.announced_at,
        kind: t.hearing,
        view,
      })),
    ].sort((a, b) => b.at.localeCompare(a.at)),
  )
  const query = { ...consultations, ...combinePaging(lists) }
  return { matters, query, refresh: query.refresh }
}

export const isConsultation = (matter: ConsultationView | SmallHearingView): matter is ConsultationView =>
  'options' in matter
