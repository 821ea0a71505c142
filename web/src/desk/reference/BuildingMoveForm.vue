<script setup lang="ts">
import { computed } from 'vue'
import type { PlaceView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import PlaceOptions from '../../pickers/PlaceOptions.vue'
import { localDay } from '../../time/calendar'
import { formatFullDate } from '../../time/format'
import { nameOf } from '../../words/words'
import { activeRecords, fullGridName, parentCode, toOptions } from './data'
import EffectiveDateField from './EffectiveDateField.vue'
import { t } from './moving/words'

/** Gives a building to another grid, of its own community or another. */
const { building } = defineProps<{ building: PlaceView }>()
const emit = defineEmits<{ moved: [message: string]; cancel: [] }>()
const form = useForm({
  draft: `move-building ${building.code}`,
  initial: { community: parentCode(building.parent!) ?? '', parent: '', on: localDay() },
})
const { values } = form

const places = computed(() => activeRecords<PlaceView>('place'))
const grids = computed(() => places.value.filter(({ tier }) => tier === 'grid'))
const withGrids = computed(() => places.value.filter(({ code }) => grids.value.some(({ parent }) => parent === code)))
const gridOptions = computed(() => toOptions(grids.value.filter(({ parent }) => parent === values.community)))

async function move() {
  const { parent, on } = values
  await form.post('/reference/places', { code: building.code, parent, on })
  emit('moved', t.moved(nameOf(building), formatFullDate(on), fullGridName(parent)))
}
</script>

<template>
  <AppForm :form="form" :action="move" :submit-label="t.confirm" @cancel="emit('cancel')">
    <p>{{ t.belongsTo(nameOf(building), fullGridName(building.parent!)) }}</p>
    <SelectField
      v-model="values.community"
      name="community"
      :label="t.community"
      required
      @update:model-value="values.parent = ''"
    >
      <PlaceOptions :places="withGrids" />
    </SelectField>
    <SelectField v-model="values.parent" name="parent" :label="t.grid" :options="gridOptions" required />
    <EffectiveDateField v-model="values.on" />
    <p>{{ t.whatFollows }}</p>
  </AppForm>
</template>
