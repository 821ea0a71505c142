<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { readList } from '../../api/answers'
import { api } from '../../api/client'
import { filteredUrl, type Filter } from '../../api/routes'
import KeyCap from '../../ui/KeyCap.vue'
import { linesOf } from '../queue/cases'
import CaseWork from '../queue/CaseWork.vue'
import Facts from '../queue/Facts.vue'
import Filters from '../queue/Filters.vue'
import { useQueue } from '../queue/queue'
import Queue from '../queue/Queue.vue'
import { t } from './words'

/** 归档: what is closed and can be sealed, any number at once. */
const FILTER = { archivable: 'true', order: 'oldest' } satisfies Filter<'/cases'>
const VIEWS = { all: { name: t.all, parameters: FILTER } }
const filter = ref<Record<string, string>>(FILTER)
const cases = readList(() => filteredUrl('/cases', filter.value), 100)
const lines = computed(() => linesOf(cases.answer.value))
const sending = useAction()
const queue = useQueue(() => lines.value, [{ keys: ['a'], name: () => t.archiveIt, does: () => void archive() }], true)
const { chosen, picked, notice } = queue
queue.follow(() => filter.value)
const caseIds = computed(() => (picked.value.length ? picked.value : [chosen.value].filter(Boolean)))

async function archive() {
  if (!caseIds.value.length || !confirm(t.reallyArchive(caseIds.value.length))) return
  await sending.run(
    async () => {
      const items = caseIds.value.map(id => ({ case_id: id }))
      const { items: outcomes } = await api.post('/cases/bulk', { step: 'archive', items })
      const refused = outcomes.filter(each => each.problem)
      const done = outcomes.length - refused.length
      notice.value = [done && t.archived(done), refused[0] && t.refused(refused.length, refused[0].problem!.title)]
        .filter(Boolean)
        .join(' ')
      if (outcomes.some(each => each.case_id === chosen.value && !each.problem)) queue.advance()
      picked.value = refused.map(each => each.case_id)
      await cases.refresh()
    },
    () => (notice.value = sending.error),
  )
}
</script>

<template>
  <Queue :title="t.title" :lines="lines" :queue="queue" :reading="cases" :nothing="t.nothing" can-pick>
    <template #tools><Filters v-model="filter" list="cases" :views="VIEWS" by="community" /></template>
    <template #bulk><button type="button" class="button main" :disabled="sending.busy" @click="archive">{{ t.archive(picked.length) }} <KeyCap of="a" /></button></template>
    <CaseWork v-if="chosen" :id="chosen" :key="chosen">
      <template #now="{ view }">
        <template v-if="view.actions?.some(({ step }) => step === 'archive') && !picked.length">
          <button type="button" class="button main" :disabled="sending.busy" @click="archive">{{ t.archiveIt }} <KeyCap of="a" /></button>
          <p class="soft">{{ t.how }}</p>
        </template>
      </template>
      <template #default="{ view }"><Facts :items="[[t.closure, t.closures[view.closure ?? '']], [t.score, view.score ? `${view.score}/5` : '']]" /></template>
    </CaseWork>
  </Queue>
</template>
