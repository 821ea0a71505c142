<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { VoteView } from '../../api/types'
import VotingTimes from '../../decisions/notice/VotingTimes.vue'
import { hasSecondChance } from '../../decisions/vote/secondChance'
import { t } from '../../decisions/vote/words'
import { takesOnlineBallots } from './myVotes'

/** Where and when the user votes on paper: at the ballot box of this `number`. */
const props = defineProps<{ vote: VoteView; number: number; now: number }>()
const boxes = useQuery(() => url('/votes/{vote_id}/boxes', props.vote)).data
const box = computed(() => boxes.value?.items.find(each => each.number === props.number))
const onlineHint = computed(() => {
  if (!props.vote.online_until) return t.paperOnly
  if (hasSecondChance(props.vote)) return t.askAtWindow(!!props.vote.rule_data?.proxies)
  return takesOnlineBallots(props.vote, props.now) ? t.notBoth : t.onlineEnded
})
</script>

<template>
  <section class="card">
    <h2 v-if="box">{{ (box.kind === 'mobile' ? t.yourMobileBox : t.yourPollingPlace)(box.name) }}</h2>
    <VotingTimes :vote="vote" />
    <p class="soft">{{ onlineHint }}</p>
  </section>
</template>
