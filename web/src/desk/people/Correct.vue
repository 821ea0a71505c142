<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { CorrectPersonLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { PersonView } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import HomeField from './HomeField.vue'
import IdKind from './IdKind.vue'
import { t } from './words'

/** A correction: only what is filled in changes. */
const props = defineProps<{ person: PersonView }>()
const emit = defineEmits<{ done: [what: string]; cancel: [] }>()

const TEXTS = {
  name: 'text',
  birthday: 'date',
  phone: 'tel',
  id_number: 'text',
  address: 'text',
  died_on: 'date',
} as const
const REMOVABLE = ['phone', 'id_number', 'address', 'died_on'] as const

const fields = ref({
  name: '',
  birthday: '',
  phone: '',
  id_number: '',
  address: '',
  died_on: '',
  household: '',
  relation: '',
  since: '',
})
const kind = ref(props.person.id_kind ?? 'identity_card')
const removed = ref<string[]>([])
const reason = ref('')
const sending = useAction()

const isKnown = (field: (typeof REMOVABLE)[number]) => !!props.person[field]

async function correct() {
  const changed = Object.fromEntries(
    Object.entries(fields.value).flatMap(([field, value]) => (value.trim() ? [[field, value.trim()]] : [])),
  )
  if (!Object.keys(changed).length && !removed.value.length) return void (sending.error = t.nothing)
  await sending.run(async () => {
    const body = {
      ...changed,
      id_kind: kind.value,
      remove: REMOVABLE.filter(field => removed.value.includes(field)),
      reason: reason.value.trim(),
    }
    await api.post(url('/people/{person_id}/corrections', props.person), body)
    emit('done', t.saved)
  })
}
</script>

<template>
  <form @submit.prevent="correct">
    <div>
      <h3>{{ t.correct }}</h3>
      <p class="soft">{{ t.correctHow }}</p>
    </div>
    <div v-for="(type, field) in TEXTS" :key="field" class="field">
      <IdKind v-if="field === 'id_number'" v-model="kind" />
      <label :for="`new-${field}`">{{ t.fields[field] }}</label>
      <input :id="`new-${field}`" v-model="fields[field]" class="input" :type="type" v-bind="CorrectPersonLimits[field as keyof typeof CorrectPersonLimits]" autocomplete="off" :disabled="removed.includes(field)">
      <p v-if="field === 'phone' && fields.phone" class="soft">{{ t.newPhoneWaits }}</p>
    </div>
    <template v-if="person.household">
      <div class="field">
        <label for="new-relation">{{ t.fields.relation }}</label>
        <select id="new-relation" v-model="fields.relation" class="input">
          <option value="" />
          <option v-for="(name, value) in t.relations" :key="value" :value="value">{{ name }}</option>
        </select>
      </div>
      <details>
        <summary>{{ t.move }}</summary>
        <div class="home">
          <HomeField v-model="fields.household" />
          <div class="field"><label for="new-since">{{ t.fields.since }}</label><input id="new-since" v-model="fields.since" class="input" type="date"></div>
        </div>
      </details>
    </template>
    <template v-for="field in REMOVABLE" :key="field">
      <label v-if="isKnown(field)" class="tick"><input v-model="removed" type="checkbox" :value="field">{{ t.remove(t.fields[field]!) }}</label>
    </template>
    <div class="field">
      <label for="reason">{{ t.reason(CorrectPersonLimits.reason.minlength) }}</label>
      <input id="reason" v-model="reason" class="input" v-bind="CorrectPersonLimits.reason" required aria-describedby="reason-how">
      <p id="reason-how" class="soft">{{ t.reasonHow }}</p>
    </div>
    <ErrorMessage :error="sending.error" />
    <button class="button main" :disabled="sending.busy">{{ t.saveCorrection }}</button>
    <button type="button" class="button plain" @click="emit('cancel')">{{ t.cancel }}</button>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-4);
}
h3 {
  margin: 0;
  font-size: var(--size-m);
}
summary {
  min-height: 2rem;
  color: var(--river);
  cursor: pointer;
}
.home {
  display: grid;
  gap: var(--gap-4);
}
</style>
