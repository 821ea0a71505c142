<script setup lang="ts">
import { formatYuan } from './format'
import { computed, ref } from 'vue'
import { readList } from '../../api/answers'
import { url } from '../../api/routes'
import type { LedgerLine, TaskMoney } from '../../api/types'
import { communities, nameOfCode } from '../../district/names'
import { account, isOffered, hasRole } from '../../session/session'
import { localDay } from '../../time/calendar'
import { formatFullDate } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import { nameOf } from '../../words/words'
import { useStepDialog, type Field } from './stepDialog'
import { t } from './words'

/** The accounts of a community in a year. The district grants its budget, and its committee records the rest. */
const YEARS_BACK = 5
const thisYear = Number(localDay().slice(0, 4))
const year = ref(thisYear)
const chosen = ref(account.value?.community)
const code = computed({
  get: () => chosen.value ?? communities.value.find(isOffered)?.code ?? '-',
  set: each => (chosen.value = each),
})
const keepsBooks = computed(() => hasRole('committee') && code.value === account.value?.community)
const reading = readList(
  () =>
    url(
      `/communities/{code}/${keepsBooks.value || hasRole('inspector') ? 'books' : 'accounts'}`,
      { code: code.value },
      { year: year.value },
    ),
  50,
  { isPrivate: true },
)
const found = reading.answer
const { openStep, sendStep } = useStepDialog()

const amount = (fen?: number): Field<'amount_fen'> => ({
  name: 'amount_fen',
  label: t.amount,
  kind: 'yuan',
  value: fen && fen / 100,
})
const voucher = (): Field<'document'> => ({ name: 'document', label: t.document })
const day = (): Field<'day'> => ({ name: 'day', label: t.day, kind: 'date', value: localDay() })
const grant = () =>
  openStep({
    title: `${t.grant} · ${nameOfCode(code.value)}`,
    path: '/funds/budgets',
    fields: [amount(), { name: 'party_percent', label: t.partyPercent, kind: 'number', value: 30 }, day(), voucher()],
    body: answers => ({ ...answers, community: code.value }),
  })
function pay() {
  const tasks = found
    .value!.tasks.filter(({ left_fen }) => left_fen)
    .map(each => ({ value: each.task_id, label: `${t.funds.task} · ${each.text}` }))
  const options = [...['work', 'party'].map(value => ({ value, label: t.funds[value]! })), ...tasks]
  openStep({
    title: t.pay,
    path: '/funds/payments',
    fields: [
      amount(),
      { name: 'fund', label: t.fund, kind: 'one', options, value: 'work' },
      { name: 'purpose', label: t.purpose },
      { name: 'payee', label: t.payee },
      { name: 'to_person', label: t.toPerson, kind: 'flag' },
      day(),
      voucher(),
    ],
    body: answers => (t.funds[answers.fund] ? answers : { ...answers, fund: 'task' as const, task_id: answers.fund }),
  })
}
const arrive = (task: TaskMoney) =>
  openStep({
    title: t.arrival,
    path: url('/tasks/{task_id}/arrivals', task),
    fields: [amount(task.funding_fen - task.arrived_fen), day(), voucher()],
  })
const giveBack = (task: TaskMoney) =>
  openStep({
    title: t.giveBack,
    path: url('/tasks/{task_id}/returns', task),
    fields: [amount(task.left_fen), day(), voucher()],
  })
const reverse = (line: LedgerLine) =>
  openStep({
    title: `${t.reverse} · ${formatYuan(line.amount_fen)}`,
    path: '/funds/reversals',
    fields: [{ name: 'reason', label: t.reason }],
    body: answers => ({ ...answers, reverses: line.entry_id }),
  })
const mayReverse = ({ kind, reverses, is_reversed }: LedgerLine): boolean =>
  !reverses &&
  !is_reversed &&
  (kind === 'budget' ? hasRole('dispatcher') : keepsBooks.value && kind !== 'reorganisation')
const about = (line: LedgerLine): string =>
  [
    line.reverses && t.reverse,
    line.purpose ?? t.entries[line.kind],
    nameOfCode(line.other),
    line.payee ?? (line.to_person && t.aPerson),
  ]
    .filter(Boolean)
    .join(' · ')
</script>

