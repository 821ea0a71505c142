<script setup lang="ts">
import { defineAsyncComponent, ref } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { VoteView } from '../../../api/types'
import { hasRole } from '../../../session/session'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { t } from './words'

const AddElected = defineAsyncComponent(() => import('../assembly/AddElected.vue'))

/** Lists the winners (当选名单) of an election, including its earlier rounds. */
const props = defineProps<{ vote: VoteView }>()
const winners = ref<{ name: string; ballots: number; withdrawn: boolean }[]>([])
const loading = useAction()

const roundWinners = ({ elected, candidates, totals }: VoteView) =>
  (elected?.elected ?? []).map(code => {
    const { name, withdrawn } = candidates.find(each => each.code === code)!
    return { name, ballots: totals?.options[code] ?? 0, withdrawn: !!withdrawn }
  })

void loading.run(async () => {
  const rounds = [props.vote]
  while (rounds[0]!.run_off_of)
    rounds.unshift(await api.get(url('/votes/{vote_id}', { vote_id: rounds[0]!.run_off_of })))
  winners.value = rounds.flatMap(roundWinners)
})
</script>

<template>
  <ErrorMessage v-if="loading.error" :error="loading.error" />
  <section v-else-if="winners.length" class="stack" :aria-label="t.members">
    <h3 class="subheading">{{ t.members }}</h3>
    <ol class="ruled-list">
      <li v-for="(each, index) in winners" :key="index">
        <div class="wrap">
          <strong>{{ each.name }}</strong>
          <span v-if="each.withdrawn" class="soft">{{ t.withdrawn }}</span>
          <span class="at-end">{{ t.ballots(each.ballots) }}</span>
        </div>
      </li>
    </ol>
    <AddElected
      v-if="vote.office && hasRole('committee')"
      :is-committee="vote.office === 'committee'"
      :vote-id="vote.vote_id"
    />
  </section>
</template>
