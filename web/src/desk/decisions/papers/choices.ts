import type { VoteView } from '../../../api/types'
import { t } from './words'

type VoteOptions = Pick<VoteView, 'options' | 'candidates' | 'seats'>

const INVALID = '0'
const ONE_DIGIT = 9

/** Return what is printed on a slip beside an option. */
export const optionName = ({ candidates }: Pick<VoteOptions, 'candidates'>, option: string): string =>
  candidates.find(({ code }) => code === option)?.name ?? t.options[option] ?? option

export const choiceName = (vote: VoteOptions, choice: string[]): string =>
  choice.map(option => optionName(vote, option)).join(' · ') || t.invalidSlip

/**
 * Return what was typed for a slip: the numbers of its options, or 0 for an invalid slip. With ten options and more,
 * numbers are kept apart by spaces. Throws: Error with what is wrong.
 */
export function chosenBy(typed: string, vote: VoteOptions): string[] {
  const numbers = vote.options.length > ONE_DIGIT ? typed.split(/\D+/).filter(Boolean) : [...typed.replace(/\D/g, '')]
  if (numbers.length === 1 && numbers[0] === INVALID) return []
  const choice = [...new Set(numbers)].map(number => vote.options[Number(number) - 1])
  if (!choice.length || choice.includes(undefined)) throw new Error(t.unknown)
  const most = Math.max(1, vote.seats)
  if (choice.length > most) throw new Error(t.tooMany(most))
  return choice as string[]
}
