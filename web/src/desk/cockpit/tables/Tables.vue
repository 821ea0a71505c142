<script setup lang="ts">
import { computed } from 'vue'
import { readNames } from '../../../district/names'
import { useChoice } from '../../../router/choice'
import Chips from '../../../ui/Chips.vue'
import PageLayout from '../../../ui/layout/PageLayout.vue'
import Listing from '../../../ui/Listing.vue'
import { toOptions } from '../../../ui/options'
import Frame from '../../Frame.vue'
import ProcedureCounts from '../../petitions/ProcedureCounts.vue'
import TaskBurden from '../../tasks/TaskBurden.vue'
import { readOverview } from '../overview'
import { t } from '../words'
import DailyTable from './DailyTable.vue'
import DueCases from './DueCases.vue'
import MonthlyTable from './MonthlyTable.vue'
import PlaceTable from './PlaceTable.vue'
import RecentActivity from './RecentActivity.vue'
import StepTable from './StepTable.vue'

// 统计报表: the tables behind the cockpit.

const { query, overview } = readOverview()
const { chosen, choose } = useChoice()
const view = computed({ get: () => (chosen.value in t.views ? chosen.value : 'units'), set: choose })
void readNames()
</script>

<template>
  <Frame :title="t.tables">
    <PageLayout>
      <Chips v-model="view" :label="t.tables" :options="toOptions<string>(t.views)" />
      <Listing :query="query" :empty="false" empty-text="">
        <div v-if="overview" class="tables">
          <template v-if="view === 'units'">
            <section class="card"><PlaceTable tier="community" :counts="overview.communities" /></section>
            <section class="card">
              <PlaceTable tier="department" :counts="overview.departments" />
              <p class="soft">{{ t.departmentsHow }}</p>
            </section>
          </template>
          <section v-else-if="view === 'grids'" class="card">
            <PlaceTable tier="grid" :counts="overview.grids" />
          </section>
          <template v-else-if="view === 'progress'">
            <section class="card"><StepTable :steps="overview.steps" /></section>
            <DueCases :overview="overview" class="card" />
            <section class="card">
              <h2>{{ t.moved }}</h2>
              <RecentActivity :moved="overview.moved" />
            </section>
          </template>
          <template v-else-if="view === 'time'">
            <section class="card"><DailyTable :days="overview.days" /></section>
            <section class="card"><MonthlyTable :months="overview.months" /></section>
          </template>
          <template v-else>
            <ProcedureCounts class="card whole" />
            <TaskBurden class="card whole" />
          </template>
        </div>
      </Listing>
    </PageLayout>
  </Frame>
</template>

<style scoped>
.tables {
  display: grid;
  align-items: start;
  gap: var(--gap-4);
  grid-template-columns: minmax(0, 1fr);
}
.whole {
  grid-column: 1 / -1;
}
@media (min-width: 72rem) {
  .tables {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
}
</style>
