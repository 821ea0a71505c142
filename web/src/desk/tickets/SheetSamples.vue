<script setup lang="ts">
import type { SheetReport } from '../../api/types'
import { t } from '../../case/tickets/words'
import { nameOfCode, readNames } from '../../district/names'
import { formatFullDateTime } from '../../time/format'
import type { ImportKind } from './importer'

/** Shows the first rows of a sheet as they were understood, so that a swapped column is seen before the import. */
const { report, kind } = defineProps<{ report: SheetReport; kind: ImportKind }>()
const fields = ['number', 'text', 'address', ...(kind === 'history' ? ['category', 'department'] : ['due'])]
void readNames()
</script>

<template>
  <h3>{{ t.samples(report.samples!.length, report.rows) }}</h3>
  <div class="samples" tabindex="0" role="group" :aria-label="t.samples(0, 0)">
    <table class="table">
      <thead>
        <tr>
          <th v-for="field in fields" :key="field" scope="col">{{ t.fields[field] }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(sample, index) in report.samples" :key="index">
          <td>{{ sample.number }}</td>
          <td>{{ sample.excerpt }}</td>
          <td>{{ sample.address }}</td>
          <template v-if="kind === 'history'">
            <td>{{ nameOfCode(sample.category) || t.notMatched }}</td>
            <td>{{ nameOfCode(sample.lead) || t.notMatched }}</td>
          </template>
          <td v-else>{{ sample.at && formatFullDateTime(sample.at) }}</td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.samples {
  max-height: 16rem;
  overflow: auto;
}
</style>
