<script setup lang="ts">
import { shallowRef } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { Certificate } from '../../api/types'
import { t } from '../../care/words'
import { Letterhead } from '../../district/lazyLetterhead'
import { id } from '../../router/router'
import { formatFullDate } from '../../time/format'
import { localized, words } from '../../words/words'
import Frame from '../Frame.vue'

/** A volunteer's certificate, for paper. It has a full name, so it is not kept on the device. */
const found = shallowRef<Certificate>()
const reading = useAction()
void reading.run(
  async () =>
    (found.value = await api.get(url('/volunteers/certificate', { person_id: id.value === 'mine' ? null : id.value }))),
)
const hours = (minutes: number): string => String(Math.round(minutes / 0.6) / 100)
const print = () => window.print()
</script>

<template>
  <Frame back="/volunteers">
    <article class="card">
      <Letterhead on-paper />
      <h1>{{ t.certificate }}</h1>
      <p v-if="!found?.lines.length" role="status">{{ found ? t.noService : reading.error || words.loading }}</p>
      <template v-else>
        <p>{{ t.certifies(found.name, hours(found.lines.reduce((sum, { minutes }) => sum + minutes, 0))) }}</p>
        <table>
          <thead><tr><th v-for="each in t.columns" :key="each" scope="col">{{ each }}</th></tr></thead>
          <tbody><tr v-for="(each, at) in found.lines" :key="at"><td>{{ each.on }}</td><td>{{ each.task }}</td><td>{{ hours(each.minutes) }}</td><td>{{ localized(each.issuer) }}</td></tr></tbody>
        </table>
        <p class="seal">{{ t.seal }} {{ localized(found.lines[found.lines.length - 1]!.issuer) }}</p>
        <p class="soft">{{ t.issued(found.number, formatFullDate(found.issued_on)) }}</p>
        <button type="button" class="button main unprinted" @click="print">{{ t.print }}</button>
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
  border-collapse: collapse;
  font-size: var(--size-s);
  overflow-wrap: anywhere;
}
th,
td {
  padding: var(--gap-2) var(--gap-1);
  border-bottom: 1px solid var(--line);
  text-align: left;
}
th:nth-child(3) {
  overflow-wrap: normal;
}
.seal {
  margin-top: var(--gap-8);
}
</style>
