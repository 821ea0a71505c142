<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Bulletin, GroupVolume } from '../../api/types'
import { figureWords } from '../../district/figures'
import { nameRow } from '../../district/figures/rows'
import { words } from '../../words/words'
import CasesLink from './CasesLink.vue'
import { nameInBulletin, REST } from './figures'
import { t } from './words'

/** The valid cases of each category or community, beside those of the period before. */
const props = defineProps<{ bulletin: Bulletin; scope: 'category' | 'community' }>()

const FIRST_ROWS = 10
const showsAll = ref(false)
const rows = computed(() => props.bulletin[props.scope === 'category' ? 'categories' : 'communities'])
const nameOf = (row: GroupVolume): string =>
  row.code === REST ? figureWords.rest[props.scope] : nameRow(row.code, props.scope, () => nameInBulletin(row))
</script>

<template>
  <section v-if="rows.length">
    <table class="table numeric">
      <caption>{{ t.volumes[scope] }}</caption>
      <thead>
        <tr>
          <th scope="col">{{ t.scopes[scope] }}</th>
          <th scope="col">{{ figureWords.names.reported }}</th>
          <th scope="col">{{ t.periods.before }}</th>
          <th scope="col">{{ figureWords.names.households }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in showsAll ? rows : rows.slice(0, FIRST_ROWS)" :key="row.code">
          <th scope="row">{{ nameOf(row) }}</th>
          <td v-for="(days, key) in { reported: bulletin, reported_before: bulletin.before }" :key="key">
            <template v-if="row.code === REST && scope === 'community'">{{ row[key] }}</template>
            <CasesLink v-else :days="days" :filters="{ scope, group: row.code }">{{ row[key] }}</CasesLink>
          </td>
          <td>{{ row.households || '—' }}</td>
        </tr>
      </tbody>
    </table>
    <button v-if="!showsAll && rows.length > FIRST_ROWS" type="button" class="button plain" @click="showsAll = true">
      {{ words.showMore }}
    </button>
  </section>
</template>
