import type { TimelineLine } from '../../timeline'
import { t as caseWords } from '../../words'
import { t } from './words'

/** Reword a timeline line so that it addresses the reporter. A procedure's own title is kept. */
export const addressReporter = (line: TimelineLine): TimelineLine => ({
  ...line,
  who: line.who === caseWords.roles.reporter ? t.you : line.who,
  title: (line.title === caseWords.deeds[line.step] && t.deeds[line.step]) || line.title,
})
