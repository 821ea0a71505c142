<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { useQuery } from '../api/query'
import { url } from '../api/routes'
import type { DepartmentView, Point, WorkItem } from '../api/types'
import { selectableCategories } from '../district/categories'
import { communities } from '../district/names'
import { toCategoryItems, toDepartmentItems } from '../pickers/items'
import { toPlaceItem, toPlaceItems } from '../pickers/placeItems'
import { stepWordsOf } from '../district/procedures/steps/words'
import ChoiceField from '../forms/ChoiceField.vue'
import type { Option } from '../forms/field'
import FormField from '../forms/FormField.vue'
import SelectField from '../forms/SelectField.vue'
import TextField from '../forms/TextField.vue'
import { account, isOffered, hasRole, places } from '../session/session'
import type { MediaFile } from '../storage/store'
import { localDay, toLocalMinute } from '../time/calendar'
import type { FinderItem } from '../ui/finder/item'
import { likelyCategories } from '../words/likely'
import { nameOf } from '../words/words'
import CaseField from './CaseField.vue'
import FilePicker from './FilePicker.vue'
import PickField from './PickField.vue'
import PointField from './PointField.vue'
import SavedRepliesButton from './SavedRepliesButton.vue'
import { type FieldValue, type FieldSchema, type StepSubject } from './schema'
import { t as valueWords } from './values/words'
import { t } from './words'
import WorkField from './WorkField.vue'

/** Renders one field of a step's form with the control that suits its kind. */
const props = defineProps<{ step: string; field: FieldSchema; view: StepSubject; optional: boolean }>()
const model = defineModel<FieldValue>({ default: null })
const files = defineModel<MediaFile[]>('files', { default: () => [] })

const RepeatedPhotos = defineAsyncComponent(() => import('./RepeatedPhotos.vue'))
const isCompletion = ['complete', 'complete_part'].includes(props.step)
const cycle = computed(() => props.view.cycle ?? 1)

/** A number with a lower maximum than this is a score, shown as buttons. */
const SCORE_LIMIT = 10
/** The citation that ends a rule's name. It is removed only for display: the name is part of the rule's hash. */
const LEGAL_CITATION = / \((第|items ).*\)$/
/** The test department for integrations. No real case goes there. */
const SANDBOX = 'SBX'
const label = computed(() => {
  const { name } = props.field
  const key = `${props.step}.${name}`
  return stepWordsOf(props.view)?.fields[key] ?? t.fields[key] ?? t.fields[name] ?? name
})
const action = computed(() => props.view.actions?.find(({ step }) => step === props.step))
const maxDays = computed(() => (props.field.name === 'days' ? action.value?.most_days : undefined))
const hint = computed(() => {
  if (maxDays.value) return t.mostDays(maxDays.value, !!action.value?.working_days)
  return props.field.kind === 'moment' ? t.now : undefined
})
const fieldProps = computed(() => ({
  name: props.field.name,
  label: label.value,
  optional: props.optional,
  hint: hint.value,
  readers: props.field.readers,
}))

const textModel = computed({ get: () => (model.value ?? '') as string, set: typed => (model.value = typed) })
const isMultiple = ['departments', 'communities'].includes(props.field.kind)
const codesModel = computed({
  get: () => [model.value || []].flat() as string[],
  set: chosen => (model.value = isMultiple ? chosen : (chosen[0] ?? '')),
})
const pointModel = computed({ get: () => model.value as Point | null, set: chosen => (model.value = chosen) })

const needsDepartments = props.field.kind.startsWith('department') || props.field.kind === 'category'
const departments = needsDepartments ? useQuery(() => '/reference/departments').data : null
const reassignsCase = ['redirect.department', 'correct_category.lead'].includes(`${props.step}.${props.field.name}`)
const orders =
  reassignsCase && props.view.case_id
    ? useQuery(() => url('/cases/{case_id}/orders', { case_id: props.view.case_id! })).data
    : null
const hasReturnedCase = (code: string): boolean =>
  [props.view, ...(orders?.value?.items ?? [])].some(order => order.state === 'returned' && order.department === code)
const workModel = computed({ get: () => model.value as WorkItem[], set: items => (model.value = items) })
const rules = props.field.kind === 'rule' ? useQuery(() => '/decision-rules').data : null
const subjects = props.field.kind === 'subject' ? useQuery(() => '/topics/subjects').data : null
const ownCommunity = account.value?.community
const topics =
  props.field.kind === 'topic' ? useQuery(() => url('/topics', { community: ownCommunity, limit: 100 })).data : null
/** Only a co-handler whose part is still open can be excused. */
const excusableDepartments = computed(() =>
  props.view.parts
    ?.filter(({ part, state }) => part !== 'lead' && state === 'open')
    .map(({ department }) => department),
)

/** The fields that may name a property company or a street office. */
const MAY_BE_LOCAL = ['classify.lead', 'correct_category.lead', 'name_accused.accused_department']

function isSelectableDepartment({ code, removed, is_local }: DepartmentView) {
  if (props.step === 'excuse_part') return excusableDepartments.value?.includes(code)
  if (is_local && !MAY_BE_LOCAL.includes(`${props.step}.${props.field.name}`)) return false
  return !removed && ![SANDBOX, account.value?.department].includes(code)
}

