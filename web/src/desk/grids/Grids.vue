<script setup lang="ts">
import { computed, ref } from 'vue'
import { read } from '../../api/answers'
import type { GridView, InCharge } from '../../api/types'
import { communities, nameOfCode, readNames, streetOf, streets } from '../../district/names'
import { account, hasRole } from '../../session/session'
import { formatFullDate } from '../../time/format'
import { useKeys } from '../../ui/keys'
import Listing from '../../ui/Listing.vue'
import Sheet from '../../ui/Sheet.vue'
import { nameOf } from '../../words/words'
import Frame from '../Frame.vue'
import StandIn from './StandIn.vue'
import { t } from './words'

/** 网格: who is in charge of each, from when to when, and who looks after it while they are away. */
const grids = read(() => '/grids')
const all = computed(() => grids.answer.value?.items ?? [])
void readNames()

const typed = ref('')
const community = ref(account.value?.community ?? '')
const onlyVacant = ref(false)
const covered = ref<GridView>()
const notice = ref('')
const field = ref<HTMLInputElement>()
useKeys([{ keys: ['f'], name: () => t.find, does: () => field.value?.focus() }])

const isVacant = ({ in_charge: charges }: GridView) => !charges.some(each => !each.stands_in)
const isFound = (grid: GridView) =>
  [grid.code, nameOf(grid), nameOfCode(grid.community), ...grid.in_charge.map(({ name }) => name)]
    .join(' ')
    .toLowerCase()
    .includes(typed.value.trim().toLowerCase())
const shown = computed(() =>
  all.value.filter(
    each =>
      (!community.value || [each.community, streetOf(each.community)].includes(community.value)) &&
      (!onlyVacant.value || isVacant(each)) &&
      isFound(each),
  ),
)
const groups = computed(() =>
  [...new Set(shown.value.map(each => each.community))].map(code => ({
    code,
    grids: shown.value.filter(each => each.community === code),
  })),
)
const vacant = computed(() => shown.value.filter(isVacant).length)

const own = (grid: GridView) => grid.in_charge.filter(each => !each.stands_in)
const cover = (grid: GridView) => grid.in_charge.filter(each => each.stands_in)
function periodOf({ first_day: first, last_day: last }: InCharge): string {
  if (first && last) return t.period(formatFullDate(first), formatFullDate(last))
  return first ? t.future(formatFullDate(first)) : last ? t.until(formatFullDate(last)) : t.always
}

function done(what: string) {
  notice.value = what
  covered.value = undefined
  void grids.refresh()
}
</script>

<template>
  <Frame :title="t.title">
    <div class="grids">
      <div class="tools">
        <input ref="field" v-model="typed" class="input" type="search" :aria-label="t.find" :placeholder="t.find">
        <select v-model="community" class="input" :aria-label="t.every">
          <option value="">{{ t.every }}</option>
          <option v-for="each in streets" :key="each" :value="each">{{ each }}</option>
          <option v-for="each in communities" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
        </select>
        <label class="tick"><input v-model="onlyVacant" type="checkbox">{{ t.onlyVacant }}</label>
        <p class="soft" role="status">{{ notice || [t.count(shown.length), vacant && t.vacant(vacant)].filter(Boolean).join(' · ') }}</p>
      </div>
      <Listing :reading="grids" :empty="!shown.length" :nothing="t.nothing">
        <table v-if="shown.length">
          <thead>
            <tr><th scope="col">{{ t.grid }}</th><th scope="col">{{ t.inCharge }}</th><th scope="col">{{ t.standIn }}</th></tr>
          </thead>
          <tbody v-for="group in groups" :key="group.code">
            <tr class="community"><th colspan="3" scope="rowgroup">{{ nameOfCode(group.code) }} <span class="soft">{{ t.count(group.grids.length) }}</span></th></tr>
            <tr v-for="grid in group.grids" :key="grid.code">
              <th scope="row">{{ nameOf(grid) }}</th>
              <td>
                <p v-for="each in own(grid)" :key="each.account_id + each.first_day">{{ each.name }} <span class="soft">{{ periodOf(each) }}</span></p>
                <p v-if="isVacant(grid)" class="vacant">{{ t.nobody }}</p>
              </td>
              <td>
                <p v-for="each in cover(grid)" :key="each.account_id + each.first_day">{{ each.name }} <span class="soft">{{ periodOf(each) }}</span></p>
                <button v-if="hasRole('operator')" type="button" class="button plain" :aria-label="t.arrangeFor(nameOf(grid))" @click="covered = grid">{{ t.arrange }}</button>
              </td>
            </tr>
          </tbody>
        </table>
      </Listing>
    </div>
    <Sheet :model-value="!!covered" :title="covered ? t.arrangeFor(nameOf(covered)) : ''" @update:model-value="covered = undefined">
      <StandIn v-if="covered" :grid="covered" :grids="all" @done="done" />
    </Sheet>
  </Frame>
</template>

<style scoped>
.grids {
  min-height: 100%;
  padding: var(--gap-4) var(--gap-4) var(--gap-8);
  background: var(--paper);
}
.grids > * {
  max-width: 72rem;
  margin-inline: auto;
}
.tools {
  display: grid;
  align-items: center;
  gap: var(--gap-2) var(--gap-4);
  margin-bottom: var(--gap-4);
  padding: 0;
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
  padding: var(--gap-2) var(--gap-4) var(--gap-2) 0;
  border-bottom: 1px solid var(--line);
  vertical-align: baseline;
}
.community th {
  padding-top: var(--gap-6);
  font-weight: 650;
}
tbody:first-of-type .community th {
  padding-top: var(--gap-4);
}
.soft {
  font-weight: 400;
  white-space: nowrap;
}
.vacant {
  color: var(--lantern);
  font-weight: 600;
}
td .button {
  margin: calc(-1 * var(--gap-1)) calc(-1 * var(--gap-4));
}
@media (min-width: 40rem) {
  .tools {
    grid-template-columns: 1fr 1fr;
  }
}
@media (min-width: 60rem) {
  .tools {
    grid-template-columns: 20rem 14rem auto 1fr;
  }
  .tools [role='status'] {
    text-align: right;
  }
}
</style>
