/** The files for the office that asked. They name no resident, flat or worker. */
import { save } from '../../api/client'
import type { CanvassCounts, CanvassView } from '../../api/types'
import { resultName, targetName, targetPlace } from '../../care/canvass/labels'
import { t as shared } from '../../care/canvass/words'
import { t as facts } from '../../care/facts/words'
import { localDay } from '../../time/calendar'
import { localized } from '../../words/words'
import { Workbook, type Cell } from '../cases/workbook/workbook'
import { t } from './words'

export const COUNTED = ['passed', 'failed', 'gone', 'refused', 'not_home', 'unvisited'] as const
const [WIDE, NARROW] = [28, 12]

/** Return the sum, and then each building that has targets. */
export const totalRows = ({
  counts,
  buildings,
}: CanvassView): { name: string; code?: string; counts: CanvassCounts }[] => [
  { name: t.sum, counts },
  ...buildings.filter(each => each.counts.total).map(each => ({ ...each, name: localized(each.name) })),
]

async function saveSheet(title: string, headings: string[], rows: Cell[][]): Promise<void> {
  const isWide = (name: string, index: number) =>
    [name, ...rows.map(row => row[index])].some(cell => String(cell).length * 2 >= NARROW)
  const workbook = new Workbook(headings.map((name, index) => ({ name, width: isWide(name, index) ? WIDE : NARROW })))
  workbook.add(rows)
  save(await workbook.finish(), `${title}-${localDay()}.xlsx`)
}

export const exportTotals = (canvass: CanvassView): Promise<void> =>
  saveSheet(
    `${canvass.title}-${t.totals}`,
    [
      shared.building,
      t.total,
      ...COUNTED.map(each => resultName(each, canvass)),
      ...canvass.questions.map(each => shared.failedQuestion(each)),
    ],
    totalRows(canvass).map(({ name, counts }) => [
      name,
      counts.total,
      ...COUNTED.map(each => counts[each]),
      ...counts.failed_by_question,
    ]),
  )

export const exportPremises = (canvass: CanvassView): Promise<void> =>
  saveSheet(
    canvass.title,
    [...t.columns, ...canvass.questions, t.note],
    canvass.targets.map(target => {
      const { premises, result, failed, answers } = target
      const wasAsked = result === 'passed' || result === 'failed'
      const answer = answers.filter(each => each.result === result).pop()
      const verdicts = canvass.questions.map((_, index) => (failed.includes(index) ? t.no : t.yes))
      return [
        targetName(target),
        premises && facts.premisesUses[premises.use],
        targetPlace(target),
        resultName(result, canvass),
        answer?.day,
        ...verdicts.map(verdict => (wasAsked ? verdict : undefined)),
        answer?.note,
      ]
    }),
  )
