import { offeredSteps, RARE_STEPS, stepLabel } from '../../steps/offered'
import { primaryStep, type StepSubject } from '../../steps/schema'

/** A step that the bar offers, and the order or case that it is taken on. */
export interface Offer {
  step: string
  label: string
  key: string | undefined
  subject: StepSubject
}

const KEYS: Record<string, string> = {
  sign: 's',
  complete: 'e',
  complete_part: 'e',
  answer_for_unit: 'e',
  pass_check: 'y',
  fail_check: 'n',
  archive: 'a',
}
const MENU_STEPS = [
  ...RARE_STEPS,
  'confirm_danger',
  'correct_rating',
  'correct_result',
  'excuse_part',
  'recall',
  'ask_suspension',
  'unmerge',
]
/** More would not fit into one line of a pane. */
const MAX_BUTTONS = 4

/** List the steps of an order and its case, in that order. */
export const listOffers = (subjects: StepSubject[]): Offer[] =>
  subjects
    .flatMap(subject =>
      offeredSteps(subject).map(step => ({ step, label: stepLabel(subject, step) ?? '', key: KEYS[step], subject })),
    )
    .filter(({ step }, index, all) => all.findIndex(other => other.step === step) === index)

/** Choose the offers that get a button, the one that moves the case forward first. The others go into the menu. */
export function chooseButtons(offers: Offer[]): { primary: Offer | undefined; buttons: Offer[] } {
  const primary = offers.find(({ step, subject }) => step === primaryStep(subject))
  const isRare = ({ step }: Offer) => MENU_STEPS.includes(step) || (!!primary && step === 'add_text')
  const common = offers.filter(offer => offer !== primary && !isRare(offer))
  common.sort((a, b) => Number(!!b.key) - Number(!!a.key))
  return { primary, buttons: (primary ? [primary, ...common] : common).slice(0, MAX_BUTTONS) }
}
