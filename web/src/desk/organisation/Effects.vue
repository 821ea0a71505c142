<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { Effects, ReorganisationFile, UnitSize } from '../../api/types'
import { t as careWords } from '../../care/words'
import Tag from '../../ui/Tag.vue'
import { localized } from '../../words/words'
import { formatYuan } from '../money'
import { t as deskWords } from '../words'
import { formatSquareMetres } from './format'
import { t } from './words'

/** Compares the units before and after a reorganisation, and lists the places, staff and premises that move. */
const { file, effects, nameOf } = defineProps<{
  file: ReorganisationFile
  effects: Effects
  nameOf: (code: string) => string
}>()
type Phase = 'before' | 'after'
// Only the district sees the plan, and the cases and money behind it.
const preview = file.plan ? useQuery(() => url('/reorganisations/{reorganisation_id}/preview', file.public)).data : null

// Indexes into the result of `rowValues`.
const STAFF_COLUMN = 2
const AREA_COLUMNS = [3, 4]
const FUNDS_COLUMN = 5

function rowValues(code: string, size: UnitSize, phase: Phase): number[] {
  const fundsFen = preview?.value?.funds.find(({ community }) => community === code)?.[`${phase}_fen`] ?? 0
  const sizes = [size.grids, size.households, size.staff, size.area_hundredths_m2, size.activity_hundredths_m2]
  return preview?.value ? [...sizes, fundsFen] : sizes
}

function formatCell(value: number, column: number): string {
  if (column === FUNDS_COLUMN) return formatYuan(value)
  return AREA_COLUMNS.includes(column) ? formatSquareMetres(value) : value.toLocaleString('en')
}

const tables = computed(() =>
  (['before', 'after'] as const).map(phase => {
    const rows = effects.units.flatMap(each =>
      each[phase] ? [{ name: localized(each.name), numbers: rowValues(each.code, each[phase], phase) }] : [],
    )
    const columns = rows[0]?.numbers.map((_, index) => index) ?? []
    // Staff who move to or from district departments count on the side where no unit has them.
    const atDistrict = Math.max(0, phase === 'after' ? effects.staff_to_district : -effects.staff_to_district)
    const totals = columns.map(column =>
      rows.reduce((sum, row) => sum + row.numbers[column]!, column === STAFF_COLUMN ? atDistrict : 0),
    )
    return { phase, rows, columns, atDistrict, totals }
  }),
)
const affectedCounts = computed(() => [
  preview?.value?.open_cases,
  preview?.value?.open_orders,
  file.staff.length,
  effects.premises.length,
])
const listNewPosts = ({ new_roles = [], new_grids = [] }: ReorganisationFile['staff'][number]): string[] => [
  ...new_roles.map(role => deskWords.roles[role] ?? role),
  ...new_grids.map(name => localized(name)),
]
const formatMove = (before: string | null, after: string | null): string =>
  `${before ? nameOf(before) : t.isNew} → ${after ? nameOf(after) : t.ends}`
</script>

<template>
  <dl v-if="preview && !file.public.in_force_on" class="card figures">
    <div v-for="(label, index) in t.touched" :key="label">
      <dt class="soft">{{ label }}</dt>
      <dd>
        <b>{{ affectedCounts[index] ?? '…' }}</b>
      </dd>
    </div>
    <div v-if="preview.office_orders">
      <dt class="soft">{{ t.officeOrders }}</dt>
      <dd>
        <b>{{ preview.office_orders }}</b>
      </dd>
    </div>
  </dl>
  <div class="both">
    <section v-for="{ phase, rows, columns, atDistrict, totals } in tables" :key="phase" class="card">
      <h3>{{ t[phase] }}</h3>
      <div class="scrolls" tabindex="0" role="region" :aria-label="t[phase]">
        <table class="table">
          <thead>
            <tr>
              <th>{{ t.unit }}</th>
              <th v-for="column in columns" :key="column" class="number">{{ t.columns[column] }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="row in rows" :key="row.name">
              <th scope="row">{{ row.name }}</th>
              <td v-for="column in columns" :key="column" class="number">
                {{ formatCell(row.numbers[column]!, column) }}
              </td>
            </tr>
            <tr v-if="atDistrict">
              <th scope="row">{{ t.toDistrict }}</th>
              <td v-for="column in columns" :key="column" class="number">
                {{ column === STAFF_COLUMN ? atDistrict : '' }}
              </td>
            </tr>
          </tbody>
          <tfoot>
            <tr>
              <th scope="row">{{ t.total }}</th>
              <td v-for="column in columns" :key="column" class="number">{{ formatCell(totals[column]!, column) }}</td>
            </tr>
          </tfoot>
        </table>
      </div>
    </section>
  </div>
  <slot />
  <section class="card">
    <details v-if="preview?.under_way.length" class="fold" open>
      <summary>{{ t.underWay }} · {{ preview.under_way.length }}</summary>
      <ul class="rows">
        <li v-for="matter in preview.under_way" :key="matter.about" class="wrap apart">
          <span>{{ t.kinds[matter.kind] }} · {{ matter.title }}</span>
          <span class="soft">{{ formatMove(matter.community, matter.heir) }}</span>
        </li>
      </ul>
    </details>
    <details class="fold">
      <summary>{{ t.grids }} · {{ effects.places.length }}</summary>
      <ul class="rows">
        <li v-for="place in effects.places" :key="place.code" class="wrap apart">
          <span>{{ localized(place.name) }}</span>
          <span class="soft">{{ formatMove(place.before, place.after) }}</span>
        </li>
      </ul>
    </details>
    <details class="fold" :open="file.staff.some(each => listNewPosts(each).length)">
      <summary>{{ t.staff }} · {{ file.staff.length }}</summary>
      <ul class="rows">
        <li v-for="person in file.staff" :key="person.account_id" class="wrap apart">
          <span>
            {{ person.name }}
            <Tag v-if="person.secretary" tone="good">{{ t.secretary }}</Tag>
            <Tag v-for="post in listNewPosts(person)" :key="post" tone="wait">{{ t.newPost(post) }}</Tag>
          </span>
          <span class="soft">{{ formatMove(person.before, person.after) }}</span>
        </li>
      </ul>
    </details>
    <details class="fold">
      <summary>{{ t.premises }} · {{ effects.premises.length }}</summary>
      <ul class="rows">
        <li v-for="room in effects.premises" :key="room.listing_id" class="wrap apart">
          <span>{{ room.name }} · {{ t.area(formatSquareMetres(room.area_hundredths_m2)) }}</span>
          <span class="soft">
            {{ formatMove(room.before, room.after) }} · {{ careWords.uses[room.use_before] }} →
            {{ careWords.uses[room.use_after] }}
          </span>
        </li>
      </ul>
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
