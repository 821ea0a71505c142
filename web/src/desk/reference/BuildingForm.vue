<script setup lang="ts">
import { DefinePlaceLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { PlaceView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { localDay } from '../../time/calendar'
import { nameOf } from '../../words/words'
import { t } from './words'

/** Renames or removes a building. */
const { building } = defineProps<{ building: PlaceView }>()
const emit = defineEmits<{ renamed: [name: string]; removed: []; cancel: [] }>()
const form = useForm({ draft: `rename-building ${building.code}`, initial: { name: building.name_zh } })

async function rename() {
  const name = form.values.name.trim()
  await form.post('/reference/places', { code: building.code, on: localDay(), name_zh: name })
  emit('renamed', name)
}

/** Remove the building. Return false if the user cancels, so that the form keeps its draft. */
async function remove() {
  if (!confirm(t.removeBuilding(nameOf(building)))) return false
  await form.post(url('/reference/places/{code}/removal', building), {})
  emit('removed')
  return true
}
</script>

<template>
  <AppForm :form="form" :action="rename" :submit-label="t.save" @cancel="emit('cancel')">
    <TextField
      id="building"
      v-model="form.values.name"
      name="name_zh"
      :label="t.fields.name_zh!"
      v-bind="DefinePlaceLimits.name_zh"
      required
    />
    <template #buttons="{ disabled }">
      <button type="button" class="button" :disabled="disabled" @click="form.submit(remove)">{{ t.remove }}</button>
    </template>
  </AppForm>
</template>
