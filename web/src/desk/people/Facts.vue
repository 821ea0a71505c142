<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { RevealLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { PersonRevealed, PersonView } from '../../api/types'
import { formatFullDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { isKeeper } from './found'
import { t } from './words'

/** What is on record of somebody. Each value is behind a mask until there is a reason to see it, which is recorded. */
const props = defineProps<{ person: PersonView; home: string }>()
const emit = defineEmits<{ revealed: []; home: [] }>()

const HIDDEN = ['name', 'birthday', 'phone', 'id_number', 'address'] as const
type Hidden = (typeof HIDDEN)[number]

const plain = ref<Partial<PersonRevealed>>({})
const fieldToReveal = ref<Hidden>()
/** One reason often does for several values. Each of them is recorded. */
const reason = ref('')
const sending = useAction()

const masked = computed<Record<Hidden, string | null>>(() => {
  const { name, born_in: year, phone, id_number: number, address } = props.person
  return { name, birthday: t.born(year) || null, phone, id_number: number, address }
})
const shown = (field: Hidden) =>
  field === 'birthday' && plain.value.birthday
    ? formatFullDate(plain.value.birthday)
    : (plain.value[field] ?? masked.value[field])
const known = computed(() => {
  const { relation, since, died_on: died } = props.person
  const kind = props.person.id_number && t.idKinds[props.person.id_kind ?? '']
  return {
    id_kind: kind,
    relation: relation && t.relations[relation],
    since: since && formatFullDate(since),
    died_on: died && formatFullDate(died),
  }
})
watch(
  () => props.person,
  () => (plain.value = {}),
)

async function ask(field: Hidden) {
  fieldToReveal.value = field
  sending.error = ''
  await nextTick()
  document.getElementById('why')?.focus()
}

async function reveal() {
  await sending.run(async () => {
    const found = await api.post(url('/people/{person_id}/reveal', props.person), {
      fields: [fieldToReveal.value!],
      reason: reason.value.trim(),
    })
    plain.value = { ...plain.value, ...found }
    fieldToReveal.value = undefined
    emit('revealed')
  })
}
</script>

<template>
  <dl>
    <div v-for="field in HIDDEN" :key="field" :class="{ plain: plain[field], asked: fieldToReveal === field }">
      <dt class="soft">{{ t.fields[field] }}</dt>
      <dd>
        <span class="value">{{ shown(field) ?? t.none }}</span>
        <button v-if="isKeeper() && masked[field] && !plain[field] && fieldToReveal !== field" type="button" class="button plain" :aria-label="t.show(t.fields[field]!)" @click="ask(field)">{{ t.reveal }}</button>
        <form v-if="fieldToReveal === field" @submit.prevent="reveal">
          <label for="why">{{ t.whyReveal(RevealLimits.reason.minlength) }}</label>
          <input id="why" v-model="reason" class="input" v-bind="RevealLimits.reason" autocomplete="off" required aria-describedby="why-how" @keydown.esc="fieldToReveal = undefined">
          <p id="why-how" class="soft">{{ t.revealHow }}</p>
          <ErrorMessage :error="sending.error" />
          <p class="steps">
            <button class="button main" :disabled="sending.busy">{{ t.show(t.fields[field]!) }}</button>
            <button type="button" class="button plain" @click="fieldToReveal = undefined">{{ t.cancel }}</button>
          </p>
        </form>
      </dd>
    </div>
    <div>
      <dt class="soft">{{ t.fields.household }}</dt>
      <dd>
        <button v-if="person.household" type="button" class="button plain home" @click="emit('home')">{{ home }}</button>
        <span v-else>{{ t.away }}</span>
      </dd>
    </div>
    <template v-for="(value, field) in known" :key="field">
      <div v-if="value"><dt class="soft">{{ t.fields[field] }}</dt><dd>{{ value }}</dd></div>
    </template>
  </dl>
</template>

<style scoped>
dl > div {
  display: grid;
  align-content: center;
  align-items: baseline;
  min-height: var(--touch);
  border-top: 1px solid var(--line);
  gap: 0 var(--gap-4);
  grid-template-columns: 7rem minmax(0, 1fr);
}
dl > div:last-child {
  border-bottom: 1px solid var(--line);
}
dd {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: 0 var(--gap-4);
  min-width: 0;
  overflow-wrap: anywhere;
  font-variant-numeric: tabular-nums;
}
.asked {
  padding-top: var(--gap-2);
}
.plain .value {
  font-weight: 600;
}
.home {
  margin-left: calc(-1 * var(--gap-4));
  text-align: left;
}
form {
  display: grid;
  gap: var(--gap-2);
  width: 100%;
  padding: var(--gap-2) 0 var(--gap-4);
}
.steps {
  display: flex;
  gap: var(--gap-2);
}
</style>
