<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { Slips } from '../../../api/types'
import { hasRole } from '../../../session/session'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { t } from './words'

/** How many paper ballots were handed out and have come back, and how far they have been entered. */
const props = defineProps<{ slips: Slips }>()
const emit = defineEmits<{ recorded: [] }>()
const typed = ref<number | ''>('')
const isOpen = ref(false)
const sending = useAction()
const differing = computed(() => props.slips.items.filter(({ stage }) => stage === 'disputed').length)
const counts = computed(() => [
  { name: t.returned, count: props.slips.handed_in },
  { name: t.settled, count: props.slips.settled },
  { name: t.invalid, count: props.slips.invalid ?? 0 },
  { name: t.differing, count: differing.value },
])

async function record() {
  await sending.run(
    async () => {
      await api.post(url('/votes/{vote_id}/hand-outs', props.slips), { handed_out: Number(typed.value) })
      isOpen.value = false
      emit('recorded')
    },
    () => (sending.error += ` ${t.atLeast(props.slips.handed_in)}`),
  )
}
</script>

<template>
  <section :aria-label="t.counts">
    <dl>
      <div><dt>{{ t.handedOut }}</dt><dd>{{ slips.handed_out ?? '–' }}</dd></div>
      <div v-for="{ name, count } in counts" :key="name"><dt>{{ name }}</dt><dd>{{ count }}</dd></div>
    </dl>
    <p v-if="differing" class="soft">{{ t.differingHow }}</p>
    <template v-if="hasRole('clerk')">
      <form v-if="isOpen" @submit.prevent="record">
        <input v-model="typed" class="input" type="number" min="0" max="1000000" :aria-label="t.record" :placeholder="t.handedOut" required>
        <button class="button">{{ t.save }}</button>
      </form>
      <button v-else type="button" class="button plain" @click="isOpen = true">{{ t.record }}</button>
      <ErrorMessage :error="sending.error" />
    </template>
  </section>
</template>

<style scoped>
section {
  display: flex;
  flex-wrap: wrap;
  align-items: end;
  gap: var(--gap-3) var(--gap-8);
}
dl {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-3) var(--gap-8);
}
dt {
  color: var(--ink-soft);
  font-size: var(--size-s);
}
dd {
  font-size: var(--size-xl);
  font-weight: 650;
  font-variant-numeric: tabular-nums;
}
form {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: 7rem auto;
}
</style>
