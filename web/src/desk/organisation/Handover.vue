<script setup lang="ts">
import { Check } from '@lucide/vue'
import { computed } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { ElectionRecord, HandoverItem, ReorganisationFile } from '../../api/types'
import { localDay } from '../../time/calendar'
import { formatFullDate } from '../../time/format'
import Tag from '../../ui/Tag.vue'
import { useStepDialog, type Field } from './stepDialog'
import { t } from './words'

/** Tracks the elections of new communities and the handovers of dissolved ones. */
const { file, nameOf } = defineProps<{ file: ReorganisationFile; nameOf: (code: string) => string }>()
const groupBy = <Item,>(items: Item[], key: (item: Item) => string): Item[][] =>
  [...new Set(items.map(key))].map(groupKey => items.filter(each => key(each) === groupKey))
const electionsByCommunity = computed(() => groupBy(file.public.elections, each => each.community))
const handoverByPlace = computed(() => groupBy(file.handover, each => each.place))
const monthAndDay = (day: string): string => day.slice(5)
const { openStep, sending } = useStepDialog()

const recordElection = ({ community, body }: ElectionRecord) =>
  sending.run(async () => {
    const fields: Field<'document' | 'elected_on' | 'members'>[] = [
      { name: 'document', label: t.document },
      { name: 'elected_on', label: t.electedOn, kind: 'date', value: localDay() },
    ]
    if (body === 'committee') {
      const units = file.public.effects!.units.map(({ code }) => code)
      const { items } = await api.get('/organisation/staff')
      const incomingIds = file.staff.filter(({ after }) => after === community).map(({ account_id }) => account_id)
      const candidates = items.filter(
        each => incomingIds.includes(each.account_id) || (!each.grid && units.includes(each.community ?? '')),
      )
      // Staff who move into this community come first.
      candidates.sort((a, b) => Number(incomingIds.includes(b.account_id)) - Number(incomingIds.includes(a.account_id)))
      fields.push({
        name: 'members',
        label: t.electedMembers,
        kind: 'many',
        options: candidates.map(each => ({ value: each.account_id, label: each.name })),
      })
    }
    openStep({
      title: `${nameOf(community)} · ${t.elected[body]}`,
      path: url('/reorganisations/{reorganisation_id}/elections', file.public),
      fields,
      body: answers => ({ ...answers, community, body }),
    })
  })

const signHandover = ({ place, kind }: HandoverItem, itemsOfPlace: HandoverItem[]) => {
  const signedItem = itemsOfPlace.find(({ day }) => day)
  openStep({
    title: `${nameOf(place)} · ${t.things[kind]}`,
    path: url('/reorganisations/{reorganisation_id}/handover', file.public),
    fields: [
      { name: 'giver', label: t.giver, value: signedItem?.giver },
      { name: 'taker', label: t.taker, value: signedItem?.taker },
      { name: 'day', label: t.day, kind: 'date', value: localDay() },
    ],
    body: answers => ({ ...answers, place, kind }),
  })
}
</script>

<template>
  <section v-if="handoverByPlace.length" class="card">
    <header class="wrap apart">
      <h3>{{ t.handover }} · {{ file.handover.filter(({ day }) => day).length }} / {{ file.handover.length }}</h3>
      <Tag v-if="file.public.handover_overdue" tone="late">{{ t.overdue(file.public.handover_overdue) }}</Tag>
      <span v-else-if="file.public.handover_open" class="soft">
        {{ t.handoverBy(formatFullDate(file.handover_due_on!)) }}
      </span>
    </header>
    <div class="scrolls" tabindex="0" role="region" :aria-label="t.handover">
      <table class="table">
        <thead>
          <tr>
            <th>{{ t.unit }}</th>
            <th v-for="item in handoverByPlace[0]" :key="item.kind">{{ t.things[item.kind] }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="row in handoverByPlace" :key="row[0]!.place">
            <th scope="row">
              {{ nameOf(row[0]!.place) }}
              <span class="soft">→ {{ nameOf(row[0]!.heir) }}</span>
            </th>
            <td v-for="item in row" :key="item.kind">
              <template v-if="item.day">
                <Tag tone="good">
                  <Check />
                  {{ monthAndDay(item.day) }}
                </Tag>
                <small class="soft">{{ item.giver }} → {{ item.taker }}</small>
              </template>
              <button
                v-else-if="file.steps.includes('sign_handover')"
                type="button"
                class="button plain"
                :aria-label="`${t.record} ${nameOf(item.place)} ${t.things[item.kind]}`"
                @click="signHandover(item, row)"
              >
                {{ t.record }}
              </button>
              <span v-else class="soft">{{ t.notYet }}</span>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
  </section>
  <section v-if="electionsByCommunity.length" class="card">
    <h3>{{ t.elections }}</h3>
    <table class="table">
      <thead>
        <tr>
          <th>{{ t.community }}</th>
          <th v-for="election in electionsByCommunity[0]" :key="election.body">{{ t.elected[election.body] }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in electionsByCommunity" :key="row[0]!.community">
          <th scope="row">{{ nameOf(row[0]!.community) }}</th>
          <td v-for="election in row" :key="election.body">
            <Tag v-if="election.elected_on" tone="good">
              <Check />
              {{ formatFullDate(election.elected_on) }}
            </Tag>
            <button
              v-if="file.steps.includes('record_election') && !(election.elected_on && file.public.in_force_on)"
              type="button"
              class="button plain"
              :aria-label="`${t.record} ${nameOf(election.community)} ${t.elected[election.body]}`"
              @click="recordElection(election)"
            >
              {{ t.record }}
            </button>
            <span v-else-if="!election.elected_on" class="soft">{{ t.notYet }}</span>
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
