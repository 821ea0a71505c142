import { expect, test } from 'vitest'
import { h, provide, ref } from 'vue'
import type { CaseAbsence, CaseView } from '../src/api/types'
import AbsenceNotice from '../src/case/absence/AbsenceNotice.vue'
import { ABSENCES, mayRing } from '../src/case/absence/absences'
import { t as adviceWords } from '../src/case/absence/advice/words'
import { t } from '../src/case/absence/words'
import ConclusionForm from '../src/case/proceedings/ConclusionForm.vue'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

const DEAD_APPLICANT: CaseAbsence = { part: 'applicant', cause: 'deceased' }

function noticeOf(absence: CaseAbsence, state: string, steps: string[] = []) {
  const page = document.createElement('div')
  mount(page, AbsenceNotice, { view: { absences: [absence], state, actions: steps.map(step => ({ step })) } })
  return page.textContent
}

test('the notice says who has died, and what the reader can do at this stage', () => {
  expect(noticeOf(DEAD_APPLICANT, 'in_progress')).toContain(t.describe('applicant', 'deceased'))
  expect(noticeOf({ part: 'party', cause: 'deceased' }, 'in_progress')).toContain(adviceWords.deadParty)
  expect(noticeOf({ part: 'party', cause: 'moved_away' }, 'in_progress')).not.toContain(adviceWords.deadParty)
  expect(noticeOf(DEAD_APPLICANT, 'checked', ['record_unreachable'])).toContain(adviceWords.closeUnrated)
})

test('somebody who has left can be rung, but nobody who has died', () => {
  const withReporter = (cause: string) => ({ absences: [{ part: 'reporter', cause }] }) as unknown as CaseView
  expect(['moved_away', 'deceased'].map(cause => mayRing(withReporter(cause)))).toEqual([true, false])
})

test('an approval for a dead applicant is sent with the confirmation that the officer knows', async () => {
  const { received } = fakeServer(() => json({}))
  const view = { case_id: 'c1', findings: ['approved', 'refused'], proceeding: {}, conclusion_text: '发放至去世当月。' }
  const page = document.body.appendChild(document.createElement('div'))
  mount(page, {
    setup() {
      provide(ABSENCES, ref([DEAD_APPLICANT]))
      return () => h(ConclusionForm, { view: view as never, part: 'application' })
    },
  })
  const choose = (index: number) => page.querySelectorAll<HTMLInputElement>('input[type=radio]')[index]!.click()
  expect(page.textContent).not.toContain(adviceWords.knowing)
  choose(0)
  await waitFor(() => expect(page.textContent).toContain(adviceWords.knowing))
  choose(view.findings.length)
  page.querySelector('form')!.dispatchEvent(new Event('submit', { cancelable: true }))
  await waitFor(() =>
    expect(received[received.length - 1]?.body).toMatchObject({ finding: 'approved', absence_noted: true }),
  )
})
