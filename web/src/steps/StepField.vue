<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { read } from '../api/answers'
import { url } from '../api/routes'
import type { Point, WorkItem } from '../api/types'
import { communities } from '../district/names'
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

/** One field of a form, as its kind wants it. */
const props = defineProps<{
  id: string
  step: string
  field: Field
  view: View
  needed: boolean
  readonly?: boolean
  fault: string | undefined
}>()
/** A field for files has those, any other an answer. */
const answer = defineModel<Answer>({ default: null })
const files = defineModel<MediaFile[]>('files', { default: () => [] })

const RepeatedPhotos = defineAsyncComponent(() => import('./RepeatedPhotos.vue'))
const isResult = ['complete', 'complete_part'].includes(props.step)
const cycle = computed(() => props.view.cycle ?? 1)

const FEW = 10
/** A rule's name is part of its hash, so it is shortened only where it is shown. */
const ITEMS_OF_THE_LAW = / \((第|items ).*\)$/
/** The department on which other software is tested; no real case goes there. */
const SANDBOX = 'SBX'
const label = computed(
  () => t.fields[`${props.step}.${props.field.name}`] ?? t.fields[props.field.name] ?? props.field.name,
)
const described = computed(() => (props.fault ? `${props.id}-fault` : undefined))
/** What the step allows at most, where this field asks for days. */
const allowed = computed(() =>
  props.field.name === 'days' ? props.view.actions?.find(({ step }) => step === props.step) : undefined,
)
const texts = computed({ get: () => (answer.value ?? '') as string, set: typed => (answer.value = typed) })
const isSeveral = ['departments', 'communities'].includes(props.field.kind)
const codes = computed({
  get: () => (Array.isArray(answer.value) ? (answer.value as string[]) : answer.value ? [answer.value as string] : []),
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

const items = computed(() => {
  if (props.field.kind === 'category') return kindsWithDepartments(departments?.value?.items ?? [])
  const offered = {
    grid: () => places.value.filter(each => each.tier === 'grid' && isOffered(each)),
    communities: () => communities.value.filter(each => isOffered(each) && !each.street_office),
    building: () => places.value.filter(each => each.tier === 'building' && isOffered(each)),
  }[props.field.kind as string]
  const all =
    offered?.() ??
    (departments?.value?.items ?? []).filter(({ code, removed }) =>
      props.step === 'excuse_part'
        ? excusable.value?.includes(code)
        : !removed && ![SANDBOX, account.value?.department].includes(code),
    )
  return all
    .map(each => ({ key: each.code, name: nameOf(each), hint: orders && hasReturned(each.code) ? t.hasReturned : '' }))
    .sort((one, other) => Number(!!one.hint) - Number(!!other.hint))
})

const likely = (typed: string): string[] =>
  props.field.kind === 'category' ? likelyCategories(typed, offeredKinds.value) : []

const choices = computed((): { value: Answer; name: string }[] => {
  const { kind, name, values = [], least = 0, most = 0 } = props.field
  if (kind === 'flag')
    return [
      { value: true, name: t.yes },
      { value: false, name: t.no },
    ]
  if (kind === 'rule')
    return (rules?.value?.items ?? [])
      .filter(({ rule }) => props.view.rules?.includes(rule.code))
      .map(({ rule }) => ({ value: rule.code, name: nameOf(rule).replace(ITEMS_OF_THE_LAW, '') }))
  if (kind === 'place')
    return [
      { value: own!, name: t.wholeCommunity },
      ...places.value
        .filter(each => each.tier === 'grid' && each.parent === own && isOffered(each))
        .map(each => ({ value: each.code, name: nameOf(each) })),
    ]
  if (kind === 'number') return t.scores.map((score, index) => ({ value: least + index, name: score })).slice(0, most)
  return values.map(value => ({ value, name: t.values[name.split('.')[0]!]?.[value] ?? value }))
})
const isChoice = computed(() => {
  const { kind, most = 0 } = props.field
  return ['choice', 'flag', 'rule', 'place'].includes(kind) || (kind === 'number' && most < FEW)
})
/** Several controls have a name together. */
const isGroup = computed(() => isChoice.value || props.field.kind === 'work')
</script>

<template>
  <component :is="isGroup ? 'fieldset' : 'div'" class="field">
    <component :is="isGroup ? 'legend' : 'label'" :for="isGroup ? undefined : id">{{ label }}<small v-if="!needed" class="soft">{{ t.optional }}</small></component>
    <div v-if="isChoice" class="choices">
      <label v-for="each in choices" :key="String(each.value)">
        <input v-model="answer" class="unseen" type="radio" :name="id" :value="each.value" :aria-describedby="described"><span class="button">{{ each.name }}</span>
      </label>
    </div>
    <template v-else-if="field.kind === 'text'">
      <textarea :id="id" v-model="texts" class="input" :readonly="readonly" :maxlength="field.most" :aria-describedby="described" :aria-invalid="!!fault" />
      <Replies v-if="!hasRole('resident')" v-model="texts" />
    </template>
    <template v-else-if="field.kind === 'files'">
      <Files :id="id" v-model="files" />
      <RepeatedPhotos v-if="isResult && cycle > 1" :shots="files" :order-id="view.order_id!" :cycle="cycle" />
    </template>
    <WorkField v-else-if="field.kind === 'work'" :id="id" v-model="work" />
    <select v-else-if="field.kind === 'subject'" :id="id" v-model="texts" class="input">
      <option value="">{{ t.byItsWords }}</option>
      <option v-for="each in subjects?.items" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
    </select>
    <select v-else-if="field.kind === 'topic'" :id="id" v-model="texts" class="input">
      <option value="">{{ t.noTopic }}</option>
      <option v-for="each in topics?.items.filter(({ state }) => state === 'admitted')" :key="each.topic_id" :value="each.topic_id">{{ each.title }}</option>
    </select>
    <select v-else-if="field.kind === 'seat'" :id="id" v-model="texts" class="input" :aria-describedby="described" :aria-invalid="!!fault">
      <option v-for="each in view.seats" :key="each.id" :value="each.id">{{ each.name }}</option>
    </select>
    <PointField v-else-if="field.kind === 'point'" :id="id" v-model="point" />
    <CaseField v-else-if="field.kind === 'case'" :id="id" v-model="texts" :except="view.case_id" />
    <input v-else-if="field.kind === 'number'" :id="id" v-model.number="answer" class="input short" type="number" :min="field.least" :max="allowed?.most_days ?? field.most" :aria-describedby="described ?? (allowed && `${id}-most`)" :aria-invalid="!!fault">
    <input v-else-if="field.kind === 'day'" :id="id" v-model="texts" class="input short" type="date" :min="toLocalMinute().slice(0, 10)" :aria-describedby="described" :aria-invalid="!!fault">
    <input v-else-if="field.kind === 'past'" :id="id" v-model="texts" class="input short" type="date" :max="toLocalMinute().slice(0, 10)" :aria-describedby="described" :aria-invalid="!!fault">
    <input v-else-if="field.kind === 'ahead'" :id="id" v-model="texts" class="input short" type="datetime-local" :min="toLocalMinute()" :aria-describedby="described" :aria-invalid="!!fault">
    <template v-else-if="field.kind === 'moment'">
      <input :id="id" v-model="texts" class="input short" type="datetime-local" :max="toLocalMinute()" :aria-describedby="`${id}-now`">
      <p :id="`${id}-now`" class="soft">{{ t.now }}</p>
    </template>
    <input v-else-if="field.kind === 'line'" :id="id" v-model="texts" class="input" :readonly="readonly" :maxlength="field.most" autocomplete="off" :aria-describedby="described" :aria-invalid="!!fault">
    <PickField v-else :id="id" v-model="codes" :items="items" :likely="likely" :label="label" :several="isSeveral" />
    <p v-if="allowed?.most_days" :id="`${id}-most`" class="soft">{{ t.mostDays(allowed.most_days, !!allowed.working_days) }}</p>
    <p v-if="fault" :id="`${id}-fault`" class="fault">{{ fault }}</p>
  </component>
</template>

<style scoped>
label small,
legend small {
  margin-left: var(--gap-2);
  font-weight: 400;
}
.choices {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-2);
}
.short {
  max-width: 15rem;
}
</style>
