<script setup lang="ts">
import type { CasePage } from '../../../api/types'
import ItemRow from '../../../ui/ItemRow.vue'
import PageSection from '../../../ui/layout/PageSection.vue'
import CaseRows from '../../CaseRows.vue'
import type { Row } from './rows'
import { t } from './words'

/** The user's first few reports and standing duties that need no action today. */
defineProps<{ reports: CasePage | null; duties: Row[]; hasTodos: boolean }>()
const MAX_REPORTS = 3
</script>

<template>
  <PageSection v-if="reports && (reports.items.length || !hasTodos)" :heading="t.reports">
    <template v-if="reports.items.length" #end>
      <a href="/records">{{ t.all }}</a>
    </template>
    <CaseRows :page="reports" :limit="MAX_REPORTS" />
    <p v-if="!reports.items.length" class="card soft">{{ t.noReports }}</p>
  </PageSection>
  <div v-if="duties.length" class="card rows">
    <ItemRow v-for="{ to, icon, title, note } in duties" :key="to" :to :icon :title :facts="[note]" chevron />
  </div>
</template>

<style scoped>
.section-end a {
  margin: -12px;
  padding: 12px;
  text-decoration: none;
}
</style>
