<script setup lang="ts">
import { formatSquareMetres } from './format'
import { formatYuan } from './format'
import { computed } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import type { Effects, ReorganisationFile, UnitSize } from '../../api/types'
import { t as care } from '../../care/words'
import { localized } from '../../words/words'
import { t } from './words'

/** What a reorganisation does: the units before and after with equal totals, and who and what goes where. */
const { file, effects, nameOf } = defineProps<{
  file: ReorganisationFile
  effects: Effects
  nameOf: (code: string) => string
}>()
type When = 'before' | 'after'
// Only the district sees the plan, and the cases and money behind it.
const preview = file.plan ? read(() => url('/reorganisations/{reorganisation_id}/preview', file.public)).answer : null

function numbers(code: string, size: UnitSize, when: When): number[] {
  const held = preview?.value?.funds.find(({ community }) => community === code)?.[`${when}_fen`] ?? 0
  return [
    size.grids,
    size.households,
    size.staff,
    size.area_hundredths_m2,
    size.activity_hundredths_m2,
    ...(preview?.value ? [held] : []),
  ]
}
const written = (value: number, column: number): string =>
  column === 5 ? formatYuan(value) : column > 2 ? formatSquareMetres(value) : value.toLocaleString('en')

const tables = computed(() =>
  (['before', 'after'] as const).map(when => {
    const rows = effects.units.flatMap(each =>
      each[when] ? [{ name: localized(each.name), numbers: numbers(each.code, each[when], when) }] : [],
    )
    const columns = rows[0]?.numbers.map((_, index) => index) ?? []
    const atDistrict = Math.max(0, when === 'after' ? effects.staff_to_district : -effects.staff_to_district)
    const totals = columns.map(column =>
      rows.reduce((sum, row) => sum + row.numbers[column]!, column === 2 ? atDistrict : 0),
    )
    return { when, rows, columns, atDistrict, totals }
  }),
)
const touched = computed(() => [
  preview?.value?.open_cases,
  preview?.value?.open_orders,
  file.staff.length,
  effects.premises.length,
])
const way = (before: string | null, after: string | null): string =>
  `${before ? nameOf(before) : t.isNew} → ${after ? nameOf(after) : t.ends}`
</script>

<template>
  <dl v-if="preview && !file.public.in_force_on" class="card figures">
    <div v-for="(label, index) in t.touched" :key="label"><dt class="soft">{{ label }}</dt><dd><b>{{ touched[index] ?? '…' }}</b></dd></div>
  </dl>
  <div class="both">
    <section v-for="{ when, rows, columns, atDistrict, totals } in tables" :key="when" class="card">
      <h3>{{ t[when] }}</h3>
      <div class="scrolls" tabindex="0" role="region" :aria-label="t[when]">
        <table>
          <thead><tr><th>{{ t.unit }}</th><th v-for="column in columns" :key="column" class="number">{{ t.columns[column] }}</th></tr></thead>
          <tbody>
            <tr v-for="row in rows" :key="row.name"><th scope="row">{{ row.name }}</th><td v-for="column in columns" :key="column" class="number">{{ written(row.numbers[column]!, column) }}</td></tr>
            <tr v-if="atDistrict"><th scope="row">{{ t.toDistrict }}</th><td v-for="column in columns" :key="column" class="number">{{ column === 2 ? atDistrict : '' }}</td></tr>
          </tbody>
          <tfoot><tr><th scope="row">{{ t.total }}</th><td v-for="column in columns" :key="column" class="number">{{ written(totals[column]!, column) }}</td></tr></tfoot>
        </table>
      </div>
    </section>
  </div>
  <slot />
  <section class="card">
    <details v-if="preview?.under_way.length" class="fold" open>
      <summary>{{ t.underWay }} · {{ preview.under_way.length }}</summary>
      <ul class="rows"><li v-for="each in preview.under_way" :key="each.about" class="wrap apart"><span>{{ t.kinds[each.kind] }} · {{ each.title }}</span><span class="soft">{{ way(each.community, each.heir) }}</span></li></ul>
    </details>
    <details class="fold">
      <summary>{{ t.grids }} · {{ effects.places.length }}</summary>
      <ul class="rows"><li v-for="each in effects.places" :key="each.code" class="wrap apart"><span>{{ localized(each.name) }}</span><span class="soft">{{ way(each.before, each.after) }}</span></li></ul>
    </details>
    <details class="fold">
      <summary>{{ t.staff }} · {{ file.staff.length }}</summary>
      <ul class="rows"><li v-for="each in file.staff" :key="each.account_id" class="wrap apart"><span>{{ each.name }} <span v-if="each.secretary" class="tag good">{{ t.secretary }}</span></span><span class="soft">{{ way(each.before, each.after) }}</span></li></ul>
    </details>
    <details class="fold">
      <summary>{{ t.premises }} · {{ effects.premises.length }}</summary>
      <ul class="rows"><li v-for="each in effects.premises" :key="each.listing_id" class="wrap apart"><span>{{ each.name }} · {{ t.area(formatSquareMetres(each.area_hundredths_m2)) }}</span><span class="soft">{{ way(each.before, each.after) }} · {{ care.uses[each.use_before] }} → {{ care.uses[each.use_after] }}</span></li></ul>
    </details>
  </section>
</template>

<style scoped>
.both {
  display: grid;
  gap: var(--gap-4);
  grid-template-columns: repeat(auto-fit, minmax(min(34rem, 100%), 1fr));
}
</style>
