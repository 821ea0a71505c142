<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { PublicOffice } from '../../api/types'
import { localized, words } from '../../words/words'
import Office from './Office.vue'
import { t } from './words'

/** The grid worker and the service centre of a place. In a community, the worker of `ownGrid` comes first. */
const props = defineProps<{ place: string; ownGrid?: string | null | undefined }>()
const {
  data: offices,
  error,
  refresh,
} = useQuery(() => url('/offices/{code}', { code: props.place }), { stored: true })
const grid = computed(() => offices.value?.grids.find(({ code }, _, all) => all.length === 1 || code === props.ownGrid))
const workersOf = ({ workers }: PublicOffice): string => workers.join(' · ') || t.noWorker
</script>

<template>
  <template v-if="offices">
    <Office v-if="grid" :of="`${t.worker} · ${localized(grid.name)}`" :name="workersOf(grid)" :office="grid" />
    <Office :of="localized(offices.centre.name)" :name="t.centre" :office="offices.centre">
      <p v-if="!offices.centre.number" class="soft">{{ t.noNumber }}</p>
    </Office>
    <details v-if="offices.grids.length > 1" class="fold">
      <summary>{{ t.allWorkers }}</summary>
      <div class="stack">
        <Office
          v-for="each in offices.grids"
          :key="each.code"
          :of="localized(each.name)"
          :name="workersOf(each)"
          :office="each"
        />
      </div>
    </details>
  </template>
  <button v-else-if="error" type="button" class="button" @click="refresh">{{ words.tryAgain }}</button>
  <p v-else class="soft">{{ words.loading }}</p>
</template>
