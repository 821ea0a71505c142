<script setup lang="ts">
import { localDay } from '../time/calendar'
import FormField from '../forms/FormField.vue'
import ChoiceField from '../forms/ChoiceField.vue'
import SelectField from '../forms/SelectField.vue'
import TextField from '../forms/TextField.vue'
import { computed, defineAsyncComponent } from 'vue'
import { read } from '../api/answers'
import { url } from '../api/routes'
import type { DepartmentView, Point, WorkItem } from '../api/types'
import { communities } from '../district/names'
import type { Option } from '../forms/field'
import { account, isOffered, hasRole, places } from '../session/session'
import type { MediaFile } from '../storage/store'
import { toLocalMinute } from '../time/calendar'
import { likelyCategories } from '../words/likely'
import { nameOf } from '../words/words'
import CaseField from './CaseField.vue'
import Files from './Files.vue'
import { type Answer, type Field, type View } from './form'
import PickField from './PickField.vue'
import PointField from './PointField.vue'
import Replies from './Replies.vue'
import { t } from './words'
import { kindsWithDepartments, offeredKinds } from './work'
import WorkField from './WorkField.vue'

/** Renders one field of a step's form with the control that suits its kind. */
const props = defineProps<{ step: string; field: Field; view: View; optional: boolean }>()
const answer = defineModel<Answer>({ default: null })
const files = defineModel<MediaFile[]>('files', { default: () => [] })

const RepeatedPhotos = defineAsyncComponent(() => import('./RepeatedPhotos.vue'))
const isResult = ['complete', 'complete_part'].includes(props.step)
const cycle = computed(() => props.view.cycle ?? 1)

/** A number with a lower maximum than this is a score, shown as buttons. */
const SCORE_LIMIT = 10
/** A rule's name is part of its hash, so it is shortened only where it is shown. */
const ITEMS_OF_THE_LAW = / \((第|items ).*\)$/
/** The department on which other software is tested; no real case goes there. */
const SANDBOX = 'SBX'
const label = computed(
  () => t.fields[`${props.step}.${props.field.name}`] ?? t.fields[props.field.name] ?? props.field.name,
)
const action = computed(() => props.view.actions?.find(({ step }) => step === props.step))
const maxDays = computed(() => (props.field.name === 'days' ? action.value?.most_days : undefined))
const hint = computed(() => {
  if (maxDays.value) return t.mostDays(maxDays.value, !!action.value?.working_days)
  return props.field.kind === 'moment' ? t.now : undefined
})
const fieldProps = computed(() => ({ name: props.field.name, label: label.value, optional: props.optional, hint: hint.value }))

const texts = computed({ get: () => (answer.value ?? '') as string, set: typed => (answer.value = typed) })
const isSeveral = ['departments', 'communities'].includes(props.field.kind)
const codes = computed({
  get: () => [answer.value || []].flat() as string[],
  set: chosen => (answer.value = isSeveral ? chosen : (chosen[0] ?? '')),
})
const point = computed({ get: () => answer.value as Point | null, set: chosen => (answer.value = chosen) })

const namesDepartments = props.field.kind.startsWith('department') || props.field.kind === 'category'
const departments = namesDepartments ? read(() => '/reference/departments').answer : null
const orders =
  ['redirect.department', 'correct_category.lead'].includes(`${props.step}.${props.field.name}`) && props.view.case_id
    ? read(() => url('/cases/{case_id}/orders', { case_id: props.view.case_id! })).answer
    : null
/** Who has returned the case is offered last, so that Enter does not send it straight back. */
const hasReturned = (code: string): boolean =>
  [props.view, ...(orders?.value?.items ?? [])].some(each => each.state === 'returned' && each.department === code)
const work = computed({ get: () => answer.value as WorkItem[], set: items => (answer.value = items) })
const rules = props.field.kind === 'rule' ? read(() => '/decision-rules').answer : null
const subjects = props.field.kind === 'subject' ? read(() => '/topics/subjects').answer : null
const own = account.value?.community
const topics = props.field.kind === 'topic' ? read(() => url('/topics', { community: own, limit: 100 })).answer : null
/** Only a co-handler that is still at work can be excused. */
const excusable = computed(() =>
  props.view.parts
    ?.filter(({ part, state }) => part !== 'lead' && state === 'open')
    .map(({ department }) => department),
)

function isSelectableDepartment({ code, removed }: DepartmentView) {
  if (props.step === 'excuse_part') return excusable.value?.includes(code)
  return !removed && ![SANDBOX, account.value?.department].includes(code)
}

function placesOrDepartments() {
  const { kind } = props.field
  if (kind === 'grid' || kind === 'building') return places.value.filter(place => place.tier === kind && isOffered(place))
  if (kind === 'communities') return communities.value.filter(place => isOffered(place) && !place.street_office)
  return departments?.value?.items.filter(isSelectableDepartment) ?? []
}

