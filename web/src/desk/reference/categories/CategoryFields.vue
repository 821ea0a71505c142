<script setup lang="ts">
import { computed } from 'vue'
import { DefineCategoryLimits } from '../../../api/lengths'
import type { CategoryView } from '../../../api/types'
import CheckboxField from '../../../forms/CheckboxField.vue'
import ChoiceField from '../../../forms/ChoiceField.vue'
import SelectField from '../../../forms/SelectField.vue'
import TextField from '../../../forms/TextField.vue'
import { nameOf } from '../../../words/words'
import { activeRecords, type Item } from '../data'
import { toFormFields, type Fields } from '../itemForm'
import { t as shared } from '../words'
import TaskFields from './TaskFields.vue'
import { sortAsTree } from './tree'
import { t } from './words'

/** The form fields of a category or a group: where it stands, what it is called and, unless it is a group, its task. */
const { item } = defineProps<{ item: Item | undefined }>()
const fields = defineModel<Fields>({ required: true })

const OF_THE_MEANING = [
  'name_en',
  'resembles',
  'procedure',
  'purposes',
  'flags',
  'small',
  'photos',
  'street_leads',
] as const

const code = computed(() => item?.value.code)
const groups = computed(() =>
  sortAsTree(activeRecords<CategoryView>('category').filter(each => !each.department && each.code !== code.value)),
)
const parents = computed(() =>
  groups.value.map(({ category, groups }) => ({
    value: category.code,
    label: [...groups, category].map(each => nameOf(each)).join(' › '),
  })),
)
const mayBeGroup = computed(() =>
  groups.value.some(({ category }) => category.code === fields.value.parent && !category.parent),
)
const isGroup = computed(() => !fields.value.parent || fields.value.group)
const isRenamed = computed(() => !!item && fields.value.name_zh.trim() !== item.value.name_zh)
const hasMembers = computed(() => activeRecords<CategoryView>('category').some(each => each.parent === code.value))
const closesMembers = computed(() => hasMembers.value && (fields.value.meaning === 'other' || !isGroup.value))

function onParentChosen() {
  if (!mayBeGroup.value && !item) fields.value.group = false
}

/** Clear the fields if the category gets a new meaning, and restore them if it keeps the old one. */
function onMeaningChosen() {
  const source = toFormFields(fields.value.meaning === 'other' ? undefined : item)
  Object.assign(fields.value, Object.fromEntries(OF_THE_MEANING.map(name => [name, source[name]])))
  if (fields.value.meaning === 'other') fields.value.procedure = ''
}

function onNameTyped() {
  if (isRenamed.value || !fields.value.meaning) return
  const wasEmptied = fields.value.meaning === 'other'
  fields.value.meaning = ''
  if (wasEmptied) onMeaningChosen()
}
</script>

<template>
  <SelectField
    id="parent"
    v-model="fields.parent"
    name="parent"
    :label="t.parent"
    :options="parents"
    @change="onParentChosen"
  >
    <option v-if="!item || toFormFields(item).group" value="">{{ item ? shared.none : t.noParent }}</option>
  </SelectField>
  <CheckboxField
    v-if="mayBeGroup || (fields.parent && fields.group)"
    v-model="fields.group"
    :label="t.isGroup"
    :hint="t.isGroupHow"
  />
  <TextField
    id="name-zh"
    v-model="fields.name_zh"
    name="name_zh"
    :label="shared.fields.name_zh!"
    v-bind="DefineCategoryLimits.name_zh"
    required
    @change="onNameTyped"
  />
  <ChoiceField
    v-if="isRenamed"
    v-model="fields.meaning"
    name="new_meaning"
    :label="t.meaning"
    :options="t.meanings"
    list
    required
    @change="onMeaningChosen"
  />
  <p v-if="closesMembers" role="status">{{ t.closesMembers }}</p>
  <TextField
    id="name-en"
    v-model="fields.name_en"
    name="name_en"
    :label="shared.englishName"
    v-bind="DefineCategoryLimits.name_en"
  />
  <TextField
    v-if="!item"
    id="code"
    v-model="fields.code"
    name="code"
    :label="t.code"
    :hint="t.codeHow"
    v-bind="DefineCategoryLimits.code"
    optional
  />
  <TaskFields v-if="!isGroup" :model-value="fields" :code="code" />
  <CheckboxField v-if="item" v-model="fields.closed" :label="shared.close" :hint="shared.closeHow" />
</template>
