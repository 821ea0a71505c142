import type { CaseSummary } from '../../api/types'
import { nameOfFinding } from '../proceedings/wording'
import { useApplicantNames } from './applicantNames'

/** Return a function that gives the row of the user's own application its applicant and its decision. */
export function useApplicationRows(): (summary: CaseSummary) => {
  title?: string
  state?: string
  tone?: 'done' | 'waits'
} {
  const nameOf = useApplicantNames()
  return ({ case_id, applicant_id, excerpt = '', finding }) => {
    if (!applicant_id) return {}
    // The first sentence names the service, and the next lists its papers.
    const title = [nameOf(case_id, applicant_id), excerpt.split('。')[0]].filter(Boolean).join(' · ')
    return {
      ...(title && { title }),
      ...(finding && { state: nameOfFinding(finding), tone: finding === 'approved' ? 'done' : 'waits' }),
    }
  }
}
