<script setup lang="ts">
import { computed, ref } from 'vue'
import { useQuery } from '../../../api/query'
import { url } from '../../../api/routes'
import { nameOfCode } from '../../../district/names'
import { useChoice } from '../../../router/choice'
import { wideScreen } from '../../../router/router'
import Chips from '../../../ui/Chips.vue'
import Listing from '../../../ui/Listing.vue'
import { toOptions } from '../../../ui/options'
import Panes from '../../Panes.vue'
import Rows, { type Row } from '../../Rows.vue'
import Problem from './Problem.vue'
import { formatCounts, problemTitle } from './summary'
import { t } from './words'

// 反复出现的问题: groups of cases about one matter at one place.

defineSlots<{ tabs?(): unknown }>()
const PAGE_SIZE = 20
const { chosen, choose } = useChoice()
const view = ref<keyof typeof t.views>('largest')
const offset = ref(0)
// Counting all problems is too costly to repeat whenever a case changes.
const problemsQuery = useQuery(
  () => url('/recurring-problems', { view: view.value, limit: PAGE_SIZE, offset: offset.value }),
  {
    skipRefreshAll: true,
  },
)

const rows = computed<Row[]>(() =>
  (problemsQuery.data.value?.items ?? []).map(each => ({
    key: each.problem_id,
    name: problemTitle(each),
    // The grid tells apart places with the same name.
    hint: [each.place && nameOfCode(each.grid), formatCounts(each)].filter(Boolean).join(' · '),
    state: each.status ? t.steps[each.status] : '',
    waits: each.status === 'referred',
  })),
)

/** A narrow screen has room only for the list until a problem is chosen. */
const shown = computed(() => chosen.value || (wideScreen.matches && rows.value[0]?.key) || '')

function onChanged(id: string) {
  choose(id)
  void problemsQuery.refresh()
}
</script>

<template>
  <Panes :title="t.title" :chosen="!!chosen" @back="choose('')">
    <template #tools>
      <slot name="tabs" />
      <Chips v-model="view" :label="t.show" :options="toOptions(t.views)" @update:model-value="offset = 0" />
    </template>
    <template #list>
      <Listing :query="problemsQuery" :empty="!rows.length" :empty-text="t.none">
        <Rows :rows="rows" :chosen="shown" @choose="choose" />
      </Listing>
      <button v-if="offset" type="button" class="button plain" @click="offset -= PAGE_SIZE">{{ t.previous }}</button>
      <button v-if="problemsQuery.data.value?.more" type="button" class="button plain" @click="offset += PAGE_SIZE">
        {{ t.next }}
      </button>
      <p v-if="shown" class="how soft">{{ t.how }}</p>
    </template>
    <Problem v-if="shown" :id="shown" :key="shown" @changed="onChanged" />
    <p v-else class="aside">{{ t.how }}</p>
  </Panes>
</template>

<style scoped>
.how {
  padding: var(--gap-3);
  font-size: var(--size-s);
}
</style>
