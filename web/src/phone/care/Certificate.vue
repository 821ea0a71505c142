<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { Certificate } from '../../api/types'
import { t } from '../../care/words'
import { Letterhead } from '../../district/lazyLetterhead'
import { canPrint } from '../../lib/capabilities'
import PrintButton from '../../print/PrintButton.vue'
import { id } from '../../router/router'
import { formatFullDate } from '../../time/format'
import { localized, words } from '../../words/words'
import Frame from '../Frame.vue'

// A volunteer's printable certificate. It contains a full name, so it is not cached.

const certificate = shallowRef<Certificate>()
const loading = useAction()
const personId = id.value === 'mine' ? null : id.value
void loading.run(async () => {
  certificate.value = await api.get(url('/volunteers/certificate', { person_id: personId }))
})
const formatHours = (minutes: number): string => String(Math.round((minutes / 60) * 100) / 100)
const totalMinutes = computed(() => certificate.value?.lines.reduce((sum, { minutes }) => sum + minutes, 0) ?? 0)
</script>

<template>
  <Frame back="/volunteers">
    <article class="card">
      <Letterhead print-only />
      <h1>{{ t.certificate }}</h1>
      <p v-if="!certificate?.lines.length" role="status">
        {{ certificate ? t.noService : loading.error || words.loading }}
      </p>
      <template v-else>
        <p>{{ t.certifies(certificate.name, formatHours(totalMinutes)) }}</p>
        <table class="table">
          <thead>
            <tr>
              <th v-for="column in t.columns" :key="column" scope="col">{{ column }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="(line, index) in certificate.lines" :key="index">
              <td>{{ line.on }}</td>
              <td>{{ line.task }}</td>
              <td>{{ formatHours(line.minutes) }}</td>
              <td>{{ localized(line.issuer) }}</td>
            </tr>
          </tbody>
        </table>
        <p class="seal">{{ t.seal }} {{ localized(certificate.lines[certificate.lines.length - 1]!.issuer) }}</p>
        <p class="soft">{{ t.issued(certificate.number, formatFullDate(certificate.issued_on)) }}</p>
        <PrintButton class="main">{{ t.print }}</PrintButton>
        <p v-if="!canPrint" class="soft">{{ t.printInBrowser }}</p>
      </template>
    </article>
  </Frame>
</template>

<style scoped>
h1 {
  margin-block: var(--gap-4);
  text-align: center;
}
table {
  font-size: var(--size-s);
  overflow-wrap: anywhere;
}
th:nth-child(3) {
  overflow-wrap: normal;
}
.seal {
  margin-top: var(--gap-8);
}
</style>
