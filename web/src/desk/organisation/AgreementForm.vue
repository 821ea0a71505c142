<script setup lang="ts">
import { DraftAgreementLimits, PledgeLimits } from '../../api/lengths'
import type { AgreementView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { localDay } from '../../time/calendar'
import { t } from './words'

/** Drafts a new agreement with its pledges, or a renewal. */
const { renews } = defineProps<{ renews: AgreementView | null }>()
const emit = defineEmits<{ saved: [] }>()
const form = useForm({
  draft: `agreement ${renews?.agreement_id}`,
  initial: {
    unit: renews?.unit ?? '',
    contact: renews?.contact ?? '',
    starts_on: localDay(),
    ends_on: localDay(364),
    part_time_seat: renews?.part_time_seat ?? false,
    pledges: (renews?.pledges ?? [{ about: '' }]).map(({ about }) => ({ about, due_on: '' })),
  },
})
const terms = form.values

async function save() {
  await form.post('/agreements', { ...terms, ...(renews && { renews: renews.agreement_id }) })
  emit('saved')
}
</script>

<template>
  <AppForm :form="form" :action="save" :submit-label="t.save">
    <div class="choice">
      <TextField
        v-model="terms.unit"
        name="unit"
        :label="t.partner"
        v-bind="DraftAgreementLimits.unit"
        required
        autofocus
      />
      <TextField
        v-model="terms.contact"
        name="contact"
        :label="t.contact"
        v-bind="DraftAgreementLimits.contact"
        required
      />
      <TextField v-model="terms.starts_on" name="starts_on" :label="t.startsOn" type="date" required />
      <TextField v-model="terms.ends_on" name="ends_on" :label="t.endsOn" type="date" :min="terms.starts_on" required />
    </div>
    <CheckboxField v-model="terms.part_time_seat" :label="t.seat" />
    <fieldset class="stack">
      <legend>{{ t.pledges }}</legend>
      <div v-for="(pledge, index) in terms.pledges" :key="index" class="pledge">
        <TextField
          v-model="pledge.about"
          :label="t.pledge"
          hide-label
          v-bind="PledgeLimits.about"
          required
          :placeholder="t.pledge"
        />
        <TextField
          v-model="pledge.due_on"
          :label="t.dueOn"
          hide-label
          type="date"
          :min="terms.starts_on"
          :max="terms.ends_on"
          required
        />
        <button
          type="button"
          class="button plain"
          :disabled="terms.pledges.length < 2"
          @click="terms.pledges.splice(index, 1)"
        >
          {{ t.remove }}
        </button>
      </div>
      <button type="button" class="button" @click="terms.pledges.push({ about: '', due_on: '' })">
        {{ t.addPledge }}
      </button>
    </fieldset>
  </AppForm>
</template>

<style scoped>
.pledge {
  display: grid;
  align-items: start;
  gap: var(--gap-2);
  grid-template-columns: minmax(0, 1fr) auto auto;
}
</style>
