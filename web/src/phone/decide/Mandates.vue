<script setup lang="ts">
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { OwnMandate, VoteView } from '../../api/types'
import { isOpenTo } from '../../decisions/actions'
import { t as departureWords } from '../../decisions/departures/words'
import { t } from '../../decisions/vote/words'
import ErrorMessage from '../../ui/ErrorMessage.vue'

/** The public list of proxy mandates (委托投票). Any adult can revoke their `own` household's mandate. */
const props = defineProps<{ vote: VoteView; own: OwnMandate[] }>()
const emit = defineEmits<{ changed: [] }>()
const path = url('/votes/{vote_id}/mandates', props.vote)
const mandatesQuery = useQuery(() => path)
const sending = useAction()

async function revoke(giver: string) {
  if (!confirm(t.reallyRetract)) return
  await sending.run(() => api.post(url('/votes/{vote_id}/mandates/revocations', props.vote), { giver }))
  void mandatesQuery.refresh()
  emit('changed')
}
</script>

<template>
  <section v-if="mandatesQuery.data.value?.items.length" class="card">
    <h2>{{ t.mandates }}</h2>
    <template v-for="{ giver, giver_name, holder_name } in own" :key="giver">
      <p>
        <strong>{{ t.mandate(giver_name, holder_name) }}</strong>
      </p>
      <button
        v-if="isOpenTo(vote, 'revoke_mandate')"
        type="button"
        class="button"
        :disabled="sending.busy"
        @click="revoke(giver)"
      >
        {{ t.retractMandate }}
      </button>
    </template>
    <ErrorMessage :error="sending.error" />
    <details :open="!own.length">
      <summary>{{ t.allMandates }}</summary>
      <ul>
        <li v-for="({ giver, holder, has_lapsed }, index) in mandatesQuery.data.value.items" :key="index">
          {{ t.mandate(giver, holder) }}
          <strong v-if="has_lapsed">{{ departureWords.lapsed }}</strong>
        </li>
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
