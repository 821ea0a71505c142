import { Unreachable } from '../../api/call'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { ReferenceJobView } from '../../api/types'

const POLL_MS = 400
const UPLOAD_S = 180
const UNDER_WAY = ['queued', 'checking', 'writing']

/**
 * Hand a file in and follow it until it has ended, or until `told` says that nobody looks any more.
 * It goes on while the system cannot be reached. Throws: Problem, Unreachable.
 */
export async function runJob(body: FormData, told: (job: ReferenceJobView) => boolean): Promise<ReferenceJobView> {
  let job = await api.post('/reference/jobs', body, { timeoutS: UPLOAD_S })
  while (UNDER_WAY.includes(job.state) && told(job)) {
    await new Promise(resolve => setTimeout(resolve, POLL_MS))
    try {
      job = await api.get(url('/reference/jobs/{job_id}', { job_id: job.job_id }))
    } catch (error) {
      if (!(error instanceof Unreachable)) throw error
    }
  }
  return job
}
