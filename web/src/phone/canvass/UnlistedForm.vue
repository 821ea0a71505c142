<script setup lang="ts">
import { AddCanvassPremisesLimits as limits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { AddCanvassPremises, CanvassView } from '../../api/types'
import { t as shared } from '../../care/canvass/words'
import { t as facts } from '../../care/facts/words'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { uuid } from '../../lib/uuid'
import { localized } from '../../words/words'
import { t } from './words'

/** Adds a shop that the list lacks. */
const props = defineProps<{ canvass: CanvassView; building: string }>()
const emit = defineEmits<{ added: [targetId: string] }>()

// The id is among the values, so that editing the unsent shop does not orphan its answer.
const form = useForm({
  draft: `unlisted ${props.canvass.canvass_id}`,
  initial: {
    target_id: uuid(),
    building: props.building,
    name: '',
    use: 'shop' as AddCanvassPremises['use'],
    location: '',
  },
})
const { values } = form

async function add() {
  const body = { ...values }
  await form.enqueue({
    kind: 'canvass',
    path: url('/canvasses/{canvass_id}/premises', props.canvass),
    title: body.name,
    body,
  })
  emit('added', body.target_id)
}
</script>

<template>
  <AppForm :form="form" :action="add" :submit-label="t.addAndCheck">
    <TextField v-model="values.name" name="name" :label="t.name" v-bind="limits.name" required />
    <SelectField v-model="values.building" name="building" :label="shared.building" required>
      <option v-for="each in canvass.buildings" :key="each.code" :value="each.code">{{ localized(each.name) }}</option>
    </SelectField>
    <SelectField v-model="values.use" name="use" :label="t.use" :options="facts.premisesUses" />
    <TextField v-model="values.location" name="location" :label="t.location" v-bind="limits.location" />
  </AppForm>
</template>
