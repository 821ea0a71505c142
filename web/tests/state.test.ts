import { expect, test } from 'vitest'
import { t } from '../src/case/words'
import { caseStateLabel } from '../src/steps/caseState'
import { words } from '../src/words/words'

test('a list does not say of a returned case that a department is to sign it', () => {
  expect(caseStateLabel({ state: 'classified', waits_for: null })).toBe(words.states.classified)
  expect(caseStateLabel({ state: 'classified', waits_for: 'dispatcher' })).toMatch(/改派|redirected/)
  expect(caseStateLabel({ state: 'reported', waits_for: 'dispatcher' })).toBe(words.states.reported)
})

test.each(['initial', 'extension', 'resume', 'rework', 'reopening', 'correction'])(
  'a deadline whose reason is %s has a label and an explanation',
  reason => expect([t.reasons[reason], t.because[reason]]).not.toContain(undefined),
)
