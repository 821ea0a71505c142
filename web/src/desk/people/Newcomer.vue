<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { RegisterPersonLimits } from '../../api/lengths'
import type { RegisterPerson } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import IdKind from './IdKind.vue'
import { t } from './words'

/** Somebody who is not on record yet, in the household where they live. */
const props = defineProps<{ household: string }>()
const emit = defineEmits<{ added: []; cancel: [] }>()

const OPTIONAL = { id_number: 'text', phone: 'tel', address: 'text' } as const
const fields = ref({
  name: '',
  birthday: '',
  relation: 'other' as RegisterPerson['relation'],
  since: '',
  id_number: '',
  phone: '',
  address: '',
})
const kind = ref<NonNullable<RegisterPerson['id_kind']>>('identity_card')
const sending = useAction()

async function register() {
  await sending.run(async () => {
    const { name, birthday, relation, since, ...optional } = fields.value
    const known = Object.fromEntries(
      Object.entries(optional).flatMap(([field, text]) => (text.trim() ? [[field, text.trim()]] : [])),
    )
    await api.post('/people', {
      household: props.household,
      name: name.trim(),
      birthday,
      relation,
      since,
      id_kind: kind.value,
      ...known,
    })
    emit('added')
  })
}
</script>

<template>
  <form @submit.prevent="register">
    <div class="field"><label for="name">{{ t.fields.name }}</label><input id="name" v-model="fields.name" class="input" v-bind="RegisterPersonLimits.name" autocomplete="off" required autofocus></div>
    <div class="field">
      <label for="relation">{{ t.fields.relation }}</label>
      <select id="relation" v-model="fields.relation" class="input"><option v-for="(name, value) in t.relations" :key="value" :value="value">{{ name }}</option></select>
    </div>
    <div class="field"><label for="birthday">{{ t.fields.birthday }}</label><input id="birthday" v-model="fields.birthday" class="input" type="date" required></div>
    <div class="field"><label for="since">{{ t.fields.since }}</label><input id="since" v-model="fields.since" class="input" type="date" required></div>
    <IdKind v-model="kind" />
    <div v-for="(type, field) in OPTIONAL" :key="field" class="field">
      <label :for="field">{{ t.ifKnown(t.fields[field]!) }}</label>
      <input :id="field" v-model="fields[field]" class="input" :type="type" v-bind="RegisterPersonLimits[field]" autocomplete="off">
    </div>
    <div class="steps">
      <button class="button main" :disabled="sending.busy">{{ t.register }}</button>
      <button type="button" class="button plain" @click="emit('cancel')">{{ t.cancel }}</button>
      <ErrorMessage :error="sending.error" />
    </div>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-4);
  padding: var(--gap-4);
  border-radius: var(--rounder);
  background: var(--ground);
  grid-template-columns: repeat(auto-fit, minmax(13rem, 1fr));
}
.steps {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--gap-2);
  grid-column: 1 / -1;
}
</style>
