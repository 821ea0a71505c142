<script setup lang="ts">
import { computed } from 'vue'
import { DefinePlaceLimits } from '../../api/lengths'
import type { PlaceView } from '../../api/types'
import CheckboxField from '../../forms/CheckboxField.vue'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import PlaceOptions from '../../pickers/PlaceOptions.vue'
import { toOptions, activeRecords, district, type Kind } from './data'
import type { Fields } from './itemForm'
import { t } from './words'

/** The form fields of a department or a place. A new item has no `code`. */
const props = defineProps<{ kind: Kind; code: string | undefined }>()
const fields = defineModel<Fields>({ required: true })

const places = computed(() => activeRecords<PlaceView>('place'))
const communities = computed(() => places.value.filter(each => each.tier === 'community'))
const successors = computed(() =>
  places.value.filter(each => each.tier === fields.value.tier && each.code !== props.code),
)
const streets = computed(() => places.value.filter(each => each.tier === 'street'))

/** After a change of tier, put the place under the district; a grid's community has to be chosen. */
function resetParent() {
  fields.value.parent = fields.value.tier === 'grid' ? '' : (district.value?.code ?? '')
}
</script>

<template>
  <template v-if="!code && kind === 'place'">
    <SelectField id="tier" v-model="fields.tier" :label="t.fields.tier!" @change="resetParent">
      <option value="grid">{{ t.tiers.grid }}</option>
      <option value="community">{{ t.tiers.community }}</option>
      <option value="street">{{ t.tiers.street }}</option>
    </SelectField>
    <SelectField
      v-if="fields.tier === 'grid'"
      id="parent"
      v-model="fields.parent"
      name="parent"
      :label="t.fields.parent!"
      required
    >
      <PlaceOptions :places="communities" />
    </SelectField>
  </template>
  <TextField
    id="name-zh"
    v-model="fields.name_zh"
    name="name_zh"
    :label="t.fields.name_zh!"
    v-bind="DefinePlaceLimits.name_zh"
    required
  />
  <TextField
    id="name-en"
    v-model="fields.name_en"
    name="name_en"
    :label="t.englishName"
    v-bind="DefinePlaceLimits.name_en"
  />
  <TextField
    id="own-number"
    v-model="fields.number"
    name="number"
    :label="t.fields.number!"
    :hint="t.numberHow"
    v-bind="DefinePlaceLimits.number"
  />
  <SelectField
    v-if="kind === 'place' && fields.tier === 'community' && streets.length"
    id="street"
    v-model="fields.parent"
    name="parent"
    :label="t.street"
    :options="toOptions(streets)"
  >
    <option :value="district?.code">{{ t.noStreet }}</option>
  </SelectField>
  <template v-if="code && kind === 'place'">
    <CheckboxField v-model="fields.closed" :label="t.close" :hint="t.closeHow" />
    <SelectField
      v-if="fields.closed"
      id="successor"
      v-model="fields.successor"
      name="successor"
      :label="t.fields.successor!"
      :options="toOptions(successors)"
    >
      <option value="">{{ t.noSuccessor }}</option>
    </SelectField>
  </template>
</template>