const pickerItems = computed(() => {
  if (props.field.kind === 'category') return kindsWithDepartments(departments?.value?.items ?? [])
  return placesOrDepartments()
    .map(item => ({ key: item.code, name: nameOf(item), hint: orders && hasReturned(item.code) ? t.hasReturned : '' }))
    .sort((a, b) => Number(!!a.hint) - Number(!!b.hint))
})

const likely = (typed: string): string[] =>
  props.field.kind === 'category' ? likelyCategories(typed, offeredKinds.value) : []

const options = computed((): Option<Answer>[] => {
  const { kind, name, values = [], least = 0, most = 0 } = props.field
  if (kind === 'flag')
    return [
      { value: true, label: t.yes },
      { value: false, label: t.no },
    ]
  if (kind === 'rule')
    return (rules?.value?.items ?? [])
      .filter(({ rule }) => props.view.rules?.includes(rule.code))
      .map(({ rule }) => ({ value: rule.code, label: nameOf(rule).replace(ITEMS_OF_THE_LAW, '') }))
  if (kind === 'place')
    return [
      { value: own!, label: t.wholeCommunity },
      ...places.value
        .filter(each => each.tier === 'grid' && each.parent === own && isOffered(each))
        .map(each => ({ value: each.code, label: nameOf(each) })),
    ]
  if (kind === 'subject') return (subjects?.value?.items ?? []).map(subject => ({ value: subject.code, label: nameOf(subject) }))
  if (kind === 'topic')
    return (topics?.value?.items ?? []).filter(({ state }) => state === 'admitted').map(topic => ({ value: topic.topic_id, label: topic.title }))
  if (kind === 'seat') return (props.view.seats ?? []).map(seat => ({ value: seat.id, label: seat.name }))
  if (kind === 'number') return t.scores.map((score, index) => ({ value: least + index, label: score })).slice(0, most)
  return values.map(value => ({ value, label: t.values[name.split('.')[0]!]?.[value] ?? value }))
})
const isChoice = computed(() => {
  const { kind, most = 0 } = props.field
  return ['choice', 'flag', 'rule', 'place'].includes(kind) || (kind === 'number' && most < SCORE_LIMIT)
})

/** Return the attributes of a plain `<input>`, or null if the field needs another control. */
function inputAttributes(): object | null {
  const { kind, name, least, most } = props.field
  // A correction may keep a prefilled date that has passed.
  const isUnchanged = answer.value === props.view.given?.[name]
  if (kind === 'line') return { maxlength: most }
  if (kind === 'number') return { type: 'number', min: least, max: maxDays.value ?? most }
  if (kind === 'day') return { type: 'date', min: isUnchanged ? undefined : localDay() }
  if (kind === 'past') return { type: 'date', max: localDay() }
  if (kind === 'ahead') return { type: 'datetime-local', min: isUnchanged ? undefined : toLocalMinute() }
  return kind === 'moment' ? { type: 'datetime-local', max: toLocalMinute() } : null
}
</script>

<template>
  <div :data-field="field.name">
    <ChoiceField v-if="isChoice" v-model="answer" v-bind="fieldProps" :options="options" />
    <SelectField v-else-if="['subject', 'topic', 'seat'].includes(field.kind)" v-model="texts" v-bind="fieldProps" :options="options">
      <option v-if="field.kind === 'subject'" value="">{{ t.byItsWords }}</option>
      <option v-if="field.kind === 'topic'" value="">{{ t.noTopic }}</option>
    </SelectField>
    <TextField v-else-if="field.kind === 'text'" v-model="texts" v-bind="fieldProps" rows="2" :maxlength="field.most">
      <Replies v-if="!hasRole('resident')" v-model="texts" />
    </TextField>
    <TextField v-else-if="inputAttributes()" v-model="texts" v-bind="{ ...fieldProps, ...inputAttributes() }" :class="{ short: field.kind !== 'line' }" />
    <FormField v-else v-slot="{ control }" v-bind="fieldProps" :group="field.kind === 'work'">
      <template v-if="field.kind === 'files'">
        <Files :id="control.id" v-model="files" />
        <RepeatedPhotos v-if="isResult && cycle > 1" :shots="files" :order-id="view.order_id!" :cycle="cycle" />
      </template>
      <WorkField v-else-if="field.kind === 'work'" :id="control.id" v-model="work" />
      <PointField v-else-if="field.kind === 'point'" :id="control.id" v-model="point" />
      <CaseField v-else-if="field.kind === 'case'" :id="control.id" v-model="texts" :except="view.case_id" />
      <PickField v-else :id="control.id" v-model="codes" :items="pickerItems" :likely="likely" :label="label" :several="isSeveral" />
    </FormField>
  </div>
</template>

<style scoped>
.short :deep(.input) {
  max-width: 15rem;
}
</style>
