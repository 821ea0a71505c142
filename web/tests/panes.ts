import { vi } from 'vitest'
import type { Component } from 'vue'
import { openAs } from './pages'
import type { Answers } from './server'

export const AT = '2026-03-02T01:00:00Z'
export const TODO = { key: 'c', subject_id: 'c', case_id: 'c', order_id: 'o' }

export const steps = (...names: string[]) => names.map(step => ({ step, needs: [] }))
export const caseView = (changes: object = {}) => ({
  case_id: 'c',
  number: '140303-1',
  text: '路灯不亮',
  state: 'checked',
  step: 4,
  version: 3,
  reported_at: AT,
  updated_at: AT,
  evidence: [],
  co_handlers: [],
  actions: [],
  ...changes,
})
export const orderView = (changes: object = {}) => ({
  order_id: 'o',
  case_id: 'c',
  number: '140303-1',
  department: 'CGJ',
  state: 'signed',
  cycle: 1,
  version: 2,
  offered_at: AT,
  co_handlers: [],
  actions: [],
  ...changes,
})

/** Open a pane of 待办, which calls `onDone` when its work is done. */
export function openPane(role: string, pane: Component, answers: Answers, props: object = { todo: TODO }) {
  const onDone = vi.fn()
  return { ...openAs(role, pane, { onDone, ...props }, answers), onDone }
}
