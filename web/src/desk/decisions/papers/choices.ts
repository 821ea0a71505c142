import type { VoteView } from '../../../api/types'
import { t } from './words'

type VoteOptions = Pick<VoteView, 'options' | 'candidates' | 'seats'>

const INVALID_SLIP_KEY = '0'
const MAX_SINGLE_DIGIT = 9

/** Return an option's label as printed on the slip. */
export const optionName = ({ candidates }: Pick<VoteOptions, 'candidates'>, option: string): string =>
  candidates.find(({ code }) => code === option)?.name ?? t.options[option] ?? option

export const choiceName = (vote: VoteOptions, choice: string[]): string =>
  choice.map(option => optionName(vote, option)).join(' · ') || t.invalidSlip

/**
 * Parse the option numbers typed for a slip; 0 marks it invalid. With ten or more options, spaces separate the numbers.
 * Throws: Error, with a message for the clerk.
 */
export function parseChoice(input: string, vote: VoteOptions): string[] {
  const numbers =
    vote.options.length > MAX_SINGLE_DIGIT ? input.split(/\D+/).filter(Boolean) : [...input.replace(/\D/g, '')]
  if (numbers.length === 1 && numbers[0] === INVALID_SLIP_KEY) return []
  const choice = [...new Set(numbers)].map(number => vote.options[Number(number) - 1])
  if (!choice.length || choice.includes(undefined)) throw new Error(t.unknown)
  const maxChoices = Math.max(1, vote.seats)
  if (choice.length > maxChoices) throw new Error(t.tooMany(maxChoices))
  return choice as string[]
}
