<script setup lang="ts">
import { computed, ref } from 'vue'
import { SetDutyPhoneLimits } from '../../api/lengths'
import { refreshAll } from '../../api/query'
import type { DutyPhones } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { t } from './words'

/** 值班电话: a department's or community's duty phone, editable in place. */
const props = defineProps<{ phones: DutyPhones | null; unit: string; name: string; editable: boolean }>()

const phone = computed(() => props.phones?.phones[props.unit] ?? '')
const isEditing = ref(false)
const form = useForm({ draft: `duty-phone ${props.unit}`, initial: () => ({ phone: phone.value }) })

async function save() {
  await form.post('/duty-phones', { unit: props.unit, phone: form.values.phone })
  isEditing.value = false
  refreshAll()
}
</script>

<template>
  <AppForm
    v-if="isEditing"
    :form="form"
    :action="save"
    :submit-label="t.save"
    secondary
    class="inline"
    @cancel="isEditing = false"
  >
    <TextField
      v-model="form.values.phone"
      name="phone"
      type="tel"
      :label="t.dutyPhone"
      hide-label
      v-bind="SetDutyPhoneLimits.phone"
    />
  </AppForm>
  <p v-else-if="phones">
    <span class="soft unit">{{ name }} {{ t.dutyPhone }}</span>
    {{ ' ' }}
    <a v-if="phone" :href="`tel:${phone}`">{{ phone }}</a>
    <span v-else class="soft">{{ t.noPhone }}</span>
    <button
      v-if="editable"
      type="button"
      class="button plain"
      :aria-label="`${phone ? t.edit : t.fillIn} ${t.phoneOf(name)}`"
      @click="isEditing = true"
    >
      {{ phone ? t.edit : t.fillIn }}
    </button>
  </p>
</template>

<style scoped>
.unit {
  display: block;
}
</style>
