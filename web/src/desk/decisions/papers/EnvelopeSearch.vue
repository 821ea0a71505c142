<script setup lang="ts">
import { nextTick, ref } from 'vue'
import { useAction } from '../../../api/action'
import { HomeSearchLimits } from '../../../api/lengths'
import type { VoteView } from '../../../api/types'
import { searchRoll, type RollMatches, type RollRow } from '../../../decisions/roll/rollSearch'
import AppForm from '../../../forms/AppForm.vue'
import { useForm } from '../../../forms/form'
import TextField from '../../../forms/TextField.vue'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { entryLabel } from './envelopes'
import { t } from './words'

/** Finds an envelope's voter: type the address, Enter finds the flat on the roll, Enter takes it. */
const props = defineProps<{ vote: VoteView; takeLabel: string; take: (entry: RollRow) => unknown }>()
const emit = defineEmits<{ search: [] }>()
const form = useForm({ draft: false, initial: { address: '' }, keepValues: true })
const taking = useAction()
const matches = ref<RollMatches | null>(null)
const addressField = ref<{ focus(): void }>()
const matchList = ref<HTMLElement>()

async function search() {
  emit('search')
  taking.error = ''
  matches.value = null
  matches.value = await searchRoll(props.vote, form.values.address.trim(), { withFullNames: true })
  await nextTick()
  matchList.value?.querySelector('button')?.focus()
}

async function takeEntry(entry: RollRow) {
  const { address } = form.values
  try {
    await props.take(entry)
  } finally {
    addressField.value?.focus()
  }
  matches.value = null
  // The clerk may already be typing the next address.
  if (form.values.address === address) form.reset()
}

defineExpose({ taking })
</script>

<template>
  <AppForm class="inline" :form="form" :action="search" :submit-label="t.find" :disabled="taking.busy">
    <TextField
      ref="addressField"
      v-model="form.values.address"
      type="search"
      :label="t.address"
      hide-label
      :placeholder="t.address"
      v-bind="HomeSearchLimits.address"
      required
    />
  </AppForm>
  <ErrorMessage :error="taking.error" />
  <slot />
  <p v-if="matches && !matches.items.length && !matches.hasMore" role="status">{{ t.notFound }}</p>
  <ul v-else-if="matches?.items.length" ref="matchList">
    <li v-for="entry in matches.items" :key="entry.id">
      <span>
        <strong>{{ entry.name }}</strong>
        {{ ' ' }}
        <span>{{ entry.electors }}</span>
      </span>
      <button
        type="button"
        class="button"
        :disabled="taking.busy"
        :aria-label="`${takeLabel} ${entryLabel(entry)}`"
        @click="taking.run(() => takeEntry(entry))"
      >
        {{ takeLabel }}
      </button>
    </li>
  </ul>
  <p v-if="matches?.hasMore" class="soft">{{ t.more }}</p>
</template>

<style scoped>
li {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: var(--gap-4);
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
}
</style>
