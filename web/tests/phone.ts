import type { Component } from 'vue'
import { callAs } from '../src/api/call'
import { uuid } from '../src/lib/uuid'
import { openOutbox } from '../src/outbox/outbox'
import { account } from '../src/session/session'
import { openPage } from './pages'
import type { Answers } from './server'

/** Like `openAs`, for a new account with an empty outbox. */
export async function openOnPhone(
  role: string | null,
  component: Component,
  props: object = {},
  answers: Answers = {},
) {
  const owner = uuid()
  callAs(owner)
  account.value = role ? ({ account_id: owner, roles: [role] } as typeof account.value) : null
  await openOutbox(owner)
  return openPage(component, props, answers)
}
