<script setup lang="ts">
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import type { OwnMandate, VoteView } from '../../api/types'
import { t } from '../../decisions/vote/words'
import { useSteps } from '../../forms/steps'
import ErrorMessage from '../../ui/ErrorMessage.vue'

/** 委托投票: who votes for whom. The list is public; any adult of a household can take its `own` mandate back. */
const props = defineProps<{ vote: VoteView; own: OwnMandate[] }>()
const emit = defineEmits<{ changed: [] }>()
const path = url('/votes/{vote_id}/mandates', props.vote)
const found = read(() => path)
const { act, sending } = useSteps(() => {
  void found.refresh()
  emit('changed')
})
const retract = (giver: string) =>
  confirm(t.reallyRetract) && act(url('/votes/{vote_id}/mandates/revocations', props.vote), { giver })
</script>

<template>
  <section v-if="found.answer.value?.items.length" class="card">
    <h2>{{ t.mandates }}</h2>
    <template v-for="{ giver, giver_name, holder_name } in own" :key="giver">
      <p><strong>{{ t.mandate(giver_name, holder_name) }}</strong></p>
      <button type="button" class="button" :disabled="sending.busy" @click="retract(giver)">{{ t.retractMandate }}</button>
    </template>
    <ErrorMessage :error="sending.error" />
    <details :open="!own.length">
      <summary>{{ t.allMandates }}</summary>
      <ul>
        <li v-for="({ giver, holder }, place) in found.answer.value.items" :key="place">{{ t.mandate(giver, holder) }}</li>
      </ul>
    </details>
  </section>
</template>

<style scoped>
summary {
  min-height: var(--touch);
  line-height: var(--touch);
  cursor: pointer;
}
</style>
