<script setup lang="ts">
import { watch } from 'vue'
import type { RefuseCase } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import KeyCap from '../../ui/KeyCap.vue'
import { t } from './words'

/** 不予受理: asks for the reason and the responsible office. The digit keys choose a reason. */
const emit = defineEmits<{ refuse: [body: RefuseCase] }>()

type Reason = RefuseCase['reason']

const DEFAULT_CHANNELS: Record<Reason, RefuseCase['channel']> = {
  in_court: 'court',
  in_arbitration: 'arbitration',
  discipline: 'discipline_inspection',
  petition_under_way: 'petition_office',
  other_district: 'hotline_12345',
  not_public: 'legal_aid',
}
const reasons = Object.keys(DEFAULT_CHANNELS) as Reason[]
const reasonOptions = reasons.map((value, index) => ({ value, label: `${index + 1}. ${t.reasons[value]}` }))
const form = useForm<RefuseCase>({ draft: false, initial: { reason: 'in_court', channel: 'court' } })
const { values } = form
watch(
  () => values.reason,
  reason => (values.channel = DEFAULT_CHANNELS[reason]),
)

function chooseByDigit(event: KeyboardEvent) {
  const reason = reasons[Number(event.key) - 1]
  if (!reason || (event.target as Element).matches('select')) return
  values.reason = reason
  document.querySelector<HTMLElement>(`input[value=${reason}]`)?.focus()
}
</script>

<template>
  <AppForm :form="form" :action="() => emit('refuse', { ...values })" @keydown="chooseByDigit">
    <ChoiceField v-model="values.reason" :label="t.reason" :options="reasonOptions" autofocus />
    <SelectField
      id="channel"
      v-model="values.channel"
      :label="t.lawfulChannel"
      :hint="t.refuseHow"
      :options="t.lawfulChannels"
    />
    <button class="button main">
      {{ t.refuse }}
      <KeyCap of="enter" />
    </button>
  </AppForm>
</template>
