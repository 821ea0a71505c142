<script setup lang="ts">
import { computed, reactive, watch } from 'vue'
import { useAction } from '../../api/action'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import { ConfirmPhoneLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { PersonView } from '../../api/types'
import { hasRole } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Change from './Change.vue'
import { t } from './words'

/** The changes of somebody's number; the guidance centre confirms the last one here. */
const { person } = defineProps<{ person: PersonView }>()
const changes = read(() => url('/phones/changes', { person_id: person.person_id, limit: 100 }), { isPrivate: true })
const items = computed(() => changes.answer.value?.items ?? [])
const form = reactive({ phone: '', checked: 'at_centre' as keyof typeof t.checks })
const sending = useAction()
watch(
  () => person,
  () => changes.refresh(),
)

async function confirm() {
  await api.post('/phones/confirmations', { ...form, person_id: person.person_id })
  await changes.refresh()
}
</script>

<template>
  <section v-if="items.length">
    <h3>{{ t.changes }}</h3>
    <ol aria-live="polite">
      <li v-for="each in items" :key="each.change_id"><Change :change="each" /></li>
    </ol>
    <form v-if="items[0]?.is_pending && (hasRole('inspector') || hasRole('dispatcher'))" class="stack" @submit.prevent="sending.run(confirm)">
      <p>{{ t.how }}</p>
      <label class="field"><span class="label">{{ t.phone }}</span><input v-model="form.phone" class="input" type="tel" autocomplete="off" required v-bind="ConfirmPhoneLimits.phone"></label>
      <label class="field">
        <span class="label">{{ t.checked }}</span>
        <select v-model="form.checked" class="input"><option v-for="(name, value) in t.checks" :key="value" :value="value">{{ name }}</option></select>
      </label>
      <ErrorMessage :error="sending.error" />
      <button class="button main" :disabled="sending.busy">{{ t.confirm }}</button>
    </form>
  </section>
</template>

<style scoped>
h3 {
  margin: 0 0 var(--gap-3);
  font-size: var(--size-l);
}
li {
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--line);
}
</style>
