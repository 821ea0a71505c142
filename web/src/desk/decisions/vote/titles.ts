import { DraftVoteLimits } from '../../../api/lengths'
import { t } from './words'

const ROUND_SUFFIX = /(?:（第(\d+)次投票）| \(round (\d+)\))$/

/** Append a suffix, truncating the title so that both fit the length limit. */
export const withSuffix = (title: string, suffix: string): string =>
  [...title].slice(0, DraftVoteLimits.title.maxlength - suffix.length).join('') + suffix

/** Return the title with the number of the next round. */
export function repeatTitle(title: string): string {
  const [, zh, en] = ROUND_SUFFIX.exec(title) ?? []
  const round = Number(zh ?? en ?? 1) + 1
  return withSuffix(title.replace(ROUND_SUFFIX, ''), t.round(round))
}
