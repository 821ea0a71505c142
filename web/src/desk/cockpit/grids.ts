import { computed } from 'vue'
import type { GroupCount } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { number } from './overview'
import { t } from './words'

const TONES = 4

/** What is open and late in a grid. */
export const textOf = ({ group, open, late }: GroupCount): string =>
  `${nameOfCode(group)} ${t.open}${number(open)}${late ? ` ${t.lateOf(number(late))}` : ''}`

/** The counts of places by their codes, and a tone from 0 to 4 that says how much is open. */
export function useCounts(groups: () => GroupCount[]) {
  const counts = computed(() => new Map(groups().map(each => [each.group, each])))
  const busiest = computed(() => Math.max(1, ...groups().map(({ open }) => open)))
  const countOf = (group: string): GroupCount => counts.value.get(group) ?? { group, open: 0, late: 0, today: 0 }
  const toneOf = ({ open }: GroupCount): number => Math.ceil((TONES * open) / busiest.value)
  return { countOf, toneOf }
}
