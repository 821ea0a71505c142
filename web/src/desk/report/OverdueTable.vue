<script setup lang="ts">
import type { Bulletin } from '../../api/types'
import { figureWords } from '../../district/figures'
import CasesLink from './CasesLink.vue'
import { nameInBulletin, REST } from './figures'
import { t } from './words'

/** The units that missed time limits, and how many of those cases are still open. */
defineProps<{ bulletin: Bulletin }>()
const missedBy = (group: string) => ({ figure: 'on_time', counts: false, scope: 'unit', group })
</script>

<template>
  <table class="table numeric">
    <caption>{{ t.overdue }}</caption>
    <thead>
      <tr>
        <th scope="col">{{ t.department }}</th>
        <th scope="col">{{ t.late }}</th>
        <th scope="col">{{ t.stillOpen }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="row in bulletin.overdue.rows" :key="row.code">
        <th scope="row">{{ row.code === REST ? figureWords.rest.department : nameInBulletin(row) }}</th>
        <td>
          <CasesLink :days="bulletin" :filters="missedBy(row.code)">{{ row.late }}</CasesLink>
        </td>
        <td>
          <CasesLink :days="bulletin" :filters="{ ...missedBy(row.code), open: true }">{{ row.open }}</CasesLink>
        </td>
      </tr>
    </tbody>
  </table>
</template>
