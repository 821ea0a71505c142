/** Checks a report and puts it into the outbox. */
import { entries } from '../../outbox/outbox'
import { toRequestFields } from '../../place/place'
import { hasRole } from '../../session/session'
import { isElder } from '../../ui/elder'
import { nameOf, words } from '../../words/words'
import type { Report } from './state'
import { t } from './words'

/** Kinds of category whose problems can be photographed: events and components. */
const PHOTOGRAPHABLE_KINDS = ['E', 'C']

/** The server refuses a grid worker's report of a visible problem without a photo, unless it is urgent. */
function needsPhoto({ values, category: { value: category } }: Report): boolean {
  const isUrgent = values.danger || category?.urgency === 'U'
  return hasRole('grid_worker') && PHOTOGRAPHABLE_KINDS.includes(category?.kind ?? '') && !isUrgent
}

function contentError(report: Report): string {
  const { values, files, category, isSettled, needsBeforeAndAfter } = report
  const hasText = !!values.text.trim()
  const hasPhoto = files.evidence.length > 0
  if (isSettled.value) {
    if (!needsBeforeAndAfter.value && !hasText) return words.needsWords
    if (needsBeforeAndAfter.value && !(hasPhoto && files.after.length)) return t.needsPhotos
    return values.confirmed ? '' : t.needsAgreement
  }
  const isDescribed = hasText || values.danger || files.sounds.length || (category.value && hasPhoto)
  if (!isDescribed) return isElder.value ? t.needsVoiceOrWords : t.needsWordsOrCategory
  return needsPhoto(report) && !hasPhoto ? t.needsPicture : ''
}

/** Return the errors by field, or null if there are none. */
export function validateReport(report: Report): Record<string, string> | null {
  const text = contentError(report)
  if (text) return { text }
  const { values, files, hasPlace } = report
  // The server may find the place in the text or a photo, and a danger needs none.
  const mayLackPlace = values.danger || values.text.trim() || files.evidence.length
  return hasPlace.value || mayLackPlace ? null : { place: t.needsPlace }
}

function enqueue({ form, values, files, category, ...report }: Report): Promise<void> {
  const { danger, complaint, accused, anonymous, forOther, theirPhone, incident } = values
  const text = values.text.trim() + (forOther ? t.forOtherNote(theirPhone.trim()) : '')
  const common = { ...toRequestFields(values), text, category: report.isCategoryClosed.value ? null : values.category }
  const evidence = [...files.evidence, ...files.sounds]
  const submission = { title: text || nameOf(category.value) || words.unclassified, times: { occurred_at: Date.now() } }
  if (report.isSettled.value)
    return form.enqueue({
      ...submission,
      kind: 'settle',
      path: '/cases/on-the-spot',
      body: { ...common, category: common.category!, confirmed: true },
      shots: { before: evidence, after: files.after },
    })
  return form.enqueue({
    ...submission,
    kind: 'report',
    path: '/cases',
    body: {
      ...common,
      ...(incident && { incident }),
      ...(values.needsHelp && { needs_help: true }),
      ...(danger && { danger }),
      ...(complaint && { complaint, accused_role: accused ?? null }),
      ...(forOther && { elsewhere: true }),
      ...(anonymous && { anonymous }),
      ...(report.isSecret.value && { confidential: true }),
      channel: 'app',
    },
    shots: { evidence },
  })
}

/** Put a report into the outbox, and return the key of its entry. */
export async function sendReport(report: Report): Promise<string> {
  const earlierKeys = new Set(entries.value.map(({ key }) => key))
  await enqueue(report)
  const reports = entries.value.filter(({ kind }) => kind === 'report' || kind === 'settle')
  // There is no new entry after a correction, or if another tab has just sent the same draft.
  return reports.find(({ key }) => !earlierKeys.has(key))?.key ?? (report.correctedKey || reports[0]!.key)
}
