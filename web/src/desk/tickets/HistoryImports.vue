<script setup lang="ts">
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { HistoryImport } from '../../api/types'
import { t } from '../../case/tickets/words'
import { formatFullDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import Frame from '../Frame.vue'
import SheetImport from './SheetImport.vue'

// Lets an operator import a previous system's closed cases, and undo a faulty import.

const importsQuery = useQuery(() => '/history/imports')
const removing = useAction()
const removeImport = ({ import_id: id, cases }: HistoryImport) =>
  removing.run(async () => {
    if (!confirm(t.removeSure(cases))) return
    await api.post(url('/history/imports/{import_id}/removal', { import_id: id }), {})
    await importsQuery.refresh()
  })
</script>

<template>
  <Frame :title="t.history">
    <PageLayout :heading="t.history">
      <template #meta>{{ t.historyHow }}</template>
      <SheetImport kind="history" @imported="importsQuery.refresh" />
      <PageSection v-if="importsQuery.data.value?.items.length" :heading="t.imports">
        <ul>
          <li v-for="batch in importsQuery.data.value.items" :key="batch.import_id">
            {{ t.oneImport(formatFullDateTime(batch.at), batch.cases) }}
            <span v-if="batch.removed_at" class="soft">{{ t.removed(formatFullDateTime(batch.removed_at)) }}</span>
            <button v-else type="button" class="button plain" :disabled="removing.busy" @click="removeImport(batch)">
              {{ t.remove }}
            </button>
          </li>
        </ul>
        <ErrorMessage :error="removing.error" />
      </PageSection>
    </PageLayout>
  </Frame>
</template>
