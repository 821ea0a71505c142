<script setup lang="ts">
import { computed, reactive } from 'vue'
import type { ListedCategory, NamedCategory } from '../../../api/types'
import type { Options } from '../../../forms/field'
import SelectField from '../../../forms/SelectField.vue'
import { nameOf } from '../../../words/words'
import { t as ofTraits } from '../categories/words'
import { formatLimit } from '../data'
import { t as reference } from '../words'
import { listLeads, type Choice } from './choices'
import { t } from './words'

/** Changes what is proposed for one category, or for the `members` of a group. It emits only what was changed. */
const props = defineProps<{ item: ListedCategory; members: ListedCategory[]; standard: NamedCategory[] }>()
const emit = defineEmits<{ choose: [choice: Choice]; cancel: [] }>()

type Field = keyof typeof t.fields
const LIMITS = '1h 2h 4h 24h 4wh 1wd 2wd 3wd 5wd 7wd 10wd 15wd 20wd 3d 7d 15d 30d 60d'.split(' ')

const { traits, lead, limit, kind, urgency } = props.item
const initial: Record<string, string | boolean | null | undefined> = traits
  ? {
      ...{ lead, limit, kind, urgency, procedure: traits.procedure, resembles: traits.resembles ?? '' },
      publishable: !!traits.flags?.includes('publishable'),
      personal: !!traits.flags?.includes('personal'),
    }
  : {}
const values = reactive({ ...initial })

const yesOrNo = [
  { value: true, label: t.yes },
  { value: false, label: t.no },
]
const options = computed<Record<Field, Options<unknown>>>(() => ({
  procedure: ofTraits.procedures,
  lead: listLeads(),
  limit: [...new Set([...LIMITS, ...(limit ? [limit] : [])])].map(value => ({ value, label: formatLimit(value) })),
  kind: reference.caseKinds,
  urgency: reference.urgencies,
  resembles: [
    { value: '', label: t.noLikeness },
    ...props.standard.map(each => ({ value: each.code, label: nameOf(each) })),
  ],
  publishable: yesOrNo,
  personal: yesOrNo,
}))
const fields = computed(() =>
  (Object.keys(t.fields) as Field[]).filter(field =>
    [props.item, ...props.members].some(each => each.proposed?.includes(field)),
  ),
)

const choose = () =>
  emit(
    'choose',
    Object.fromEntries(Object.entries(values).filter(([field, value]) => value !== initial[field])) as Choice,
  )
</script>

<template>
  <div class="card editor" role="group" :aria-label="t.changeOf(item.name_zh)">
    <p v-if="!traits" class="soft whole">{{ t.groupHow }}</p>
    <SelectField
      v-for="field in fields"
      :key="field"
      v-model="values[field]"
      :label="t.fields[field]"
      :options="options[field]"
    >
      <option v-if="!traits" :value="undefined">{{ t.leave }}</option>
    </SelectField>
    <p class="wrap whole">
      <button type="button" class="button" @click="choose">{{ t.use }}</button>
      <button type="button" class="button plain" @click="emit('cancel')">{{ t.cancel }}</button>
    </p>
  </div>
</template>

<style scoped>
.editor {
  display: grid;
  align-items: end;
  gap: var(--gap-3);
  grid-template-columns: repeat(auto-fill, minmax(12rem, 1fr));
}
.whole {
  grid-column: 1 / -1;
}
</style>
