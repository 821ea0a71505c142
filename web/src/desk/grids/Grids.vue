<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { useQuery } from '../../api/query'
import type { GridView, InCharge } from '../../api/types'
import { communities, nameOfCode, readNames, streetOf, streets } from '../../district/names'
import PlaceOptions from '../../pickers/PlaceOptions.vue'
import { account, hasRole } from '../../session/session'
import { formatFullDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { useKeys } from '../../ui/keys'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import SearchField from '../../ui/SearchField.vue'
import Sheet from '../../ui/Sheet.vue'
import { nameOf } from '../../words/words'
import { useChosenRow } from '../chosenRow'
import Frame from '../Frame.vue'
import StandInForm from './StandInForm.vue'
import { t } from './words'

// 网格: lists each grid with its workers and their stand-ins.

const gridsQuery = useQuery(() => '/grids')
const allGrids = computed(() => gridsQuery.data.value?.items ?? [])
void readNames()

const searchText = ref('')
/** A community or a street. Empty for the whole district. */
const selectedArea = ref(account.value?.community ?? '')
const onlyVacant = ref(false)
const gridToCover = useChosenRow(() => allGrids.value, 'code')
const notice = ref('')
const searchField = ref<InstanceType<typeof SearchField>>()
useKeys([{ keys: ['f'], name: () => t.find, handler: () => searchField.value?.$el.focus() }])

const regularWorkers = (grid: GridView) => grid.in_charge.filter(each => !each.stands_in)
const isVacant = (grid: GridView) => regularWorkers(grid).length === 0
const matchesSearch = (grid: GridView) =>
  [grid.code, nameOf(grid), nameOfCode(grid.community), ...grid.in_charge.map(({ name }) => name)]
    .join(' ')
    .toLowerCase()
    .includes(searchText.value.trim().toLowerCase())
const isInSelectedArea = (grid: GridView) =>
  !selectedArea.value || [grid.community, streetOf(grid.community)].includes(selectedArea.value)
const filteredGrids = computed(() =>
  allGrids.value.filter(each => isInSelectedArea(each) && (!onlyVacant.value || isVacant(each)) && matchesSearch(each)),
)
const gridsByCommunity = computed(() =>
  [...new Set(filteredGrids.value.map(each => each.community))].map(code => ({
    code,
    grids: filteredGrids.value.filter(each => each.community === code),
  })),
)
const vacantCount = computed(() => filteredGrids.value.filter(isVacant).length)

const standIns = (grid: GridView) => grid.in_charge.filter(each => each.stands_in)
function formatPeriod({ first_day: first, last_day: last }: InCharge): string {
  if (first && last) return t.period(formatFullDate(first), formatFullDate(last))
  if (first) return t.future(formatFullDate(first))
  return last ? t.until(formatFullDate(last)) : t.always
}

const mayArrange = ({ community }: GridView) =>
  hasRole('operator') || (['clerk', 'committee'].some(hasRole) && community === account.value?.community)

const ending = useAction()
const endCover = (grid: GridView, { account_id, name, last_day }: InCharge) =>
  ending.run(async () => {
    if (!last_day || !confirm(t.reallyEnd(name))) return
    await api.post('/grids/cover/end', { grid: grid.code, account_id, last_day })
    onStandInSaved('')
  })

function onStandInSaved(message: string) {
  notice.value = message
  gridToCover.value = undefined
  void gridsQuery.refresh()
}
</script>

<template>
  <Frame :title="t.title">
    <PageLayout>
      <div class="filters">
        <SearchField ref="searchField" v-model="searchText" :label="t.find" is-local />
        <select v-model="selectedArea" class="input" :aria-label="t.every">
          <option value="">{{ t.every }}</option>
          <PlaceOptions :places="[...streets, ...communities]" />
        </select>
        <label class="tick">
          <input v-model="onlyVacant" type="checkbox" />
          {{ t.onlyVacant }}
        </label>
        <p class="soft" role="status">
          {{
            notice || [t.count(filteredGrids.length), vacantCount && t.vacant(vacantCount)].filter(Boolean).join(' · ')
          }}
        </p>
      </div>
      <ErrorMessage :error="ending.error" />
      <Listing :query="gridsQuery" :empty="!filteredGrids.length" :empty-text="t.nothing">
        <table v-if="filteredGrids.length" class="table">
          <thead>
            <tr>
              <th scope="col">{{ t.grid }}</th>
              <th scope="col">{{ t.inCharge }}</th>
              <th scope="col">{{ t.standIn }}</th>
            </tr>
          </thead>
          <tbody v-for="group in gridsByCommunity" :key="group.code">
            <tr class="community">
              <th colspan="3" scope="rowgroup">
                {{ nameOfCode(group.code) }}
                <span class="soft">{{ t.count(group.grids.length) }}</span>
              </th>
            </tr>
            <tr v-for="grid in group.grids" :key="grid.code">
              <th scope="row">{{ nameOf(grid) }}</th>
              <td>
                <p v-for="each in regularWorkers(grid)" :key="each.account_id + each.first_day">
                  {{ each.name }}
                  <span class="soft">{{ formatPeriod(each) }}</span>
                </p>
                <p v-if="isVacant(grid)" class="vacant">{{ t.nobody }}</p>
              </td>
              <td>
                <p v-for="each in standIns(grid)" :key="each.account_id + each.first_day">
                  {{ each.name }}
                  <span class="soft">{{ formatPeriod(each) }}</span>
                  <button
                    v-if="each.last_day && mayArrange(grid)"
                    type="button"
                    class="button plain"
                    @click="endCover(grid, each)"
                  >
                    {{ t.end }}
                  </button>
                </p>
                <button
                  v-if="mayArrange(grid)"
                  type="button"
                  class="button plain"
                  :aria-label="t.arrangeFor(nameOf(grid))"
                  @click="gridToCover = grid"
                >
                  {{ t.arrange }}
                </button>
              </td>
            </tr>
          </tbody>
        </table>
      </Listing>
    </PageLayout>
    <Sheet
      :model-value="!!gridToCover"
      :title="gridToCover ? t.arrangeFor(nameOf(gridToCover)) : ''"
      @update:model-value="gridToCover = undefined"
    >
      <StandInForm v-if="gridToCover" :grid="gridToCover" :grids="allGrids.filter(mayArrange)" @done="onStandInSaved" />
    </Sheet>
  </Frame>
</template>

<style scoped>
.filters > .input {
  margin-top: 0;
}
.filters {
  display: grid;
  align-items: center;
  gap: var(--gap-2) var(--gap-4);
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
@media (min-width: 40rem) {
  .filters {
    grid-template-columns: 1fr 1fr;
  }
}
@media (min-width: 60rem) {
  .filters {
    grid-template-columns: 20rem 14rem auto 1fr;
  }
  .filters [role='status'] {
    text-align: right;
  }
}
</style>
