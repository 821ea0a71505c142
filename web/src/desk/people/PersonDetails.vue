<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { api } from '../../api/client'
import { RevealLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { PersonRevealed, PersonView } from '../../api/types'
import RegisterLink from '../../district/RegisterLink.vue'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { formatFullDate } from '../../time/format'
import PhoneNumber from './PhoneNumber.vue'
import { canEditRegister } from './register'
import { t } from './words'

/** A resident's record. Personal values are masked until the user gives a reason, which is logged. */
const props = defineProps<{
  person: PersonView
  /** Set if the user looks after this person. They see the name at once, and the phone after a click. */
  fullName?: string | undefined
  home: string
}>()
const emit = defineEmits<{ revealed: [] }>()

const MASKED_FIELDS = ['name', 'birthday', 'phone', 'id_number', 'address'] as const
type MaskedField = (typeof MASKED_FIELDS)[number]

const revealed = ref<Partial<PersonRevealed>>({})
const fieldToReveal = ref<MaskedField>()
/** Asks why a value is to be revealed. The reason is kept for the next value, but each reveal is logged. */
const form = useForm({
  draft: `reveal ${props.person.person_id}`,
  tabOnly: true,
  initial: { reason: '' },
  keepValues: true,
})
const { values } = form

const masked = computed<Record<MaskedField, string | null>>(() => {
  const { name, born_in: year, phone, id_number: number, address } = props.person
  return { name: props.fullName ?? name, birthday: t.born(year) || null, phone, id_number: number, address }
})
const displayValue = (field: MaskedField) =>
  field === 'birthday' && revealed.value.birthday
    ? formatFullDate(revealed.value.birthday)
    : (revealed.value[field] ?? masked.value[field])
/** A carer needs no reason for the phone of somebody who lives here. */
const isOneClick = (field: MaskedField) =>
  field === 'phone' && !!props.fullName && !!props.person.phone && !!props.person.household
const isMasked = (field: MaskedField) =>
  !!masked.value[field] && !revealed.value[field] && !(field === 'name' && props.fullName)
const otherDetails = computed(() => {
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
  () => (revealed.value = {}),
)

async function askForReason(field: MaskedField) {
  fieldToReveal.value = field
  form.error = ''
  form.fieldErrors = {}
  await nextTick()
  document.getElementById('why')?.focus()
}

async function reveal() {
  const body = { fields: [fieldToReveal.value!], reason: values.reason.trim() }
  const unmasked = await api.post(url('/people/{person_id}/reveal', props.person), body)
  revealed.value = { ...revealed.value, ...unmasked }
  fieldToReveal.value = undefined
  emit('revealed')
}
</script>

<template>
  <dl>
    <div
      v-for="field in MASKED_FIELDS"
      :key="field"
      :class="{ plain: revealed[field], asked: fieldToReveal === field }"
    >
      <dt class="soft">{{ t.fields[field] }}</dt>
      <dd v-if="isOneClick(field)">
        <PhoneNumber :key="person.phone!" :person="person" @revealed="emit('revealed')" />
      </dd>
      <dd v-else>
        <span class="value">{{ displayValue(field) ?? t.none }}</span>
        <button
          v-if="canEditRegister() && isMasked(field) && fieldToReveal !== field"
          type="button"
          class="button plain"
          :aria-label="t.show(t.fields[field]!)"
          @click="askForReason(field)"
        >
          {{ t.reveal }}
        </button>
        <AppForm
          v-if="fieldToReveal === field"
          :form="form"
          :action="reveal"
          :submit-label="t.show(t.fields[field]!)"
          @cancel="fieldToReveal = undefined"
        >
          <TextField
            v-model="values.reason"
            name="reason"
            :label="t.whyReveal(RevealLimits.reason.minlength)"
            id="why"
            :hint="t.revealHow"
            v-bind="RevealLimits.reason"
            required
            @keydown.esc="fieldToReveal = undefined"
          />
        </AppForm>
      </dd>
    </div>
    <div v-if="person.household || !person.died_on">
      <dt class="soft">{{ t.fields.household }}</dt>
      <dd>
        <RegisterLink v-if="person.household" :household="home ? person.household : null">
          {{ home || t.away }}
        </RegisterLink>
        <span v-else>{{ t.away }}</span>
      </dd>
    </div>
    <template v-for="(value, field) in otherDetails" :key="field">
      <div v-if="value">
        <dt class="soft">{{ t.fields[field] }}</dt>
        <dd>{{ value }}</dd>
      </div>
    </template>
  </dl>
</template>

<style scoped>
dl {
  display: grid;
  gap: 0 var(--gap-8);
  grid-template-columns: repeat(auto-fit, minmax(min(22rem, 100%), 1fr));
}
dl > div {
  display: grid;
  align-content: center;
  align-items: baseline;
  min-height: var(--touch);
  border-top: 1px solid var(--hair);
  gap: 0 var(--gap-4);
  grid-template-columns: 6rem minmax(0, 1fr);
}
dd {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 var(--gap-2);
  min-width: 0;
  overflow-wrap: anywhere;
  font-variant-numeric: tabular-nums;
}
.asked {
  grid-column: 1 / -1;
  padding-top: var(--gap-2);
}
.plain .value {
  font-weight: 600;
}
form {
  width: 100%;
  padding: var(--gap-2) 0 var(--gap-4);
}
</style>
