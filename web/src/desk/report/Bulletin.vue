<script setup lang="ts">
import { FileSpreadsheet, FileText } from '@lucide/vue'
import { computed } from 'vue'
import { useAction } from '../../api/action'
import { download } from '../../api/client'
import { url } from '../../api/routes'
import { figureWords } from '../../district/figures'
import { readNames } from '../../district/names'
import { canDownload } from '../../lib/capabilities'
import { hasRole } from '../../session/session'
import { localDay } from '../../time/calendar'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import Frame from '../Frame.vue'
import { daysOf, RATES, readBulletin, REST } from './figures'
import Freezing from './Freezing.vue'
import IncidentTable from './IncidentTable.vue'
import OverdueTable from './OverdueTable.vue'
import { formatPeriod, useChosenPeriod } from './period'
import PeriodPicker from './PeriodPicker.vue'
import Totals from './Totals.vue'
import UnitTable from './UnitTable.vue'
import VolumeTable from './VolumeTable.vue'
import WayTable from './WayTable.vue'
import Weights from './Weights.vue'
import { t } from './words'

// 通报和考核: a period's bulletin as a Word file or a workbook, and its main tables with the cases behind them.

const FILE_TIMEOUT_S = 60
const today = localDay()
const period = useChosenPeriod(today)
const query = readBulletin(() => period.value)
const bulletin = query.data
void readNames()

const groups = computed(() =>
  (['bureaus', 'streets', 'villages'] as const)
    .map(group => ({ name: t.groups[group], rows: bulletin.value?.units[group].rows ?? [] }))
    .filter(({ rows }) => rows.length),
)
const sums = computed(() => {
  const { rest, total } = bulletin.value!.units
  const hasRest = rest.reported || RATES.some(rate => rest[rate].denominator)
  return [
    ...(hasRest ? [{ code: REST, name: figureWords.rest.department, results: rest }] : []),
    { code: '*', name: figureWords.district, results: total },
  ]
})

const saving = useAction()
const save = (type: 'docx' | 'xlsx') =>
  saving.run(() =>
    download(
      url(`/figures/bulletin.${type}`, daysOf(period.value)),
      { timeoutS: FILE_TIMEOUT_S },
      `${t.files[type](formatPeriod(period.value))}.${type}`,
    ),
  )
</script>

<template>
  <Frame :title="t.title">
    <template #tools><PeriodPicker v-model="period" :today="today" /></template>
    <PageLayout :heading="formatPeriod(period)" :rail-label="t.assessment">
      <template v-if="bulletin" #meta>{{ t.asOf(formatDateTime(bulletin.at)) }}</template>
      <template #buttons>
        <template v-if="canDownload">
          <button type="button" class="button" :disabled="saving.busy" @click="save('xlsx')">
            <FileSpreadsheet />
            {{ t.export }}
          </button>
          <button type="button" class="button main" :disabled="saving.busy" @click="save('docx')">
            <FileText />
            {{ t.download }}
          </button>
        </template>
        <p v-else class="soft">{{ t.downloadInBrowser }}</p>
      </template>
      <ErrorMessage :error="saving.error" />
      <Listing :query="query" :empty="!!bulletin && !bulletin.volume.received" :empty-text="t.noCases">
        <template v-if="bulletin?.volume.received">
          <Totals :bulletin="bulletin" />
          <UnitTable v-if="groups.length" :period="bulletin" :groups="groups" :sums="sums">
            <p v-if="bulletin.units.timed_again" class="soft">{{ t.timedAgain(bulletin.units.timed_again) }}</p>
          </UnitTable>
          <div class="tables">
            <VolumeTable :bulletin="bulletin" scope="category" />
            <VolumeTable :bulletin="bulletin" scope="community" />
            <OverdueTable v-if="bulletin.overdue.rows.length" :bulletin="bulletin" />
            <WayTable v-if="bulletin.ways.length" :ways="bulletin.ways" />
          </div>
        </template>
      </Listing>
      <IncidentTable v-if="hasRole('dispatcher') || hasRole('inspector')" :period="period" />
      <template #rail>
        <template v-if="bulletin">
          <Freezing
            v-if="period.unit === 'month' && period.until <= today"
            :bulletin="bulletin"
            :refresh="query.refresh"
          />
          <Weights :bulletin="bulletin" :refresh="query.refresh" />
        </template>
      </template>
    </PageLayout>
  </Frame>
</template>

<style scoped>
.tables {
  display: grid;
  align-items: start;
  gap: var(--gap-8);
  grid-template-columns: repeat(auto-fit, minmax(min(20rem, 100%), 1fr));
}
</style>
