<script setup lang="ts">
import { CircleAlert, Heart } from '@lucide/vue'
import { computed } from 'vue'
import type { Door, HistoryEntry, HomeDetails } from '../../api/types'
import { householdLink } from '../../district/links'
import PageSection from '../../ui/layout/PageSection.vue'
import { localized } from '../../words/words'
import { groupByFloor } from './floors'
import { findPlaceAbove, shortName } from './register'
import { t } from './words'

/** A building's doors by doorway and floor, marked with their care needs and `matters`. */
const props = defineProps<{ details: HomeDetails; matters: readonly HistoryEntry[] }>()

const doors = computed(() => props.details.doors ?? [])
const doorways = computed(() => {
  const building = localized(findPlaceAbove(props.details, 'building')?.name)
  const named = (props.details.doorways ?? []).map(({ code, name }) => ({ code, name: localized(name) }))
  return [...named, { code: null, name: building }]
    .map(({ code, name }) => ({
      code,
      name: shortName(name, building),
      floors: groupByFloor(
        doors.value
          .filter(door => door.doorway === code)
          .map(door => ({ door, name: shortName(localized(door.name), name) })),
      ),
    }))
    .filter(({ floors }) => floors.length)
})
/** The floors of the whole building, so that its doorways line up. */
const floors = computed(() =>
  [...new Set(doorways.value.flatMap(each => each.floors.map(({ floor }) => floor)))].sort((a, b) => b - a),
)
const doorsOn = (doorway: (typeof doorways.value)[number], floor: number) =>
  doorway.floors.find(each => each.floor === floor)?.doors ?? []

const needsCare = (door: Door) => !!door.needs?.length
const isLate = ({ code }: Door) => props.matters.some(each => each.household === code && each.is_late)
const isBusy = (door: Door) => !isLate(door) && props.matters.some(each => each.household === door.code)
const isVacant = (door: Door) => !!door.is_vacant
const count = (test: (door: Door) => boolean) => doors.value.filter(test).length
</script>

<template>
  <PageSection :heading="t.households">
    <template #end>
      <span v-if="count(needsCare)" class="key soft">
        <Heart class="heart" />
        {{ t.legend.care }} {{ count(needsCare) }}
      </span>
      <span v-if="count(isBusy)" class="key soft">
        <i class="dot" />
        {{ t.legend.busy }} {{ count(isBusy) }}
      </span>
      <span v-if="count(isLate)" class="key soft">
        <CircleAlert class="alert" />
        {{ t.legend.late }} {{ count(isLate) }}
      </span>
      <span v-if="count(isVacant)" class="key soft">
        <i class="swatch" />
        {{ t.vacant }} {{ count(isVacant) }}
      </span>
    </template>
    <p v-if="!doorways.length" class="soft">{{ t.noHomes }}</p>
    <div v-else class="house">
      <table>
        <tbody>
          <tr v-for="floor in floors" :key="floor">
            <th scope="row" class="soft">{{ floor ? t.floor(floor) : t.otherFloor }}</th>
            <td v-for="doorway in doorways" :key="doorway.code ?? ''">
              <div class="doors">
                <a
                  v-for="{ door, name } in doorsOn(doorway, floor)"
                  :key="door.code"
                  :href="householdLink(door.code)"
                  :class="{ care: needsCare(door), late: isLate(door), empty: isVacant(door) || !door.residents }"
                >
                  <span class="unseen">{{ doorway.name }}</span>
                  <span>{{ name }}</span>
                  <CircleAlert v-if="isLate(door)" class="alert" role="img" :aria-label="t.legend.late" />
                  <i v-else-if="isBusy(door)" class="dot" role="img" :aria-label="t.legend.busy" />
                  <small class="soft">
                    {{ isVacant(door) ? t.vacant : door.residents ? t.count(door.residents) : t.nobodyHome }}
                  </small>
                  <Heart v-if="needsCare(door)" class="heart" role="img" :aria-label="t.legend.care" />
                </a>
              </div>
            </td>
          </tr>
        </tbody>
        <tfoot>
          <tr>
            <td />
            <th v-for="{ code, name } in doorways" :key="code ?? ''" scope="col">
              <p class="doorway">{{ name }}</p>
            </th>
          </tr>
        </tfoot>
      </table>
    </div>
  </PageSection>
</template>

<style scoped>
.house {
  padding: var(--gap-3) var(--gap-2) var(--gap-1);
  overflow-x: auto;
  border-radius: var(--rounder);
  background: var(--ground);
}
table {
  width: 100%;
  border-collapse: collapse;
  font-variant-numeric: tabular-nums;
}
th,
td {
  padding: 2px 0.4375rem;
  font-weight: 400;
}
th[scope='row'] {
  width: 1%;
  white-space: nowrap;
}
.doorway {
  margin-top: 2px;
  padding-top: var(--gap-1);
  border-top: 2px solid var(--edge);
}
.doors {
  display: grid;
  gap: var(--gap-1);
  grid-auto-columns: minmax(3.75rem, 1fr);
  grid-auto-flow: column;
}
a {
  position: relative;
  display: grid;
  align-items: center;
  padding: 0.375rem 0.4375rem;
  border: 1px solid var(--hair);
  border-radius: 0.375rem;
  background: var(--paper);
  color: inherit;
  grid-template-columns: 1fr auto;
  line-height: 1.25rem;
  text-decoration: none;
  white-space: nowrap;
}
small {
  grid-column: 1;
}
a > .lucide,
a > .dot {
  justify-self: center;
}
a.empty,
.swatch {
  border: 1px dashed var(--edge);
  background: none;
  color: var(--ink-soft);
}
a.care {
  border-color: transparent;
  background: var(--care-pale);
}
a.late {
  border-color: transparent;
  background: var(--seal-pale);
}
a:hover {
  box-shadow: 0 0 0 2px var(--river);
}
.key {
  display: inline-flex;
  align-items: center;
  gap: var(--gap-1);
  margin-left: var(--gap-2);
}
.lucide {
  width: 0.875rem;
  height: 0.875rem;
}
.heart {
  color: var(--care);
}
.alert {
  color: var(--seal);
}
/* A border, because browsers print no backgrounds. */
.dot {
  border: 0.3125rem solid var(--lantern-mark);
  border-radius: 50%;
}
.swatch {
  width: 0.75rem;
  height: 0.75rem;
  border-radius: 3px;
}
@media print {
  .house {
    padding: 0;
    overflow: visible;
  }
  .doors {
    grid-auto-columns: minmax(0, 1fr);
  }
  th,
  td {
    padding: 2px;
  }
  .doors > a {
    padding: 2px 4px;
    border-color: var(--edge);
    font-size: 9pt;
  }
}
</style>
