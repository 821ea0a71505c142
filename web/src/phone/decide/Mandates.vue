<script setup lang="ts">
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import type { VoteView } from '../../api/types'
import { account } from '../../shell/session'
import { useSteps } from '../topics/steps'
import { t } from './words'

/** 委托投票: who votes for whom. The list is public; whoever has given a mandate can take it back. */
const props = defineProps<{ vote: VoteView }>()
const path = url('/votes/{vote_id}/mandates', props.vote)
const found = read(() => path)
const { act, sending } = useSteps(() => void found.refresh())
const retract = () =>
  confirm(t.reallyRetract) &&
  act(url('/votes/{vote_id}/mandates/revocations', props.vote), { giver: account.value!.account_id })
</script>

<template>
  <section v-if="found.answer.value?.items.length" class="card">
    <h2>{{ t.mandates }}</h2>
    <ul>
      <li v-for="{ giver, holder } in found.answer.value.items" :key="giver">{{ t.mandate(giver, holder) }}</li>
    </ul>
    <button type="button" class="button" :disabled="sending.busy" @click="retract">{{ t.retractMandate }}</button>
    <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
  </section>
</template>
