/** The files for the office that asked. They name no resident, flat or worker. */
import type { CanvassCounts, CanvassView } from '../../api/types'
import { resultName, targetName, targetPlace } from '../../care/canvass/labels'
import { t as shared } from '../../care/canvass/words'
import { t as facts } from '../../care/facts/words'
import { localized } from '../../words/words'
import { exportTable } from '../workbook'
import { t } from './words'

export const COUNTED = ['passed', 'failed', 'gone', 'refused', 'not_home', 'unvisited'] as const

/** Return the sum, and then each building that has targets. */
export const totalRows = ({
  counts,
  buildings,
}: CanvassView): { name: string; code?: string; counts: CanvassCounts }[] => [
  { name: t.sum, counts },
  ...buildings.filter(each => each.counts.total).map(each => ({ ...each, name: localized(each.name) })),
]

export const exportTotals = (canvass: CanvassView): Promise<void> =>
  exportTable(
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
  exportTable(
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
