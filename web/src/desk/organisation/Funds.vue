<script setup lang="ts">
import { computed, ref } from 'vue'
import { useListQuery } from '../../api/listQuery'
import { url } from '../../api/routes'
import type { LedgerLine, TaskMoney } from '../../api/types'
import { communities, nameOfCode } from '../../district/names'
import PlaceOptions from '../../pickers/PlaceOptions.vue'
import { account, hasRole, isOffered } from '../../session/session'
import { localDay } from '../../time/calendar'
import { formatFullDate } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import Tag from '../../ui/Tag.vue'
import { useBrowsedCommunity } from '../browsedCommunity'
import { formatYuan } from '../money'
import { useStepDialog, type Field } from './stepDialog'
import { t } from './words'

/** The accounts of a community in a year. The district grants its budget, and its committee records the rest. */
const { supervised } = defineProps<{
  /** The community on whose supervisory committee the user is. */
  supervised?: string | undefined
}>()

const YEARS_BACK = 5
const PAGE_SIZE = 50
const COLUMNS = ['opening_fen', 'received_fen', 'paid_fen', 'transferred_fen', 'closing_fen'] as const
const thisYear = Number(localDay().slice(0, 4))
const year = ref(thisYear)
const browsed = useBrowsedCommunity()
const communityCode = computed({
  get: () => supervised ?? (browsed.value || communities.value.find(isOffered)?.code || '-'),
  set: each => (browsed.value = each),
})
const isBookkeeper = computed(() => hasRole('committee') && communityCode.value === account.value?.community)
const ledgerEndpoint = computed(() => (isBookkeeper.value || supervised || hasRole('inspector') ? 'books' : 'accounts'))
const ledgerUrl = () =>
  url(`/communities/{code}/${ledgerEndpoint.value}`, { code: communityCode.value }, { year: year.value })
const ledgerQuery = useListQuery(ledgerUrl, PAGE_SIZE)
const ledger = ledgerQuery.data
const columns = computed(() =>
  COLUMNS.filter(column => column !== 'transferred_fen' || ledger.value?.funds.some(each => each[column])),
)
const { openStep, sendStep } = useStepDialog()

const amountField = (fen?: number): Field<'amount_fen'> => ({
  name: 'amount_fen',
  label: t.amount,
  kind: 'yuan',
  value: fen && fen / 100,
})
const voucherField = (): Field<'document'> => ({ name: 'document', label: t.document })
const dayField = (): Field<'day'> => ({ name: 'day', label: t.day, kind: 'date', value: localDay() })
const grantBudget = () =>
  openStep({
    title: `${t.grant} · ${nameOfCode(communityCode.value)}`,
    path: '/funds/budgets',
    fields: [
      amountField(),
      { name: 'party_percent', label: t.partyPercent, kind: 'number', value: 30 },
      dayField(),
      voucherField(),
    ],
    body: answers => ({ ...answers, community: communityCode.value }),
  })
function recordPayment() {
  const tasks = ledger
    .value!.tasks.filter(({ left_fen }) => left_fen)
    .map(each => ({ value: each.task_id, label: `${t.funds.task} · ${each.text}` }))
  const options = [...['work', 'party'].map(value => ({ value, label: t.funds[value]! })), ...tasks]
  openStep({
    title: t.pay,
    path: '/funds/payments',
    fields: [
      amountField(),
      { name: 'fund', label: t.fund, kind: 'one', options, value: 'work' },
      { name: 'purpose', label: t.purpose },
      { name: 'payee', label: t.payee },
      { name: 'to_person', label: t.toPerson, kind: 'flag' },
      dayField(),
      voucherField(),
    ],
    // The chosen `fund` is either a fund's name or a task's ID.
    body: answers => (t.funds[answers.fund] ? answers : { ...answers, fund: 'task' as const, task_id: answers.fund }),
  })
}
const recordArrival = (task: TaskMoney) =>
  openStep({
    title: t.arrival,
    path: url('/tasks/{task_id}/arrivals', task),
    fields: [amountField(task.funding_fen - task.arrived_fen), dayField(), voucherField()],
  })
const returnFunds = (task: TaskMoney) =>
  openStep({
    title: t.giveBack,
    path: url('/tasks/{task_id}/returns', task),
    fields: [amountField(task.left_fen), dayField(), voucherField()],
  })
const reverseEntry = (line: LedgerLine) =>
  openStep({
    title: `${t.reverse} · ${formatYuan(line.amount_fen)}`,
    path: '/funds/reversals',
    fields: [{ name: 'reason', label: t.reason }],
    body: answers => ({ ...answers, reverses: line.entry_id }),
  })
