<script setup lang="ts">
import { localized } from '../../words/words'
import { computed } from 'vue'
import type { Operations, ProcessView } from '../../api/types'
import { formatDateTime, formatDate } from '../../time/format'
import { inChinese, named } from '../../words/words'
import { t } from './words'

/** The parts of the system: departments, processes, messages, storage, and everything that is checked. */
const { state } = defineProps<{ state: Operations }>()
const emit = defineEmits<{ open: [page: string] }>()
const GB = 2 ** 30

const nameOf = (code: string) => named(state.names, code)
const withSoftware = computed(() => state.departments.filter(each => !each.without_software))
const inBrowser = computed(() => state.departments.length - withSoftware.value.length)
const waiting = computed(() => withSoftware.value.filter(each => each.messages))
const quiet = computed(() => withSoftware.value.filter(each => !each.messages))
const connected = computed(() => quiet.value.filter(each => each.consumers).length)
const unconnected = computed(() => quiet.value.length - connected.value)
const stateOf = ({ up, failing }: ProcessView) =>
  up ? failing.map(each => t.failing[each] ?? each).join(inChinese() ? '，' : ', ') || t.up : t.down
</script>

<template>
  <div class="parts">
    <section class="card">
      <h2>{{ t.departments }}</h2>
      <table v-if="waiting.length">
        <thead><tr><th scope="col">{{ t.department }}</th><th scope="col" class="number">{{ t.inQueue }}</th><th scope="col">{{ t.reader }}</th></tr></thead>
        <tbody>
          <tr v-for="each in waiting" :key="each.code">
            <th scope="row">{{ nameOf(each.code) }}</th>
            <td class="number">{{ each.messages }}</td>
            <td :class="{ gone: !each.consumers }">{{ each.consumers ? t.reads : t.readsNothing(formatDateTime(each.unread_since!)) }}</td>
          </tr>
        </tbody>
      </table>
      <p v-if="connected" class="soft">{{ t.connected(connected) }}</p>
      <p v-if="unconnected" class="soft">{{ t.unconnected(unconnected) }}</p>
      <p v-if="inBrowser" class="soft">{{ t.inBrowser(inBrowser) }}</p>
    </section>
    <section class="card tall">
      <h2>{{ t.processes }}</h2>
      <table>
        <thead><tr><th scope="col">{{ t.process }}</th><th scope="col">{{ t.state }}</th><th scope="col">{{ t.running }}</th><th scope="col" class="spare">{{ t.version }}</th></tr></thead>
        <tbody>
          <tr v-for="each in state.processes" :key="each.code">
            <th scope="row">{{ nameOf(each.code) }}</th>
            <td :class="{ bad: !each.up || each.failing.length }">{{ stateOf(each) }}</td>
            <td>{{ each.since ? formatDateTime(each.since) : '' }}</td>
            <td class="spare">{{ each.version }}</td>
          </tr>
        </tbody>
      </table>
    </section>
    <section class="card">
      <h2>{{ t.messages }}</h2>
      <table>
        <thead><tr><th scope="col">{{ t.process }}</th><th v-for="each in [t.queued, t.unsent, t.waiting, t.parked]" :key="each" scope="col" class="number">{{ each }}</th></tr></thead>
        <tbody>
          <tr v-for="each in state.services" :key="each.code">
            <th scope="row">{{ nameOf(each.code) }}</th>
            <td v-for="(count, at) in [each.messages, each.unsent, each.waiting, each.parked]" :key="at" class="number">{{ count ?? '?' }}</td>
          </tr>
        </tbody>
      </table>
    </section>
    <section class="card">
      <h2>{{ t.storage }}</h2>
      <table>
        <tbody>
          <tr v-for="each in state.disks" :key="each.code"><th scope="row">{{ nameOf(each.code) }}</th><td>{{ t.free((each.free_bytes / GB).toFixed(1)) }}</td></tr>
          <tr><th scope="row">{{ t.backup }}</th><td>{{ state.backed_up_at ? formatDateTime(state.backed_up_at) : t.noBackup }}</td></tr>
          <tr v-if="state.certificate_until"><th scope="row">{{ t.certificate }}</th><td>{{ formatDate(state.certificate_until) }}</td></tr>
        </tbody>
      </table>
    </section>
    <section class="card whole">
      <h2>{{ t.alerts }}</h2>
      <p class="soft">{{ t.alertsHow }}</p>
      <ul>
        <li v-for="each in state.alerts" :key="each.alert">
          <button type="button" class="button plain" @click="emit('open', each.page)">{{ localized(each.fires ? each.title : each.subject) }}</button>
          <span :class="each.fires ? 'bad' : 'soft'">{{ each.fires ? t.fires : t.quiet }}</span>
        </li>
      </ul>
    </section>
  </div>
</template>

<style scoped>
.parts {
  display: grid;
  align-items: start;
  gap: var(--gap-4);
  grid-template-columns: minmax(0, 1fr);
}
.card {
  align-content: start;
}
h2 {
  font-size: var(--size-l);
}
table {
  width: 100%;
  border-collapse: collapse;
}
th {
  font-weight: 550;
  text-align: left;
}
thead th {
  color: var(--ink-soft);
  font-size: var(--size-s);
}
th,
td {
  padding: var(--gap-2) var(--gap-3) var(--gap-2) 0;
  border-bottom: 1px solid var(--line);
  vertical-align: baseline;
}
.number {
  font-variant-numeric: tabular-nums;
  text-align: right;
}
.bad {
  color: var(--seal);
  font-weight: 600;
}
.gone {
  color: var(--lantern);
  font-weight: 600;
}
.spare {
  display: none;
}
li {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: var(--gap-3);
  border-bottom: 1px solid var(--line);
}
li .button {
  margin-left: calc(-1 * var(--gap-4));
  text-align: left;
}
li span {
  flex: none;
}
@media (min-width: 40rem) {
  .spare {
    display: table-cell;
  }
}
@media (min-width: 60rem) {
  .parts {
    align-items: stretch;
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
  .tall {
    grid-column: 2;
    grid-row: 1 / span 3;
  }
  .whole {
    grid-column: 1 / -1;
  }
  ul {
    columns: 2;
    column-gap: var(--gap-8);
  }
  li {
    break-inside: avoid;
  }
}
</style>
