import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { VoteView } from '../../../api/types'
import { toLocalMinute } from '../../../time/calendar'
import { t } from './words'

/** All that a vote needs until its notice. Times are minutes of the district's clock. */
export interface Plan {
  draft: Pick<VoteView, 'place' | 'places' | 'title' | 'text' | 'roll_kind' | 'mode' | 'important'> & {
    topic_id: string | null
    topic_subject: string | null
    repeats: string | null
  }
  rule: string
  study: { studied_on: string; text: string }
  opens: string
  closes: string
}

const DATE = 10
const POLL_MS = 500
const ROLL_WITHIN_MS = 60_000
export const BEFORE_NOTICE = ['studied', 'rule_bound', 'roll_requested', 'roll_published', 'roll_frozen']

const look = (vote_id: string): Promise<VoteView> => api.get(url('/votes/{vote_id}', { vote_id }))

async function awaitRoll(voteId: string): Promise<void> {
  for (let waited = 0; waited < ROLL_WITHIN_MS; waited += POLL_MS) {
    if ((await look(voteId)).state !== 'roll_requested') return
    await new Promise(resolve => setTimeout(resolve, POLL_MS))
  }
  throw new Error(t.rollIsLate)
}

/** Take back every step after the draft; return false if notice has been given. */
export async function backToDraft(vote_id: string): Promise<boolean> {
  let { state } = await look(vote_id)
  while (BEFORE_NOTICE.includes(state))
    ({ state } = await api.post(url('/votes/{vote_id}/taking-back', { vote_id }), {}))
  return state === 'draft'
}

/** Return a function that takes a plan from draft to notice. After a refusal it goes on with the same vote. */
export function announcer(): (plan: Plan) => Promise<string> {
  let vote_id = ''
  return async ({ draft, rule, study, opens, closes }) => {
    const body = { ...draft, automatic: true }
    if (!vote_id) ({ vote_id } = await api.post('/votes', body))
    else if (await backToDraft(vote_id)) await api.post(url('/votes/{vote_id}/draft', { vote_id }), body)
    else return vote_id
    if (draft.important) await api.post(url('/votes/{vote_id}/study', { vote_id }), study)
    await api.post(url('/votes/{vote_id}/rule', { vote_id }), { rule })
    await api.post(url('/votes/{vote_id}/roll', { vote_id }), { as_of: toLocalMinute().slice(0, DATE) })
    await awaitRoll(vote_id)
    await api.post(url('/votes/{vote_id}/roll/freeze', { vote_id }), {})
    await api.post(url('/votes/{vote_id}/notice', { vote_id }), {
      opens_at: `${opens}:00+08:00`,
      closes_at: `${closes}:00+08:00`,
    })
    return vote_id
  }
}
