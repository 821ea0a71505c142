<script setup lang="ts">
import { ref } from 'vue'
import { attempt } from '../../api/attempt'
import { take } from '../queue/step'
import { countsOf } from './entitled'
import { t } from './words'

/** Adds those whom an election of representatives has elected to the register. */
const props = defineProps<{ voteId: string }>()
const registered = ref(0)
const sending = attempt()

const add = () =>
  sending.run(async () => {
    const { members } = await take('/representatives/elected', { vote_id: props.voteId })
    registered.value = countsOf(members)?.reps ?? 0
  })
</script>

<template>
  <p v-if="registered" role="status">{{ t.electedAdded(registered) }}</p>
  <div v-else><button type="button" class="button" :disabled="sending.busy" @click="add">{{ t.addElected }}</button></div>
  <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
</template>