function placesOrDepartments(): FinderItem[] {
  const { kind } = props.field
  if (kind === 'grid' && props.step === 'correct_place') return toPlaceItems()
  if (kind === 'grid' || kind === 'building')
    return places.value.filter(place => place.tier === kind && isOffered(place)).map(toPlaceItem)
  if (kind === 'communities') return communities.value.filter(isOffered).map(toPlaceItem)
  return toDepartmentItems(departments?.value?.items.filter(isSelectableDepartment) ?? [])
}

const pickerItems = computed(() => {
  if (props.field.kind === 'category')
    return toCategoryItems(selectableCategories.value, { departments: departments?.value?.items })
  // Departments that returned the case get a hint and come last, so that Enter does not send it straight back.
  const items = placesOrDepartments()
  const returned = orders ? items.filter(({ key }) => hasReturnedCase(key)) : []
  return [
    ...items.filter(item => !returned.includes(item)),
    ...returned.map(item => ({ ...item, hint: t.hasReturned })),
  ]
})

const suggestCategories = (typed: string): string[] =>
  props.field.kind === 'category' ? likelyCategories(typed, selectableCategories.value) : []

const options = computed((): Option<FieldValue>[] => {
  const { kind, name, values = [], least = 0, most = 0 } = props.field
  if (kind === 'flag')
    return [
      { value: true, label: t.yes },
      { value: false, label: t.no },
    ]
  if (kind === 'rule')
    return (rules?.value?.items ?? [])
      .filter(({ rule }) => props.view.rules?.includes(rule.code))
      .map(({ rule }) => ({ value: rule.code, label: nameOf(rule).replace(LEGAL_CITATION, '') }))
  if (kind === 'place')
    return [
      { value: ownCommunity!, label: t.wholeCommunity },
      ...places.value
        .filter(place => place.tier === 'grid' && place.parent === ownCommunity && isOffered(place))
        .map(place => ({ value: place.code, label: nameOf(place) })),
    ]
  if (kind === 'subject')
    return (subjects?.value?.items ?? []).map(subject => ({ value: subject.code, label: nameOf(subject) }))
  if (kind === 'topic')
    return (topics?.value?.items ?? [])
      .filter(({ state }) => state === 'admitted')
      .map(topic => ({ value: topic.topic_id, label: topic.title }))
  if (kind === 'seat') return (props.view.seats ?? []).map(seat => ({ value: seat.id, label: seat.name }))
  if (kind === 'number') return t.scores.map((score, index) => ({ value: least + index, label: score })).slice(0, most)
  return values.map(value => ({ value, label: valueWords.values[name.split('.')[0]!]?.[value] ?? value }))
})
const isChoice = computed(() => {
  const { kind, most = 0 } = props.field
  return ['choice', 'flag', 'rule', 'place'].includes(kind) || (kind === 'number' && most < SCORE_LIMIT)
})

/** Return the attributes of a plain `<input>`, or null if the field needs another control. */
function inputAttributes(): object | null {
  const { kind, name, least, most } = props.field
  // A correction may keep a prefilled date that has passed.
  const isUnchanged = model.value === props.view.given?.[name]
  if (kind === 'line') return { maxlength: most }
  if (kind === 'number') return { type: 'number', min: least, max: most }
  if (kind === 'day') return { type: 'date', min: isUnchanged ? undefined : localDay() }
  if (kind === 'past') return { type: 'date', max: localDay() }
  if (kind === 'ahead') return { type: 'datetime-local', min: isUnchanged ? undefined : toLocalMinute() }
  return kind === 'moment' ? { type: 'datetime-local', max: toLocalMinute() } : null
}
</script>

<template>
  <div :data-field="field.name">
    <ChoiceField v-if="isChoice" v-model="model" v-bind="fieldProps" :options="options" />
    <SelectField
      v-else-if="['subject', 'topic', 'seat'].includes(field.kind)"
      v-model="textModel"
      v-bind="fieldProps"
      :options="options"
    >
      <option v-if="field.kind === 'subject'" value="">{{ t.byItsWords }}</option>
      <option v-if="field.kind === 'topic'" value="">{{ t.noTopic }}</option>
    </SelectField>
    <TextField
      v-else-if="field.kind === 'text'"
      v-model="textModel"
      v-bind="fieldProps"
      rows="2"
      :maxlength="field.most"
    >
      <SavedRepliesButton v-if="!hasRole('resident')" v-model="textModel" />
    </TextField>
    <TextField
      v-else-if="inputAttributes()"
      v-model="textModel"
      v-bind="{ ...fieldProps, ...inputAttributes() }"
      :class="{ short: field.kind !== 'line' }"
    />
    <FormField v-else v-slot="{ control }" v-bind="fieldProps" :group="field.kind === 'work'">
      <template v-if="field.kind === 'files'">
        <FilePicker :id="control.id" v-model="files" />
        <RepeatedPhotos v-if="isCompletion && cycle > 1" :shots="files" :order-id="view.order_id!" :cycle="cycle" />
      </template>
      <WorkField v-else-if="field.kind === 'work'" :id="control.id" v-model="workModel" :concerns="view.concerns" />
      <PointField v-else-if="field.kind === 'point'" :id="control.id" v-model="pointModel" />
      <CaseField v-else-if="field.kind === 'case'" :id="control.id" v-model="textModel" :except="view.case_id" />
      <PickField
        v-else
        :id="control.id"
        v-model="codesModel"
        :items="pickerItems"
        :likely="suggestCategories"
        :label="label"
        :several="isMultiple"
      />
    </FormField>
  </div>
</template>

<style scoped>
.short :deep(.input) {
  max-width: 15rem;
}
</style>
