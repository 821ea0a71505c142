import { expect, test } from 'vitest'
import Behind from '../src/desk/urging/Behind.vue'
import { show } from './committeeDesk'
import { waitFor } from './waiting'

test('an unsigned danger is marked among the orders that are behind', async () => {
  const items = [false, true].map(danger => ({
    order_id: `${danger}`,
    state: 'offered',
    department: 'CGJ',
    excerpt: '井盖',
    danger,
  }))
  const { page } = show(Behind, {}, { '/orders?waiting=signature&order=due&limit=10': { items } })
  const marks = () => [...page.querySelectorAll('.order')].map(row => row.textContent.includes('危及人身'))
  await waitFor(() => expect(marks()).toEqual([true, false]))
})
