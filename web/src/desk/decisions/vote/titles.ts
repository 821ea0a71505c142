import { DraftVoteLimits } from '../../../api/lengths'
import { t } from './words'

const ROUND = /(?:（第(\d+)次投票）| \(round (\d+)\))$/

/** Return a title with an ending, shortened so that both fit. */
export const withEnding = (title: string, ending: string): string =>
  [...title].slice(0, DraftVoteLimits.title.maxlength - ending.length).join('') + ending

/** Return the title of a vote held again, which says its round. */
export function repeatTitle(title: string): string {
  const [, zh, en] = ROUND.exec(title) ?? []
  const round = Number(zh ?? en ?? 1) + 1
  return withEnding(title.replace(ROUND, ''), t.round(round))
}
