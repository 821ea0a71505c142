<script setup lang="ts">
import { ref } from 'vue'
import { attempt } from '../../api/attempt'
import { take } from '../queue/step'
import { countsOf } from './entitled'
import { t } from './words'

/** Adds those whom an election has elected to the register. */
const props = defineProps<{ voteId: string; isCommittee: boolean }>()
const registered = ref(0)
const sending = attempt()

const add = () =>
  sending.run(async () => {
    const { members } = await take('/representatives/elected', { vote_id: props.voteId })
    registered.value = props.isCommittee ? members.length : (countsOf(members)?.reps ?? 0)
  })
</script>

<template>
  <p v-if="registered" role="status">{{ isCommittee ? t.officersAdded : t.electedAdded(registered) }}</p>
  <div v-else><button type="button" class="button main" :disabled="sending.busy" @click="add">{{ isCommittee ? t.addOfficers : t.addElected }}</button></div>
  <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
</template>
