<script setup lang="ts">
import type { ChangedField, PlaceView, ReferenceChange } from '../../api/types'
import { formatFullDate } from '../../time/format'
import { nameOf } from '../../words/words'
import { staff } from '../accounts/staff'
import { TRAIT_FORMATS } from './categories/format'
import { t as categoryWords } from './categories/words'
import { findItem, formatLimit, fullGridName, itemName } from './data'
import { t } from './words'

/** Lists changes to reference data, with each field's old and new value. */
defineProps<{ changes: ReferenceChange[]; showNames?: boolean }>()

const isFlag = (field: string) =>
  ['small', 'photos', 'fictional', 'removed', 'browser_only', 'street_leads'].includes(field)

/** Return whether a change moves a building to another grid. */
const isMove = ({ kind }: ReferenceChange, { field, before }: ChangedField) =>
  kind === 'place' &&
  field === 'parent' &&
  (findItem(kind, before ?? '')?.value as PlaceView | undefined)?.tier === 'grid'

function formatRemit(value: string): string {
  const [supervisor = '', ...lists] = value.split(';')
  const [categories = [], places = []] = lists.map(list => list.split(',').filter(Boolean))
  return t.remit(
    places.length,
    categories.map(code => itemName('category', code)),
    itemName('department', supervisor),
  )
}

function formatValue({ kind }: ReferenceChange, field: string, value: string | null): string {
  if (!value) return t.none
  if (field in TRAIT_FORMATS) return TRAIT_FORMATS[field]!(value)
  if (isFlag(field)) return t.yes
  const names = { urgency: t.urgencies, kind: t.caseKinds, tier: t.tiers }[field]
  if (names) return names[value] ?? value
  if (field === 'remit') return formatRemit(value)
  if (field === 'department') return itemName('department', value)
  if (field === 'parent' || field === 'successor') return itemName(kind, value)
  if (field === 'limit') return formatLimit(value)
  return field === 'valid_to' ? formatFullDate(value) : value
}
const authorName = (id: string) =>
  id === 'system' ? t.system : (staff.value?.find(each => each.account_id === id)?.display_name ?? '')
</script>

<template>
  <ol>
    <li v-for="change in changes" :key="`${change.kind}/${change.code}/${change.on}`">
      <p v-if="showNames">
        <strong>{{ nameOf(change) }}</strong>
        {{ ' ' }}
        <span v-if="change.kind !== 'place'" class="soft">{{ change.code }}</span>
      </p>
      <p v-else>
        <time :datetime="change.on">{{ formatFullDate(change.on) }}</time>
        <span :class="change.version ? 'soft' : 'planned'">
          {{ change.version ? t.inForce(change.version) : t.notYet }}
        </span>
        <span class="soft">{{ authorName(change.by) }}</span>
      </p>
      <dl>
        <div v-for="field in change.fields" :key="field.field">
          <dt class="soft">{{ isMove(change, field) ? t.tiers.grid : (t.fields[field.field] ?? field.field) }}</dt>
          <dd v-if="isMove(change, field)">{{ t.moves(fullGridName(field.before!), fullGridName(field.after!)) }}</dd>
          <dd v-else-if="field.field === 'meaning'">
            <strong>{{ categoryWords.redefined }}</strong>
          </dd>
          <dd v-else>
            <del v-if="field.before">{{ formatValue(change, field.field, field.before) }}</del>
            {{ ' ' }}
            <span class="unseen">{{ t.to }}</span>
            {{ formatValue(change, field.field, field.after) }}
          </dd>
        </div>
      </dl>
    </li>
  </ol>
</template>

<style scoped>
li {
  display: grid;
  gap: var(--gap-1);
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--line);
}
p {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: var(--gap-1) var(--gap-3);
}
.planned {
  color: var(--lantern);
  font-weight: 600;
}
dl div {
  display: grid;
  gap: var(--gap-3);
  grid-template-columns: 7rem 1fr;
}
dd {
  overflow-wrap: anywhere;
}
del {
  color: var(--ink-soft);
}
</style>
