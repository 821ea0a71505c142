<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { CandidateView, DecisionAction, VoteView } from '../../api/types'
import { allows } from '../../decisions/actions'
import '../../decisions/decisions.css'
import { paperParts } from '../../decisions/boxes/paper'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

/** The candidates of a vote by post. `actions` determine whose withdrawal the user can record. */
const props = defineProps<{ vote: VoteView; actions: DecisionAction[] | undefined }>()
const emit = defineEmits<{ changed: [] }>()

const parts = computed(() =>
  paperParts(props.vote).map(part => ({
    ...part,
    candidates: props.vote.candidates.filter(each => (each.post ?? null) === part.post),
  })),
)
const sending = useAction()

function describe({ withdrawn, write_in, nominated_by }: CandidateView): string {
  if (withdrawn) return t.withdrawn
  return write_in ? t.writtenIn : t.nominatedBy[nominated_by]
}

async function withdraw({ code, name }: CandidateView) {
  if (!confirm(t.reallyWithdraw(name))) return
  await sending.run(async () => {
    await api.post(url('/votes/{vote_id}/candidates/withdrawals', props.vote), { candidate: code })
    emit('changed')
  })
}
</script>

<template>
  <section class="stack" :aria-label="t.candidates">
    <template v-for="{ post, seats, candidates } in parts" :key="post ?? ''">
      <h3 class="subheading">{{ t.candidatesFor(post, seats) }}</h3>
      <ol class="ruled-list">
        <li v-for="each in candidates" :key="each.code">
          <div class="wrap">
            <strong>{{ each.name }}</strong>
            <span class="soft">{{ describe(each) }}</span>
            <button
              v-if="!each.withdrawn && allows(actions, 'withdraw_candidate', each.code)"
              type="button"
              class="button plain at-end"
              :disabled="sending.busy"
              @click="withdraw(each)"
            >
              {{ t.withdraw }}
            </button>
          </div>
        </li>
      </ol>
    </template>
    <ErrorMessage :error="sending.error" />
  </section>
</template>
