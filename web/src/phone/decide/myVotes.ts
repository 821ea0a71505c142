import { computed, shallowRef, watch, type ComputedRef } from 'vue'
import { api } from '../../api/client'
import { useListQuery, type ListQuery } from '../../api/listQuery'
import { url } from '../../api/routes'
import type { VotePage, VoteSummary, VoteView } from '../../api/types'
import { t } from '../../decisions/vote/words'
import { account, hasRole } from '../../session/session'
import { formatDateTime, formatRelative } from '../../time/format'
import { loadBallots, resendBallots } from './ballots'

export const isOpen = ({ state }: VoteSummary): boolean => ['open', 'extended'].includes(state)

/** Return whether a vote with ballot boxes, if it is one, takes online ballots at a time. */
export const takesOnlineBallots = ({ polls_open_at, online_until }: VoteView, at: number): boolean =>
  !polls_open_at || at < Date.parse(online_until ?? '')

export const formatDeadline = ({ closes_at }: VoteSummary): string =>
  closes_at ? t.until(formatDateTime(closes_at), formatRelative(Date.parse(closes_at))) : ''

/** Return whether the user has an unused entitlement, or a disagreement with a co-owner to settle. */
async function needsBallot(vote: VoteSummary): Promise<boolean> {
  // The server knows about every other ballot, and whether it still stands.
  const castIds = (await loadBallots()).filter(({ state }) => state === 'sending').map(ballot => ballot.entitlement)
  const entitlements = await api.get(url('/votes/{vote_id}/entitlements', vote)).catch(() => null)
  return !!entitlements?.items.some(
    ({ entitlement_id, participated, co_owner }) =>
      co_owner === 'disagrees' || (!participated && !castIds.includes(entitlement_id)),
  )
}

interface MyVotes {
  votes: ListQuery<VotePage>
  /** The votes that still need the user's ballot. */
  waiting: ComputedRef<VoteSummary[]>
  /** Whether `waiting` is known, or cannot be loaded. */
  isChecked: ComputedRef<boolean>
}

/** Load the votes that concern the user. */
export function useMyVotes(): MyVotes {
  const community = account.value?.community
  const votes = useListQuery(hasRole('resident') ? '/me/votes' : url('/votes', { community }))
  const waitingIds = shallowRef<Set<string>>()
  void resendBallots()
  watch(votes.data, async page => {
    const openVotes = (hasRole('resident') && page?.items.filter(isOpen)) || []
    const isWaiting = await Promise.all(openVotes.map(needsBallot))
    waitingIds.value = new Set(openVotes.filter((_, index) => isWaiting[index]).map(vote => vote.vote_id))
  })
  const waiting = computed(() => votes.data.value?.items.filter(vote => waitingIds.value?.has(vote.vote_id)) ?? [])
  return { votes, waiting, isChecked: computed(() => !!(waitingIds.value ?? votes.error.value)) }
}
