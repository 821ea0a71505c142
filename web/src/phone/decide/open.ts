import { computed, shallowRef, watch, type ComputedRef } from 'vue'
import { readList, type List } from '../../api/answers'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { Entitlements, VotePage, VoteSummary } from '../../api/types'
import { account, hasRole } from '../../session/session'
import { keptBallots, sendKept } from './ballots'

export const isOpen = ({ state }: VoteSummary): boolean => ['open', 'extended'].includes(state)

/** The votes of one's own community and of the rolls that one is on, and those in which somebody can still cast a ballot. */
export function votesOfMine(): { votes: List<VotePage>; waiting: ComputedRef<VoteSummary[]> } {
  const community = account.value?.community
  const votes = readList(hasRole('resident') ? '/me/votes' : url('/votes', { community }))
  const entitled = shallowRef(new Set<string>())
  void sendKept()
  watch(votes.answer, async page => {
    const open = page?.items.filter(isOpen) ?? []
    const kept = await keptBallots()
    const found = await Promise.all(
      open.map(({ vote_id: vote }) =>
        api.get(url('/votes/{vote_id}/entitlements', { vote_id: vote })).then(
          ({ items }) => items,
          () => [],
        ),
      ),
    )
    const isWaiting = ({ entitlement_id: id, participated, co_owner: other }: Entitlements['items'][number]): boolean =>
      other === 'disagrees' || (!participated && !kept.some(({ entitlement }) => entitlement === id))
    entitled.value = new Set(open.filter((_, at) => found[at]!.some(isWaiting)).map(({ vote_id: vote }) => vote))
  })
  return {
    votes,
    waiting: computed(() => votes.answer.value?.items.filter(({ vote_id: vote }) => entitled.value.has(vote)) ?? []),
  }
}
