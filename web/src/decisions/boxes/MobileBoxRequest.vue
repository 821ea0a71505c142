<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { FoundElector, VoteView } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import '../decisions.css'
import ElectorPicker from '../electors/ElectorPicker.vue'
import { t } from './words'

/** Sends the mobile box to an elector whose online ballot was destroyed. */
const props = defineProps<{ vote: VoteView }>()
const emit = defineEmits<{ done: [] }>()
const sending = useAction()
const lastName = ref('')

async function assign({ entitlement_id, name }: FoundElector): Promise<void> {
  if (!confirm(t.reallyVisit(name))) return
  lastName.value = ''
  await sending.run(async () => {
    await api.post(url('/votes/{vote_id}/boxes/visits', props.vote), { entitlement_id: entitlement_id! })
    lastName.value = name
    emit('done')
  })
}
</script>

<template>
  <p class="caution" role="note">{{ t.secondChance(vote.destroyed_ballots ?? 0, !!vote.rule_data?.proxies) }}</p>
  <ElectorPicker :community="vote.community" :roll-id="vote.roll?.roll_id" :label="t.findToVisit" @picked="assign" />
  <p v-if="lastName" role="status">{{ t.willBeVisited(lastName) }} {{ t.reprintLists }}</p>
  <ErrorMessage :error="sending.error" />
</template>
