<script setup lang="ts">
import { Settings } from '@lucide/vue'
import { computed, defineAsyncComponent } from 'vue'
import { errorMessage } from '../../api/action'
import { useQuery } from '../../api/query'
import { nameOfCategory } from '../../district/categoryName'
import { useChoice } from '../../router/choice'
import { formatDateTime } from '../../time/format'
import { useKeys } from '../../ui/keys'
import { named, words } from '../../words/words'
import Panes from '../Panes.vue'
import Rows from '../Rows.vue'
import Setting from './Setting.vue'
import { t } from './words'

// 自动派单: the automatically dispatched cases, and the settings.

const DispatchedCase = defineAsyncComponent(() => import('./DispatchedCase.vue'))
const SETTINGS_KEY = 'settings'
const { data: page, error } = useQuery(() => '/automatic-dispatch/cases')
const { chosen, choose } = useChoice()
const items = computed(() => page.value?.items ?? [])
function correctionLabel(item: { misdirected: boolean; recategorised: boolean }): string {
  if (item.misdirected) return t.misdirected
  return item.recategorised ? t.recategorised : ''
}
const rows = computed(() =>
  items.value.map(each => ({
    key: each.case_id,
    name: each.excerpt,
    hint: [
      named(page.value?.names, each.lead),
      nameOfCategory(each, each.at) || named(page.value?.names, each.category),
      formatDateTime(each.at),
    ].join(' · '),
    state: correctionLabel(each),
  })),
)
const summary = computed(() => {
  if (!page.value) return error.value ? errorMessage(error.value) : words.loading
  const total = items.value.length
  const correctlyRouted = items.value.filter(each => !each.misdirected)
  return total
    ? t.tally(total, total - correctlyRouted.length, correctlyRouted.filter(each => each.recategorised).length)
    : t.none
})

function moveSelection(by: number) {
  const row = rows.value[rows.value.findIndex(({ key }) => key === chosen.value) + by]
  if (row) choose(row.key)
}
useKeys([
  { keys: ['j'], name: () => t.next, handler: () => moveSelection(1) },
  { keys: ['k'], name: () => t.previous, handler: () => moveSelection(-1) },
])
</script>

<template>
  <Panes :title="t.title" :chosen="!!chosen" @back="choose('')">
    <template #tools>
      <p class="soft" role="status">{{ summary }}</p>
      <button type="button" class="button" @click="choose(SETTINGS_KEY)">
        <Settings />
        {{ t.settings }}
      </button>
    </template>
    <template #list>
      <Rows :rows="rows" :chosen="chosen" @choose="choose" />
    </template>
    <DispatchedCase v-if="chosen && chosen !== SETTINGS_KEY" :id="chosen" :key="chosen" />
    <Setting v-else />
  </Panes>
</template>
