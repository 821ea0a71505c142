<script setup lang="ts">
import { computed } from 'vue'
import type { VoteView } from '../../api/types'
import { hasSecondChance } from '../../decisions/vote/secondChance'
import { formatFullDateTime } from '../../time/format'
import { acceptsMandates } from './mandates'
import { t } from './words'

/** Until when mandates are recorded: the start of any voting, which online can be days before polling day. */
const props = defineProps<{ vote: VoteView }>()
const deadline = computed(() => {
  const { opens_at, online_until } = props.vote
  if (!opens_at) return t.deadlineInNotice
  if (hasSecondChance(props.vote)) return t.lateUntil(formatFullDateTime(props.vote.polls_open_at!))
  const start = (online_until ? t.onlineStart : t.votingStart)(formatFullDateTime(opens_at))
  return acceptsMandates(props.vote) ? t.recordBy(start) : t.closedAt(start)
})
</script>

<template>
  <p v-if="vote.roll_kind !== 'representatives' && vote.state !== 'voided'">
    <strong>{{ deadline }}</strong>
    {{ acceptsMandates(vote) && (vote.run_off_of || vote.repeats) ? t.notCarriedOver : '' }}
  </p>
</template>