function canReverse({ kind, reverses, is_reversed }: LedgerLine): boolean {
  if (reverses || is_reversed || kind === 'reorganisation') return false
  return kind === 'budget' ? hasRole('dispatcher') : isBookkeeper.value
}
const describeLine = (line: LedgerLine): string =>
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
      <h2>{{ nameOfCode(communityCode) }}</h2>
      <div class="wrap unprinted">
        <select v-if="!supervised" v-model="communityCode" class="input" :aria-label="t.community">
          <PlaceOptions :places="communities" />
        </select>
        <select v-model="year" class="input" :aria-label="t.year">
          <option v-for="back in YEARS_BACK" :key="back" :value="thisYear + 1 - back">{{ thisYear + 1 - back }}</option>
        </select>
        <button
          v-if="hasRole('dispatcher')"
          type="button"
          class="button"
          :class="{ main: !isBookkeeper }"
          @click="grantBudget"
        >
          {{ t.grant }}
        </button>
        <button v-if="isBookkeeper && ledger" type="button" class="button main" @click="recordPayment">
          {{ t.pay }}
        </button>
      </div>
    </header>
    <Listing :query="ledgerQuery" :empty="!ledger?.items.length" :empty-text="t.noLines">
      <template v-if="ledger">
        <div class="both">
          <dl class="card figures">
            <div>
              <dt class="soft">{{ t.budget }}</dt>
              <dd>
                <b>{{ formatYuan(ledger.budget_fen) }}</b>
                <span v-if="ledger.budget_fen > 0" class="soft">
                  {{ t.partyShare(Math.round((100 * ledger.party_fen) / ledger.budget_fen)) }}
                </span>
              </dd>
            </div>
            <div>
              <dt class="soft">{{ t.balance }}</dt>
              <dd>
                <b>{{ formatYuan(ledger.funds.reduce((sum, each) => sum + each.closing_fen, 0)) }}</b>
              </dd>
            </div>
            <div v-if="ledger.due_fen">
              <dt class="soft">{{ t.onTime }}</dt>
              <dd>
                <b>{{ Math.floor((100 * ledger.on_time_fen) / ledger.due_fen) }}%</b>
                <span class="soft">{{ formatYuan(ledger.on_time_fen) }} / {{ formatYuan(ledger.due_fen) }}</span>
              </dd>
            </div>
          </dl>
          <div class="card scrolls" tabindex="0" role="region" :aria-label="t.fund">
            <table class="table">
              <thead>
                <tr>
                  <th>{{ t.fund }}</th>
                  <th v-for="column in columns" :key="column" class="number">
                    {{ t.statement[COLUMNS.indexOf(column)] }}
                  </th>
                </tr>
              </thead>
              <tbody>
                <tr v-for="fund in ledger.funds" :key="fund.fund">
                  <th scope="row">{{ t.funds[fund.fund] }}</th>
                  <td v-for="column in columns" :key="column" class="number">
                    {{ formatYuan(fund[column]) }}
                  </td>
                </tr>
              </tbody>
            </table>
          </div>
        </div>
        <section v-if="ledger.tasks.length" class="card">
          <h3>{{ t.tasks }}</h3>
          <ul class="rows">
            <li v-for="task in ledger.tasks" :key="task.task_id" class="wrap apart">
              <div>
                <p>
                  {{ task.text }}
                  <Tag v-if="task.late" tone="late">{{ t.late }}</Tag>
                  {{ ' ' }}
                  <Tag v-if="task.paused" tone="wait">{{ t.paused }}</Tag>
                </p>
                <p class="soft">
                  {{ nameOfCode(task.department) }} ·
                  {{ t.promised(formatYuan(task.funding_fen), formatFullDate(task.funding_on)) }} ·
                  {{ t.arrived(formatYuan(task.arrived_fen), formatYuan(task.left_fen)) }}
                </p>
              </div>
              <div v-if="isBookkeeper" class="wrap unprinted">
                <button
                  v-if="task.late && !task.paused"
                  type="button"
                  class="button"
                  @click="sendStep(url('/tasks/{task_id}/pause', task), {})"
                >
                  {{ t.pause }}
                </button>
                <button v-if="task.left_fen" type="button" class="button" @click="returnFunds(task)">
                  {{ t.giveBack }}
                </button>
                <button
                  v-if="task.arrived_fen < task.funding_fen"
                  type="button"
                  class="button"
                  @click="recordArrival(task)"
                >
                  {{ t.arrival }}
                </button>
              </div>
            </li>
          </ul>
        </section>
        <section v-if="ledger.items.length" class="card">
          <h3>{{ t.lines }}</h3>
          <div class="scrolls" tabindex="0" role="region" :aria-label="t.lines">
            <table class="table">
              <thead>
                <tr>
                  <th>{{ t.day }}</th>
                  <th>{{ t.what }}</th>
                  <th>{{ t.fund }}</th>
                  <th class="number">{{ t.amount }}</th>
                  <td />
                </tr>
              </thead>
              <tbody>
                <tr v-for="(line, index) in ledger.items" :key="index">
                  <td class="soft day">{{ line.day }}</td>
                  <td class="what">
                    {{ describeLine(line) }}
                    <span class="soft">{{ line.document }}</span>
                  </td>
                  <td class="day">{{ t.funds[line.fund] }}</td>
                  <td class="number">{{ line.amount_fen > 0 ? '+' : '' }}{{ formatYuan(line.amount_fen) }}</td>
                  <td class="number">
                    <Tag v-if="line.is_reversed" tone="wait">{{ t.reversed }}</Tag>
                    <button
                      v-else-if="canReverse(line)"
                      type="button"
                      class="button plain unprinted"
                      @click="reverseEntry(line)"
                    >
                      {{ t.reverse }}
                    </button>
                  </td>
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
.what {
  min-width: 12rem;
}
</style>
