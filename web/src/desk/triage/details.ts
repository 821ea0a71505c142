import { shallowReactive } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { CaseView, EvidenceFile, TriageItem } from '../../api/types'

/** What is known of a report beyond the list. */
export interface CaseDetails {
  view: CaseView
  files: EvidenceFile[]
}

export const caseDetails = shallowReactive(new Map<string, CaseDetails>())

/** Which version of each case has been asked for. */
const requestedVersions = new Map<string, number>()

type CaseReference = Pick<TriageItem, 'case_id' | 'version'> & { picture?: string | null }

/** Fetch cases with their pictures before somebody comes to them, unless that version is here already. */
export function prefetchDetails(cases: readonly CaseReference[]): void {
  for (const known of cases) {
    const { case_id: id, version } = known
    if (requestedVersions.get(id) === version) continue
    requestedVersions.set(id, version)
    void loadDetails(known).then(
      found => caseDetails.set(id, found),
      () => requestedVersions.delete(id),
    )
  }
}

async function loadDetails({ case_id: id, picture }: CaseReference): Promise<CaseDetails> {
  const [view, files] = await Promise.all([
    api.get(url('/cases/{case_id}', { case_id: id })),
    picture === null ? [] : api.get(url('/cases/{case_id}/evidence', { case_id: id })).then(({ items }) => items),
  ])
  for (const { kind, url, poster_url: poster } of files) {
    const shown = kind === 'photo' ? url : poster
    if (shown) new Image().src = shown
  }
  return { view, files }
}