<template>
  <div class="stack">
    <header class="wrap apart">
      <h2>{{ nameOfCode(code) }}</h2>
      <div class="wrap unprinted">
        <select v-model="code" class="input" :aria-label="t.community"><option v-for="each in communities" :key="each.code" :value="each.code">{{ nameOf(each) }}</option></select>
        <select v-model="year" class="input" :aria-label="t.year"><option v-for="back in YEARS_BACK" :key="back" :value="thisYear + 1 - back">{{ thisYear + 1 - back }}</option></select>
        <button v-if="hasRole('dispatcher')" type="button" class="button" :class="{ main: !keepsBooks }" @click="grant">{{ t.grant }}</button>
        <button v-if="keepsBooks && found" type="button" class="button main" @click="pay">{{ t.pay }}</button>
      </div>
    </header>
    <Listing :reading="reading" :empty="!found?.items.length" :nothing="t.noLines">
      <template v-if="found">
        <div class="both">
          <dl class="card figures">
            <div><dt class="soft">{{ t.budget }}</dt><dd><b>{{ formatYuan(found.budget_fen) }}</b><span v-if="found.budget_fen > 0" class="soft">{{ t.partyShare(Math.round((100 * found.party_fen) / found.budget_fen)) }}</span></dd></div>
            <div><dt class="soft">{{ t.balance }}</dt><dd><b>{{ formatYuan(found.funds.reduce((sum, each) => sum + each.closing_fen, 0)) }}</b></dd></div>
            <div v-if="found.due_fen"><dt class="soft">{{ t.onTime }}</dt><dd><b>{{ Math.floor((100 * found.on_time_fen) / found.due_fen) }}%</b><span class="soft">{{ formatYuan(found.on_time_fen) }} / {{ formatYuan(found.due_fen) }}</span></dd></div>
          </dl>
          <div class="card scrolls" tabindex="0" role="region" :aria-label="t.fund">
            <table>
              <thead><tr><th>{{ t.fund }}</th><th v-for="each in t.statement" :key="each" class="number">{{ each }}</th></tr></thead>
              <tbody><tr v-for="each in found.funds" :key="each.fund"><th scope="row">{{ t.funds[each.fund] }}</th><td v-for="(fen, index) in [each.opening_fen, each.received_fen, each.paid_fen, each.closing_fen]" :key="index" class="number">{{ formatYuan(fen) }}</td></tr></tbody>
            </table>
          </div>
        </div>
        <section v-if="found.tasks.length" class="card">
          <h3>{{ t.tasks }}</h3>
          <ul class="rows">
            <li v-for="each in found.tasks" :key="each.task_id" class="wrap apart">
              <div>
                <p>{{ each.text }} <span v-if="each.late" class="tag bad">{{ t.late }}</span> <span v-if="each.paused" class="tag">{{ t.paused }}</span></p>
                <p class="soft">{{ nameOfCode(each.department) }} · {{ t.promised(formatYuan(each.funding_fen), formatFullDate(each.funding_on)) }} · {{ t.arrived(formatYuan(each.arrived_fen), formatYuan(each.left_fen)) }}</p>
              </div>
              <div v-if="keepsBooks" class="wrap unprinted">
                <button v-if="each.late && !each.paused" type="button" class="button" @click="sendStep(url('/tasks/{task_id}/pause', each), {})">{{ t.pause }}</button>
                <button v-if="each.left_fen" type="button" class="button" @click="giveBack(each)">{{ t.giveBack }}</button>
                <button v-if="each.arrived_fen < each.funding_fen" type="button" class="button" @click="arrive(each)">{{ t.arrival }}</button>
              </div>
            </li>
          </ul>
        </section>
        <section v-if="found.items.length" class="card">
          <h3>{{ t.lines }}</h3>
          <div class="scrolls" tabindex="0" role="region" :aria-label="t.lines">
            <table>
              <thead><tr><th>{{ t.day }}</th><th>{{ t.what }}</th><th>{{ t.fund }}</th><th class="number">{{ t.amount }}</th><td /></tr></thead>
              <tbody>
                <tr v-for="(each, index) in found.items" :key="index">
                  <td class="soft day">{{ each.day }}</td>
                  <td>{{ about(each) }} <span class="soft">{{ each.document }}</span></td>
                  <td class="day">{{ t.funds[each.fund] }}</td>
                  <td class="number">{{ each.amount_fen > 0 ? '+' : '' }}{{ formatYuan(each.amount_fen) }}</td>
                  <td class="number"><span v-if="each.is_reversed" class="tag">{{ t.reversed }}</span><button v-else-if="mayReverse(each)" type="button" class="button plain unprinted" @click="reverse(each)">{{ t.reverse }}</button></td>
                </tr>
              </tbody>
            </table>
          </div>
        </section>
      </template>
    </Listing>
  </div>
</template>

<style scoped>
.both {
  display: grid;
  gap: var(--gap-4);
  grid-template-columns: repeat(auto-fit, minmax(min(30rem, 100%), 1fr));
}
.day {
  white-space: nowrap;
}
td .button {
  min-height: 1.75rem;
}
</style>
