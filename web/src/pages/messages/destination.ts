import { callerId } from '../../api/call'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { MessageView } from '../../api/types'
import { hasRole } from '../../session/session'
import { localKeys } from '../../storage/store'

/** Return the page of the matter that a message is about, or '' if there is nothing more to show. */
export async function findDestination(message: MessageView): Promise<string> {
  const { path, template, vote_id, case_id, number } = message
  if (path) return path
  if (template === 'vote.result_published') {
    // Somebody who voted on this device wants to check their ballot first.
    const receipts = await localKeys(`ballot ${callerId()} ${vote_id}`)
    return `/${receipts.length ? 'votes' : 'recount'}/${vote_id}`
  }
  if (vote_id && hasRole('resident')) return `/votes/${vote_id}`
  if (template.startsWith('update.')) return hasRole('clerk') ? '/desk#register_update' : '/residents'
  if (template === 'week.figures') return '/cockpit/review#unit=week'
  if (template === 'care.home_needs_help') return `/canvasses/${case_id}`
  if (template === 'care.supplies_needed') return `/errands/${case_id}`
  if (template.startsWith('care.')) return '/today'
  if (template.startsWith('team.')) return '/volunteers'
  if (template.startsWith('watch.')) return '/watches'
  if (!number) return ''
  const isCommunityOrder = template.startsWith('order.') && (hasRole('clerk') || hasRole('committee'))
  if (!hasRole('department') && !isCommunityOrder) return `/cases/${case_id}`
  const orders = await api.get(url('/department/orders', { limit: 1, case_id })).catch(() => null)
  return orders?.items[0] ? `/orders/${orders.items[0].order_id}` : '/'
}
