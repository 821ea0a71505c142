<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { useListQuery } from '../../api/query'
import { filteredUrl, type Filter } from '../../api/routes'
import KeyCap from '../../ui/KeyCap.vue'
import CasePane from '../queue/CasePane.vue'
import { toQueueRows } from '../queue/cases'
import DetailList from '../queue/DetailList.vue'
import Filters from '../queue/Filters.vue'
import { useQueue } from '../queue/queue'
import Queue from '../queue/Queue.vue'
import { t } from './words'

// 归档: the queue of closed cases, which can be sealed singly or in bulk.

const PAGE_SIZE = 100
const FILTER = { archivable: 'true', order: 'oldest' } satisfies Filter<'/cases'>
const VIEWS = { all: { name: t.all, parameters: FILTER } }
const filter = ref<Record<string, string>>(FILTER)
const casesQuery = useListQuery(() => filteredUrl('/cases', filter.value), PAGE_SIZE)
const rows = computed(() => toQueueRows(casesQuery.data.value))
const sending = useAction()
const queue = useQueue(() => rows.value, [{ keys: ['a'], name: () => t.archiveIt, handler: () => void archive() }], {
  canPick: true,
})
const { selectedKey, checkedKeys, notice } = queue
queue.resetOnChange(() => filter.value)
const idsToArchive = computed(() =>
  checkedKeys.value.length ? checkedKeys.value : [selectedKey.value].filter(Boolean),
)

async function archive() {
  if (!idsToArchive.value.length || !confirm(t.reallyArchive(idsToArchive.value.length))) return
  await sending.run(
    async () => {
      const items = idsToArchive.value.map(id => ({ case_id: id }))
      const { items: outcomes } = await api.post('/cases/bulk', { step: 'archive', items })
      const refused = outcomes.filter(outcome => outcome.problem)
      const archivedCount = outcomes.length - refused.length
      notice.value = [
        archivedCount && t.archived(archivedCount),
        refused[0] && t.refused(refused.length, refused[0].problem!.title),
      ]
        .filter(Boolean)
        .join(' ')
      if (outcomes.some(outcome => outcome.case_id === selectedKey.value && !outcome.problem)) queue.advance()
      checkedKeys.value = refused.map(outcome => outcome.case_id)
      await casesQuery.refresh()
    },
    () => (notice.value = sending.error),
  )
}
</script>

<template>
  <Queue :title="t.title" :rows="rows" :queue="queue" :query="casesQuery" :empty-text="t.nothing" can-pick>
    <template #tools><Filters v-model="filter" list="cases" :views="VIEWS" by="community" /></template>
    <template #bulk>
      <button type="button" class="button main" :disabled="sending.busy" @click="archive">
        {{ t.archive(checkedKeys.length) }}
        <KeyCap of="a" />
      </button>
    </template>
    <CasePane v-if="selectedKey" :id="selectedKey" :key="selectedKey">
      <template #now="{ view }">
        <template v-if="view.actions?.some(({ step }) => step === 'archive') && !checkedKeys.length">
          <button type="button" class="button main" :disabled="sending.busy" @click="archive">
            {{ t.archiveIt }}
            <KeyCap of="a" />
          </button>
          <p class="soft">{{ t.how }}</p>
        </template>
      </template>
      <template #default="{ view }">
        <DetailList
          :items="[
            [t.closure, t.closures[view.closure ?? '']],
            [t.score, view.score ? `${view.score}/5` : ''],
          ]"
        />
      </template>
    </CasePane>
  </Queue>
</template>
