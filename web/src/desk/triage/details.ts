import { shallowReactive } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { CaseView, EvidenceFile, TriageItem } from '../../api/types'

export interface CaseDetails {
  view: CaseView
  files: EvidenceFile[]
}

export const caseDetails = shallowReactive(new Map<string, CaseDetails>())

const requestedVersions = new Map<string, number>()

/** With a `picture` of null, the case's files are not requested; if it is absent, they are. */
type CaseReference = Pick<TriageItem, 'case_id' | 'version'> & { picture?: string | null }

/** Load cases and their pictures before they are opened, once for each version. */
export function prefetchDetails(cases: readonly CaseReference[]): void {
  for (const item of cases) {
    const { case_id: id, version } = item
    if (requestedVersions.get(id) === version) continue
    requestedVersions.set(id, version)
    void loadDetails(item).then(
      details => caseDetails.set(id, details),
      () => requestedVersions.delete(id),
    )
  }
}

export const thumbnailUrl = (file: EvidenceFile) => (file.kind === 'photo' ? file.url : file.poster_url)

async function loadDetails({ case_id: id, picture }: CaseReference): Promise<CaseDetails> {
  const [view, files] = await Promise.all([
    api.get(url('/cases/{case_id}', { case_id: id })),
    picture === null ? [] : api.get(url('/cases/{case_id}/evidence', { case_id: id })).then(({ items }) => items),
  ])
  for (const thumbnail of files.map(thumbnailUrl)) if (thumbnail) new Image().src = thumbnail
  return { view, files }
}
