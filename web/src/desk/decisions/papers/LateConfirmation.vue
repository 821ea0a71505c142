<script setup lang="ts">
import { shallowRef } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { LatePapers, VoteView } from '../../../api/types'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { loadEnvelopes, type Envelope } from './envelopes'
import { t } from './words'

/** Shows late envelopes to a second clerk, who compares them with the box and confirms or declines them. */
const props = defineProps<{ vote: VoteView; batch: LatePapers }>()
const emit = defineEmits<{ decided: [] }>()
const envelopes = shallowRef<Envelope[]>()
const action = useAction()

async function loadNames() {
  envelopes.value = await loadEnvelopes(props.vote, props.batch.entitlement_ids)
}

async function decide(confirmed: boolean) {
  if (!confirmed && !confirm(t.reallyDecline)) return
  await api.post(url('/votes/{vote_id}/late-papers/{batch_id}/decision', props.batch), { confirmed })
  emit('decided')
}

void action.run(loadNames)
</script>

<template>
  <section class="card">
    <h3>{{ t.awaitsConfirmation(batch.entitlement_ids.length) }}</h3>
    <p>{{ batch.reason }}</p>
    <p class="soft">{{ batch.mine ? t.colleagueConfirms : t.confirmHow }}</p>
    <ul>
      <li v-for="{ id, name } in envelopes" :key="id">{{ name }}</li>
    </ul>
    <ErrorMessage :error="action.error" />
    <div class="buttons">
      <button v-if="!envelopes" type="button" class="button" :disabled="action.busy" @click="action.run(loadNames)">
        {{ t.showEnvelopes }}
      </button>
      <button
        v-else-if="!batch.mine"
        type="button"
        class="button main"
        :disabled="action.busy"
        @click="action.run(() => decide(true))"
      >
        {{ t.confirmLate }}
      </button>
      <button type="button" class="button plain" :disabled="action.busy" @click="action.run(() => decide(false))">
        {{ batch.mine ? t.withdrawLate : t.declineLate }}
      </button>
    </div>
  </section>
</template>

<style scoped>
h3 {
  margin: 0;
  color: var(--lantern);
  font-size: var(--size-l);
}
ul {
  columns: 16rem;
}
.buttons {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-3);
}
</style>
