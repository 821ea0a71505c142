<script setup lang="ts">
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { DraftAgreementLimits, PledgeLimits } from '../../api/lengths'
import type { AgreementView } from '../../api/types'
import { draft } from '../../forms/legacyDraft'
import { localDay } from '../../time/calendar'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

/** Drafts an agreement with its promises, or the one that renews another. */
const { renews } = defineProps<{ renews: AgreementView | null }>()
const emit = defineEmits<{ saved: [] }>()
const form = draft(
  `agreement ${renews?.agreement_id}`,
  {
    unit: renews?.unit ?? '',
    contact: renews?.contact ?? '',
    starts_on: localDay(),
    ends_on: localDay(364),
    part_time_seat: renews?.part_time_seat ?? false,
    pledges: (renews?.pledges ?? [{ about: '' }]).map(({ about }) => ({ about, due_on: '' })),
  },
  [],
)
const terms = form.fields
const sending = useAction()

const save = () =>
  sending.run(async () => {
    await api.post('/agreements', { ...terms.value, ...(renews && { renews: renews.agreement_id }) })
    form.clear()
    emit('saved')
  })
</script>

<template>
  <form class="stack" @submit.prevent="save">
    <div class="choice">
      <label class="field">{{ t.partner }}<input v-model="terms.unit" class="input" v-bind="DraftAgreementLimits.unit" required autofocus></label>
      <label class="field">{{ t.contact }}<input v-model="terms.contact" class="input" v-bind="DraftAgreementLimits.contact" required></label>
      <label class="field">{{ t.startsOn }}<input v-model="terms.starts_on" class="input" type="date" required></label>
      <label class="field">{{ t.endsOn }}<input v-model="terms.ends_on" class="input" type="date" :min="terms.starts_on" required></label>
    </div>
    <label class="tick"><input v-model="terms.part_time_seat" type="checkbox">{{ t.seat }}</label>
    <fieldset class="stack">
      <legend>{{ t.pledges }}</legend>
      <div v-for="(each, index) in terms.pledges" :key="index" class="pledge">
        <input v-model="each.about" class="input" v-bind="PledgeLimits.about" required :aria-label="t.pledge" :placeholder="t.pledge">
        <input v-model="each.due_on" class="input" type="date" :min="terms.starts_on" :max="terms.ends_on" required :aria-label="t.dueOn">
        <button type="button" class="button plain" :disabled="terms.pledges.length < 2" @click="terms.pledges.splice(index, 1)">{{ t.remove }}</button>
      </div>
      <button type="button" class="button" @click="terms.pledges.push({ about: '', due_on: '' })">{{ t.addPledge }}</button>
    </fieldset>
    <ErrorMessage :error="sending.error" />
    <button class="button main" :disabled="sending.busy">{{ t.save }}</button>
  </form>
</template>

<style scoped>
.pledge {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: minmax(0, 1fr) auto auto;
}
</style>
