import { shallowReactive } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { CaseView, EvidenceFile, TriageItem } from '../../api/types'

/** What is known of a report beyond the list. */
export interface CaseDetails {
  view: CaseView
  files: EvidenceFile[]
}

export const opened = shallowReactive(new Map<string, CaseDetails>())

/** Which version of each case has been asked for. */
const versions = new Map<string, number>()

type Known = Pick<TriageItem, 'case_id' | 'version'> & { picture?: string | null }

/** Fetch cases with their pictures before somebody comes to them, unless that version is here already. */
export function fetchAhead(cases: readonly Known[]): void {
  for (const known of cases) {
    const { case_id: id, version } = known
    if (versions.get(id) === version) continue
    versions.set(id, version)
    void open(known).then(
      found => opened.set(id, found),
      () => versions.delete(id),
    )
  }
}

async function open({ case_id: id, picture }: Known): Promise<CaseDetails> {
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
