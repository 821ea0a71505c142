import { onScopeDispose, watch, type WatchSource } from 'vue'
import { api } from '../api/client'
import { url } from '../api/routes'

/** Longer than a message takes to arrive, and shorter than the minute after which it is sent to the phone. */
const MARK_READ_DELAY_MS = 10_000

/** Mark a case's messages as read while its page is open, so that the reporter is not notified again. */
export function markMessagesReadWhileOpen(
  caseId: string,
  changes: WatchSource,
  isMine: () => boolean | undefined,
): void {
  let timer = 0
  const markRead = async () => {
    if (document.visibilityState !== 'visible' || !isMine()) return
    const unread = await api.get(url('/messages', { unread_only: true, limit: 100 })).catch(() => null)
    for (const { message_id, case_id } of unread?.items ?? [])
      if (case_id === caseId) void api.post(url('/messages/{message_id}/read', { message_id }), {}).catch(() => {})
  }
  watch(changes, () => {
    clearTimeout(timer)
    timer = window.setTimeout(() => void markRead(), MARK_READ_DELAY_MS)
  })
  onScopeDispose(() => clearTimeout(timer))
}
