import { stepWordsOf } from '../district/procedures/steps/words'
import { findFormSchema, turnsWritten, type StepSubject } from './schema'
import { t } from './words'

/** These steps are offered beside each picture instead. */
const PICTURE_STEPS = ['remove_evidence', 'release_picture', 'withdraw_picture']
/** These move into a menu when there would be too many buttons. */
export const RARE_STEPS = [
  'add_evidence',
  'change_handling',
  'correct_category',
  'correct_place',
  'lift_confidentiality',
  'mark_confidential',
  'merge',
  'name_accused',
  'refuse',
  'split',
  'support',
  'withdraw',
]

/** Return the user's steps that have a form of their own. */
export const offeredSteps = ({ actions = [] }: StepSubject): string[] =>
  actions.map(({ step }) => step).filter(step => findFormSchema(step) && !PICTURE_STEPS.includes(step))

export const isCompletion = (step: string): boolean => ['complete', 'complete_part'].includes(step)

export const stepLabel = (view: StepSubject, step: string): string | undefined => {
  if (step === 'change_handling') return turnsWritten(view) ? t.toWritten : t.toOnSite
  if (view.needs_approval && isCompletion(step)) return view.draft ? t.submitAgain : t.submitDraft
  return stepWordsOf(view)?.actions[step] ?? t.steps[step]
}
