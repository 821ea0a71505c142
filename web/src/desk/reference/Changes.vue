<script setup lang="ts">
import type { ReferenceChange } from '../../api/types'
import { formatFullDate } from '../../time/format'
import { nameOf } from '../../words/words'
import { staff } from '../accounts/staff'
import { nameOfCode } from './data'
import { t } from './words'

/** Changes, each with the day from which it holds and what became of each field. */
defineProps<{ changes: ReferenceChange[]; named?: boolean }>()

const isFlag = (field: string) => ['small', 'photos', 'fictional', 'removed', 'browser_only'].includes(field)

function shown(field: string, value: string | null): string {
  if (!value) return t.none
  if (isFlag(field)) return t.yes
  const names = { urgency: t.urgencies, kind: t.caseKinds, tier: t.tiers }[field]
  if (names) return names[value] ?? value
  if (field === 'department') return nameOfCode('department', value)
  if (field === 'parent' || field === 'successor') return nameOfCode('place', value)
  return field === 'valid_to' ? formatFullDate(value) : value
}
const byWhom = (id: string) =>
  id === 'system' ? t.system : (staff.value?.find(each => each.account_id === id)?.display_name ?? '')
</script>

<template>
  <ol>
    <li v-for="each in changes" :key="`${each.kind}/${each.code}/${each.on}`">
      <p v-if="named"><strong>{{ nameOf(each) }}</strong> <span v-if="each.kind !== 'place'" class="soft">{{ each.code }}</span></p>
      <p v-else>
        <time :datetime="each.on">{{ formatFullDate(each.on) }}</time>
        <span :class="each.version ? 'soft' : 'planned'">{{ each.version ? t.inForce(each.version) : t.notYet }}</span>
        <span class="soft">{{ byWhom(each.by) }}</span>
      </p>
      <dl>
        <div v-for="field in each.fields" :key="field.field">
          <dt class="soft">{{ t.fields[field.field] ?? field.field }}</dt>
          <dd><del v-if="field.before">{{ shown(field.field, field.before) }}</del> <span class="unseen">{{ t.to }}</span> {{ shown(field.field, field.after) }}</dd>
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
