<script setup lang="ts">
import { computed } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { ElectionRecord, HandoverItem, ReorganisationFile } from '../../api/types'
import { localDay } from '../../time/calendar'
import { formatFullDate } from '../../time/format'
import { useStepDialog, type Field } from './stepDialog'
import { t } from './words'

/** The elections that new communities need, and what those that have ended hand over. */
const { file, nameOf } = defineProps<{ file: ReorganisationFile; nameOf: (code: string) => string }>()
const rowsOf = <Item>(items: Item[], key: (item: Item) => string): Item[][] =>
  [...new Set(items.map(key))].map(one => items.filter(each => key(each) === one))
const elections = computed(() => rowsOf(file.public.elections, each => each.community))
const handover = computed(() => rowsOf(file.handover, each => each.place))
const short = (day: string): string => day.slice(5)
const { openStep, sending } = useStepDialog()

const elect = ({ community, body }: ElectionRecord) =>
  sending.run(async () => {
    const fields: Field<'document' | 'elected_on' | 'members'>[] = [
      { name: 'document', label: t.document },
      { name: 'elected_on', label: t.electedOn, kind: 'date', value: localDay() },
    ]
    if (body === 'committee') {
      const units = file.public.effects!.units.map(({ code }) => code)
      const { items } = await api.get('/organisation/staff')
      const coming = file.staff.filter(({ after }) => after === community).map(({ account_id }) => account_id)
      const standing = items.filter(
        each => coming.includes(each.account_id) || (!each.grid && units.includes(each.community ?? '')),
      )
      standing.sort((a, b) => Number(coming.includes(b.account_id)) - Number(coming.includes(a.account_id)))
      fields.push({
        name: 'members',
        label: t.electedMembers,
        kind: 'many',
        options: standing.map(each => ({ value: each.account_id, label: each.name })),
      })
    }
    openStep({
      title: `${nameOf(community)} · ${t.elected[body]}`,
      path: url('/reorganisations/{reorganisation_id}/elections', file.public),
      fields,
      body: answers => ({ ...answers, community, body }),
    })
  })

const sign = ({ place, kind }: HandoverItem, row: HandoverItem[]) => {
  const before = row.find(({ day }) => day)
  openStep({
    title: `${nameOf(place)} · ${t.things[kind]}`,
    path: url('/reorganisations/{reorganisation_id}/handover', file.public),
    fields: [
      { name: 'giver', label: t.giver, value: before?.giver },
      { name: 'taker', label: t.taker, value: before?.taker },
      { name: 'day', label: t.day, kind: 'date', value: localDay() },
    ],
    body: answers => ({ ...answers, place, kind }),
  })
}
</script>

<template>
  <section v-if="handover.length" class="card">
    <header class="wrap apart">
      <h3>{{ t.handover }} · {{ file.handover.filter(({ day }) => day).length }} / {{ file.handover.length }}</h3>
      <span v-if="file.public.handover_overdue" class="tag bad">{{ t.overdue(file.public.handover_overdue) }}</span>
      <span v-else-if="file.public.handover_open" class="soft">{{ t.handoverBy(formatFullDate(file.handover_due_on!)) }}</span>
    </header>
    <div class="scrolls" tabindex="0" role="region" :aria-label="t.handover">
      <table>
        <thead><tr><th>{{ t.unit }}</th><th v-for="each in handover[0]" :key="each.kind">{{ t.things[each.kind] }}</th></tr></thead>
        <tbody>
          <tr v-for="row in handover" :key="row[0]!.place">
            <th scope="row">{{ nameOf(row[0]!.place) }} <span class="soft">→ {{ nameOf(row[0]!.heir) }}</span></th>
            <td v-for="each in row" :key="each.kind">
              <template v-if="each.day"><span class="tag good">✓ {{ short(each.day) }}</span><small class="soft">{{ each.giver }} → {{ each.taker }}</small></template>
              <button v-else-if="file.steps.includes('sign_handover')" type="button" class="button plain" :aria-label="`${t.record} ${nameOf(each.place)} ${t.things[each.kind]}`" @click="sign(each, row)">{{ t.record }}</button>
              <span v-else class="soft">{{ t.notYet }}</span>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
  </section>
  <section v-if="elections.length" class="card">
    <h3>{{ t.elections }}</h3>
    <table>
      <thead><tr><th>{{ t.community }}</th><th v-for="each in elections[0]" :key="each.body">{{ t.elected[each.body] }}</th></tr></thead>
      <tbody>
        <tr v-for="row in elections" :key="row[0]!.community">
          <th scope="row">{{ nameOf(row[0]!.community) }}</th>
          <td v-for="each in row" :key="each.body">
            <span v-if="each.elected_on" class="tag good">✓ {{ formatFullDate(each.elected_on) }}</span>
            <button v-if="file.steps.includes('record_election') && !(each.elected_on && file.public.in_force_on)" type="button" class="button plain" :aria-label="`${t.record} ${nameOf(each.community)} ${t.elected[each.body]}`" @click="elect(each)">{{ t.record }}</button>
            <span v-else-if="!each.elected_on" class="soft">{{ t.notYet }}</span>
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
small {
  display: block;
}
td .button {
  padding: 0 var(--gap-2);
  white-space: nowrap;
}
</style>
