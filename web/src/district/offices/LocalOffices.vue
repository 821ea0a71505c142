<script setup lang="ts">
import { computed } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import type { PublicOffice as Entry } from '../../api/types'
import { localized, words } from '../../words/words'
import Office from './Office.vue'
import { t } from './words'

/** The grid worker and the service centre of a place. */
const props = defineProps<{ place: string }>()
const { answer: found, problem, refresh } = read(() => url('/offices/{code}', { code: props.place }))
const own = computed(() => (found.value?.grids.length === 1 ? found.value.grids[0] : null))
const workersOf = ({ workers }: Entry): string => workers.join(' · ') || t.noWorker
</script>

<template>
  <template v-if="found">
    <Office v-if="own" :of="`${t.worker} · ${localized(own.name)}`" :name="workersOf(own)" :office="own" />
    <Office :of="localized(found.centre.name)" :name="t.centre" :office="found.centre">
      <p v-if="!found.centre.number" class="soft">{{ t.noNumber }}</p>
    </Office>
    <details v-if="found.grids.length > 1" class="fold">
      <summary>{{ t.allWorkers }}</summary>
      <div class="stack">
        <Office
          v-for="each in found.grids"
          :key="each.code"
          :of="localized(each.name)"
          :name="workersOf(each)"
          :office="each"
        />
      </div>
    </details>
  </template>
  <button v-else-if="problem" type="button" class="button" @click="refresh">{{ words.tryAgain }}</button>
  <p v-else class="soft">{{ words.loading }}</p>
</template>
